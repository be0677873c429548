package io.althing.registry.rules;

import io.althing.registry.Clock;
import io.althing.registry.Freeze;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.Wait;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The global policy's {@code maxConcurrentRollouts}. */
final class RolloutLimit {
    private static final String RULE = "too-many-rollouts";
    /** So many may run before any policies are agreed. Only first versions can then, and no agent analyses those. */
    private static final int FIRST_VERSIONS = 100;
    /** So many rollouts may wait for a freeze beyond the limit. Every plan reads them, and a validation loads their versions. */
    static final int MOST_FROZEN = 20;

    private RolloutLimit() {}

    /** Why no further rollout may run now; those that wait for approval change nothing yet. */
    static Optional<Outcome> tooMany(DecisionContext context, ModelName model, List<Region> scope) {
        if (waitsBeyondLimit(context, model, scope)) {
            return Optional.empty();
        }
        long running = approved(context.state()).count() - frozenBeforeFirstStep(context);
        int most = most(context.state());
        String remedy = "; wait for one of `althing rollout list --active`, or raise maxConcurrentRollouts";
        if (running >= most
                && !Freeze.active(context.state(), context.at().time()).isEmpty()
                && approved(context.state()).anyMatch(rollout -> frozen(context, rollout))) {
            remedy += ". Frozen ones count, except for " + MOST_FROZEN + " that have taken no step"
                    + "; to make room: althing rollout abort ID --reason TEXT"
                    + ". If regions have promoted it and should keep it, instead: althing rollback MODEL VERSION --regions "
                    + "ALL_OTHERS --reason TEXT, and resume it if it is paused";
        }
        return running < most
                ? Optional.empty()
                : Optional.of(DecisionContext.notNow(RULE,
                        running + (running == 1
                                ? " rollout is"
                                : " rollouts are")
                                + " in flight and global.yaml allows " + most
                                + queue(context, running - most + 1) + remedy + paused(context)));
    }

    private static String paused(DecisionContext context) {
        List<String> models = approved(context.state()).filter(rollout -> rollout.state() == Rollout.State.PAUSED)
                .filter(rollout -> !withoutPlace(context, rollout))
                .limit(MOST_FROZEN).map(rollout -> rollout.model().value()).toList();
        return models.isEmpty()
                ? ""
                : ". Paused rollouts wait for a person: " + String.join(", ", models);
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
    private static String queue(DecisionContext context, long toEnd) {
        RegistryState state = context.state();
        String queued = approved(state)
                .filter(rollout -> wait(state, rollout).isPresent() && !heldByFreeze(context, rollout))
                .limit(MOST_FROZEN).map(rollout -> rollout.model().value()).collect(Collectors.joining(", "));
        return queued.isEmpty() ? "" : ", so " + toEnd + " must end first; those of " + queued + " have not begun";
    }

    /** Whether it is frozen, and no region would begin it as soon as there is room. */
    private static boolean heldByFreeze(DecisionContext context, Rollout rollout) {
        var now = new Clock(context.at().time(), context.agreed());
        return frozen(context, rollout)
                && waits(context.state(), rollout, now).noneMatch(Wait.Room.class::isInstance);
    }

    /** What the regions that lack the version wait for. */
    static Stream<Wait> waits(RegistryState state, Rollout rollout, Clock now) {
        return Rollouts.parts(state, rollout).stream().filter(part -> !part.had(rollout.version()))
                .flatMap(part -> StepGates.next(state, rollout.id(), part.region(), now).stream());
    }

    static boolean frozen(DecisionContext context, Rollout rollout) {
        return frozen(context.state(), rollout, context.at().time());
    }

    static boolean frozen(RegistryState state, Rollout rollout, Instant at) {
        return Rollouts.parts(state, rollout).stream()
                .anyMatch(part -> Freezes.holding(state, rollout, part, at).isPresent());
    }

    /** More rollouts than the limit may be due when a freeze ends, so a rollout's first step waits for room. */
    static Optional<Wait> wait(RegistryState state, Rollout rollout) {
        if (begun(state, rollout)) {
            return Optional.empty();
        }
        long running = approved(state).filter(other -> begun(state, other)).count();
        return running < most(state)
                ? Optional.empty()
                : Optional.of(new Wait.Room(most(state)));
    }

    private static long frozenBeforeFirstStep(DecisionContext context) {
        return approved(context.state()).filter(rollout -> withoutPlace(context, rollout)).limit(MOST_FROZEN).count();
    }

    private static boolean withoutPlace(DecisionContext context, Rollout rollout) {
        return !begun(context.state(), rollout) && heldByFreeze(context, rollout);
    }

    static Stream<Rollout> approved(RegistryState state) {
        return state.all(Table.ACTIVE_ROLLOUTS, "").stream()
                .flatMap(active -> state.get(Table.ROLLOUTS, active.rollout().value()).stream())
                .filter(rollout -> rollout.state() != Rollout.State.AWAITING_APPROVAL);
    }

    /** A region that had the version before takes its step even in a freeze, since that moves no user. */
    static boolean begun(RegistryState state, Rollout rollout) {
        return Rollouts.parts(state, rollout).stream().anyMatch(
                part -> part.begun() && !part.had(rollout.version()));
    }

    static int most(RegistryState state) {
        long active = state.get(Table.POLICY_STATE, Table.ONLY).orElseGet(PolicyState::initial).active();
        return active == 0
                ? FIRST_VERSIONS
                : Policies.global(state, active).maxConcurrentRollouts();
    }
}
