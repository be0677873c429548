package io.althing.chaos.promise;

import io.althing.registry.ModelVersion;
import io.althing.registry.Rollout;
import io.althing.registry.Served;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** What was a rollback target when a rollout of it was requested is still one after an abort, a rejection or a vote about nothing but speed. */
final class WellServedStays implements Promise {
    private static final LogWealth PROOF = LogWealth.of(Math.log(100));

    private final Set<Earned> earned = new HashSet<>();

    private record Earned(RolloutId rollout, ModelName model, Region region, VersionId version) {
        boolean holds(Moment moment) {
            return moment.state().get(Table.SERVED, Table.key(model, region, version)).filter(row -> !row.retired())
                    .isPresent()
                    && moment.state().get(Table.VERSIONS, Table.key(model, version)).flatMap(ModelVersion::quarantine)
                            .isEmpty();
        }
    }

    @Override
    public String name() {
        return "a-version-that-served-well-stays-a-target";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        earned.stream().filter(one -> saysNothing(moment, one.rollout()) && !one.holds(moment)).findFirst()
                .ifPresent(one -> wrong.accept(one.version() + " had served well in " + one.region()
                        + ", and is no rollback target there after " + moment.action()));
        earned.removeIf(one -> !one.holds(moment) || moment.state().get(Table.ROLLOUTS, one.rollout().value())
                .filter(rollout -> !rollout.state().ended()).isEmpty());
        moment.each(Event.RolloutRequested.class, e -> moment.state().all(Table.SERVED, e.model() + "/").stream()
                .filter(row -> row.version().equals(e.version()))
                .map(Served::region).map(region -> new Earned(e.rollout(), e.model(), region, e.version()))
                .filter(one -> one.holds(moment)).forEach(earned::add));
    }

    private static boolean saysNothing(Moment moment, RolloutId id) {
        return moment.command().filter(command -> switch (command) {
            case Command.AbortRollout abort -> abort.rollout().equals(id) && !failed(moment, id);
            case Command.ApproveRollout word ->
                word.rollout().equals(id) && word.meaning() == Command.ApprovalMeaning.REJECT;
            case Command.OpenRollbackVote _,Command.CastVote _ ->
                moment.events().stream().anyMatch(e -> e instanceof Event.VoteCast cast && cast.rollout().equals(id))
                        && moment.state().get(Table.ROLLOUTS, id.value()).flatMap(Rollout::rollbackVote)
                                .filter(vote -> aboutSpeed(moment, vote)).isPresent();
            default -> false;
        }).isPresent();
    }

    /** Whether the vote's papers prove harm in latencies, and in nothing else. */
    static boolean aboutSpeed(Moment moment, RollbackVoteId vote) {
        return moment.state().all(Table.VOTES, vote + "/").stream()
                .flatMap(paper -> paper.evidence().metrics().stream())
                .filter(metric -> metric.components().stream().allMatch(wealth -> wealth.atLeast(PROOF)))
                .map(metric -> metric.name().startsWith("latency")).distinct().toList().equals(List.of(true));
    }

    /** Whether a region's analysis has failed in the rollout, in more than latencies. */
    private static boolean failed(Moment moment, RolloutId id) {
        return moment.state().all(Table.ROLLBACK_VOTES, "").stream()
                .anyMatch(vote -> vote.rollout().equals(id) && vote.checkCounts().isPresent())
                && moment.state().get(Table.ROLLOUTS, id.value()).flatMap(Rollout::rollbackVote)
                        .filter(vote -> aboutSpeed(moment, vote)).isEmpty();
    }
}
