package io.althing.agent;

import io.althing.agent.plan.AgentAction;
import io.althing.agent.plan.LocalState;
import io.althing.agent.port.VersionHost;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.ModelName;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.RouteTarget;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an agent has loaded and the registry does not have, as after a restore: models without a target, which no rollback would reach, and versions
 * whose name now stands for other files. They lose their users and are unloaded; the usual plan then loads what is registered.
 */
final class Unregistered {
    private Unregistered() {}

    /** @param view one that a quorum has backed */
    static List<AgentAction> actions(RegionView view, Map<ModelName, LocalState.Placed> placed,
            Set<LocalState.Hosted> hosted, VersionHost host) {
        Set<ModelName> targeted = view.targets().stream().map(ServingTarget::model).collect(Collectors.toSet());
        Set<ModelName> onTrial = view.rollouts().stream().map(RegionView.Part::rollout)
                .filter(rollout -> rollout.state().active()).map(Rollout::model)
                .filter(model -> LocalState.actual(placed, model).stable().isEmpty()).collect(Collectors.toSet());
        Stream<LocalState.Hosted> lost = hosted.stream()
                .filter(version -> !targeted.contains(version.model()) && !onTrial.contains(version.model()));
        Stream<LocalState.Hosted> otherFiles = view.files().stream()
                .filter(wanted -> host.files(wanted.model(), wanted.version()).filter(own -> !own.equals(wanted))
                        .isPresent())
                .map(wanted -> new LocalState.Hosted(wanted.model(), wanted.version())).filter(hosted::contains);
        List<LocalState.Hosted> leaving = Stream
                .concat(lost, otherFiles)
                .sorted(Comparator.comparing(LocalState.Hosted::model).thenComparing(LocalState.Hosted::version))
                .toList();
        return leaving.stream().map(version -> next(version, LocalState.actual(placed, version.model()))).distinct()
                .toList();
    }

    private static AgentAction next(LocalState.Hosted version, ActualWeights served) {
        boolean stable = served.stable().equals(Optional.of(version.version()));
        return stable || served.canary().filter(share -> share.version().equals(version.version())).isPresent()
                ? new AgentAction.ApplyTarget(new RouteTarget(version.model(), Math.max(0, served.index()),
                        served.stable().filter(_ -> !stable), Optional.empty()))
                : new AgentAction.Release(version.model(), version.version());
    }
}
