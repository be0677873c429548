package io.althing.chaos.script;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.chaos.arena.Arena;
import io.althing.chaos.arena.Gateways;
import io.althing.chaos.history.RolloutLine;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.UserError;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The agents of a cluster of somebody's own, once {@link TargetFit} has found nothing missing. */
record TargetAgents(TargetConfig config, ApiClient client, TargetPolicies policies) implements Gateways {

    @Override
    public List<String> regions() {
        return List.copyOf(config.rollouts().agents().keySet());
    }

    @Override
    public String node(String region) {
        return config.nodes().entrySet().stream().filter(node -> node.getValue().region().equals(region))
                .map(Map.Entry::getKey).findFirst().orElse("");
    }

    private TargetConfig.Agent agent(String region) {
        return Objects.requireNonNull(config.rollouts().agents().get(region));
    }

    @Override
    public URI gateway(String region) {
        return agent(region).gateway();
    }

    @Override
    public URI operations(String region) {
        return agent(region).operations();
    }

    @Override
    public String operationsToken(String region) {
        return config.rollouts().operationsToken().orElseThrow();
    }

    @Override
    public String approverToken() {
        return config.rollouts().approverToken().orElseThrow();
    }

    @Override
    public RolloutLine.Rules rules(String region) {
        return policies.rules(region, node(region));
    }

    @Override
    public Optional<JsonNode> status(String region) {
        try {
            return Optional
                    .of(client.asking(List.of(new ApiClient.Place(region, operations(region))))
                            .as(config.rollouts().operationsToken())
                            .send(ApiRequest.get("/status").within(Arena.QUICK)))
                    .filter(ApiResponse::ok).map(ApiResponse::json);
        } catch (UserError unreachable) {
            return Optional.empty();
        }
    }
}
