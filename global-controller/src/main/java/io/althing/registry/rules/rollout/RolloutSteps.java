package io.althing.registry.rules.rollout;

import io.althing.registry.Cause;
import io.althing.registry.Clock;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.Wait;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Windows;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.gate.Freezes;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.gate.WindowGate;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.rollback.Lifecycle;
import io.althing.registry.rules.rollback.RollbackVoteDecisions;
import io.althing.registry.rules.rollback.Settlement;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** The way forward: each step is a command that may be refused. */
public final class RolloutSteps {

    private RolloutSteps() {}

    public static Outcome advance(DecisionContext context, Command.AdvanceRegion command) {
        return Place.with(context, command.rollout(), command.region(), place -> StepGates
                .next(context.state(), place, new Clock(context.at().time(), context.agreed()))
                .map(DecisionContext::notNow)
                .orElseGet(() -> command.step() == place.nextStep()
                        ? forward(context, place, command.step())
                        : DecisionContext.invalid("step", command.step(), RolloutRefusal.OTHER_STEP, command.region(),
                                place.nextStep())));
    }

    private static Outcome forward(DecisionContext context, Place place, int step) {
        Rollout rollout = place.rollout();
        Region region = place.region();
        RegionPolicy.Step next = place.policy().steps().get(step);
        Optional<RegionPolicy.Monitoring> after = place.policy().monitoring()
                .filter(m -> next.basisPoints() == BasisPoints.FULL && !place.part().unjudged(rollout.version())
                        && !rollout.urgent());
        int weight = next.basisPoints() - after.map(RegionPolicy.Monitoring::holdbackBasisPoints).orElse(0);
        RegionRollout.Phase phase = after.isPresent()
                ? RegionRollout.Phase.MONITORING
                : weight == BasisPoints.FULL ? RegionRollout.Phase.PROMOTED : RegionRollout.Phase.CANARY;
        var story = new PendingEvents(context);
        story.add(new Event.RegionAdvanced(rollout.id(), region, step, weight, context.agreed(), phase));
        if (phase != RegionRollout.Phase.PROMOTED) {
            Settlement.targets(story, rollout.model(), Map.of(region, place.part().previous()),
                    new Cause.Step(step, weight, next instanceof RegionPolicy.Step.Mirror));
        } else if (!StepGates.keepsTarget(context.state(), place)) {
            Settlement.targets(story, rollout.model(), Map.of(region, Optional.of(rollout.version())),
                    new Cause.Promoted());
        }
        return story.accepted();
    }

    public static Outcome passed(DecisionContext context, Command.ReportStepPassed command) {
        return Place.with(context, command.rollout(), command.region(), place -> passed(context, command, place));
    }

    private static Outcome passed(DecisionContext context, Command.ReportStepPassed command, Place place) {
        RegionRollout part = place.part();
        boolean monitored = part.monitoring()
                && command.step() == place.policy().steps().size();
        boolean canary = part.phase() == RegionRollout.Phase.CANARY && part.step() == command.step();
        if (!canary && !monitored) {
            return DecisionContext.notNow("not-at-step",
                    RolloutRefusal.NOT_AT_STEP, command.region(), part.phase(), part.step(), command.step());
        }
        if (command.evidence().check() <= part.lastCheck()) {
            return DecisionContext.notNow("stale-check",
                    RolloutRefusal.STALE_CHECK, command.evidence().check(), part.lastCheck());
        }
        if (canary && part.passed() >= command.step() && (part.promotable() || !command.promotable())) {
            return DecisionContext.notNow("reported-before",
                    RolloutRefusal.PASSED_BEFORE, command.region(), part.step());
        }
        if (!context.signedBy(command.region(), command)) {
            return DecisionContext.badSignature(command.region(), "report");
        }
        Optional<Wait> halted = StepGates.undecided(context.state(), place)
                .or(() -> Freezes.wait(context.state(), place, context.at().time()))
                .filter(wait -> monitored);
        if (halted.isPresent()) {
            return DecisionContext.notNow(halted.get());
        }
        return RollbackVoteDecisions.malformed(command.evidence()).orElseGet(() -> {
            var story = new PendingEvents(context);
            story.add(new Event.StepPassed(command.rollout(), command.region(), command.step(), command.evidence(),
                    command.promotable(), command.basis(), command.signature()));
            if (monitored) {
                Settlement.promote(story, place.rollout(), part);
            }
            return story.accepted();
        });
    }

