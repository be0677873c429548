package io.althing.registry.rules.standing;

import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Segment;
import io.althing.registry.Served;
import io.althing.registry.Table;
import io.althing.registry.Vote;
import io.althing.registry.evidence.ComponentWealth;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.rules.policy.VoteCounting;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a version has earned by serving well. A later rollout of it takes that away only by showing harm: its abort, its rejection and a lost
 * comparison of speed say nothing against the version.
 */
public final class WellServed {
    private WellServed() {}

    /** Whether the version is a rollback target in the region, and was one before this rollout. */
    public static boolean before(RegistryState state, Rollout rollout, Region region) {
        return state.get(Table.VERSIONS, Table.key(rollout.model(), rollout.version()))
                .flatMap(version -> Standings.quarantineCause(state, version)).isEmpty()
                && state.get(Table.SERVED, Table.key(rollout.model(), region, rollout.version()))
                        .filter(row -> !row.retired() && row.broughtBy().filter(rollout.id()::equals).isEmpty())
                        .isPresent();
    }

    /** Whether the rollout's version served well before it, and the regions hold nothing against it but its speed. */
    public static boolean onlySlower(RegistryState state, Rollout rollout) {
        return Presence.all(state).stream().anyMatch(region -> before(state, rollout, region))
                && aboutSpeed(state, rollout);
    }

    /** Whether the region keeps the version as a rollback target when it leaves the rollout after a failed analysis. */
    public static boolean outlasts(RegistryState state, Rollout rollout, Region region) {
        return before(state, rollout, region) && aboutSpeed(state, rollout);
    }

    /** Whether the rollout's latest vote has proven harm, and only in latencies. */
    private static boolean aboutSpeed(RegistryState state, Rollout rollout) {
        List<MetricNames.Source> failed = Rollouts.of(state, rollout.id())
                .flatMap(Rollout::rollbackVote).stream().flatMap(id -> state.all(Table.VOTES, id + "/").stream())
                .flatMap(vote -> failed(state, rollout, vote)).map(MetricNames::source).distinct().toList();
        return failed.equals(List.of(MetricNames.Source.LATENCIES));
    }

    private static Stream<MetricRule> failed(RegistryState state, Rollout rollout, Vote vote) {
        return Place.of(state, rollout.id(), vote.region()).map(place -> place.policy().analysis()).stream()
                .flatMap(analysis -> analysis.metrics().stream().filter(rule -> vote.evidence().metrics().stream()
                        .anyMatch(metric -> metric.name().equals(rule.name())
                                && new ComponentWealth(metric.components()).mixture()
                                        .atLeast(VoteCounting.bound(analysis.alphaRollback())))));
    }

    /** The regions in which the version has served well, even if they would not return to it by themselves. */
    public static List<Region> regions(RegistryState state, ModelName model, VersionId version) {
        // what a model served before it became a segment's was not approved for these users
        long since = Segment.heldBy(state, model).map(Segment::revision).orElse(0L);
        return Presence.all(state).stream()
                .flatMap(region -> state.get(Table.SERVED, Table.key(model, region, version)).stream())
                .filter(row -> !row.retired() || (row.lastIndex() > since && passed(state, row))).map(Served::region)
                .toList();
    }

    /** Whether the region never left the rollout that brought the version. */
    private static boolean passed(RegistryState state, Served row) {
        return row.broughtBy().flatMap(id -> state.get(Table.REGION_ROLLOUTS, Table.key(id, row.region())))
                .filter(RegionRollout::left).isEmpty();
    }
}
