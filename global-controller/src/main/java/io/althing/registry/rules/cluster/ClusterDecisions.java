package io.althing.registry.rules.cluster;

import io.althing.registry.Cause;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.AccessRefusal;
import io.althing.registry.region.Genesis;
import io.althing.registry.rules.core.Deadlines;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.rollback.Settlement;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.Collectors;

/** Forming the cluster, who belongs to it, and the passing of time. */
public final class ClusterDecisions {
    /** The longest time one tick may add, milliseconds: twice the interval at which the leader ticks. */
    static final long LONGEST_TICK_MILLIS = 500;

    private ClusterDecisions() {}

    /** @param level of this build */
    public static Outcome decide(DecisionContext context, Command.OfCluster command, int level) {
        return switch (command) {
            case Command.FormCluster c -> form(context, c, level);
            case Command.RecordMembership c -> membership(context, c);
            case Command.RaiseFeatureLevel _ -> DecisionContext.notNow("feature-level",
                    AccessRefusal.LEVEL_BY_HANDOVER_ONLY);
            case Command.RenewTargets c -> renew(context, c);
            case Command.SetRegionKeys c -> keys(context, c);
            case Command.NoteDelivery c -> DecisionContext.accept(new Event.DeliveryNoted(c.webhook(), c.next()));
            case Command.IssueToken c -> TokenDecisions.issue(context, c);
            case Command.RevokeToken c -> TokenDecisions.revoke(context, c);
            case Command.Tick c -> tick(context, c, Deadlines.AT_ONCE);
        };
    }

    static Outcome form(DecisionContext context, Command.FormCluster command, int level) {
        Optional<Genesis> present = context.state().get(Table.GENESIS, Table.ONLY);
        if (present.isPresent()) {
            return DecisionContext.exists("cluster", present.get().clusterId(),
                    AccessRefusal.FORMED_ALREADY);
        }
        return DecisionContext.accept(new Event.ClusterFormed(command.genesis()), new Event.FeatureLevelRaised(level));
    }

    static Outcome membership(DecisionContext context, Command.RecordMembership command) {
        boolean known = context.state().get(Table.REGIONS, command.region().value()).isPresent();
        if (!known) {
            return DecisionContext.noSuch("region", command.region());
        }
        return DecisionContext.accept(new Event.MembershipChanged(command.node(), command.region(), command.peer(),
                command.change(), command.reason()));
    }

    static Outcome keys(DecisionContext context, Command.SetRegionKeys command) {
        if (context.state().get(Table.REGIONS, command.region().value()).isEmpty()) {
            return DecisionContext.noSuch("region", command.region());
        }
        boolean good = !command.publicKeys().isEmpty() && command.publicKeys().stream().noneMatch(String::isBlank);
        return good
                ? DecisionContext.accept(new Event.RegionKeysSet(command.region(), command.publicKeys()))
                : DecisionContext.invalid("publicKeys", command.publicKeys(),
                        AccessRefusal.REGION_WITHOUT_KEY);
    }

    private static Outcome renew(DecisionContext context, Command.RenewTargets command) {
        var story = new PendingEvents(context);
        Settlement.targets(story, command.model(), Targets.all(context.state(), command.model()).stream()
                .collect(Collectors.toMap(ServingTarget::region, ServingTarget::stable)),
                new Cause.Text(command.reason()));
        return story.events().isEmpty() ? DecisionContext.noSuch("served model", command.model()) : story.accepted();
    }

    public static Outcome tick(DecisionContext context, Command.Tick command, int deadlines) {
        if (command.elapsedMillis() < 0) {
            return DecisionContext.invalid("elapsedMillis", command.elapsedMillis(), AccessRefusal.TIME_BACKWARDS);
        }
        long agreed = context.agreed() + Math.min(command.elapsedMillis(), LONGEST_TICK_MILLIS);
        var events = new ArrayList<Event>();
        events.add(new Event.TimePassed(agreed));
        events.addAll(DueDeadlines.due(context, agreed, deadlines));
        return DecisionContext.accept(events);
    }
}
