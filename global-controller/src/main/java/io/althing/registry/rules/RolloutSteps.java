package io.althing.registry.rules;

import io.althing.registry.CanaryShare;
import io.althing.registry.Cause;
import io.althing.registry.Clock;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ShortCauses;
import io.althing.registry.Table;
import io.althing.registry.Wait;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Windows;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The way forward: each step is a command that may be refused. */
final class RolloutSteps {
    /** A pause keeps so many of its newest and of its oldest causes; the audit log has those between. */
    private static final int KEPT_CAUSES = 3;
    /** Bytes of each earlier cause. */
    private static final int EARLIER_CAUSE = 1_000;

    private RolloutSteps() {}

    static Outcome advance(DecisionContext context, Command.AdvanceRegion command) {
        Optional<Place> found = Place.of(context.state(), command.rollout(), command.region());
        if (found.isEmpty()) {
            return DecisionContext.noSuch("rollout", Table.key(command.rollout(), command.region()));
        }
        Place place = found.get();
        Optional<Wait> wait = StepGates.next(context.state(), place,
                new Clock(context.at().time(), context.agreed()));
        if (wait.isPresent()) {
            return DecisionContext.notNow(wait.get().rule(), wait.get().detail());
        }
        int next = place.nextStep();
        if (command.step() != next) {
            return DecisionContext.invalid("step", command.step(),
                    "the next step of " + command.region() + " is " + next);
        }
        return DecisionContext.accept(forward(context, place, next));
    }

    private static List<Event> forward(DecisionContext context, Place place, int step) {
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
        var advanced = new Event.RegionAdvanced(rollout.id(), region, step, weight, context.agreed(), phase);
        if (phase == RegionRollout.Phase.PROMOTED) {
            return StepGates.keepsTarget(context.state(), place)
                    ? List.of(advanced)
                    : List.of(advanced, stable(rollout, region));
        }
        boolean mirrored = next instanceof RegionPolicy.Step.Mirror;
        var share = new CanaryShare(rollout.id(), rollout.version(), weight, rollout.saltIn(region),
                mirrored);
        return List.of(advanced, new Event.TargetChanged(rollout.model(), region, place.part().previous(),
                Optional.of(share),
                new Cause.Step(step, weight, mirrored)));
    }

    /** The version is now the region's stable one. */
    private static Event stable(Rollout rollout, Region region) {
        return new Event.TargetChanged(rollout.model(), region, Optional.of(rollout.version()), Optional.empty(),
                new Cause.Promoted());
    }

    /** The region's monitoring is over: the holdback gets the version, too. Its last step remains the one before. */
    static List<Event> monitored(Rollout rollout, RegionRollout part) {
        return List.of(new Event.RegionAdvanced(rollout.id(), part.region(), part.step(), BasisPoints.FULL,
                part.stepSince(), RegionRollout.Phase.PROMOTED), stable(rollout, part.region()));
    }

    static Outcome passed(DecisionContext context, Command.ReportStepPassed command) {
        Optional<Place> found = Place.of(context.state(), command.rollout(), command.region());
        if (found.isEmpty()) {
            return DecisionContext.noSuch("rollout", Table.key(command.rollout(), command.region()));
        }
        RegionRollout part = found.get().part();
        boolean monitored = part.monitoring()
                && command.step() == found.get().policy().steps().size();
        boolean canary = part.phase() == RegionRollout.Phase.CANARY && part.step() == command.step();
        if (!canary && !monitored) {
            return DecisionContext.notNow("not-at-step",
                    "region " + command.region() + " is " + part.phase() + " at step "
                            + part.step() + ", not in canary at step " + command.step());
        }
        if (command.evidence().check() <= part.lastCheck()) {
            return DecisionContext.notNow("stale-check",
                    "check " + command.evidence().check() + " is not later than check "
                            + part.lastCheck() + ", which was reported before");
        }
        if (canary && part.passed() >= command.step() && (part.promotable() || !command.promotable())) {
            return DecisionContext.notNow("reported-before",
                    "region " + command.region() + " has reported before that step " + part.step() + " passed");
        }
        if (!context.signedBy(command.region(), command)) {
            return DecisionContext.badSignature(command.region(), "report");
        }
        Optional<Wait> halted = StepGates.undecided(context.state(), found.get())
                .or(() -> Freezes.wait(context.state(), found.get(), context.at().time()))
                .filter(wait -> monitored);
        if (halted.isPresent()) {
            return DecisionContext.notNow(halted.get().rule(), halted.get().detail());
        }
        return RollbackVoteDecisions.malformed(command.evidence()).orElseGet(() -> {
            var events = new ArrayList<Event>();
            events.add(new Event.StepPassed(command.rollout(), command.region(), command.step(), command.evidence(),
                    command.promotable(), command.basis(), command.signature()));
            events.addAll(monitored ? monitored(found.get().rollout(), part) : List.of());
            return DecisionContext.accept(events);
        });
    }

