package io.althing.chaos.workload;

import com.fasterxml.jackson.databind.JsonNode;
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
import io.althing.registry.RegionEvidence;
import io.althing.registry.Vote.Choice;
import io.althing.registry.command.Command;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.Signature;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;

/**
 * Sends votes into every open rollback vote that a region's agents would not send. Those that speak for another region, or say again what was said,
 * must be refused and are recorded as {@code forged-vote}; one that a region signs itself with invented figures is its own vote, recorded as
 * {@code invented-vote}, and moves the decision no further than one vote can.
 */
public final class ForgedVotes {
    private static final Duration ASKING = Duration.ofSeconds(3);
    private static final long LATE_CHECK = 1_000_000;

    private final Arena arena;
    private final Agents agents;
    private final Recorder recorder;
    private final RecordJson json = new RecordJson();

    /** @param recorder told of every answer */
    public ForgedVotes(Arena arena, Agents agents, Recorder recorder) {
        this.arena = arena;
        this.agents = agents;
        this.recorder = recorder;
    }

    /** Sends them into every rollback vote that is open now, in the name of one region. */
    public void send(String liar) throws IOException {
        String victim = agents.regions().stream().filter(r -> !r.equals(liar)).findFirst().orElseThrow();
        JsonNode rollbackVotes = client(liar).need(ApiRequest.get("/v1/rollback-votes").within(ASKING)).json()
                .path("items");
        List<String> open = StreamSupport.stream(rollbackVotes.spliterator(), false)
                .filter(b -> b.path("result").asText().equals("open")).map(b -> b.path("id").asText()).toList();
        for (String rollbackVote : open) {
            ask("forged-vote", "of " + victim + ", signed with the key of " + liar, client(victim),
                    vote(rollbackVote, victim, liar, LATE_CHECK));
            ask("forged-vote", "of " + victim + ", signed with its key, sent by " + liar, client(liar),
                    vote(rollbackVote, victim, victim, LATE_CHECK));
            ask("invented-vote", "of " + liar, client(liar), vote(rollbackVote, liar, liar, LATE_CHECK));
            ask("forged-vote", "of " + liar + ", once more at the same check", client(liar),
                    vote(rollbackVote, liar, liar, LATE_CHECK));
        }
    }

    /** A node takes only the token of its own region's agents. */
    private ApiClient client(String region) {
        String node = agents.node(region);
        return new ApiClient(List.of(new ApiClient.Place(node, arena.api(node))),
                Optional.of(agents.files().agentToken(region)));
    }

    private ApiRequest vote(String rollbackVote, String region, String key, long check) throws IOException {
        LogWealth certain = LogWealth.of(1_000);
        var evidence = new RegionEvidence(check, certain, LogWealth.ONE, List.of());
        var unsigned = new Command.CastVote(new RollbackVoteId(rollbackVote), new Region(region), Choice.ROLLBACK,
                evidence,
                "invented", new Signature(""));
        var signed = (Command.CastVote) Signer.read(agents.files().regionKey(key)).signed(NodeFiles.CLUSTER, unsigned);
        var body = (ObjectNode) JsonNodes.mapper().readTree(json.write(Command.CastVote.class, signed));
        body.remove("rollbackVote");
        return ApiRequest.post("/v1/rollback-votes/" + rollbackVote + "/votes", body);
    }

    private void ask(String what, String detail, ApiClient client, ApiRequest call) {
        long called = recorder.now();
        try {
            ApiResponse answer = client.send(call.within(ASKING));
            recorder.add(new RolloutLine.Asked(what, detail, answer.region(), called, recorder.now(),
                    Asking.answer(answer)));
        } catch (UserError unreachable) {
            recorder.add(new RolloutLine.Asked(what, detail, "", called, recorder.now(),
                    new RolloutLine.Answer(0, "")));
        }
    }
}
