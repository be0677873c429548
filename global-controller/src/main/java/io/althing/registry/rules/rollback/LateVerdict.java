package io.althing.registry.rules.rollback;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.Event;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.standing.RollbackTarget;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A region's word that a version harmed its users, heard after the version's rollout ended or the region left it. The region can open no
 * vote any more, so the region goes back, nobody else returns to the version, and a person decides where it serves on.
 */
final class LateVerdict {
    private LateVerdict() {}

    /**
     * The region's target, if all users there are to get the version of the rollout. A region that left the rollout may have kept the version for
     * want of another, or have been sent to it by another rollback; then only a verdict counts that the registry has not heard.
     */
    static Optional<ServingTarget> target(DecisionContext context, Place place, long check) {
        Rollout rollout = place.rollout();
        return Targets.of(context.state(), rollout.model(), place.region())
                .filter(t -> (!rollout.state().analysed() && (place.part().full()
                        || (!place.part().open() && check > place.part().lastCheck())))
                        || unheard(place.part(), check))
                .filter(t -> t.stable().equals(Optional.of(rollout.version())));
    }

    /** Agents of one region count their checks apart, so a low number alone does not show that a verdict was heard. */
    private static boolean unheard(RegionRollout part, long check) {
        return part.left() && part.begun()
                && (check > part.lastCheck() || !Rollouts.foundHarm(part));
    }

    /** Takes in the verdict of a region whose stable version it is about. */
    static void taken(PendingEvents story, Place place, ServingTarget target, long check, String basis) {
        Rollout rollout = place.rollout();
        Region region = place.region();
        Cause cause = new Cause.LateHarm(region,
                rollout.state().analysed() ? Cause.Lateness.REGION_HAD_LEFT : Cause.Lateness.ROLLOUT_HAD_ENDED, basis)
                .and(Optional.of(new Cause.ServesNothing(rollout.model(), region))
                        .filter(_ -> RollbackTarget.of(story.state(), target, rollout.version()).isEmpty()));
        Withdrawals.quarantine(story, rollout.model(), rollout.version(), cause);
        story.add(new Event.RegionRolledBack(rollout.id(), region, false, false, check, cause));
        // its agent went back long ago, so there is nothing to watch
        Rollouts.running(story.state(), rollout.model()).filter(again -> again.version().equals(rollout.version()))
                .ifPresent(again -> Withdrawals.takeOut(story, again, region::equals, cause));
        Withdrawals.withdraw(story, new Withdrawal(place, cause));
        spread(story, rollout, cause);
    }

    /** Takes in the verdict of a region that has left the version by now. */
    static void afterLeaving(PendingEvents story, Rollout rollout, Cause cause) {
        Withdrawals.quarantine(story, rollout.model(), rollout.version(), cause);
        spread(story, rollout, cause);
    }

    /**
     * A later rollout of the version is taken back like one that was voted down; regions that did not get the version by it keep it. A person decides about
     * the version's own rollout, about one that compares with it, and wherever one region's word may be false.
     */
    private static void spread(PendingEvents story, Rollout failed, Cause cause) {
        RegistryState state = story.state();
        Rollouts.running(state, failed.model()).filter(running -> running.state().analysed()).ifPresent(running -> {
            boolean brings = running.version().equals(failed.version());
            List<Region> comparing = Targets.served(state, failed.model()).stream()
                    .filter(t -> !brings && t.stable().equals(Optional.of(failed.version()))).map(ServingTarget::region)
                    .filter(running.scope()::contains).toList();
            if (running.id().equals(failed.id())) {
                Lifecycle.pause(story, running.id(),
                        new Cause.HarmOfOwnVersion(running.id(), running.model(), running.version(), cause));
            } else if (brings && Policies.global(state, running.policySet()).rollbackVote().untrustedRegions() == 0) {
                Predicate<Region> earlier = region -> Rollouts.hasFromEarlier(state, running, region);
                RollbackVoteDecisions.close(story, running, cause);
                Withdrawals.takeOut(story, running, earlier, cause);
                Withdrawals.withdraw(story, new Withdrawal(running, earlier.negate(),
                        cause.and(Aborts.stillServed(running, Targets.naming(state, running, earlier),
                                Cause.Remedy.ROLL_BACK))));
            } else if (brings || !comparing.isEmpty()) {
                Lifecycle.pause(story, running.id(), new Cause.HarmOfEarlierRollout(running.id(), running.model(),
                        running.version(), failed.version(), comparing, cause));
            }
        });
    }
}
