package io.althing.registry.rules.rollback;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegionRollout.Recovery;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;

/** How the watches of users after a rollback end, and what follows for the rollout. */
final class Recoveries {
    private Recoveries() {}

    /** Regions whose last version of the model the story's command has taken away have no users to watch. */
    static void stopped(PendingEvents story, ModelName model) {
        RegistryState state = story.state();
        Rollouts.latest(state, model)
                .ifPresent(rollout -> with(Rollouts.parts(state, rollout), Recovery.WATCHING).stream()
                        .filter(region -> story.events().stream()
                                .anyMatch(event -> event instanceof Event.TargetChanged e && e.model().equals(model)
                                        && e.region().equals(region) && e.stable().isEmpty()))
                        .forEach(region -> story.add(new Event.RegionRecovery(rollout.id(), region, false,
                                new Cause.StoppedBeforeRecovery(List.of()), Optional.empty()))));
    }

    /** Where a rollout that is over moves once no region watches. Only one that was rolled back as a whole counts as recovered. */
    static List<Event> verdict(RegistryState state, Rollout rollout, List<RegionRollout> parts) {
        if (!with(parts, Recovery.WATCHING).isEmpty()) {
            return List.of();
        }
        List<Region> ill = with(parts, Recovery.NOT_RECOVERED);
        if (!ill.isEmpty()) {
            return escalated(rollout, new Cause.NotRecovered(ill));
        }
        return rollout.state() != Rollout.State.ROLLED_BACK || with(parts, Recovery.RECOVERED).isEmpty()
                || !with(parts, Recovery.UNKNOWN).isEmpty()
                        ? List.of()
                        : List.of(
                                moved(rollout, Rollout.State.RECOVERED,
                                        new Cause.Recovered(with(parts, Recovery.RECOVERED),
                                                unserved(state, rollout, parts))));
    }

    private static List<Region> unserved(RegistryState state, Rollout rollout, List<RegionRollout> parts) {
        return parts.stream().map(RegionRollout::region)
                .filter(region -> state.get(Table.TARGETS, Table.key(rollout.model(), region))
                        .filter(target -> target.stable().isEmpty()).isPresent())
                .toList();
    }

    /** Tells pagers and watchers that the last watch has ended, if the rollout stays rolled back. */
    static Optional<Event> withoutVerdict(RegistryState before, RegistryState after, RolloutId id) {
        return rolledBack(before, id).filter(rollout -> !rollout.ended(before))
                .flatMap(rollout -> rolledBack(after, id)).filter(rollout -> rollout.ended(after))
                .flatMap(rollout -> Optional.of(with(Rollouts.parts(after, rollout), Recovery.UNKNOWN))
                        .filter(regions -> !regions.isEmpty())
                        .map(regions -> moved(rollout, Rollout.State.ROLLED_BACK,
                                new Cause.StoppedBeforeRecovery(regions))));
    }

    private static Optional<Rollout> rolledBack(RegistryState state, RolloutId id) {
        return state.get(Table.ROLLOUTS, id.value()).filter(rollout -> rollout.state() == Rollout.State.ROLLED_BACK);
    }

    /** People are called. That the rollout once succeeded tells them nothing. */
    static List<Event> escalated(Rollout rollout, Cause cause) {
        return List.of(new Event.RolloutMoved(rollout.id(), Rollout.State.ESCALATED,
                rollout.state() == Rollout.State.SUCCEEDED ? cause : cause.and(rollout.cause())));
    }

    private static Event moved(Rollout rollout, Rollout.State to, Cause cause) {
        return new Event.RolloutMoved(rollout.id(), to, cause.and(rollout.cause()));
    }

    private static List<Region> with(List<RegionRollout> parts, Recovery recovery) {
        return parts.stream().filter(part -> part.recovery() == recovery).map(RegionRollout::region).toList();
    }
}
