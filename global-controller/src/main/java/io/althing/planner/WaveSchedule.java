package io.althing.planner;

import io.althing.registry.Rollout;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.values.Region;
import java.util.Comparator;
import java.util.List;

/** In which order a rollout's regions are looked at. */
final class WaveSchedule {
    private WaveSchedule() {}

    /** The scope by wave, then by name; regions in no wave come last. */
    static List<Region> order(Rollout rollout, GlobalPolicy global) {
        return rollout.scope().stream()
                .sorted(Comparator.comparingInt((Region r) -> PolicyRules.wave(global, r)).thenComparing(r -> r))
                .toList();
    }
}
