package io.althing.agent.plan;

import io.althing.registry.CanaryShare;
import io.althing.registry.RegionRollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.rules.RegionView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Watching a router of the user's own: it may restart with older settings, or carry out a request that timed out. Two readings are further apart than a
 * fresh view is old, so the agent knows of any target by which another agent steered the same router before the first. It is read without
 * a quorum, too: others may steer it then, and a canary that it began without answering must not run unwatched.
 */
final class RouterPlan {
    private RouterPlan() {}

    static List<AgentAction> actions(AgentPlan.Situation now) {
        if (now.local().asked().lanes().contains(AgentAction.ReadRouter.LANE)) {
            return List.of();
        }
        return now.local().placed().values().stream()
                .filter(placed -> placed.readAt().filter(at -> now.now().since(at).compareTo(LocalState.FRESH) > 0)
                        .isPresent())
                .min(Comparator.<LocalState.Placed, Long>comparing(placed -> placed.readAt().orElseThrow())
                        .thenComparing(placed -> placed.actual().model().value()))
                .<AgentAction>map(placed -> new AgentAction.ReadRouter(placed.actual().model())).stream().toList();
    }

    /** Whether another agent may have steered the router by a later target than this one's node has: it had followed the target, and now exceeds it. */
    static boolean ahead(AgentPlan.Situation now, ServingTarget target) {
        return target.confirmed() && !now.team().alone() && !now.local().contact().allowsForward(now.now())
                && Optional.ofNullable(now.local().placed().get(target.model()))
                        .filter(placed -> placed.readAt().isPresent()).flatMap(placed -> placed.actual().canary())
                        .filter(running -> exceeds(running, target) && !takenBack(now, running)).isPresent();
    }

    private static boolean exceeds(CanaryShare running, ServingTarget target) {
        return target.canary().filter(share -> share.rollout().equals(running.rollout())
                && share.weightBasisPoints() >= running.weightBasisPoints()).isEmpty();
    }

    private static boolean takenBack(AgentPlan.Situation now, CanaryShare running) {
        return now.view().rollouts().stream().map(RegionView.Part::part).anyMatch(
                part -> part.rollout().equals(running.rollout()) && part.phase() == RegionRollout.Phase.ROLLED_BACK);
    }
}
