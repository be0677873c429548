package io.althing.registry.rules.cluster;

import io.althing.registry.Deadline;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.policy.PolicyDecisions;
import io.althing.registry.rules.rollback.ReportDeadlines;
import io.althing.registry.rules.rollback.RollbackVoteDecisions;
import io.althing.registry.rules.rollout.Approvals;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;

/** What becomes of things that were not settled in time. A tick settles a few; the next ones go on. */
final class DueDeadlines {
    private DueDeadlines() {}

    /** A tick takes no further deadline once it has so many events: its audit entry must not grow too long. */
    private static final int ENOUGH_EVENTS = 40;

    /**
     * What happens at the first deadlines that are due; each of them is over with that.
     *
     * @param most so many are settled; with 0 the first is over without that
     */
    static List<Event> due(DecisionContext context, long agreed, int most) {
        var story = new PendingEvents(context);
        for (var row : context.state().range(Table.DEADLINES, "", Optional.empty(), Math.max(1, most))) {
            Deadline deadline = row.value();
            if (deadline.due() > agreed || story.events().size() >= ENOUGH_EVENTS) {
                break;
            }
            if (story.state().get(Table.DEADLINES, deadline.key()).isEmpty()) {
                continue; // what an earlier one brought about has ended it
            }
            if (justTold(story, deadline)) {
                continue; // the regions get all of the time anew
            }
            story.add(new Event.DeadlinePassed(deadline));
            story.addAll(most == 0 ? List.of() : settled(context.in(story.state()), deadline));
        }
        return story.events();
    }

    /** Whether this waits for confirmations of a model whose targets an earlier deadline of the same tick has changed. */
    private static boolean justTold(PendingEvents story, Deadline deadline) {
        return deadline.kind() == Deadline.Kind.CONFIRMATION && story.state().get(Table.ROLLOUTS, deadline.id())
                .filter(rollout -> story.events().stream().anyMatch(
                        event -> event instanceof Event.TargetChanged told && told.model().equals(rollout.model())))
                .isPresent();
    }

    private static List<Event> settled(DecisionContext context, Deadline deadline) {
        return switch (deadline.kind()) {
            case ROLLBACK_VOTE -> RollbackVoteDecisions.atDeadline(context, new RollbackVoteId(deadline.id()));
            case CONFIRMATION -> ReportDeadlines.atDeadline(context, new RolloutId(deadline.id()));
            case APPROVAL -> Approvals.atDeadline(context, new RolloutId(deadline.id()));
            case CANDIDATE -> PolicyDecisions.atDeadline(context, Long.parseLong(deadline.id()));
        };
    }
}
