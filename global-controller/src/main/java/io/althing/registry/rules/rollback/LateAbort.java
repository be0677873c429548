package io.althing.registry.rules.rollback;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.Refusal;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.rules.core.Advice;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What a person is advised who aborts a rollout that has ended, while regions serve its version. */
final class LateAbort {
    private LateAbort() {}

    static Outcome refusal(DecisionContext context, Rollout rollout) {
        RegistryState state = context.state();
        List<ServingTarget> left = Targets.all(state, rollout.model()).stream()
                .filter(t -> !t.names(rollout.version())).toList();
        return DecisionContext.notNow("ended", RollbackRefusal.ABORT_TOO_LATE, rollout.id(), rollout.state(),
                Targets.named(state, rollout)
                        ? advice(context, rollout)
                        : Cause.Refused.of(RollbackRefusal.SERVED_NOWHERE),
                Unconfirmed.all(state, left, rollout.version()),
                Rollouts.awaiting(state, rollout.model(), rollout.version())
                        .map(next -> Cause.Refused.of(RollbackRefusal.BESIDES, brings(state, next))));
    }

    private static Cause advice(DecisionContext context, Rollout rollout) {
        Predicate<Region> brought = Rollouts.promoted(context.state(), rollout)::contains;
        List<Region> own = Targets.naming(context.state(), rollout, brought);
        List<Region> others = Targets.naming(context.state(), rollout, brought.negate());
        return Advice.clauses(
                remedies(context, rollout, own, RollbackRefusal.TAKE_IT_BACK, RollbackRefusal.SERVE_NOTHING),
                Advice.when(!others.isEmpty(),
                        own.isEmpty() ? RollbackRefusal.STILL_SERVED : RollbackRefusal.ALSO_SERVED, rollout.version(),
                        others,
                        remedies(context, rollout, others, RollbackRefusal.ROLL_BACK_THERE,
                                RollbackRefusal.STOP_THERE)));
    }

    /** The rollback for the regions that have a rollback target, and the stop for the others. */
    private static Cause remedies(DecisionContext context, Rollout rollout, List<Region> regions, Refusal toRollBack,
            Refusal toStop) {
        List<Region> stop = Withdrawals.keeping(context.state(),
                new Withdrawal(rollout, regions::contains, new Cause.RolledBack(context.actor().id(), Advice.NONE)));
        List<Region> back = regions.stream().filter(region -> !stop.contains(region)).toList();
        // only a rollback without regions quarantines the version, and it needs the role in all of them
        boolean everywhere = context.actor().limits().stream().allMatch(limits -> limits.regions().isEmpty())
                && Targets.served(context.state(), rollout.model()).size() == back.size();
        Cause rollback = Advice.rollback(rollout.model(), rollout.version(), everywhere ? List.of() : back,
                Optional.empty());
        return Advice.clauses(
                Advice.when(!back.isEmpty(), toRollBack,
                        everywhere ? rollback : Cause.Refused.of(RollbackRefusal.NO_QUARANTINE, rollback)),
                Advice.when(!stop.isEmpty(), RollbackRefusal.NO_WAY_BACK, stop,
                        Cause.Refused.of(toStop, Advice.stop(rollout.model(), stop))));
    }

    static Cause brings(RegistryState state, Rollout next) {
        return new Cause.AwaitsApproval(next.id(), next.version(),
                Rollouts.parts(state, next).stream().filter(RegionRollout::open).map(RegionRollout::region).toList());
    }
}
