package io.althing.agent.link;

import io.althing.audit.json.CanonicalJson;
import io.althing.audit.json.Json;
import io.althing.codec.RecordJson;
import io.althing.registry.command.Command;
import io.althing.registry.command.ReportAlarm;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.Set;
import java.util.TreeMap;

/** Which request carries which command: path, and as body the command's components that are not in the path. */
final class AgentRoutes {
    private AgentRoutes() {}

    record Route(String method, String path, Blob body) {}

    /** @throws IllegalArgumentException if an agent has no business giving the command */
    static Route of(RecordJson json, Command command) {
        return switch (command) {
            case Command.ProposeRegionPolicy c -> new Route("PUT", "/v1/policies/" + c.region(), body(json, c));
            case Command.VoteOnCandidate c ->
                post("/v1/policy-sets/" + c.policySet() + "/votes", body(json, c, "policySet"));
            case Command.ReportActual c -> ofRegion(json, c, c.region(), "actual");
            case Command.ReportUnservable c -> ofRegion(json, c, c.region(), "unservable");
            case Command.ReportLocalRollback c -> ofRegion(json, c, c.region(), "local-rollbacks");
            case ReportAlarm c -> ofRegion(json, c, c.region(), "alarms");
            case Command.ReportAgent c -> ofRegion(json, c, c.region(), "roll-call");
            case Command.SendHeartbeat c -> post("/v1/regions/" + c.region() + "/heartbeat", Blob.of(new byte[0]));
            case Command.ReportStepPassed c -> ofRollout(json, c, c.rollout(), c.region(), "passed");
            case Command.ReportRecovery c -> ofRollout(json, c, c.rollout(), c.region(), "recovery");
            case Command.ReportFinding c -> ofRollout(json, c, c.rollout(), c.region(), "finding");
            case Command.OpenRollbackVote c -> post("/v1/rollback-votes", body(json, c));
            case Command.CastVote c ->
                post("/v1/rollback-votes/" + c.rollbackVote() + "/votes", body(json, c, "rollbackVote"));
            default ->
                throw new IllegalArgumentException("an agent does not ask for " + command.getClass().getSimpleName());
        };
    }

    private static Route ofRegion(RecordJson json, Command command, Region region, String what) {
        return post("/v1/regions/" + region + "/" + what, body(json, command, "region"));
    }

    private static Route ofRollout(RecordJson json, Command command, RolloutId rollout, Region region, String what) {
        return post("/v1/rollouts/" + rollout + "/regions/" + region + "/" + what,
                body(json, command, "rollout", "region"));
    }

    private static Route post(String path, Blob body) {
        return new Route("POST", path, body);
    }

    private static Blob body(RecordJson json, Command command, String... inPath) {
        var fields = new TreeMap<>(((Json.JObject) json.toJson(Command.class, command)).fields());
        fields.keySet().removeAll(Set.of(inPath));
        fields.remove("type");
        return Blob.of(CanonicalJson.write(Json.object(fields)));
    }
}
