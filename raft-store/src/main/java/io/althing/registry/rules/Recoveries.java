package io.althing.registry.rules;

import io.althing.registry.Event;
import io.althing.registry.FeatureLevel;
import io.althing.registry.ModelName;
import io.althing.registry.Region;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegionRollout.Recovery;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.RolloutId;
import io.althing.registry.Table;
import java.util.List;
import java.util.Optional;

/** How the watches of users after a rollback end, and what follows for the rollout. */
final class Recoveries {
    private Recoveries() {}

    /** Only a region's own report is signed; the registry ends a watch without knowing the result. */
    static Recovery of(RegistryState state, Event.RegionRecovery event) {
        if (event.signature().isEmpty() && FeatureLevel.agreed(state) >= FeatureLevel.UNKNOWN_RECOVERY) {
            return Recovery.UNKNOWN;
        }
        return event.recovered() ? Recovery.RECOVERED : Recovery.NOT_RECOVERED;
    }

    /** Regions that stop serving the model have no users to watch. */
    static List<Event> stopped(RegistryState state, ModelName model, List<Region> regions) {
        return Rollbacks.latest(state, model).stream()
                .flatMap(rollout -> with(Rollbacks.parts(state, rollout), Recovery.WATCHING).stream()
                        .filter(regions::contains)
                        .<Event>map(region -> new Event.RegionRecovery(rollout.id(), region, false,
                                "the model was stopped before recovery was reported", Optional.empty())))
                .toList();
    }

    /** Where a rollout that is rolled back moves once no region watches. */
    static List<Event> verdict(Rollout rollout, List<RegionRollout> parts) {
        if (!with(parts, Recovery.WATCHING).isEmpty()) {
            return List.of();
        }
        List<Region> ill = with(parts, Recovery.NOT_RECOVERED);
        if (!ill.isEmpty()) {
            return List.of(moved(rollout, Rollout.State.ESCALATED,
                    "users did not recover in " + RolloutEnd.names(ill) + "; a person must check"));
        }
        return with(parts, Recovery.RECOVERED).isEmpty() || !with(parts, Recovery.UNKNOWN).isEmpty()
                ? List.of()
                : List.of(moved(rollout, Rollout.State.RECOVERED, "users recovered in every region"));
    }

    /** Tells pagers and watchers that the last watch has ended, if the rollout stays rolled back. */
    static Optional<Event> withoutVerdict(RegistryState before, RegistryState after, RolloutId id) {
        return rolledBack(before, id).filter(rollout -> !rollout.ended(before))
                .flatMap(rollout -> rolledBack(after, id)).filter(rollout -> rollout.ended(after))
                .flatMap(rollout -> Optional.of(with(Rollbacks.parts(after, rollout), Recovery.UNKNOWN))
                        .filter(regions -> !regions.isEmpty())
                        .map(regions -> moved(rollout, Rollout.State.ROLLED_BACK, "the model was stopped in "
                                + RolloutEnd.names(regions) + " before recovery was reported")));
    }

    private static Optional<Rollout> rolledBack(RegistryState state, RolloutId id) {
        return state.get(Table.ROLLOUTS, id.value()).filter(rollout -> rollout.state() == Rollout.State.ROLLED_BACK);
    }

    private static Event moved(Rollout rollout, Rollout.State to, String why) {
        return new Event.RolloutMoved(rollout.id(), to, why + "; " + rollout.why());
    }

    private static List<Region> with(List<RegionRollout> parts, Recovery recovery) {
        return parts.stream().filter(part -> part.recovery() == recovery).map(RegionRollout::region).toList();
    }
}