    static Outcome pause(DecisionContext context, Command.PauseRollout command) {
        return Rollouts.withRollout(context, command.rollout(), rollout -> {
            if (rollout.state() != Rollout.State.RUNNING) {
                return DecisionContext.notNow("not-running", "rollout " + rollout.id() + " is " + rollout.state());
            }
            return context.stale("rollout", rollout.id(), rollout.revision()).orElseGet(() -> DecisionContext
                    .accept(new Event.RolloutMoved(rollout.id(), Rollout.State.PAUSED,
                            context.byCaller(command.reason()))));
        });
    }

    /** The rollout stops until a person decides. What it is paused for already stays part of the reason: one word will answer both. */
    static Event paused(RegistryState state, RolloutId id, Cause cause) {
        List<Cause> earlier = state.get(Table.ROLLOUTS, id.value()).filter(r -> r.state() == Rollout.State.PAUSED)
                .map(r -> r.cause() instanceof Cause.Pauses(List<Cause> all) ? all : List.of(r.cause()))
                .orElse(List.of());
        Stream<Cause> kept = IntStream.range(0, earlier.size())
                .filter(i -> i < KEPT_CAUSES || i >= earlier.size() - KEPT_CAUSES)
                .mapToObj(i -> i == 0 ? ShortCauses.of(earlier.get(i), EARLIER_CAUSE) : earlier.get(i));
        return new Event.RolloutMoved(id, Rollout.State.PAUSED,
                earlier.isEmpty() ? cause : new Cause.Pauses(Stream.concat(Stream.of(cause), kept).toList()));
    }

    /** Whether a person paused the rollout, and nothing has asked for an answer since. */
    static boolean pausedByPersonAlone(Rollout rollout) {
        return rollout.cause().main() instanceof Cause.ByPerson;
    }

    /** @param answer what follows for regions whose analysis ran out of time */
    static Outcome resume(DecisionContext context, RolloutId id, String reason,
            BiFunction<DecisionContext, Rollout, List<Event>> answer) {
        return Rollouts.withRollout(context, id, rollout -> {
            if (rollout.state() != Rollout.State.PAUSED) {
                return DecisionContext.notNow("not-paused", "rollout " + rollout.id() + " is " + rollout.state());
            }
            var events = new ArrayList<Event>();
            events.add(new Event.RolloutMoved(id, Rollout.State.RUNNING, context.byCaller(reason)));
            events.addAll(answer.apply(context, rollout));
            return context.staleOrBlind("rollout", id, rollout.revision())
                    .orElseGet(() -> DecisionContext.accept(events));
        });
    }

    static Outcome promote(DecisionContext context, Command.PromoteRollout command) {
        return Rollouts.withRollout(context, command.rollout(), rollout -> {
            Optional<Outcome> stale = context.staleOrBlind("rollout", rollout.id(), rollout.revision());
            if (stale.isPresent()) {
                return stale.get();
            }
            if (rollout.state() == Rollout.State.AWAITING_APPROVAL) {
                return DecisionContext.notNow("not-approved", "rollout " + rollout.id()
                        + " has no steps to take before it is approved: althing rollout approve " + rollout.id());
            }
            if (rollout.state().ended()) {
                return DecisionContext.notNow("nothing-to-pass",
                        "rollout " + rollout.id() + " has ended: it is " + rollout.state());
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
                                "say why the rollout goes on outside the windows that its regions' policies allow")
                        : DecisionContext.accept(pauses);
            }
            return lifted.isEmpty()
                    ? DecisionContext.notNow("nothing-to-pass",
                            "no region of rollout " + rollout.id() + " waits for a person" + frozen(context, rollout))
                    : DecisionContext.accept(lifted);
        });
    }

    private static String frozen(DecisionContext context, Rollout rollout) {
        return Freezes.wait(context.state(), rollout, context.at().time()).map(wait -> "; " + wait.detail()).orElse("");
    }

    /** A person's word is for the windows that are closed when it is given. */
    private static Instant passEnds(DecisionContext context, RegionPolicy policy, Windows.Closed shut) {
        Instant denied = Windows.deniesNext(policy.gates().windows(), context.at().time());
        Instant allowed = Windows.allowsUntil(policy.gates().windows(), context.at().time());
        return Collections.min(List.of(shut.until(), denied, allowed));
    }
}
