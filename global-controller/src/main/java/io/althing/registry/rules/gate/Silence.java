package io.althing.registry.rules.gate;

import io.althing.registry.Clock;
import io.althing.registry.Freeze;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.policy.PolicyRanges;
import io.althing.registry.region.Heartbeat;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Region;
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
    public static final long SHORTEST_MILLIS = 10_000;
    private static final int HEARTBEATS_WITHIN = 10;
    /** So a heartbeat is overdue before an agent with the default {@code partition.after} rolls its canary back. */
    private static final long LONGEST_GAP_MILLIS = 30_000;

    private Silence() {}

    /**
     * The regions that have something left to do in a rollout that is not paused.
     *
     * @param latest each model's latest rollout; those that {@linkplain #waitsForRegions wait for no region} may be left out
     */
    public static List<Region> awaited(RegistryState state, List<Rollout> latest) {
        return awaited(state, latest, (rollout, part) -> true);
    }

    /** Those of them for which such a rollout is not frozen. */
    public static List<Region> needed(RegistryState state) {
        return awaited(state, latest(state), (rollout, part) -> !allowed(state, rollout, part));
    }

    public static boolean waitsForRegions(Rollout rollout) {
        return rollout.state() == Rollout.State.RUNNING || rollout.state() == Rollout.State.MONITORING;
    }

    /** Each model's latest rollout. */
    public static List<Rollout> latest(RegistryState state) {
        return state.all(Table.LATEST_ROLLOUTS, "").stream()
                .flatMap(latest -> Rollouts.of(state, latest.rollout()).stream()).toList();
    }

    /** Whether a freeze lets the region be silent in the rollout. */
    public static boolean allowed(RegistryState state, Rollout rollout, RegionRollout part) {
        Instant now = Clock.of(state).time();
        return Freeze.active(state, now).stream()
                .anyMatch(freeze -> freeze.holds(state, rollout.model(), part.region()));
    }

    private static List<Region> awaited(RegistryState state, List<Rollout> latest,
            BiPredicate<Rollout, RegionRollout> counts) {
        return latest.stream().filter(Silence::waitsForRegions)
                .flatMap(r -> Rollouts.parts(state, r).stream()
                        .filter(p -> Targets.unfinished(state, r, p) && !Rollouts.excused(state, p)
                                && counts.test(r, p)))
                .map(RegionRollout::region).distinct().sorted().toList();
    }

    /** Whether a rollout waits for the region no longer. */
    public static boolean tooLong(RegistryState state, Region region) {
        return millis(state, region) >= limit(state);
    }

    /** A name for the heartbeat that the region should send now; empty if none is due. */
    public static Optional<String> heartbeatDue(RegistryState state, Region region) {
        return heartbeatDue(state, region, latest(state));
    }

    /** @param latest as for {@link #awaited(RegistryState, List)}; those of other regions may be left out, too */
    public static Optional<String> heartbeatDue(RegistryState state, Region region, List<Rollout> latest) {
        long every = every(state);
        return state.get(Table.REGIONS, region.value())
                .filter(r -> r.absent()
                        ? r.declaration().isEmpty()
                        : millis(state, region) >= every
                                || (elapsed(state, region) >= every && awaited(state, latest).contains(region)))
                .map(r -> r.revision() + "-" + heard(state, region)
                        + heardAt(state, region).map(at -> "-" + at.toEpochMilli()).orElse(""));
    }

    /** For people, once a region has missed a few heartbeats. */
    public static Optional<String> warning(RegistryState state, Region region) {
        long silent = millis(state, region);
        return silent < limit(state) / 2
                ? Optional.empty()
                : Optional.of(region + " has been silent for " + silent / 1000 + " s; rollouts go on without it after "
                        + PolicyRanges.duration(limit(state))
                        + (!needed(state).contains(region)
                                ? ", unless they are paused or frozen there"
                                : ""));
    }

    /** Whether the region has missed a heartbeat. */
    static boolean overdue(RegistryState state, Region region) {
        return overdue(state, Math.max(millis(state, region), elapsed(state, region)));
    }

    /** Milliseconds that a region which has come back since that agreed time has left to report what happened meanwhile. */
    static Optional<Long> timeForNews(RegistryState state, Region region, long since) {
        return state.get(Table.HEARTBEATS, region.value()).flatMap(Heartbeat::returned)
                .filter(returned -> returned > since).map(returned -> returned + every(state) - now(state))
                .filter(left -> left > 0);
    }

    private static boolean overdue(RegistryState state, long silentMillis) {
        return silentMillis >= every(state) + SHORTEST_MILLIS;
    }

    /** The row of a region that is heard now. */
    public static Heartbeat heartbeat(RegistryState state, Region region, Instant at) {
        return new Heartbeat(region, now(state), Optional.of(at), state.get(Table.HEARTBEATS, region.value())
                .flatMap(last -> overdue(state, millis(state, region)) ? Optional.of(now(state)) : last.returned()));
    }

    /** Milliseconds between two heartbeats. */
    private static long every(RegistryState state) {
        long share = limit(state) / HEARTBEATS_WITHIN;
        return Math.min(share, LONGEST_GAP_MILLIS);
    }

    public static long limit(RegistryState state) {
        long active = Policies.active(state);
        return Math.max(SHORTEST_MILLIS, Policies.global(state, active).regionLostAfterMillis());
    }

    public static long now(RegistryState state) {
        return Clock.of(state).agreedMillis();
    }

    private static long millis(RegistryState state, Region region) {
        return now(state) - heard(state, region);
    }

    private static long heard(RegistryState state, Region region) {
        return state.get(Table.HEARTBEATS, region.value()).map(Heartbeat::agreedMillis).orElse(0L);
    }

    private static Optional<Instant> heardAt(RegistryState state, Region region) {
        return state.get(Table.HEARTBEATS, region.value()).flatMap(Heartbeat::at);
    }

    /** By the log's time alone: the clock of whoever asks may be wrong. */
    private static long elapsed(RegistryState state, Region region) {
        Instant now = Clock.of(state).time();
        return heardAt(state, region).map(at -> now.toEpochMilli() - at.toEpochMilli()).orElse(0L);
    }
}
