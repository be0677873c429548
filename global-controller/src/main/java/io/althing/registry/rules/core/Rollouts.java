package io.althing.registry.rules.core;

import io.althing.registry.Cause;
import io.althing.registry.Index;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Served;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.Vote;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Reads a model's rollouts, their regions and their votes. */
public final class Rollouts {
    private Rollouts() {}

    /** Whether the version leaves the region in steps and still has some of its users. */
    public static boolean leaving(RegistryState state, ModelName model, RegionRollout part) {
        return part.left() && part.gradual()
                && Targets.of(state, model, part.region()).filter(t -> !t.confirmed()).isPresent();
    }

    public static List<RegionRollout> parts(RegistryState state, Rollout rollout) {
        return state.all(Table.REGION_ROLLOUTS, rollout.id() + "/");
    }

    /** Whether the version, if the region serves it, did not come by this rollout. */
    public static boolean hasFromEarlier(RegistryState state, Rollout rollout, Region region) {
        return part(state, rollout, region)
                .filter(p -> !p.had(rollout.version())).isEmpty();
    }

    /** The model's rollout whose version may still be taken back without ending anything else. */
    public static Optional<Rollout> running(RegistryState state, ModelName model) {
        return latest(state, model).filter(r -> r.state().active() || r.state() == Rollout.State.MONITORING);
    }

    /** The model's newest rollout, whatever became of it. */
    public static Optional<Rollout> latest(RegistryState state, ModelName model) {
        return state.get(Table.LATEST_ROLLOUTS, model.value())
                .flatMap(latest -> of(state, latest.rollout()));
    }

    /** Whether the rollout is not the model's latest one yet, because it waited for approvals beside that. */
    public static boolean isBeside(RegistryState state, Rollout rollout) {
        return state.get(Table.LATEST_ROLLOUTS, rollout.model().value())
                .filter(latest -> !latest.rollout().equals(rollout.id())).isPresent();
    }

    /** The model's rollout that waits for approvals beside the latest one. */
    public static Optional<Rollout> beside(RegistryState state, ModelName model) {
        return state.get(Table.ACTIVE_ROLLOUTS, model.value())
                .flatMap(active -> of(state, active.rollout()))
                .filter(rollout -> isBeside(state, rollout));
    }

    /** The rollout of this version that waits for approvals beside the model's latest one. */
    public static Optional<Rollout> beside(RegistryState state, ModelName model, VersionId version) {
        return beside(state, model).filter(rollout -> rollout.version().equals(version));
    }

    /** Another rollout of the same version that waits for approvals. */
    public static Optional<Rollout> again(RegistryState state, Rollout rollout) {
        return beside(state, rollout.model(), rollout.version())
                .filter(next -> !next.id().equals(rollout.id()));
    }

    /** The version's rollout that waits for approvals, beside another or not. */
    public static Optional<Rollout> awaiting(RegistryState state, ModelName model, VersionId version) {
        return state.get(Table.ACTIVE_ROLLOUTS, model.value())
                .flatMap(active -> of(state, active.rollout()))
                .filter(r -> r.version().equals(version) && r.state() == Rollout.State.AWAITING_APPROVAL);
    }

    /** Whether the rollout's latest rollback vote still waits for votes. */
    public static boolean voting(RegistryState state, Rollout rollout) {
        return lastVote(state, rollout).filter(b -> b.result() == RollbackVote.Result.OPEN).isPresent();
    }

    public static Optional<RollbackVote> lastVote(RegistryState state, Rollout rollout) {
        return rollout.rollbackVote().flatMap(b -> state.get(Table.ROLLBACK_VOTES, b.value()));
    }

    /** The rollout's latest vote, if it ended without a result. */
    public static Optional<RollbackVote> undecidedVote(RegistryState state, Rollout rollout) {
        return lastVote(state, rollout).filter(b -> b.result() == RollbackVote.Result.UNDECIDED);
    }

    public static List<Vote> votes(RegistryState state, RollbackVoteId rollbackVote) {
        return state.all(Table.VOTES, rollbackVote + "/");
    }

