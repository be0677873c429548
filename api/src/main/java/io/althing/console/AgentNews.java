package io.althing.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.RolloutId;
import java.util.Optional;
import java.util.stream.Stream;

/** What an agent's page tells and the registry does not know. */
record AgentNews(JsonNode page) {
    /** What the agent serves of a model that has no canary there, if it has no quorum and so cannot report a rollback. */
    Optional<String> withoutCanary(String model) {
        return page.path("serving").valueStream()
                .filter(served -> !page.path("link").path("up").asBoolean()
                        && served.path("model").asText().equals(model) && !served.has("canary"))
                .map(served -> (page.has("name") ? "the agent " + page.path("name").asText() : "its agent") + " serves "
                        + (served.has("stable") ? "only " + served.path("stable").asText() : "nothing") + " now")
                .findFirst();
    }

    /** Whether the rollout's step is over its time and has had no user. Such a region does not pause the rollout. */
    boolean lacksUsers(RolloutId rollout) {
        return analyses(rollout).anyMatch(analysis -> analysis.path("verdict").asText().equals("inconclusive")
                && analysis.path("stepCanary").asLong() + analysis.path("stepStable").asLong() == 0);
    }

    Stream<JsonNode> analyses(RolloutId rollout) {
        return page.path("analyses").valueStream()
                .filter(analysis -> analysis.path("rollout").asText().equals(rollout.value()));
    }
}
