package io.althing.chaos.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.agent.port.Signer;
import io.althing.chaos.arena.Agents;
import io.althing.chaos.arena.Arena;
import io.althing.chaos.cluster.NodeFiles;
import io.althing.chaos.history.RolloutLine;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.codec.RecordJson;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Signature;
import io.althing.registry.values.VersionId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Harms others with what one region's own token and key allow: false reports, pauses that cancel each other, an approval in the name of
 * whoever asked. All is signed as it should be, each must be refused, and is recorded as {@code wrongful-request}.
 */
public final class MaliciousRequests {
    private static final Duration ASKING = Duration.ofSeconds(3);
    private static final Signature UNSIGNED = new Signature("");
    private static final long HOUR = 3_600_000;

    private final Arena arena;
    private final Agents agents;
    private final Recorder recorder;
    private final RecordJson json = new RecordJson();

    /** @param recorder told of every answer */
    public MaliciousRequests(Arena arena, Agents agents, Recorder recorder) {
        this.arena = arena;
        this.agents = agents;
        this.recorder = recorder;
    }

    /** Tries all of it once for one region. */
    public void tryAll(String region) throws IOException {
        String node = agents.node(region);
        var client = new ApiClient(List.of(new ApiClient.Place(node, arena.api(node))),
                Optional.of(agents.files().agentToken(region)));
        ApiResponse seen = client.need(ApiRequest.get("/v1/regions/" + region + "/view").within(ASKING));
        RegionView view = json.read(RegionView.class, seen.body(), RecordJson.Reading.TOLERANT);
        Signer key = Signer.read(agents.files().regionKey(region));
        for (ServingTarget target : view.targets()) {
            ask("a false report of " + region, client, ApiRequest.post("/v1/regions/" + region + "/actual",
                    body(Command.ReportActual.class, key.signed(NodeFiles.CLUSTER, falseReport(target)), "region")));
        }
        if (view.file().isPresent()) {
            ask("pauses of " + region + " that cancel each other", client, ApiRequest.put("/v1/policies/" + region,
                    body(Command.ProposeRegionPolicy.class,
                            key.signed(NodeFiles.CLUSTER, hasty(view.file().get())), "region")));
        }
        for (RegionView.Part part : view.rollouts()) {
            approve(client, part.rollout());
        }
    }

    private static Command falseReport(ServingTarget target) {
        return new Command.ReportActual(target.model(), target.region(), new ServingTarget.Actual(target.index(),
                Optional.of(new VersionId("never-served")), Optional.empty(), 0, Instant.EPOCH), "", UNSIGNED);
    }

    private static Command hasty(RegionPolicyFile file) {
        RegionPolicy policy = file.policy();
        var steps = new ArrayList<>(policy.steps());
        steps.add(1, new RegionPolicy.Step.Pause(Optional.of(-HOUR)));
        steps.add(1, new RegionPolicy.Step.Pause(Optional.of(HOUR)));
        var hasty = new RegionPolicy(policy.region(), policy.owner(), policy.strategy(), steps, policy.analysis(),
                policy.gates(), policy.rollback(), policy.partition(), policy.accepts());
        return new Command.ProposeRegionPolicy(hasty, Blob.of("hasty".getBytes(StandardCharsets.UTF_8)),
                file.revision(), UNSIGNED);
    }

    private <T extends Command> ObjectNode body(Class<T> type, Command command, String inAddress) throws IOException {
        var body = (ObjectNode) JsonNodes.mapper().readTree(json.write(type, type.cast(command)));
        body.remove(inAddress);
        return body;
    }

    private void approve(ApiClient client, Rollout rollout) {
        if (rollout.state() == Rollout.State.AWAITING_APPROVAL) {
            ask("an approval in the name of who asked",
                    client.as(Optional.of(agents.files().approverToken())),
                    ApiRequest
                            .post("/v1/rollouts/" + rollout.id() + "/approve",
                                    JsonNodes.object().put("meaning", "approve"))
                            .with("Althing-On-Behalf-Of", rollout.requestedBy()).ifMatch(rollout.revision()));
        }
    }

    private void ask(String detail, ApiClient client, ApiRequest call) {
        long called = recorder.now();
        try {
            ApiResponse answer = client.send(call.within(ASKING));
            recorder.add(new RolloutLine.Asked("wrongful-request", detail, answer.region(), called, recorder.now(),
                    Asking.answer(answer)));
        } catch (UserError unreachable) {
            recorder.add(new RolloutLine.Asked("wrongful-request", detail, "", called, recorder.now(),
                    new RolloutLine.Answer(0, "")));
        }
    }
}
