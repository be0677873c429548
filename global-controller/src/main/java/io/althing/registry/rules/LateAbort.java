package io.althing.registry.rules;

import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Sentences;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.stream.Collectors;

/** What a person is advised who aborts a rollout that has ended, while regions serve its version. */
final class LateAbort {
    private LateAbort() {}

    static String advice(DecisionContext context, Rollout rollout) {
        RegistryState state = context.state();
        List<Region> serving = state.all(Table.TARGETS, rollout.model() + "/").stream()
                .filter(target -> target.names(rollout.version())).map(ServingTarget::region).toList();
        List<Region> own = Rollouts.parts(state, rollout).stream()
                .filter(part -> part.full() && !part.had(rollout.version()))
                .map(RegionRollout::region).filter(serving::contains).toList();
        List<Region> others = serving.stream().filter(region -> !own.contains(region)).toList();
        List<Region> stuck = EmergencyRollback.stuck(state, rollout.model(), rollout.version());
        String ofOthers = remedies(context, rollout, others, stuck, "To roll it back there", "To serve nothing there");
        return remedies(context, rollout, own, stuck, "To take its version back", "To serve nothing")
                + (others.isEmpty()
                        ? ""
                        : ". " + rollout.version() + " is " + (own.isEmpty() ? "still" : "also") + " served in "
                                + Sentences.names(others) + "; leave it unless it does harm there" + ofOthers);
    }

    /** The rollback for the regions that have a way back, and the stop for the others. */
    private static String remedies(DecisionContext context, Rollout rollout, List<Region> regions, List<Region> stuck,
            String toRollBack, String toStop) {
        List<Region> back = regions.stream().filter(region -> !stuck.contains(region)).toList();
        List<Region> stop = regions.stream().filter(stuck::contains).toList();
        return (back.isEmpty() ? "" : ". " + toRollBack + ": " + rollback(context, rollout, back))
                + (stop.isEmpty()
                        ? ""
                        : ". There is no way back in " + Sentences.names(stop) + ". " + toStop + ": "
                                + Sentences.stop(rollout.model(), stop));
    }

    /** Only a rollback without regions quarantines the version, and it needs the role in all of them. */
    private static String rollback(DecisionContext context, Rollout rollout, List<Region> regions) {
        boolean everywhere = context.actor().limits().stream().allMatch(limits -> limits.regions().isEmpty())
                && context.state().all(Table.TARGETS, rollout.model() + "/").stream()
                        .filter(target -> target.stable().isPresent())
                        .allMatch(target -> regions.contains(target.region()));
        return everywhere
                ? Sentences.rollback(rollout.model(), rollout.version())
                : "althing rollback " + rollout.model() + " " + rollout.version() + " --regions "
                        + regions.stream().map(Region::value).collect(Collectors.joining(","))
                        + " --reason TEXT. That quarantines nothing";
    }
}
