package io.althing.console.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.values.RolloutId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an agent's page tells and the registry does not know. */
public record AgentNews(JsonNode page) {
    /** Part of every text of {@link #withoutCanary}, and of no verdict. */
    public static final String SERVES = " serves ";

    /** What the agent says is wrong; empty if all is well. */
    public static String health(JsonNode agent) {
        List<String> troubles = new ArrayList<>();
        if (!agent.path("link").path("up").asBoolean()) {
            troubles.add("its agent has no quorum: " + agent.path("link").path("trouble").asText());
        }
        agent.path("troubles").forEach(trouble -> troubles.add(trouble.asText()));
        policyFault(agent).ifPresent(fault -> troubles.add("its policy file does not count: " + fault));
        return String.join("; ", troubles);
    }

    private static Optional<String> policyFault(JsonNode agent) {
        JsonNode faults = agent.path("policyFaults");
        return faults.valueStream().findFirst()
                .map(first -> first.asText() + (faults.size() > 1 ? " (and " + (faults.size() - 1) + " more)" : ""));
    }

    /** A sentence for each file that its agent cannot propose. */
    public static List<String> faultyFiles(List<JsonNode> agents) {
        return agents.stream().flatMap(agent -> policyFault(agent).map(fault -> "the policy file on the disk of "
                + (agent.path("region").asText() + " " + agent.path("name").asText()).strip() + " does not count: "
                + fault).stream()).toList();
    }

    /** What the agent serves of each model that has no canary there, if it has no quorum and so cannot report a rollback. */
    public Map<String, String> withoutCanary() {
        return (page.path("link").path("up").asBoolean()
                ? Stream.<JsonNode>empty()
                : page.path("serving").valueStream())
                .filter(served -> !served.has("canary"))
                .collect(Collectors.toMap(served -> served.path("model").asText(),
                        served -> (page.has("name") ? "the agent " + page.path("name").asText() : "its agent") + SERVES
                                + (served.has("stable") ? "only " + served.path("stable").asText() : "nothing")
                                + " now",
                        (first, _) -> first));
    }

    /** The same of one model. */
    public Optional<String> withoutCanary(String model) {
        return Optional.ofNullable(withoutCanary().get(model));
    }

    /** Whether the rollout's step has lasted so long without a user of one of the versions. Such a region does not pause the rollout. */
    public boolean lacksUsers(RolloutId rollout, long millis) {
        return analyses(rollout).anyMatch(analysis -> analysis.path("stepMillis").asLong() >= millis
                && (analysis.path("awaitsFirstUser").asBoolean()
                        || Math.min(analysis.path("stepCanary").asLong(), analysis.path("stepStable").asLong()) == 0));
    }

    public Stream<JsonNode> analyses(RolloutId rollout) {
        return page.path("analyses").valueStream()
                .filter(analysis -> analysis.path("rollout").asText().equals(rollout.value()));
    }
}
