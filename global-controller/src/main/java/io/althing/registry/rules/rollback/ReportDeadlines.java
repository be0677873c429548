package io.althing.registry.rules.rollback;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.ShortCauses;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.gate.Silence;
import io.althing.registry.rules.standing.RollbackTarget;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;

/** How long a rollout waits for its regions' reports, and what becomes of it if they stay away. */
public final class ReportDeadlines {
    private ReportDeadlines() {}

    /** A rollout does not wait for ever for a region that says nothing. */
    public static List<Event> atDeadline(DecisionContext context, RolloutId id) {
        Optional<Rollout> found = context.state().get(Table.ROLLOUTS, id.value());
        List<Region> silent = found.map(r -> Settlement.silent(context.state(), r)).orElseGet(List::of);
        if (found.isEmpty() || silent.isEmpty()) {
            // the regions that it waited for may be absent by now
            return Settlement.next(context.state(), id);
        }
        Rollout rollout = found.get();
        List<Cause.LateRegion> who = silent.stream().map(region -> new Cause.LateRegion(region,
                context.state().get(Table.TARGETS, Table.key(rollout.model(), region)).flatMap(ServingTarget::fault)))
                .toList();
        return switch (rollout.state()) {
            case RUNNING, MONITORING -> Rollouts.parts(context.state(), rollout).stream()
                    .anyMatch(p -> p.full() && silent.contains(p.region())
                            && Silence.allowed(context.state(), rollout, p))
                                    ? List.of(new Event.ReportsAwaited(id,
                                            Silence.now(context.state())
                                                    + Settlement.patience(context.state(), rollout)))
                                    : without(context, rollout, silent);
            case ROLLED_BACK -> Settlement.moved(rollout, Rollout.State.ESCALATED,
                    new Cause.RecoveryUnreported(who).and(rollout.cause()));
            default -> Settlement.moved(rollout, Rollout.State.ESCALATED,
                    new Cause.RollbackUnconfirmed(who, rollout.version()).and(rollout.cause()));
        };
    }

    /**
     * Ends a rollout that only silent regions hold up: they go back to what they served, unless all their users have the version or there is no way back.
     * If that leaves no region with the version, the rollout is rolled back like any other.
     */
    private static List<Event> without(DecisionContext context, Rollout rollout, List<Region> silent) {
        List<RegionRollout> gone = Settlement.back(Rollouts.parts(context.state(), rollout)).stream()
                .filter(p -> silent.contains(p.region())).toList();
        List<Region> again = silent.stream().filter(region -> gone.stream().noneMatch(p -> p.region().equals(region)))
                .filter(region -> !RollbackTarget.keeps(context.state(), rollout.model(), region, rollout.version()))
                .filter(region -> !Rollouts.hasFromEarlier(context.state(), rollout, region))
                .filter(region -> context.state().get(Table.REGION_ROLLOUTS, Table.key(rollout.id(), region))
                        .filter(p -> !p.compares() && Targets.switched(context.state(), rollout, p)).isEmpty())
                .toList();
        Cause cause = new Cause.NotConfirmedInTime(silent)
                .and(gone.stream().map(p -> new Cause.Left(p.region(), ShortCauses.of(p.cause(), 100))).toList())
                .and(Optional.of(new Cause.MayTryAgain(rollout.model(), rollout.version(), again))
                        .filter(_ -> !again.isEmpty()));
        var story = new PendingEvents(context);
        List<RegionRollout> promoted = Rollouts.parts(context.state(), rollout).stream()
                .filter(RegionRollout::full).toList();
        Withdrawals.withdraw(story, new Withdrawal(rollout, Rollouts.regions(context.state(), rollout,
                p -> p.full() && again.contains(p.region()) && !p.unjudged(rollout.version()))::contains, cause));
        boolean served = promoted.stream().anyMatch(p -> !silent.contains(p.region()));
        List<RegionRollout> left = Rollouts.parts(story.state(), rollout);
        if (Settlement.back(left).size() < left.size() && !Settlement.monitored(left)) {
            story.addAll(Settlement.moved(rollout, served ? Rollout.State.SUCCEEDED_PARTLY : Rollout.State.ESCALATED,
                    cause));
        }
        return story.events();
    }
}