    public static Outcome pause(DecisionContext context, Command.PauseRollout command) {
        return Rollouts.withRollout(context, command.rollout(), rollout -> {
            if (rollout.state() != Rollout.State.RUNNING) {
                return DecisionContext.notNow("not-running", RolloutRefusal.IN_STATE, rollout.id(), rollout.state());
            }
            return context.stale("rollout", rollout.id(), rollout.revision()).orElseGet(() -> {
                var story = new PendingEvents(context);
                Lifecycle.pause(story, rollout.id(), context.byCaller(command.reason()));
                return story.accepted();
            });
        });
    }

    /** @param answer what follows for regions whose analysis ran out of time */
    public static Outcome resume(DecisionContext context, RolloutId id, String reason,
            BiFunction<DecisionContext, Rollout, List<Event>> answer) {
        return Rollouts.withRollout(context, id, rollout -> {
            if (rollout.state() != Rollout.State.PAUSED) {
                return DecisionContext.notNow("not-paused", RolloutRefusal.IN_STATE, rollout.id(), rollout.state());
            }
            var events = new ArrayList<Event>();
            events.add(Lifecycle.run(rollout, context.byCaller(reason)));
            events.addAll(answer.apply(context, rollout));
            return context.staleOrBlind("rollout", id, rollout.revision())
                    .orElseGet(() -> DecisionContext.accept(events));
        });
    }

    public static Outcome promote(DecisionContext context, Command.PromoteRollout command) {
        return Rollouts.withRollout(context, command.rollout(), rollout -> {
            Optional<Outcome> stale = context.staleOrBlind("rollout", rollout.id(), rollout.revision());
            if (stale.isPresent()) {
                return stale.get();
            }
            if (rollout.state() == Rollout.State.AWAITING_APPROVAL) {
                return DecisionContext.notNow("not-approved", RolloutRefusal.NO_STEPS_BEFORE_APPROVAL, rollout.id());
            }
            if (rollout.state().ended()) {
                return DecisionContext.notNow("nothing-to-pass",
                        RolloutRefusal.HAS_ENDED, rollout.id(), rollout.state());
            }
            var lifted = new ArrayList<Event>();
            var early = new ArrayList<Event>();
            boolean closed = false;
            for (RegionRollout part : Rollouts.parts(context.state(), rollout)) {
                RegionPolicy policy = ModelPolicies.of(context.state(), rollout, part);
                if (part.phase() == RegionRollout.Phase.CANARY && part.lifted() < part.step()
                        && Policies.waitsForPerson(policy, part.step())) {
                    boolean due = StepGates.pauseLeft(policy, part, context.agreed()) <= 0;
                    (due ? lifted : early).add(new Event.PauseLifted(rollout.id(), part.region(), part.step(),
                            context.byCaller(command.reason())));
                }
                Optional<Windows.Closed> window = WindowGate
                        .closed(new Place(rollout, part, policy), context.at().time())
                        .filter(shut -> part.open());
                if (window.isPresent()) {
                    closed = true;
                    lifted.add(new Event.WindowPassed(rollout.id(), part.region(), context.byCaller(command.reason()),
                            window
                                    .map(shut -> passEnds(context, policy, shut))
                                    .filter(until -> !until.equals(Instant.MAX))));
                }
            }
            // a word that answers one region's question is not meant for another that has yet to ask
            if (lifted.isEmpty() || (command.reason().isBlank()
                    && lifted.stream().noneMatch(Event.PauseLifted.class::isInstance))) {
                lifted.addAll(early);
            }
            if (closed && command.reason().isBlank()) {
                List<Event> pauses = lifted.stream().filter(Event.PauseLifted.class::isInstance).toList();
                return pauses.isEmpty()
                        ? DecisionContext.invalid("reason", "",
                                RolloutRefusal.NO_REASON_TO_PASS_WINDOW)
                        : DecisionContext.accept(pauses);
            }
            return lifted.isEmpty()
                    ? DecisionContext.notNow("nothing-to-pass",
                            RolloutRefusal.NOBODY_WAITS, rollout.id(),
                            Freezes.wait(context.state(), rollout, context.at().time())
                                    .map(wait -> Cause.Refused.of(RollbackRefusal.BESIDES, new Cause.Waits(wait))))
                    : DecisionContext.accept(lifted);
        });
    }

    /** A person's word is for the windows that are closed when it is given. */
    private static Instant passEnds(DecisionContext context, RegionPolicy policy, Windows.Closed shut) {
        Instant denied = Windows.deniesNext(policy.gates().windows(), context.at().time());
        Instant allowed = Windows.allowsUntil(policy.gates().windows(), context.at().time());
        return Collections.min(List.of(shut.until(), denied, allowed));
    }
}