    /** The region whose failed analysis opened one of the rollout's votes, if no vote has had a result since. */
    public static Optional<Region> failedIn(RegistryState state, Rollout rollout) {
        return TableScan.of(state, Table.ROLLBACK_VOTES, "").filter(vote -> vote.rollout().equals(rollout.id()))
                .sorted(Comparator.comparingLong(RollbackVote::revision).reversed())
                .takeWhile(vote -> vote.result() == RollbackVote.Result.UNDECIDED)
                .filter(vote -> vote.checkCounts().isPresent()).findFirst().flatMap(RollbackVote::opener);
    }

    public static boolean excused(RegistryState state, RegionRollout part) {
        return state.get(Table.EXCUSES, Table.key(part.rollout(), part.region())).isPresent();
    }

    /** Whether regions that require this one go on without it. The removal of a held region may concern more rollouts than its entry names. */
    public static boolean waived(RegistryState state, RolloutId rollout, Region region) {
        return state.get(Table.EXCUSES, Table.key(rollout, region)).filter(excuse -> excuse.absent()
                || state.get(Table.REGIONS, region.value()).isEmpty())
                .isPresent();
    }

    /** Whether the region left the rollout by its own verdict. */
    public static boolean foundHarm(RegionRollout part) {
        return switch (part.cause().main()) {
            case Cause.AnalysisFailed _ -> true;
            case Cause.LateHarm harm -> harm.region().equals(part.region());
            case Cause.UndecidedHarm harm -> harm.region().equals(part.region());
            default -> false;
        };
    }

    public static Outcome withRollout(DecisionContext context, RolloutId id, Function<Rollout, Outcome> then) {
        return of(context.state(), id).map(then)
                .orElseGet(() -> DecisionContext.noSuch("rollout", id));
    }

    /** Whether every region has left the rollout. */
    public static boolean allLeft(RegistryState state, Rollout rollout) {
        return parts(state, rollout).stream()
                .allMatch(RegionRollout::left);
    }

    /** Whether the region served the model before the rollout, and left that without a rollback target. */
    public static boolean leftWithNothing(ModelName model, RegionRollout part) {
        return part.previous().isPresent()
                && part.cause().parts().anyMatch(new Cause.ServesNothing(model, part.region())::equals);
    }

    /** The regions to which the rollout has given the version for all users. */
    public static List<Region> promoted(RegistryState state, Rollout rollout) {
        return regions(state, rollout, part -> part.full() && !part.had(rollout.version()));
    }

    public static List<Region> regions(RegistryState state, Rollout rollout, Predicate<RegionRollout> which) {
        return parts(state, rollout).stream().filter(which).map(RegionRollout::region).toList();
    }

    public static Optional<RegionRollout> part(RegistryState state, Rollout rollout, Region region) {
        return state.get(Table.REGION_ROLLOUTS, Table.key(rollout.id(), region));
    }

    public static boolean runs(Rollout rollout) {
        return rollout.state().active() || rollout.state() == Rollout.State.MONITORING;
    }

    /** The region leaves the rollout, and nobody watches its users. */
    public static Event left(RegionRollout part, Cause cause) {
        return new Event.RegionRolledBack(part.rollout(), part.region(), false, false, part.lastCheck(), cause);
    }

    /** Whether the version did harm in the region, however late that was heard. */
    public static boolean harmed(RegistryState state, RegionRollout part) {
        return part.recovery() != RegionRollout.Recovery.NONE || foundHarm(part)
                || state.get(Table.JOURNAL_MARKS, Table.key(part.region(), part.rollout())).isPresent();
    }

    /** The version's rollout that answers for it in the region: the model's latest, the one by which it became a rollback target there, or its newest. */
    public static Optional<Rollout> brought(RegistryState state, ModelName model, VersionId version, Region region) {
        Predicate<Rollout> own = rollout -> rollout.version().equals(version);
        return latest(state, model).filter(own)
                .or(() -> state.get(Table.SERVED, Table.key(model, region, version)).flatMap(Served::broughtBy)
                        .flatMap(id -> of(state, id)))
                .or(() -> Index.rollouts(state, model).filter(own.and(rollout -> !runs(rollout)))
                        .max(Comparator.comparingLong(Rollout::revision)));
    }

    public static Optional<Rollout> of(RegistryState state, RolloutId id) {
        return state.get(Table.ROLLOUTS, id.value());
    }

    /** The parts of the regions that have left the rollout. */
    public static List<RegionRollout> left(RegistryState state, Rollout rollout) {
        return parts(state, rollout).stream().filter(RegionRollout::left).toList();
    }
}
