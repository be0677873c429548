package io.althing.registry.rules;

import io.althing.registry.Clock;
import io.althing.registry.Freeze;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The global policy's {@code maxConcurrentRollouts}. */
final class RolloutLimit {
    private static final String RULE = "too-many-rollouts";
    /** So many may run before any policies are agreed. Only first versions can then, and no agent analyses those. */
    private static final int FIRST_VERSIONS = 100;
    /** So many rollouts may wait for a freeze beyond the limit. Every plan reads them, and a validation loads their versions. */
    private static final int MOST_FROZEN = 20;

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
                && !rules(context.state(), rollout, now).anyMatch(RULE::equals);
    }

    /** What the regions that lack the version wait for. */
    private static Stream<String> rules(RegistryState state, Rollout rollout, Clock now) {
        return Rollbacks.parts(state, rollout).stream()
                .filter(part -> !part.previous().equals(Optional.of(rollout.version())))
                .flatMap(part -> StepGates.next(state, rollout.id(), part.region(), now).stream())
                .map(StepGates.Wait::rule);
    }

    private static boolean frozen(DecisionContext context, Rollout rollout) {
        return frozen(context.state(), rollout, context.at().time());
    }

    private static boolean frozen(RegistryState state, Rollout rollout, Instant at) {
        return Rollbacks.parts(state, rollout).stream()
                .anyMatch(part -> Freezes.holding(state, rollout, part, at).isPresent());
    }

    /** The wait for room, also behind a freeze or a window, with the rollouts that take it. For people only. */
    static Optional<StepGates.Wait> told(RegistryState state, Rollout rollout, StepGates.Wait wait, Instant at) {
        if (!Set.of(RULE, StepGates.FROZEN, StepGates.WINDOW).contains(wait.rule())) {
            return Optional.empty();
        }
        return wait(state, rollout).map(_ -> new StepGates.Wait(wait.rule(), wait.rule().equals(RULE)
                ? room(state, rollout, at)
                : wait.detail() + "; as of now it then " + room(state, rollout, at)));
    }

    private static String room(RegistryState state, Rollout waiting, Instant at) {
        List<Rollout> begun = approved(state).filter(rollout -> begun(state, rollout)).toList();
        List<Rollout> ahead = approved(state).takeWhile(rollout -> !rollout.id().equals(waiting.id()))
                .filter(rollout -> !begun(state, rollout) && (held(state, waiting, at) || !held(state, rollout, at)))
                .toList();
        return "waits for room: maxConcurrentRollouts is " + most(state) + ", and the rollouts of "
                + names(state, begun, at)
                + " have begun. Raise that limit in the global policy, or wait for their end; an abort makes room too, but"
                + " undoes their promotions. Waiting rollouts begin in the order of their models' names"
                + (ahead.isEmpty() ? "" : ", so " + names(state, ahead, at) + " may take the room first");
    }

    /** Whether a pause or a freeze would hold it even if there were room. */
    private static boolean held(RegistryState state, Rollout rollout, Instant at) {
        return rollout.state() == Rollout.State.PAUSED || (frozen(state, rollout, at)
                && rules(state, rollout, StepGates.clock(state, at))
                        .allMatch(Set.of(StepGates.FROZEN, "wave", "requires", "unjudged", "finished-here")::contains));
    }

    private static String names(RegistryState state, List<Rollout> rollouts, Instant at) {
        return rollouts.stream().limit(MOST_FROZEN)
                .map(rollout -> rollout.model() + (frozen(state, rollout, at) ? " (frozen)" : "")
                        + (rollout.state() == Rollout.State.PAUSED ? " (paused)" : ""))
                .collect(Collectors.joining(", ")) + (rollouts.size() > MOST_FROZEN ? " and others" : "");
    }

    /** More rollouts than the limit may be due when a freeze ends, so a rollout's first step waits for room. */
    static Optional<StepGates.Wait> wait(RegistryState state, Rollout rollout) {
        if (begun(state, rollout)) {
            return Optional.empty();
        }
        long running = approved(state).filter(other -> begun(state, other)).count();
        return running < most(state)
                ? Optional.empty()
                : StepGates.wait(RULE,
                        "waits for one of `althing rollout list --active` to end, since maxConcurrentRollouts is "
                                + most(state));
    }

    private static long frozenBeforeFirstStep(DecisionContext context) {
        return approved(context.state()).filter(rollout -> withoutPlace(context, rollout)).limit(MOST_FROZEN).count();
    }

    private static boolean withoutPlace(DecisionContext context, Rollout rollout) {
        return !begun(context.state(), rollout) && heldByFreeze(context, rollout);
    }

    private static Stream<Rollout> approved(RegistryState state) {
        return state.all(Table.ACTIVE_ROLLOUTS, "").stream()
                .flatMap(active -> state.get(Table.ROLLOUTS, active.rollout().value()).stream())
                .filter(rollout -> rollout.state() != Rollout.State.AWAITING_APPROVAL);
    }

    /** A region that had the version before takes its step even in a freeze, since that moves no user. */
    private static boolean begun(RegistryState state, Rollout rollout) {
        return Rollbacks.parts(state, rollout).stream().anyMatch(
                part -> part.step() >= 0 && !part.previous().equals(Optional.of(rollout.version())));
    }

    private static int most(RegistryState state) {
        long active = state.get(Table.POLICY_STATE, Table.ONLY).orElseGet(PolicyState::initial).active();
        return active == 0
                ? FIRST_VERSIONS
                : Policies.global(state, active).maxConcurrentRollouts();
    }
}
