package io.althing.agent.blocker;

import io.althing.canary.metric.ArmCounts;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** {@link StepBlockers.Kept} as release 0.1.0 stored it, in sentences. They are that format's, whatever later builds say. */
public record FirstKept(String why, Optional<ArmCounts> failures, Optional<String> breakdown) {
    private static final String SILENT = "the version answered none of a check's users, and has not recovered since";
    private static final Pattern BREAKDOWN = Pattern.compile("for (\\d+) of its last (\\d+) (users|requests)");

    public StepBlockers.Kept converted() {
        return new StepBlockers.Kept(Optional.of(why), failures,
                breakdown.flatMap(words -> BREAKDOWN.matcher(words).results().findFirst())
                        .map(found -> new Breakdown.Found(
                                Breakdown.Counted.valueOf(found.group(3).toUpperCase(Locale.ROOT)),
                                Long.parseLong(found.group(1)), Long.parseLong(found.group(2)))),
                why.equals(SILENT));
    }
}
