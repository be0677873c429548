package io.althing.registry.rules.rollout;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.gate.InconclusiveDecisions;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.rules.rollback.Lifecycle;
import io.althing.registry.rules.rollback.RollbackVoteDecisions;
import io.althing.registry.rules.rollback.Withdrawal;
import io.althing.registry.rules.rollback.Withdrawals;
import java.util.List;
import java.util.Optional;

/** What follows from what a region's agent found out, by the region's own policy. */
public final class Findings {
    private Findings() {}

    public static Outcome report(DecisionContext context, Command.ReportFinding command) {
        return Place.signed(context, command.rollout(), command.region(), "finding",
                place -> report(context, command, place));
    }

    private static Outcome report(DecisionContext context, Command.ReportFinding command, Place place) {
        boolean beforehand = command.finding() == Finding.VALID || command.finding() == Finding.INVALID;
        boolean timely = beforehand
                ? place.part().waiting() && !place.part().validated()
                        && place.rollout().state() == Rollout.State.RUNNING
                : place.part().compares() && place.rollout().state().analysed();
        boolean again = command.finding() == Finding.INCONCLUSIVE && asksAgain(place)
                && ofThisStep(context, place);
        if (place.part().findings().contains(command.finding()) && !again) {
            return DecisionContext.notNow("reported",
                    RolloutRefusal.FINDING_TWICE, command.region());
        }
        if (!timely) {
            return DecisionContext.notNow("not-at-step", RolloutRefusal.FINDING_UNTIMELY, place.rollout().id(),
                    place.rollout().state(), command.region(), place.part().phase());
        }
        return taken(context, place, command);
    }

    /** A report that was on its way when the step began is of the step before. An agent times a monitoring by its own clock, also in a pause. */
    private static boolean ofThisStep(DecisionContext context, Place place) {
        RegionRollout part = place.part();
        return context.agreed() - part.stepSince() >= untilQuestion(place) / 2
                || (part.monitoring()
                        && Targets.of(context.state(), place.rollout().model(), part.region())
                                .filter(ServingTarget::confirmed).isPresent());
    }

    /** Milliseconds after which a step that is held up asks. A monitoring does so at its end. */
    private static long untilQuestion(Place place) {
        return place.policy().monitoring().filter(m -> place.part().monitoring())
                .map(RegionPolicy.Monitoring::durationMillis).orElse(place.policy().analysis().maxDurationMillis());
    }

    /** Whether a person was asked at an earlier step, and is asked again if this one is held up. */
    public static boolean asksAgain(Place place) {
        RegionRollout part = place.part();
        return part.findings().contains(Finding.INCONCLUSIVE)
                && place.policy().analysis().onInconclusive() == RegionPolicy.OnInconclusive.PAUSE
                && part.compares()
                && part.passed() < part.step();
    }

    private static Outcome taken(DecisionContext context, Place place, Command.ReportFinding command) {
        var what = new Cause.Found(command.region(), command.finding(), command.basis());
        RegionPolicy.Analysis analysis = place.policy().analysis();
        return switch (command.finding()) {
            case VALID -> found(context, command, Event.FindingEffect.VALIDATED).accepted();
            case INVALID -> invalid(context, place, command,
                    new Cause.Invalid(command.region(), place.rollout().version(), command.basis()));
            case INCONCLUSIVE -> inconclusive(context, place, command, analysis.onInconclusive(), what);
            case NO_DATA -> switch (analysis.onNoData()) {
                case WAIT -> found(context, command, Event.FindingEffect.NONE).accepted();
                case INCONCLUSIVE -> inconclusive(context, place, command, analysis.onInconclusive(), what);
                case ROLLBACK -> leaves(context, place, command, what);
            };
            case SETBACK -> setback(context, place, command, what);
            case DRIFT, ANOMALY, EARLY_WARNING, RISK -> place.policy().reaction(command.finding())
                    .map(reaction -> reaction(context, place, command, reaction, what))
                    .orElseGet(() -> DecisionContext.notNow("no-reaction", RolloutRefusal.NO_REACTION, command.region(),
                            command.finding()));
        };
    }

    /** A setback outdates the step's pass, and a question that a person may yet answer with a waiver. */
    private static Outcome setback(DecisionContext context, Place place, Command.ReportFinding command,
            Cause what) {
        boolean asked = waivable(context, place);
        if (asked && place.rollout().state() == Rollout.State.PAUSED
                && InconclusiveDecisions.asks(context.state(), place.part())) {
            return postpone(context, command, what);
        }
        return asked || place.part().stepPassed()
                ? found(context, command, Event.FindingEffect.POSTPONED).accepted()
                : DecisionContext.notNow("not-at-step", RolloutRefusal.NOT_PASSED, command.region());
    }

