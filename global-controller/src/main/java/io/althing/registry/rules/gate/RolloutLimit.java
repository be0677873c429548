package io.althing.registry.rules.gate;

import io.althing.registry.Cause;
import io.althing.registry.Clock;
import io.althing.registry.Freeze;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.Wait;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.core.Advice;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The global policy's {@code maxConcurrentRollouts}. */
public final class RolloutLimit {
    /** So many may run before any policies are agreed. Only first versions can then, and no agent analyses those. */
    private static final int FIRST_VERSIONS = 100;
    /** So many rollouts may wait for a freeze beyond the limit. Every plan reads them, and a validation loads their versions. */
    public static final int MOST_FROZEN = 20;

    private RolloutLimit() {}

    /** Why no further rollout may run now; those that wait for approval change nothing yet. */
    public static Optional<Outcome> tooMany(DecisionContext context, ModelName model, List<Region> scope) {
        if (active(context.state()).size() < most(context.state()) || waitsBeyondLimit(context, model, scope)) {
            return Optional.empty();
        }
        long running = approved(context.state()).count() - frozenBeforeFirstStep(context);
        int most = most(context.state());
        if (running < most) {
            return Optional.empty();
        }
        return Optional.of(DecisionContext.notNow(new Wait.Room(most).rule(), RolloutRefusal.TOO_MANY_ROLLOUTS,
                Cause.Refused.of(running == 1 ? RolloutRefusal.ONE_ROLLOUT : RolloutRefusal.SOME_ROLLOUTS, running),
                most, queue(context, running - most + 1),
                Advice.when(approved(context.state()).anyMatch(rollout -> frozen(context, rollout)),
                        RolloutRefusal.FROZEN_ONES_COUNT, MOST_FROZEN),
                paused(context)));
    }

    private static Cause paused(DecisionContext context) {
        List<String> models = approved(context.state()).filter(rollout -> rollout.state() == Rollout.State.PAUSED)
                .filter(rollout -> !withoutPlace(context, rollout))
                .limit(MOST_FROZEN).map(rollout -> rollout.model().value()).toList();
        return Advice.when(!models.isEmpty(), RolloutRefusal.PAUSED_ONES, models);
    }

    /** Whether a new rollout would be frozen in all its regions, and so needs no place yet. */
    private static boolean waitsBeyondLimit(DecisionContext context, ModelName model, List<Region> scope) {
        RegistryState state = context.state();
        List<Freeze> freezes = Freeze.active(state, context.at().time());
        return scope.stream()
                .allMatch(region -> freezes.stream().anyMatch(freeze -> freeze.holds(state, model, region)))
                && approved(state).filter(rollout -> !begun(state, rollout)).count() < MOST_FROZEN;
    }

    /** Ending one of those that have begun would only let a queued one take its place. */
    private static Cause queue(DecisionContext context, long toEnd) {
        RegistryState state = context.state();
        List<String> queued = approved(state)
                .filter(rollout -> wait(state, rollout).isPresent() && !heldByFreeze(context, rollout))
                .limit(MOST_FROZEN).map(rollout -> rollout.model().value()).toList();
        return Advice.when(!queued.isEmpty(), RolloutRefusal.QUEUED_ONES, toEnd, queued);
    }

    /** Whether it is frozen, and no region would begin it as soon as there is room. */
    private static boolean heldByFreeze(DecisionContext context, Rollout rollout) {
        var now = new Clock(context.at().time(), context.agreed());
        return frozen(context, rollout)
                && waits(context.state(), rollout, now).noneMatch(Wait.Room.class::isInstance);
    }

    /** What the regions that lack the version wait for. */
    public static Stream<Wait> waits(RegistryState state, Rollout rollout, Clock now) {
        return Rollouts.parts(state, rollout).stream().filter(part -> !part.had(rollout.version()))
                .flatMap(part -> StepGates.next(state, rollout.id(), part.region(), now).stream());
    }

    static boolean frozen(DecisionContext context, Rollout rollout) {
        return frozen(context.state(), rollout, context.at().time());
    }

    public static boolean frozen(RegistryState state, Rollout rollout, Instant at) {
        return Rollouts.parts(state, rollout).stream()
                .anyMatch(part -> Freezes.holding(state, rollout, part, at).isPresent());
    }

    /** More rollouts than the limit may be due when a freeze ends, so a rollout's first step waits for room. */
    public static Optional<Wait> wait(RegistryState state, Rollout rollout) {
        if (begun(state, rollout) || roomy(state, rollout)) {
            return Optional.empty();
        }
        long running = approved(state).filter(other -> begun(state, other)).count();
        return running < most(state)
                ? Optional.empty()
                : Optional.of(new Wait.Room(most(state)));
    }

    /** Whether there is room even if all other rollouts have begun, which is much quicker to tell. */
    private static boolean roomy(RegistryState state, Rollout rollout) {
        boolean counted = state.get(Table.ACTIVE_ROLLOUTS, rollout.model().value())
                .filter(active -> active.rollout().equals(rollout.id())).isPresent();
        return active(state).size() - (counted ? 1 : 0) < most(state);
    }

    private static List<String> active(RegistryState state) {
        return state.keys(Table.ACTIVE_ROLLOUTS, "", Optional.empty(), Integer.MAX_VALUE);
    }

    private static long frozenBeforeFirstStep(DecisionContext context) {
        return approved(context.state()).filter(rollout -> withoutPlace(context, rollout)).limit(MOST_FROZEN).count();
    }

    private static boolean withoutPlace(DecisionContext context, Rollout rollout) {
        return !begun(context.state(), rollout) && heldByFreeze(context, rollout);
    }

    public static Stream<Rollout> approved(RegistryState state) {
        return state.all(Table.ACTIVE_ROLLOUTS, "").stream()
                .flatMap(active -> Rollouts.of(state, active.rollout()).stream())
                .filter(rollout -> rollout.state() != Rollout.State.AWAITING_APPROVAL);
    }

    /** A region that had the version before takes its step even in a freeze, since that moves no user. */
    public static boolean begun(RegistryState state, Rollout rollout) {
        return Rollouts.parts(state, rollout).stream().anyMatch(
                part -> part.begun() && !part.had(rollout.version()));
    }

    public static int most(RegistryState state) {
        long active = Policies.active(state);
        return active == 0
                ? FIRST_VERSIONS
                : Policies.global(state, active).maxConcurrentRollouts();
    }
}
