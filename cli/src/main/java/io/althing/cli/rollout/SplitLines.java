package io.althing.cli.rollout;

import io.althing.answer.AgentPage;
import java.util.List;
import java.util.Optional;

/** How the splits stand at routers other than the gateway, a line each. Only the node that an agent talks to knows. */
final class SplitLines {
    private SplitLines() {}

    static List<String> of(List<AgentPage> agents) {
        return agents.stream().flatMap(agent -> agent.splits().orElse(List.of()).stream()
                .map(split -> agent.region() + agent.name().map(", agent "::concat).orElse("") + ": " + line(split)))
                .distinct().toList();
    }

    private static String line(AgentPage.Split split) {
        Optional<AgentPage.Repair> last = split.repairs().stream().reduce((_, later) -> later);
        return "the split of " + split.model() + " at " + split.router() + " is " + split.state()
                + split.awaited().map(": "::concat).orElse("")
                + last.map(repair -> "; repaired at " + repair.at() + ", when " + repair.found()).orElse("");
    }
}
