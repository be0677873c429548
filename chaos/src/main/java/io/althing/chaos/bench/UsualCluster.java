package io.althing.chaos.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.agent.port.Signer;
import io.althing.chaos.arena.DrillPolicies;
import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.chaos.cluster.NodeFiles;
import io.althing.chaos.cluster.Waiting;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.JsonNodes;
import io.althing.codec.RecordJson;
import io.althing.local.GlobalPolicyProposal;
import io.althing.policy.PolicyFile;
import io.althing.registry.command.Command;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.Signature;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Brings a new cluster to where people use it: agreed policies, models with versions, and an operator's issued token. No agent runs. */
final class UsualCluster {
    /** The versions that each model begins with. */
    static final List<String> VERSIONS = List.of("1", "2");
    private static final int AT_ONCE = 32;

    private final LoopbackCluster cluster;
    private final ApiClient admin;

    private UsualCluster(LoopbackCluster cluster) {
        this.cluster = cluster;
        this.admin = cluster.admin();
    }

    /** @return the operator's token */
    static String prepare(LoopbackCluster cluster) throws IOException, InterruptedException {
        var usual = new UsualCluster(cluster);
        usual.agreeOnPolicies();
        usual.createModels();
        return issueToken(cluster);
    }

    private void agreeOnPolicies() throws IOException, InterruptedException {
        GlobalPolicyProposal.propose(admin,
                Files.writeString(cluster.files().home().resolve("global.yaml"), DrillPolicies.global()));
        for (String region : NodeFiles.REGIONS) {
            var file = (PolicyFile.Result.ForRegion) PolicyFile.read(region + ".yaml",
                    DrillPolicies.region(region).getBytes(StandardCharsets.UTF_8));
            var proposal = new Command.ProposeRegionPolicy(file.policy(), file.file(), 0, Signature.UNSIGNED);
            write(agent(region), ApiRequest.put("/v1/policies/" + region,
                    signed(region, Command.ProposeRegionPolicy.class, proposal)));
        }
        JsonNode candidate = Waiting.value("the policies are put to the vote", LoopbackCluster.STARTING,
                () -> admin.need(ApiRequest.get("/v1/policy-sets")).json().path("items").valueStream().findFirst());
        long number = candidate.path("number").asLong();
        for (String region : NodeFiles.REGIONS) {
            var vote = new Command.VoteOnCandidate(number, candidate.path("attempt").asLong(), new Region(region), true,
                    List.of(), Signature.UNSIGNED);
            write(agent(region), ApiRequest.post("/v1/policy-sets/" + number + "/votes",
                    signed(region, Command.VoteOnCandidate.class, vote).without("policySet")));
        }
    }

    private static void write(ApiClient as, ApiRequest request) throws InterruptedException {
        send(as, request).orThrow();
    }

    private static ApiResponse send(ApiClient as, ApiRequest request) throws InterruptedException {
        return Waiting.answer(as, request.withKey(UUID.randomUUID().toString()).within(LoopbackCluster.STARTING));
    }

    private ApiClient agent(String region) {
        return cluster.client(region + "-1").as(Optional.of(cluster.files().agentToken(region)));
    }

    private <T extends Command> ObjectNode signed(String region, Class<T> type, T command) throws IOException {
        Command signed = Signer.read(cluster.files().regionKey(region)).signed(NodeFiles.CLUSTER, command);
        return (ObjectNode) JsonNodes.mapper().readTree(new RecordJson().write(type, type.cast(signed)));
    }

    private void createModels() throws InterruptedException {
        ApiClient leader = cluster.client(cluster.awaitLeader());
        IntStream.range(0, Keys.MODELS).mapToObj(Keys::model)
                .gather(Gatherers.mapConcurrent(AT_ONCE, model -> create(leader, model))).forEach(ApiResponse::orThrow);
    }

    /** @return the first refusal, or the last answer */
    private static ApiResponse create(ApiClient leader, String model) {
        try {
            ApiResponse answer = send(leader, ApiRequest.post("/v1/models",
                    JsonNodes.object().put("model", model).put("description", "").put("owner", "bench")));
            for (int i = 0; i < VERSIONS.size() && answer.ok(); i++) {
                answer = send(leader, ApiRequest.post("/v1/models/" + model + "/versions", JsonNodes.object()
                        .put("version", VERSIONS.get(i)).put("reference", model + ":" + VERSIONS.get(i))));
            }
            return answer;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }

    /** @return an operator's token that every node knows */
    static String issueToken(LoopbackCluster cluster) throws InterruptedException {
        String token = UUID.randomUUID().toString();
        ObjectNode holder = JsonNodes.object().put("holder", "bench-operator");
        holder.putArray("roles").add("operator");
        write(cluster.admin(), ApiRequest.put("/v1/tokens/" + Sha256.of(token), holder));
        cluster.awaitEqualIndex();
        return token;
    }
}
