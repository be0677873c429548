package io.althing.registry.rules;

import io.althing.registry.Clock;
import io.althing.registry.FeatureLevel;
import io.althing.registry.Freeze;
import io.althing.registry.Heartbeat;
import io.althing.registry.PolicyRanges;
import io.althing.registry.PolicyState;
import io.althing.registry.Region;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Which regions have been silent for too long. Agents send heartbeats as agreed time passes, and it passes only while something waits, so an idle
 * cluster writes nothing, and time without a quorum counts against no region.
 */
public final class Silence {
    /** Agents read the registry every few seconds, so no shorter silence means anything. */
    static final long SHORTEST_MILLIS = 10_000;
    private static final int HEARTBEATS_WITHIN = 10;

    private Silence() {}

    /** The regions that have something left to do in a rollout that is not paused. */
    public static List<Region> awaited(RegistryState state) {
        return awaited(state, (rollout, part) -> true);
    }

    /** Those of them for which such a rollout is not frozen. */
    public static List<Region> needed(RegistryState state) {
        return awaited(state, (rollout, part) -> !allowed(state, rollout, part));
    }

    /** Whether a freeze lets the region be silent in the rollout. */
    static boolean allowed(RegistryState state, Rollout rollout, RegionRollout part) {
        Instant now = state.get(Table.CLOCK, Table.ONLY).orElseGet(Clock::start).time();
        return FeatureLevel.agreed(state) >= FeatureLevel.FROZEN_SILENCE
                && Freeze.active(state, now).stream()
                        .anyMatch(freeze -> freeze.holds(state, rollout.model(), part.region()));
    }

    private static List<Region> awaited(RegistryState state, BiPredicate<Rollout, RegionRollout> counts) {
        if (FeatureLevel.agreed(state) < FeatureLevel.REGIONS) {
            return List.of();
        }
        return state.all(Table.LATEST_ROLLOUTS, "").stream()
                .flatMap(latest -> state.get(Table.ROLLOUTS, latest.rollout().value()).stream())
                .filter(r -> r.state() == Rollout.State.RUNNING || r.state() == Rollout.State.MONITORING)
                .flatMap(r -> Rollbacks.parts(state, r).stream()
                        .filter(p -> Departure.unfinished(state, r, p) && !Departure.excused(state, p)
                                && counts.test(r, p)))
                .map(RegionRollout::region).distinct().sorted().toList();
    }

    /** Whether a rollout waits for the region no longer. */
    public static boolean tooLong(RegistryState state, Region region) {
        return millis(state, region) >= limit(state);
    }

    /** A name for the heartbeat that the region should send now; empty if none is due. */
    public static Optional<String> heartbeatDue(RegistryState state, Region region) {
        return state.get(Table.REGIONS, region.value()).filter(r -> FeatureLevel.agreed(state) >= FeatureLevel.REGIONS)
                .filter(r -> r.absent()
                        ? r.declaration().isEmpty()
                        : millis(state, region) >= limit(state) / HEARTBEATS_WITHIN)
                .map(r -> r.revision() + "-" + heard(state, region));
    }

    /** For people, once a region has missed a few heartbeats. */
    public static Optional<String> warning(RegistryState state, Region region) {
        long silent = millis(state, region);
        return FeatureLevel.agreed(state) < FeatureLevel.REGIONS || silent < limit(state) / 2
                ? Optional.empty()
                : Optional.of(region + " has been silent for " + silent / 1000 + " s; rollouts go on without it after "
                        + PolicyRanges.duration(limit(state))
                        + (FeatureLevel.agreed(state) >= FeatureLevel.FROZEN_SILENCE && !needed(state).contains(region)
                                ? ", unless they are paused or frozen there"
                                : ""));
    }

    /** A region whose heartbeat is overdue may have rolled its canary back, or seen it fail, since it passed its step. */
    static Optional<StepGates.Wait> overdue(RegistryState state, RolloutSteps.Place place) {
        Region region = place.part().region();
        return FeatureLevel.agreed(state) >= FeatureLevel.SETBACKS
                && millis(state, region) >= limit(state) / HEARTBEATS_WITHIN + SHORTEST_MILLIS
                        ? StepGates.wait("silent", region + " takes its next step once its agent is heard from; to "
                                + StepGates.leave(state, place))
                        : Optional.empty();
    }

    static long limit(RegistryState state) {
        long active = state.get(Table.POLICY_STATE, Table.ONLY).map(PolicyState::active).orElse(0L);
        return Math.max(SHORTEST_MILLIS, Policies.global(state, active).regionLostAfterMillis());
    }

    static long now(RegistryState state) {
        return state.get(Table.CLOCK, Table.ONLY).map(clock -> clock.agreedMillis()).orElse(0L);
    }

    private static long millis(RegistryState state, Region region) {
        return now(state) - heard(state, region);
    }

    private static long heard(RegistryState state, Region region) {
        return state.get(Table.HEARTBEATS, region.value()).map(Heartbeat::agreedMillis).orElse(0L);
    }
}
