package io.althing.registry.rules.rollback;

import io.althing.registry.Cause;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.standing.RollbackTarget;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A person ends a rollout. That takes back only what the rollout has brought. */
public final class Aborts {
    private Aborts() {}

    public static Outcome abort(DecisionContext context, Command.AbortRollout command) {
        return Rollouts.withRollout(context, command.rollout(),
                rollout -> context.stale("rollout", rollout.id(), rollout.revision())
                        .orElseGet(() -> Rollouts.runs(rollout) || rollout.state() == Rollout.State.ROLLING_BACK
                                ? aborted(context, rollout,
                                        new Cause.Aborted(context.actor().id(), command.reason(), List.of()))
                                : LateAbort.refusal(context, rollout)));
    }

    private static Outcome aborted(DecisionContext context, Rollout rollout, Cause.Aborted cause) {
        RegistryState before = context.state();
        var story = new PendingEvents(context);
        var withdrawal = new Withdrawal(rollout,
                Rollouts.regions(before, rollout, part -> part.serves() && !part.had(rollout.version()))::contains,
                cause);
        List<Region> stuck = Withdrawals.keeping(before, withdrawal);
        RollbackVoteDecisions.close(story, rollout, cause);
        Withdrawals.hurry(story, rollout, _ -> true, cause);
        Withdrawals.withdraw(story, withdrawal);
        Withdrawals.takeOut(story, rollout, _ -> true, cause);
        Rollouts.again(story.state(), rollout)
                .ifPresent(next -> Withdrawals.leave(story, next, rollout.scope()::contains, cause));
        Cause main = rollout.state() == Rollout.State.ROLLING_BACK
                ? new Cause.Aborted(cause.by(), cause.reason(), Targets.unconfirmed(before, rollout))
                        .and(rollout.cause())
                : cause.and(Withdrawals.kept(rollout, stuck));
        story.add(Lifecycle.abort(rollout,
                main.and(earlier(story.state(), rollout, stuck)).and(waiting(story.state(), rollout))));
        return story.accepted();
    }

    /** Names the rollout that would still bring the aborted version to other regions. After a failed analysis, the quarantine ends that too. */
    private static Optional<Cause> waiting(RegistryState state, Rollout rollout) {
        return Rollouts.again(state, rollout).filter(_ -> Rollouts.failedIn(state, rollout).isEmpty())
                .map(next -> LateAbort.brings(state, next));
    }

    /** Names the other regions that keep the aborted version: for want of another, or because an earlier rollout brought it. */
    private static List<Cause> earlier(RegistryState state, Rollout rollout, List<Region> stuck) {
        Predicate<Region> keeps = region -> RollbackTarget.keeps(state, rollout.model(), region, rollout.version());
        Predicate<Region> earlier = region -> Rollouts.hasFromEarlier(state, rollout, region);
        Function<Predicate<Region>, List<Region>> where = which -> Targets.naming(state, rollout,
                which.and(region -> !stuck.contains(region)));
        return Stream.of(Withdrawals.kept(rollout, where.apply(keeps.and(earlier.negate()))),
                stillServed(rollout, where.apply(keeps.and(earlier)), Cause.Remedy.STOP_IF_HARMFUL),
                stillServed(rollout, where.apply(keeps.negate()), Cause.Remedy.ROLL_BACK_IF_HARMFUL))
                .flatMap(Optional::stream).toList();
    }

    static Optional<Cause> stillServed(Rollout rollout, List<Region> regions, Cause.Remedy remedy) {
        return regions.isEmpty()
                ? Optional.empty()
                : Optional.of(new Cause.StillServed(rollout.model(), rollout.version(), regions, remedy));
    }
}
