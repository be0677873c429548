package io.althing.cli.policy;

import io.althing.answer.AgentPage;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.UserError;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Why agents' policy files have not reached the registry, a line for each fault. Only the node that an agent talks to knows. */
final class AgentFaults {
    private AgentFaults() {}

    /** Of all regions that answer. */
    static List<String> of(ApiClient client) {
        List<CompletableFuture<List<String>>> asked = client.places().stream()
                .map(place -> CompletableFuture.supplyAsync(() -> at(client, place), Thread::startVirtualThread))
                .toList();
        return asked.stream().flatMap(lines -> lines.join().stream()).distinct().toList();
    }

    static List<String> of(ApiClient client, Region region) {
        return of(client.asking(
                client.places().stream().filter(place -> place.region().equals(region.value())).toList()));
    }

    private static List<String> at(ApiClient client, ApiClient.Place place) {
        try {
            ApiResponse answer = client.asking(List.of(place)).send(ApiRequest.get("/v1/agents?models=").briefly());
            return answer.ok()
                    ? answer.items(AgentPage.class).stream().flatMap(agent -> lines(agent).stream()).toList()
                    : List.of();
        } catch (UserError e) {
            return List.of();
        }
    }

    private static List<String> lines(AgentPage agent) {
        String whose = agent.region() + agent.name().map(", agent "::concat).orElse("");
        return agent.policyFaults().stream().map(fault -> whose + ": the file on its disk does not count: "
                + String.join(" ", fault.lines().toList())).toList();
    }
}
