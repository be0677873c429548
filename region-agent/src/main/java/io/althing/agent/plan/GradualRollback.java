package io.althing.agent.plan;

import io.althing.registry.CanaryShare;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.ModelName;
import io.althing.serving.route.ActualWeights;
import java.util.List;
import java.util.Optional;

/** The way out of a version that failed by a minor metric alone: by the falling shares of the policy, an interval between checks for each. */
final class GradualRollback {
    private GradualRollback() {}

    /** The share that the version still has now; empty if it leaves at once, or has left. */
    static Optional<CanaryShare> of(AgentPlan.Situation now, ModelName model) {
        return now.view().rollouts().stream().filter(part -> part.rollout().model().equals(model))
                .filter(part -> leaves(now, part)).findFirst().flatMap(part -> share(now, part));
    }

    /** Not once the version does worse than fail by a minor metric, nor in a long partition. Besides, the registry knows best, since people may have hurried it; the region's own journal counts until the registry has taken that in. */
    private static boolean leaves(AgentPlan.Situation now, RegionView.Part part) {
        boolean atOnce = Optional.ofNullable(now.local().analyses().get(part.rollout().id()))
                .filter(state -> !state.minor()).flatMap(SafetyPlan::cause).isPresent()
                || SafetyPlan.aloneTooLong(now, part.policy().partition());
        return !atOnce && (part.part().phase() == RegionRollout.Phase.ROLLED_BACK
                ? part.part().gradual() && !confirmed(now, part.rollout().model())
                : now.local().wentBackForLittle(part.rollout().id()));
    }

    /** The region has said that the version is gone, so nobody could hurry an agent or a router that comes back with it. */
    private static boolean confirmed(AgentPlan.Situation now, ModelName model) {
        return now.view().targets().stream().anyMatch(target -> target.model().equals(model) && target.confirmed());
    }

    private static Optional<CanaryShare> share(AgentPlan.Situation now, RegionView.Part part) {
        Rollout rollout = part.rollout();
        ActualWeights actual = now.local().actual(rollout.model());
        int weight = weight(rollout, actual);
        LocalState.Placed placed = now.local().placed().get(rollout.model());
        boolean rests = placed != null && part.policy().rollback().minor().contains(weight)
                && now.now().since(placed.since().nanos()).toMillis() < part.policy().analysis()
                        .intervalMillis();
        int next = rests ? weight : below(part.policy(), weight);
        return next == 0
                ? Optional.empty()
                : Optional.of(
                        new CanaryShare(rollout.id(), rollout.version(), next, rollout.saltIn(now.view().region())));
    }

    private static int weight(Rollout rollout, ActualWeights actual) {
        return actual.stable().equals(Optional.of(rollout.version()))
                ? BasisPoints.FULL
                : actual.canary().filter(share -> share.rollout().equals(rollout.id())).map(CanaryShare::live)
                        .orElse(0);
    }

    /** The next share below what the canary has. */
    static int below(RegionPolicy policy, ActualWeights actual) {
        return below(policy, actual.canary().map(CanaryShare::live).orElse(0));
    }

    private static int below(RegionPolicy policy, int weight) {
        List<Integer> shares = policy.rollback().minor();
        return shares.stream().filter(share -> share < weight).findFirst().orElse(0);
    }
}
