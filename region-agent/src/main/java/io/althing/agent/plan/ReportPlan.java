package io.althing.agent.plan;

import io.althing.agent.journal.JournalAct;
import io.althing.agent.journal.Outbox;
import io.althing.registry.Rollout;
import io.althing.registry.command.Command;
import io.althing.registry.region.JournalRef;
import io.althing.registry.region.LocalRollback;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Signature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Heartbeats, and the journal's rollbacks: each once and in order, from where the registry says that it has them. */
final class ReportPlan {
    private static final int MOST_CODE_POINTS = 500;
    private static final Duration MOST_DELAY = Duration.ofSeconds(1);

    private ReportPlan() {}

    static List<AgentAction> actions(AgentPlan.Situation now) {
        return now.each(List.of(now.view().reports()), reports -> "reports to the registry", reports -> {
            var actions = new ArrayList<AgentAction>();
            reports.heartbeat().ifPresent(name -> actions.addAll(now.tell(Ids.request("heartbeat", name), "heartbeat",
                    new Command.SendHeartbeat(now.view().region()))));
            next(now).filter(letter -> !othersFollow(now, letter.act()))
                    .ifPresent(letter -> actions.addAll(report(now, letter)));
            return actions;
        });
    }

    /** A rollback is reported once nothing more urgent is to be said about it, such as a vote. */
    private static Optional<Outbox.Letter> next(AgentPlan.Situation now) {
        Outbox outbox = now.local().outbox();
        long reported = reported(now);
        return outbox.all().stream().filter(letter -> letter.sequence() > reported).findFirst()
                .filter(letter -> !outbox.waiting().contains(letter) || OutboxPlan.refused(now, letter.act()));
    }

    /** The sequence up to which the log has this journal's rollbacks. */
    static long reported(AgentPlan.Situation now) {
        return now.local().outbox().reported(now.view().reports().journals());
    }

    /** Whether the other regions may be taking the version back at this moment: the report would delay their votes and confirmations. */
    private static boolean othersFollow(AgentPlan.Situation now, JournalAct.WentBack act) {
        LocalState.Placed placed = now.local().placed().get(act.model());
        return act.failedAnalysis().isPresent() && placed != null
                && now.now().since(placed.since().nanos()).compareTo(MOST_DELAY) < 0
                && now.view().rollouts().stream().map(RegionView.Part::rollout)
                        .anyMatch(rollout -> rollout.id().equals(act.rollout())
                                && (rollout.state().analysed() || rollout.state() == Rollout.State.ROLLING_BACK));
    }

    private static List<AgentAction> report(AgentPlan.Situation now, Outbox.Letter letter) {
        var place = new JournalRef(now.local().outbox().journal(), letter.sequence());
        String why = letter.act().why().codePoints().limit(MOST_CODE_POINTS).mapToObj(Character::toString)
                .collect(Collectors.joining());
        var rollback = new LocalRollback(place, letter.act().rollout(),
                letter.act().cause() == JournalAct.Cause.FAILED_ANALYSIS, why);
        return now.tell(Ids.request("local-rollback", place.journal(), place.sequence()), "journal",
                new Command.ReportLocalRollback(now.view().region(), rollback, Signature.UNSIGNED));
    }
}
