package io.althing.agent.plan;

import io.althing.registry.CanaryShare;
import io.althing.registry.ServingTarget;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.RouteTarget;
import java.util.Optional;

/** What an agent that has just started serves in place of nothing, while the target's stable version is not loaded. */
final class StandIn {
    private StandIn() {}

    static Optional<AgentAction> of(AgentPlan.Situation now, ServingTarget target, RouteTarget wanted,
            ActualWeights actual) {
        return wanted.stable().filter(v -> actual.stable().isEmpty() && !TargetPlan.hosted(now, wanted, v))
                .flatMap(stable -> wanted.canary().isPresent() ? monitored(now, wanted, stable) : replaced(now, wanted))
                .filter(v -> TargetPlan.hosted(now, wanted, v)
                        && target.actual().filter(last -> last.answersWith(v)).isPresent())
                .map(v -> new AgentAction.ApplyTarget(
                        new RouteTarget(wanted.model(), wanted.index(), Optional.of(v), Optional.empty())));
    }

    /** The version that the region only monitors, if the one before does not load. */
    private static Optional<VersionId> monitored(AgentPlan.Situation now, RouteTarget wanted, VersionId stable) {
        var before = new LocalState.Hosted(wanted.model(), stable);
        boolean fails = now.local().failing().contains(before) || now.local().unservable().containsKey(before);
        return wanted.canary()
                .filter(share -> fails && now.view().rollouts().stream().map(RegionView.Part::part)
                        .anyMatch(part -> part.rollout().equals(share.rollout()) && part.full()))
                .map(CanaryShare::version);
    }

    /** The version that a rollout replaces, if a rollback would return to it. */
    private static Optional<VersionId> replaced(AgentPlan.Situation now, RouteTarget wanted) {
        return Optional.ofNullable(now.view().back().get(wanted.model()))
                .filter(v -> TargetPlan.rollsOut(now.view(), wanted) && !now.local().actWaits(wanted.model(), v));
    }
}
