package io.althing.registry.rules.rollout;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.Urgency;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.gate.ApprovalCount;
import io.althing.registry.rules.gate.Freezes;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.rules.rollback.Lifecycle;
import io.althing.registry.rules.rollback.Settlement;
import io.althing.registry.rules.standing.Quarantine;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Rollouts that give their version to all users at once. They pass what only paces a rollout: steps, pauses, monitoring, waves, {@code requires},
 * windows and the limit of running rollouts. Approvals, freezes, recorded requests and dependencies hold as always.
 */
public final class UrgentRollouts {
    private UrgentRollouts() {}

    static Event requested(DecisionContext context, RolloutId rollout, String reason, boolean granted) {
        return new Event.UrgencyRequested(rollout,
                new Urgency(context.actor().id(), context.actor().people(), reason, List.of(), granted));
    }

    static Optional<Outcome> withoutReason(String reason) {
        return Optional.of(DecisionContext.invalid("reason", "",
                RolloutRefusal.NO_REASON_FOR_URGENCY))
                .filter(_ -> reason.isBlank());
    }

    /** Why a rollout that has yet to begin cannot be as urgent as it is meant to be. */
    static Optional<Outcome> refusalToStart(DecisionContext context, Rollout rollout) {
        if (!rollout.urgent()) {
            return Optional.empty();
        }
        List<Region> forbidding = forbidding(context.state(), rollout).stream().map(p -> p.part().region()).toList();
        String others = rollout.scope().stream().filter(region -> !forbidding.contains(region)).map(Region::value)
                .collect(Collectors.joining(","));
        return forbidding.isEmpty()
                ? frozen(context, rollout)
                : Optional.of(forbidden(forbidding, Cause.Refused.of(RolloutRefusal.LEAVE_AT_ONCE, others.isEmpty()
                        ? ""
                        : Cause.Refused.of(RolloutRefusal.FIX_OTHERS_FIRST, others), rollout.model())));
    }

    private static Outcome forbidden(List<Region> regions, Cause wayOut) {
        return DecisionContext.notNow("urgent-forbidden", RolloutRefusal.URGENCY_FORBIDDEN, regions, wayOut);
    }

    private static List<Place> forbidding(RegistryState state, Rollout rollout) {
        return moving(state, rollout).stream()
                .map(part -> Place.of(state, rollout, part))
                .filter(place -> !place.policy().allowsUrgent()).toList();
    }

    /** The regions in which some users have yet to get the version. */
    private static List<RegionRollout> moving(RegistryState state, Rollout rollout) {
        return Rollouts.parts(state, rollout).stream().filter(part -> part.compares()
                || (part.open() && !part.had(rollout.version()))).toList();
    }

    /** A rollout that waited for the freeze would switch all users at its end, when nobody looks. */
    private static Optional<Outcome> frozen(DecisionContext context, Rollout rollout) {
        return Freezes.wait(context.state(), rollout, context.at().time())
                .map(DecisionContext::notNow);
    }

    public static Outcome promote(DecisionContext context, Command.PromoteFully command) {
        return Rollouts.withRollout(context, command.rollout(), rollout -> context
                .staleOrBlind("rollout", rollout.id(), rollout.revision()).or(() -> withoutReason(command.reason()))
                .or(() -> notUnderWay(context, rollout))
                .or(() -> context.state().get(Table.VERSIONS, Table.key(rollout.model(), rollout.version()))
                        .flatMap(version -> Quarantine.refusal(context.state(), version, command.despiteQuarantine(),
                                command.reason())))
                .or(() -> refusalToPromote(context, rollout)).orElseGet(() -> {
                    var story = new PendingEvents(context);
                    story.add(requested(context, rollout.id(), command.reason(), false));
                    return grantedIfApproved(story, context, rollout);
                }));
    }

    private static Optional<Outcome> notUnderWay(DecisionContext context, Rollout rollout) {
        if (rollout.state() == Rollout.State.AWAITING_APPROVAL) {
            return Optional.of(DecisionContext.notNow("not-approved", RolloutRefusal.AWAITS_APPROVAL, rollout.id(),
                    rollout.urgent()
                            ? Cause.Refused.of(RolloutRefusal.URGENT_ALREADY, rollout.id())
                            : Cause.Refused.of(RolloutRefusal.REQUEST_AS_URGENT, rollout.model(), rollout.version())));
        }
        if (!rollout.state().analysed() || moving(context.state(), rollout).isEmpty()) {
            return Optional.of(DecisionContext.notNow("nothing-to-pass",
                    RolloutRefusal.NO_STEPS_LEFT, rollout.id(), rollout.state()));
        }
        return rollout.urgencyAwaited().map(_ -> DecisionContext.notNow("not-approved",
                RolloutRefusal.FULL_PROMOTION_REQUESTED, rollout.id(),
                new Cause.Waits(ApprovalCount.wait(context.state(), rollout))));
    }

    private static Optional<Outcome> refusalToPromote(DecisionContext context, Rollout rollout) {
        if (Rollouts.voting(context.state(), rollout)) {
            return Optional.of(RolloutReplacement.voting(rollout));
        }
        return RolloutReplacement.rolledBackIn(context.state(), rollout)
                .or(() -> forbidding(context.state(), rollout).stream().findFirst()
                        .map(place -> forbidden(List.of(place.region()),
                                Cause.Refused.of(RolloutRefusal.WAY_OUT,
                                        new Cause.WayOut(StepGates.exit(context.state(), place))))))
                .or(() -> frozen(context, rollout));
    }

    /** An approver's word on the full promotion that the rollout awaits. */
    static Outcome answered(DecisionContext context, Command.ApproveRollout command, Rollout rollout) {
        return switch (command.meaning()) {
            case APPROVE -> Approvals.unfitApprover(context, rollout).or(() -> refusalToPromote(context, rollout))
                    .orElseGet(() -> {
                        var story = new PendingEvents(context);
                        story.add(new Event.UrgencyApproved(rollout.id(),
                                Approvals.approval(context, rollout, command.comment())));
                        return grantedIfApproved(story, context, rollout);
                    });
            case REJECT -> command.comment().isBlank()
                    ? DecisionContext.invalid("comment", "",
                            RolloutRefusal.NO_REASON_TO_REJECT_URGENCY)
                    : DecisionContext.accept(new Event.UrgencySettled(rollout.id(), false,
                            context.byCaller(command.comment())));
        };
    }

    private static Outcome grantedIfApproved(PendingEvents story, DecisionContext context, Rollout before) {
        Rollout rollout = story.rollout(before.id());
        if (ApprovalCount.enough(story.state(), rollout)) {
            Urgency urgency = rollout.urgency().orElseThrow();
            var cause = new Cause.ByPerson(urgency.requestedBy(), urgency.reason());
            story.add(new Event.UrgencySettled(rollout.id(), true, cause));
            if (rollout.state() == Rollout.State.PAUSED) {
                story.add(Lifecycle.run(rollout,
                        new Cause.PromotedInFull(cause.by(), cause.reason())));
            }
            Rollouts.parts(context.state(), rollout).stream().filter(RegionRollout::monitoring)
                    .forEach(part -> Settlement.promote(story, rollout, part));
        }
        return story.accepted();
    }

}
