package io.althing.registry.rules.region;

import io.althing.registry.Cause;
import io.althing.registry.Index;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.catalog.ModelDecisions;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.gate.InconclusiveDecisions;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.policy.PolicyDecisions;
import io.althing.registry.rules.rollback.RollbackVoteDecisions;
import io.althing.registry.rules.rollback.Settlement;
import io.althing.registry.rules.rollback.Withdrawal;
import io.althing.registry.rules.rollback.Withdrawals;
import io.althing.registry.rules.standing.RollbackTarget;
import io.althing.registry.values.Region;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What follows when a region is put on hold or becomes absent: its canaries end, and the others go on without it. */
final class RegionExit {
    /** So many versions become ready in one audit entry. */
    private static final int MOST_READY = 100;
    /** A region leaves so many rollouts in one audit entry. */
    private static final int MOST_ROLLOUTS = 25;
    /** Like {@link #MOST_ROLLOUTS}, in events: one for each region of a rollout, since all may leave with it, and {@value #OWN_EVENTS} more. */
    private static final int MOST_EVENTS = 125;
    private static final int OWN_EVENTS = 2;

    private RegionExit() {}

    /** The region leaves as many rollouts as fit into an audit entry; the controller asks for the {@link #remaining} ones. */
    static void fromRollouts(PendingEvents story, Region region, boolean absent, Cause cause) {
        RegistryState state = story.state();
        List<Rollout> rollouts = concerned(state, region);
        int most = atOnce(rollouts);
        if (rollouts.size() > most) {
            rollouts = rollouts.stream().filter(r -> !left(state, r, region, absent)).limit(most).toList();
        }
        for (Rollout rollout : rollouts) {
            Rollouts.part(state, rollout, region).ifPresent(part -> {
                story.add(new Event.RegionExcused(rollout.id(), region, absent
                        || Rollouts.waived(state, rollout.id(), region)));
                leave(story, rollout, part, cause);
            });
        }
    }

    private static int atOnce(List<Rollout> rollouts) {
        int widest = rollouts.stream().mapToInt(r -> r.scope().size()).max().orElse(0);
        return Math.min(MOST_ROLLOUTS, MOST_EVENTS / (widest + OWN_EVENTS));
    }

    /** Whether the region is absent or on hold, and has rollouts still to leave. */
    static boolean remaining(RegistryState state, RegionRecord record) {
        return record.paused()
                && concerned(state, record.region()).stream()
                        .anyMatch(rollout -> !left(state, rollout, record.region(), record.absent()));
    }

    /** The rollouts that have not ended and that the region has not left for a reason of their own. */
    private static List<Rollout> concerned(RegistryState state, Region region) {
        return Stream
                .concat(state.all(Table.LATEST_ROLLOUTS, "").stream(), state.all(Table.ACTIVE_ROLLOUTS, "").stream())
                .distinct()
                .flatMap(active -> Rollouts.of(state, active.rollout()).stream())
                .filter(r -> r.state().active() || r.state().analysed())
                .filter(r -> Rollouts.part(state, r, region)
                        .filter(part -> !part.left() || Rollouts.excused(state, part))
                        .isPresent())
                .toList();
    }

    private static boolean left(RegistryState state, Rollout rollout, Region region, boolean absent) {
        return state.get(Table.EXCUSES, Table.key(rollout.id(), region)).filter(excuse -> excuse.absent() || !absent)
                .isPresent();
    }

    /** A region that got its first version keeps that target: it may serve it already, and has no other. */
    private static void leave(PendingEvents story, Rollout rollout, RegionRollout part, Cause cause) {
        if (rollout.state() == Rollout.State.AWAITING_APPROVAL) {
            Withdrawals.leave(story, rollout, part.region()::equals, cause);
        } else if (part.waiting()) {
            story.add(Rollouts.left(part, cause));
        } else if (Targets.switched(story.state(), rollout, part) && mayEndMonitoring(story.state(), rollout, part)) {
            Settlement.promote(story, rollout, part);
        } else if (part.compares()
                || (Targets.unfinished(story.state(), rollout, part) && hasWayBack(story.state(), rollout, part))) {
            Withdrawals.withdraw(story, new Withdrawal(rollout, part.region()::equals, cause));
        }
    }

    /** Not while the version is in question, nor while another region waits for what this monitoring shows. */
    private static boolean mayEndMonitoring(RegistryState state, Rollout rollout, RegionRollout part) {
        return part.monitoring()
                && StepGates.undecided(state, Place.of(state, rollout, part)).isEmpty()
                && !InconclusiveDecisions.inMonitoring(state, part)
                && (Rollouts.waived(state, rollout.id(), part.region()) || yetToBegin(state, rollout)
                        .noneMatch(policy -> policy.gates().requiresMonitored().contains(part.region())));
    }

    /** The policies of the regions that wait in the rollout, and of those outside it that serve another version of the model. */
    private static Stream<RegionPolicy> yetToBegin(RegistryState state, Rollout rollout) {
        long active = Policies.active(state);
        return Stream.concat(
                Rollouts.parts(state, rollout).stream().filter(RegionRollout::waiting)
                        .map(p -> ModelPolicies.of(state, rollout, p)),
                Targets.served(state, rollout.model()).stream()
                        .filter(t -> !rollout.scope().contains(t.region()) && !t.names(rollout.version()))
                        .map(t -> ModelPolicies.of(state, active, t.region(), rollout.model())));
    }

    private static boolean hasWayBack(RegistryState state, Rollout rollout, RegionRollout part) {
        return !part.unjudged(rollout.version()) && !Targets.switched(state, rollout, part)
                && Targets.of(state, rollout.model(), part.region())
                        .flatMap(target -> RollbackTarget.of(state, target, rollout.version())).isPresent();
    }

    /** Whatever waits for a number of regions is counted again without the absent one. */
    static void fromQuorums(PendingEvents story, DecisionContext context, Region region) {
        DecisionContext now = context.in(story.state());
        story.state().all(Table.OPEN_ROLLBACK_VOTES, "")
                .forEach(open -> RollbackVoteDecisions.without(story, open.rollbackVote(), region));
        story.addAll(PolicyDecisions.recount(now));
        recountHolders(story, now);
    }

    /** Versions become ready whose files a majority of the present regions holds now. */
    static void recountHolders(PendingEvents story, DecisionContext now) {
        Comparator<ModelVersion> byKey = Comparator.comparing(v -> Table.key(v.model(), v.version()));
        var first = new TreeSet<>(Comparator.comparing(ModelVersion::createdAt).reversed().thenComparing(byKey));
        Index.Versions.HELD_BUT_NOT_READY.of(story.state(), "")
                .filter(v -> ModelDecisions.majority(now, v.verifiedIn()))
                .forEach(v -> {
                    first.add(v);
                    if (first.size() > MOST_READY) {
                        first.pollLast();
                    }
                });
        story.addAll(first.stream().map(v -> new Event.VersionReady(v.model(), v.version())).toList());
    }
}
