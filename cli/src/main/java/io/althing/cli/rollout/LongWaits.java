package io.althing.cli.rollout;

import io.althing.answer.AgentPage;
import io.althing.answer.RolloutStatus;
import io.althing.registry.Rollout.State;
import io.althing.registry.RolloutOutcome;
import io.althing.registry.values.Region;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** The waits of a watched rollout that may last for days, and that none of its events announces. Any thread. */
final class LongWaits {
    /** The one line that a rollout's table lacks. */
    static final String RECOVERY = "waiting until the regions have seen whether their users recover";
    private static final Set<String> RULES = Set.of("frozen", "window", "person", "failing", "dependency",
            "too-many-rollouts");
    /** Events tell of these. */
    private static final Set<String> ANNOUNCED = Set.of("finished-here", "not-running", "approval");
    /** Most other waits end sooner, and are not worth a line then. */
    private static final Duration LASTING = Duration.ofSeconds(15);

    private final LongSupplier nanoClock;
    private Set<String> told = Set.of();
    private Map<String, Long> firstSeen = Map.of();

    LongWaits(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /**
     * A line for each one that has begun or changed since the rollout was last read.
     *
     * @param shownState the rollout's state in the output, which may lag behind the read
     * @param loading whether a region's agent says that it loads the rollout's version; asked once a wait for its confirmation lasts
     */
    synchronized List<String> begun(RolloutStatus whole, Optional<State> shownState, Predicate<Region> loading) {
        Map<Region, Integer> steps = new HashMap<>();
        whole.parts().forEach(part -> steps.put(part.region(), part.step()));
        Map<String, String> lines = new HashMap<>();
        Map<String, Long> all = new HashMap<>();
        long now = nanoClock.getAsLong();
        whole.waits().forEach((region, wait) -> {
            String rule = wait.rule();
            String detail = wait.detail();
            String key = region + " " + steps.get(region) + " " + wait.briefly();
            all.put(key, firstSeen.getOrDefault(key, now));
            if (!ANNOUNCED.contains(rule) && (RULES.contains(rule) || wait.frozen()
                    || now - all.get(key) >= LASTING.toNanos())) {
                boolean loads = rule.equals("unconfirmed") && loading.test(region);
                lines.put(loads ? key + " loading" : key,
                        loads ? AgentPage.loadingWords(region, whole.rollout().version()) : detail);
            } else if (rule.equals("not-running") && shownState.equals(Optional.of(State.PAUSED))) {
                // the event of a pause offers a resume, a waiver and an abort without these
                wait.cautions().forEach(caution -> lines.put(caution, caution));
            }
        });
        firstSeen = all;
        if (whole.result().awaits(RolloutOutcome.Kind.RECOVERY)) {
            lines.put("recovery", RECOVERY);
        }
        Set<String> before = told;
        told = Set.copyOf(lines.keySet());
        lines.keySet().removeAll(before);
        return lines.values().stream().distinct().sorted().toList();
    }
}
