package io.althing.agent.link;

import io.althing.audit.json.CanonicalJson;
import io.althing.audit.json.Json;
import io.althing.codec.RecordJson;
import io.althing.registry.Blob;
import io.althing.registry.Command;
import java.util.Set;
import java.util.TreeMap;

/** Which request carries which command: path, and as body the command's components that are not in the path. */
final class AgentRoutes {
    private AgentRoutes() {}

    /** One request. */
    record Route(String method, String path, Blob body) {}

    /** @throws IllegalArgumentException if an agent has no business giving the command */
    static Route of(RecordJson json, Command command) {
        if (command instanceof Command.ProposeRegionPolicy c) {
            return route("PUT", "/v1/policies/" + c.policy().region(), json, c, Set.of());
        }
        if (command instanceof Command.VoteOnCandidate c) {
            return route("POST", "/v1/policy-sets/" + c.policySet() + "/votes", json, c, Set.of("policySet"));
        }
        if (command instanceof Command.ReportActual c) {
            return route("POST", "/v1/regions/" + c.region() + "/actual", json, c, Set.of("region"));
        }
        if (command instanceof Command.ReportUnservable c) {
            return route("POST", "/v1/regions/" + c.region() + "/unservable", json, c, Set.of("region"));
        }
        if (command instanceof Command.ReportStepPassed c) {
            return route("POST", "/v1/rollouts/" + c.rollout() + "/regions/" + c.region() + "/passed", json, c,
                    Set.of("rollout", "region"));
        }
        if (command instanceof Command.ReportRecovery c) {
            return route("POST", "/v1/rollouts/" + c.rollout() + "/regions/" + c.region() + "/recovery", json, c,
                    Set.of("rollout", "region"));
        }
        if (command instanceof Command.ReportFinding c) {
            return route("POST", "/v1/rollouts/" + c.rollout() + "/regions/" + c.region() + "/finding", json, c,
                    Set.of("rollout", "region"));
        }
        if (command instanceof Command.OpenRollbackVote c) {
            return route("POST", "/v1/rollback-votes", json, c, Set.of());
        }
        if (command instanceof Command.SendHeartbeat c) {
            return new Route("POST", "/v1/regions/" + c.region() + "/heartbeat", Blob.of(new byte[0]));
        }
        if (command instanceof Command.ReportLocalRollback c) {
            return route("POST", "/v1/regions/" + c.region() + "/local-rollbacks", json, c, Set.of("region"));
        }
        if (command instanceof Command.ReportAgent c) {
            return route("POST", "/v1/regions/" + c.region() + "/roll-call", json, c, Set.of("region"));
        }
        if (command instanceof Command.CastVote c) {
            return route("POST", "/v1/rollback-votes/" + c.rollbackVote() + "/votes", json, c, Set.of("rollbackVote"));
        }
        throw new IllegalArgumentException("an agent does not ask for " + command.getClass().getSimpleName());
    }

    private static <T extends Command> Route route(String method, String path, RecordJson json, T command,
            Set<String> inPath) {
        @SuppressWarnings("unchecked")
        Class<T> type = (Class<T>) command.getClass();
        if (!(json.toJson(type, command) instanceof Json.JObject whole)) {
            throw new IllegalStateException("a command is written as a JSON object");
        }
        var fields = new TreeMap<>(whole.fields());
        fields.keySet().removeAll(inPath);
        fields.remove("type");
        return new Route(method, path, Blob.of(CanonicalJson.write(Json.object(fields))));
    }
}
