package io.althing.registry.rules;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** How a region leaves a rollout and its version, whatever the cause. */
final class Withdrawals {
    private Withdrawals() {}

    /**
     * What follows from a cause.
     *
     * @param harm whether the version did harm, so that the region watches its users recover
     * @param inSteps whether it leaves in the steps that the policy has for minor failures
     * @param mayStay whether a region without a rollback target stays on the version that its users still get
     */
    record Terms(boolean harm, boolean inSteps, boolean mayStay) {
        static Terms of(Cause cause) {
            return switch (cause.main()) {
                case Cause.AnalysisFailed failed -> new Terms(true, failed.minor(), false);
                case Cause.Voted voted -> new Terms(true, voted.minor(), false);
                case Cause.LateHarm _ -> new Terms(true, false, false);
                case Cause.CannotServe _ -> new Terms(false, false, true);
                default -> new Terms(false, false, false);
            };
        }
    }

    /** The region leaves the rollout, and goes to its {@link RollbackTarget} if it serves the rollout's version. Without one it serves nothing. */
    static List<Event> withdraw(RegistryState state, Rollout rollout, RegionRollout part, Cause cause) {
        Terms terms = Terms.of(cause);
        Optional<ServingTarget> found = state.get(Table.TARGETS, Table.key(rollout.model(), part.region()))
                .filter(target -> target.names(rollout.version()));
        boolean takesPart = !part.left();
        if (found.isEmpty()) {
            return takesPart ? List.of(left(part, cause)) : List.of();
        }
        ServingTarget target = found.get();
        Optional<VersionId> back = RollbackTarget.of(state, target, rollout.version());
        Optional<VersionId> goal = back.or(() -> part.previous()
                .filter(before -> terms.mayStay() && !before.equals(rollout.version())
                        && mayStay(state, target, before)));
        Cause whole = back.isPresent()
                ? cause
                : cause.and(goal.<Cause>map(Cause.KeptPrevious::new)
                        .orElseGet(() -> new Cause.ServesNothing(rollout.model(), part.region())));
        var changed = new Event.TargetChanged(rollout.model(), part.region(), goal, Optional.empty(), cause);
        return takesPart
                ? List.of(new Event.RegionRolledBack(rollout.id(), part.region(), terms.harm(), terms.inSteps(),
                        part.lastCheck(), whole), changed)
                : List.of(changed);
    }

    /** Whether the version is the region's stable one by its last report, and nothing was decided against it since the region got this target. */
    private static boolean mayStay(RegistryState state, ServingTarget target, VersionId version) {
        return target.actual().flatMap(ServingTarget.Actual::stable).equals(Optional.of(version))
                && state.get(Table.LAST_ROLLBACKS, Table.key(target.model(), target.region())).isEmpty()
                && state.get(Table.VERSIONS, Table.key(target.model(), version))
                        .filter(v -> v.quarantineCause().isEmpty() || v.revision() < target.index()).isPresent();
    }

    /** The region leaves the rollout and keeps its target. */
    static Event left(RegionRollout part, Cause cause) {
        return new Event.RegionRolledBack(part.rollout(), part.region(), false, false, part.lastCheck(), cause);
    }

    /** Those of the regions that are still in the rollout leave it and keep their targets. */
    static void takeOut(PendingEvents story, Rollout rollout, Predicate<Region> which, Cause cause) {
        Rollouts.parts(story.state(), rollout).stream()
                .filter(part -> !part.left() && which.test(part.region()))
                .forEach(part -> story.add(left(part, cause)));
    }

    /** Why a region leaves a rollout when the version is withdrawn: the rollout's own version must not seem to have the fault. */
    static Cause becauseOf(VersionId version, Rollout rollout, Cause cause) {
        return rollout.version().equals(version)
                ? cause
                : new Cause.BecauseOf(version, cause.main()).and(cause.parts().skip(1).toList());
    }
}
