package io.althing.registry.rules.rollout;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Rollout;
import io.althing.registry.Urgency;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.gate.ApprovalCount;
import io.althing.registry.rules.gate.RolloutLimit;
import io.althing.registry.rules.gate.StartGates;
import io.althing.registry.rules.rollback.Lifecycle;
import io.althing.registry.rules.rollback.Stranded;
import io.althing.registry.rules.rollback.Withdrawals;
import io.althing.registry.values.Actor;
import io.althing.registry.values.RolloutId;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Other people's word on a rollout: enough of them approve it in time, or it ends. */
public final class Approvals {
    private Approvals() {}

    /** The people who have asked for what the rollout awaits, or have approved that. */
    public static Stream<String> involved(Rollout rollout) {
        return Stream.concat(ApprovalCount.requesters(rollout).stream(),
                ApprovalCount.given(rollout).stream().flatMap(a -> a.people().stream()));
    }

    /** The agreed time by which they must have come: the shortest deadline of the regions that ask for any. */
    static Optional<Long> deadline(DecisionContext context, List<RegionPolicy.Gates> gates) {
        return gates.stream().filter(g -> g.approvals() > 0).map(RegionPolicy.Gates::approvalDeadlineMillis)
                .min(Long::compare).map(millis -> context.agreed() + millis);
    }

    public static Outcome approve(DecisionContext context, Command.ApproveRollout command) {
        Optional<Rollout> found = Rollouts.of(context.state(), command.rollout());
        if (found.isEmpty()) {
            return DecisionContext.noSuch("rollout", command.rollout());
        }
        Rollout rollout = found.get();
        Optional<Outcome> stale = context.staleOrBlind("rollout", rollout.id(), rollout.revision());
        if (stale.isPresent()) {
            return stale.get();
        }
        if (rollout.urgencyAwaited().isPresent()) {
            return UrgentRollouts.answered(context, command, rollout);
        }
        if (rollout.state() != Rollout.State.AWAITING_APPROVAL) {
            return DecisionContext.notNow("not-awaiting-approval",
                    RolloutRefusal.IN_STATE, rollout.id(), rollout.state());
        }
        return switch (command.meaning()) {
            case APPROVE -> unfitApprover(context, rollout).orElseGet(() -> approved(context, command, rollout));
            case REJECT -> rejected(context, command, rollout);
        };
    }

    /** The roles of which a person must have one to approve the rollout now. */
    public static List<Actor.Role> wanted(RegistryState state, Rollout rollout) {
        return Stream
                .concat(ApprovalCount.awaited(state, rollout).keySet().stream(),
                        Stream.of(ApprovalCount.role(ApprovalCount.gates(state, rollout))))
                .distinct().toList();
    }

    /** Why the caller's yes does not count. */
    static Optional<Outcome> unfitApprover(DecisionContext context, Rollout rollout) {
        String who = context.actor().id();
        List<Actor.Role> wanted = wanted(context.state(), rollout);
        if (wanted.stream().noneMatch(context.actor()::has)) {
            return Optional.of(DecisionContext.refuse(new Rejection.NotPermitted(who, "ApproveRollout",
                    Cause.Refused.of(RolloutRefusal.APPROVER_ROLE,
                            wanted.stream().<Object>map(role -> role.name().toLowerCase(Locale.ROOT))
                                    .reduce((one, other) -> Cause.Refused.of(RollbackRefusal.EITHER, one, other))))));
        }
        if (sameHand(context, rollout.urgencyAwaited().map(Urgency::requestedBy).orElse(rollout.requestedBy()),
                ApprovalCount.requesters(rollout))) {
            return Optional.of(DecisionContext.refuse(new Rejection.NotPermitted(who, "ApproveRollout",
                    Cause.Refused.of(RolloutRefusal.OWN_REQUEST))));
        }
        return ApprovalCount.given(rollout).stream().filter(a -> sameHand(context, a.by(), a.people())).findFirst()
                .map(_ -> DecisionContext.notNow("approved-before",
                        RolloutRefusal.APPROVED_BEFORE, context.actor().people()));
    }

    static Rollout.Approval approval(DecisionContext context, Rollout rollout, String comment) {
        Actor.Role strictest = ApprovalCount.role(ApprovalCount.gates(context.state(), rollout));
        return new Rollout.Approval(context.actor().id(), context.actor().people(), comment, context.at().time(),
                Optional.of(Actor.Role.APPROVER).filter(_ -> !context.actor().has(strictest)));
    }

    private static Outcome approved(DecisionContext context, Command.ApproveRollout command, Rollout rollout) {
        var story = new PendingEvents(context);
        story.add(new Event.RolloutApproved(rollout.id(), approval(context, rollout, command.comment())));
        boolean enough = Rollouts.of(story.state(), rollout.id())
                .filter(r -> ApprovalCount.enough(story.state(), r)).isPresent();
        if (!enough) {
            return story.accepted();
        }
        Optional<Outcome> full = !rollout.urgent()
                ? RolloutLimit.tooMany(context, rollout.model(),
                        Rollouts.parts(context.state(), rollout).stream().filter(RegionRollout::open)
                                .map(RegionRollout::region).toList())
                : Optional.empty();
        return RolloutReplacement.refusal(context, rollout).or(() -> full)
                .or(() -> UrgentRollouts.refusalToStart(context, rollout)).orElseGet(() -> {
                    start(story, context, rollout);
                    return StartGates.mutual(story.state(), rollout)
                            .or(() -> Stranded.atApproval(story, context, rollout.id()))
                            .map(why -> DecisionContext.notNow("requires",
                                    RolloutRefusal.END_IT_FIRST, why, rollout.id()))
                            .orElseGet(story::accepted);
                });
    }

    /** What the last approval brings about. */
    static void start(PendingEvents story, DecisionContext context, Rollout rollout) {
        RolloutReplacement.begin(story, rollout.model(), rollout.id());
        story.add(
                Lifecycle.run(rollout, new Cause.Approved(context.actor().id())));
    }

    /**
     * Whether somebody is behind both the caller's act and an earlier one. Two people may act through one service, each named; a service that
     * acts in its own name once is nobody else's voice.
     */
    public static boolean sameHand(DecisionContext context, String by, List<String> people) {
        List<String> now = context.actor().people();
        String service = by.toLowerCase(Locale.ROOT);
        return !Collections.disjoint(now, people)
                || (context.actor().id().equalsIgnoreCase(by)
                        && (now.contains(service) || people.contains(service)));
    }

    private static Outcome rejected(DecisionContext context, Command.ApproveRollout command, Rollout rollout) {
        if (command.comment().isBlank()) {
            return DecisionContext.invalid("comment", "",
                    RolloutRefusal.NO_REASON_TO_REJECT);
        }
        var story = new PendingEvents(context);
        Withdrawals.leave(story, rollout, _ -> true,
                new Cause.Rejected(context.actor().id(), command.comment()));
        return story.accepted();
    }

    /** Ends a rollout that still waits for approvals. */
    public static List<Event> atDeadline(DecisionContext context, RolloutId id) {
        return Rollouts.of(context.state(), id)
                .filter(r -> r.state() == Rollout.State.AWAITING_APPROVAL).<List<Event>>map(
                        rollout -> List.of(Lifecycle.abort(rollout,
                                new Cause.NotApproved(rollout.approvals().size(),
                                        rollout.approvals().size()
                                                + ApprovalCount.awaited(context.state(), rollout).values().stream()
                                                        .mapToInt(Integer::intValue).sum()))))
                .orElseGet(List::of);
    }
}