    private static PendingEvents found(DecisionContext context, Command.ReportFinding command,
            Event.FindingEffect effect) {
        var story = new PendingEvents(context);
        story.add(new Event.FindingReported(command.rollout(), command.region(), command.finding(), effect,
                command.basis(), command.signature()));
        return story;
    }

    /** A region that served the version to everybody before the rollout only leaves the rollout. */
    private static Outcome invalid(DecisionContext context, Place place, Command.ReportFinding command,
            Cause cause) {
        RegionRollout part = place.part();
        if (!part.had(place.rollout().version())) {
            return leaves(context, place, command, cause);
        }
        PendingEvents story = found(context, command, Event.FindingEffect.NONE);
        story.add(Rollouts.left(part, cause.and(new Cause.ServedAsBefore())));
        return story.accepted();
    }

    private static Outcome leaves(DecisionContext context, Place place, Command.ReportFinding command,
            Cause cause) {
        PendingEvents story = found(context, command, Event.FindingEffect.NONE);
        Withdrawals.withdraw(story, new Withdrawal(place, cause));
        return story.accepted();
    }

    private static Outcome inconclusive(DecisionContext context, Place place,
            Command.ReportFinding command, RegionPolicy.OnInconclusive then, Cause what) {
        return switch (then) {
            case EXTEND -> found(context, command, Event.FindingEffect.NONE).accepted();
            case PROMOTE -> found(context, command, Event.FindingEffect.LET_GO).accepted();
            case ROLLBACK -> leaves(context, place, command, what);
            case PAUSE -> ask(context, place, command, what);
        };
    }

    private static Outcome ask(DecisionContext context, Place place, Command.ReportFinding command,
            Cause what) {
        if (InconclusiveDecisions.measuring(context.state(), place, context.at().time())) {
            return DecisionContext.notNow("reported",
                    RolloutRefusal.MORE_TIME_GIVEN, command.region());
        }
        boolean waived = place.part().phase() == RegionRollout.Phase.CANARY
                && place.part().excused();
        return pause(context, place, command, Event.FindingEffect.ASKED,
                what.and(new Cause.MeasureOn(place.rollout().id(), waived)));
    }

    private static Outcome reaction(DecisionContext context, Place place, Command.ReportFinding command,
            RegionPolicy.Reaction reaction, Cause what) {
        return switch (reaction) {
            case NOTIFY -> found(context, command, Event.FindingEffect.NONE).accepted();
            case SLOW -> found(context, command, Event.FindingEffect.SLOWED).accepted();
            case PAUSE -> postponed(context, place)
                    ? postpone(context, command, what)
                    : pause(context, place, command, Event.FindingEffect.NONE,
                            what.and(new Cause.ResumeOrAbort(place.rollout().id(), List.of())));
            case VOTE -> vote(context, place, command);
        };
    }

    /** Whether the region could take its next step as soon as the rollout goes on, before it could ask. */
    private static boolean postponed(DecisionContext context, Place place) {
        return place.rollout().state() == Rollout.State.PAUSED
                && (place.part().stepPassed()
                        || waivable(context, place));
    }

    private static boolean waivable(DecisionContext context, Place place) {
        return place.part().phase() == RegionRollout.Phase.CANARY
                && InconclusiveDecisions.current(context.state(), place, context.at().time()).isPresent();
    }

    /** The region asks again only about a signal that lasts, so the reason of the pause names it now. */
    private static Outcome postpone(DecisionContext context, Command.ReportFinding command, Cause what) {
        PendingEvents story = found(context, command, Event.FindingEffect.POSTPONED);
        Lifecycle.pause(story, command.rollout(), what);
        return story.accepted();
    }

    /**
     * Asks a person by stopping the rollout. One that is stopped for another reason would go on with a word that was no answer to this, so the
     * region has to ask again afterwards.
     */
    private static Outcome pause(DecisionContext context, Place place, Command.ReportFinding command,
            Event.FindingEffect effect, Cause cause) {
        Rollout rollout = place.rollout();
        if (rollout.state() == Rollout.State.PAUSED) {
            return DecisionContext.notNow("paused", RolloutRefusal.PAUSED_OTHERWISE, rollout.id(), rollout.cause());
        }
        PendingEvents story = found(context, command, effect);
        Lifecycle.pause(story, rollout.id(), cause);
        return story.accepted();
    }

    /** Every region votes by its own checks; none has rolled back yet. */
    private static Outcome vote(DecisionContext context, Place place, Command.ReportFinding command) {
        PendingEvents story = found(context, command, Event.FindingEffect.NONE);
        Rollout rollout = place.rollout();
        if (!Rollouts.voting(context.state(), rollout)) {
            story.add(RollbackVoteDecisions.asked(context, rollout, Optional.of(command.region()), Optional.empty()));
        }
        return story.accepted();
    }
}
