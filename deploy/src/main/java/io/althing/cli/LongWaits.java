package io.althing.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The waits of a watched rollout that may last for days, and that none of its events announces. Any thread. */
final class LongWaits {
    /** The one line that a rollout's table lacks. */
    static final String RECOVERY = "waiting until the regions have seen whether their users recover";
    private static final Set<String> RULES = Set.of("frozen", "window", "person", "failing", "dependency",
            "too-many-rollouts");
    private static final Pattern COUNTDOWN = Pattern.compile("[0-9]+ (s|min|h)\\b");

    private Set<String> told = Set.of();

    /** A line for each one that has begun or changed since the rollout was last read. */
    synchronized List<String> begun(JsonNode whole) {
        Map<String, String> steps = new HashMap<>();
        whole.path("parts").forEach(part -> steps.put(Views.text(part, "region"), Views.text(part, "step")));
        Map<String, String> lines = new HashMap<>();
        whole.path("waits").propertyStream()
                .filter(wait -> RULES.contains(Views.text(wait.getValue(), "rule"))
                        || Views.text(wait.getValue(), "detail").startsWith(wait.getKey() + " is frozen "))
                .forEach(wait -> {
                    String detail = Views.text(wait.getValue(), "detail");
                    lines.put(wait.getKey() + " " + steps.get(wait.getKey()) + " "
                            + COUNTDOWN.matcher(detail).replaceAll(""), detail);
                });
        if (Views.text(whole.path("rollout"), "state").equals("rolled-back")
                && whole.findValuesAsText("recovery").contains("watching")) {
            lines.put("recovery", RECOVERY);
        }
        Set<String> before = told;
        told = Set.copyOf(lines.keySet());
        lines.keySet().removeAll(before);
        return lines.values().stream().distinct().sorted().toList();
    }
}
