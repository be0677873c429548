package io.althing.cli.cluster;

import io.althing.answer.AgentPage;
import io.althing.cli.view.Members;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.Region;
import io.althing.time.Poll;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The keys with which a region's agents sign, as they reported them to the region's nodes.
 *
 * @param nodes asked besides the one that endpoints.json names
 */
record AgentKeys(Members members, Region region, List<Genesis.Member> nodes, Consumer<String> progress) {
    /** An idle agent reports every ten seconds. */
    private static final Poll NEXT_REPORT = Poll.every(Duration.ofMillis(250)).atMost(Duration.ofSeconds(15));

    /**
     * Returns when every agent that reports has the key. An agent with another key gets the time for one more report.
     *
     * @throws UserError if an agent keeps another key, or the region cannot be asked
     */
    void require(String key) throws InterruptedException {
        List<AgentPage> agents = firstReports();
        if (agents.stream().noneMatch(agent -> agent.publicKey().isPresent())) {
            progress.accept("no agent of " + region + " reports its key, so that is not checked");
        }
        List<AgentPage> first = without(key, agents);
        if (first.isEmpty()) {
            return;
        }
        progress.accept("waiting for the next report of " + names(first));
        List<AgentPage> others = NEXT_REPORT.result(() -> without(key, reports()),
                now -> now.stream().noneMatch(first::contains));
        if (!others.isEmpty()) {
            throw new UserError(ExitCode.REFUSED, "this would shut out " + names(others)
                    + ": put the key that stays in the file that `key` names in the agent's configuration, readable by the agent's user, or add --force");
        }
    }

    /** A node that has just started has no report yet. */
    private List<AgentPage> firstReports() throws InterruptedException {
        List<AgentPage> agents = reports();
        if (!agents.isEmpty()) {
            return agents;
        }
        progress.accept("waiting for a report of an agent of " + region);
        return NEXT_REPORT.result(this::reports, now -> !now.isEmpty());
    }

    private List<AgentPage> reports() {
        try {
            ApiResponse listed = members.client().only(region.value()).need(ApiRequest.get("/v1/agents?models="));
            return Stream.concat(listed.items(AgentPage.class).stream(),
                    nodes.stream().flatMap(node -> members.agentsOrWarning(node).stream())).toList();
        } catch (UserError e) {
            throw new UserError(ExitCode.REFUSED, "only the node of " + region + " knows with which key its agent"
                    + " signs, and it cannot be asked: start it, leave --via out, or add --force\n  " + e.text(), e);
        }
    }

    private static List<AgentPage> without(String key, List<AgentPage> agents) {
        return agents.stream().filter(agent -> !agent.publicKey().orElse(key).equals(key)).toList();
    }

    private String names(List<AgentPage> agents) {
        return agents.stream()
                .map(agent -> agent.name().map("agent "::concat).orElse("the agent of " + region))
                .distinct().collect(Collectors.joining(", "));
    }
}
