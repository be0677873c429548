package io.althing.agent.backend;

import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.ModelName;
import io.althing.serving.backend.Runner;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * How some models are served.
 *
 * @param runner empty where the router's own service loads the versions
 * @param loading how long a version may be missing from its server or its router before it counts as failed
 */
public record Entry(RegionPolicy.Selector selector, Optional<Runner> runner, Steering steering, Duration loading) {
    /** Whether a name or one of the tags fits, as in a policy's selector. */
    boolean selects(ModelName model, Map<String, String> tags) {
        return selector.models().stream().anyMatch(name -> fits(name, model.value()))
                || selector.tags().stream().map(tag -> tag.split("=", 2))
                        .anyMatch(tag -> tag.length == 1 ? tags.containsKey(tag[0]) : tag[1].equals(tags.get(tag[0])));
    }

    private static boolean fits(String pattern, String name) {
        return pattern.endsWith("*")
                ? name.startsWith(pattern.substring(0, pattern.length() - 1))
                : name.equals(pattern);
    }
}
