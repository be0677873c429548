package io.althing.agent.blocker;

import io.althing.agent.plan.Gating;
import io.althing.canary.MetricCounts;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.RegionPolicy;
import io.althing.serving.evidence.Arm;
import io.althing.telemetry.count.ArmWindow;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Notices that a check lacked numbers, or had requests without latencies. After a restart, whatever blocked the step counts so until the next check. */
final class MissingNumbers implements Detector {
    private final boolean needsLatencies;
    /** The versions whose latest answers had no latencies; a check without answers changes nothing. */
    private final Set<Arm> untimed = EnumSet.noneOf(Arm.class);
    private Optional<String> lacking = Optional.empty();

    MissingNumbers(RegionPolicy policy) {
        needsLatencies = Gating.needs(policy, MetricNames.Source.LATENCIES);
    }

    @Override
    public void check(Seen seen) {
        noteLatencies(Arm.STABLE, seen.windows().stable());
        noteLatencies(Arm.CANARY, seen.windows().canary());
        lacking = seen.lacking().or(() -> Optional.of("requests were counted, but no latencies")
                .filter(_ -> needsLatencies && !untimed.isEmpty()));
    }

    private void noteLatencies(Arm arm, ArmWindow window) {
        if (!window.latencies().isEmpty()) {
            untimed.remove(arm);
        } else if (window.requests() > window.errors()) {
            untimed.add(arm);
        }
    }

    @Override
    public void resume(StepBlockers.Kept kept) {
        lacking = kept.why();
    }

    @Override
    public void find(List<MetricCounts> totals, Map<Blocker, String> found) {
        lacking.ifPresent(why -> found.put(Blocker.MISSING_NUMBERS, why));
    }
}
