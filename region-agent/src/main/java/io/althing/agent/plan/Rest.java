package io.althing.agent.plan;

import io.althing.registry.RegionRollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;

/**
 * When a model needs no plan until the view or the agent has news of it: nothing is under way, and no time can make anything due. Only the reading of a
 * router is left, for which the agent turns to the model again.
 */
final class Rest {
    private Rest() {}

    /** @param now of this model alone */
    static boolean reached(AgentPlan.Situation now, ModelName model) {
        LocalState local = now.local();
        return local.contact().linearizable() && local.analyses().isEmpty() && !local.actWaits(model)
                && local.testers().getOrDefault(model, List.of()).isEmpty()
                && now.view().rollbackVotes().stream().noneMatch(vote -> vote.rollbackVote().model().equals(model))
                && now.view().rollouts().stream().allMatch(Rest::over)
                && now.view().targets().stream().findFirst().map(target -> settled(now, target))
                        .orElseGet(() -> local.hosted().isEmpty() && local.actual(model).stable().isEmpty());
    }

    private static boolean over(RegionView.Part part) {
        return part.rollout().ended(List.of(part.part())) && part.part().recovery() != RegionRollout.Recovery.WATCHING;
    }

    /** Whether the target is served and confirmed, the way back is loaded or was tried, and nothing else is loaded. */
    private static boolean settled(AgentPlan.Situation now, ServingTarget target) {
        Optional<VersionId> back = Optional.ofNullable(now.view().back().get(target.model()));
        return target.confirmed() && target.fault().isEmpty() && target.canary().isEmpty()
                && TargetPlan.serves(now, target) && TargetPlan.unprepared(now, target).isEmpty()
                && now.local().hosted().stream().map(LocalState.Hosted::version)
                        .allMatch(version -> target.names(version) || back.equals(Optional.of(version)));
    }
}
