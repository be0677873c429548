package io.althing.cli.rollout;

import io.althing.answer.AgentPage;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.UserError;
import java.util.List;

/** How the splits stand at routers other than the gateway. Only the node that an agent talks to knows. */
final class SplitLines {
    private SplitLines() {}

    /** Of the agents of the client's one node; none if it does not say. */
    static List<String> at(ApiClient client) {
        try {
            ApiResponse answer = client.send(ApiRequest.get("/v1/agents?models=").briefly());
            return answer.ok() ? of(answer.items(AgentPage.class)) : List.of();
        } catch (UserError _) {
            return List.of();
        }
    }

    private static List<String> of(List<AgentPage> agents) {
        return agents.stream().flatMap(agent -> AgentPage.Split.words(agent.splits().orElse(List.of())).stream()
                .map(line -> agent.region() + agent.name().map(", agent "::concat).orElse("") + ": " + line))
                .distinct().toList();
    }
}
