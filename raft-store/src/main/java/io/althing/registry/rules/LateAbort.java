package io.althing.registry.rules;

import io.althing.registry.FeatureLevel;
import io.althing.registry.Region;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What a person is advised who aborts a rollout that has ended, while regions serve its version. */
final class LateAbort {
    private LateAbort() {}

    static String advice(DecisionContext context, Rollout rollout) {
        RegistryState state = context.state();
        if (!context.follows(FeatureLevel.NEWEST_AS_WAY_BACK)) {
            return ". To take its version back: " + Rollbacks.command(rollout.model(), rollout.version());
        }
        List<Region> serving = state.all(Table.TARGETS, rollout.model() + "/").stream()
                .filter(target -> target.names(rollout.version())).map(ServingTarget::region).toList();
        List<Region> own = Rollbacks.parts(state, rollout).stream()
                .filter(part -> part.full() && !part.previous().equals(Optional.of(rollout.version())))
                .map(RegionRollout::region).filter(serving::contains).toList();
        List<Region> others = serving.stream().filter(region -> !own.contains(region)).toList();
        return (own.isEmpty() ? "" : ". To take its version back: " + remedies(state, rollout, own))
                + (others.isEmpty()
                        ? ""
                        : ". " + rollout.version() + " is " + (own.isEmpty() ? "still" : "also") + " served in "
                                + RolloutEnd.names(others) + ". Only if it does harm there: "
                                + remedies(state, rollout, others));
    }

    /** The rollback for the regions that have a way back, and the stop for the others. */
    private static String remedies(RegistryState state, Rollout rollout, List<Region> regions) {
        List<Region> stuck = EmergencyRollback.stuck(state, rollout.model(), rollout.version()).stream()
                .filter(regions::contains).toList();
        List<Region> back = regions.stream().filter(region -> !stuck.contains(region)).toList();
        String rollback = back.containsAll(Regions.all(state))
                ? Rollbacks.command(rollout.model(), rollout.version())
                : "althing rollback " + rollout.model() + " " + rollout.version() + " --regions "
                        + back.stream().map(Region::value).collect(Collectors.joining(",")) + " --reason TEXT";
        String stop = "there is no way back in " + RolloutEnd.names(stuck) + "; to serve nothing there: "
                + StopServing.command(rollout.model(), stuck);
        if (stuck.isEmpty()) {
            return rollback;
        }
        return back.isEmpty() ? stop : rollback + ", but " + stop;
    }
}
