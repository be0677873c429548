package io.althing.registry.rules.rollback;

import io.althing.registry.Probation;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.core.Draft;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.policy.Place;
import java.util.Optional;

/** When a version's {@link Probation} begins, and what becomes of a rollout that has ended if the version fails it. */
public final class Probations {
    private Probations() {}

    /** Only a rollout that gives a region's users another version begins one; a rollback does not. */
    public static void advanced(Draft draft, Event.RegionAdvanced e) {
        Place.of(draft, e.rollout(), e.region())
                .filter(place -> place.part().full()
                        && !place.part().unjudged(place.rollout().version()) && place.policy().probation().isPositive())
                .ifPresent(place -> draft.update(Table.TARGETS, Table.key(place.rollout().model(), e.region()),
                        target -> target.on(Probation.of(place.rollout(), place.policy()))));
    }

    public static void reported(Draft draft, Event.ActualReported e, Applied at) {
        String key = Table.key(e.model(), e.region());
        draft.get(Table.TARGETS, key).ifPresent(target -> target.probation()
                .filter(probation -> e.actual().stable().equals(Optional.of(probation.version())))
                .ifPresent(probation -> draft.put(Table.TARGETS, key, target.on(probation.confirmed(at.time())))));
    }

    /**
     * What takes an ended rollout up again, so that the regions vote on the verdict of a probation. Empty once a later rollout is open or has reached users: then it
     * is a {@link LateVerdict}. The verdict may come after the probation's end, from a region that was cut off.
     */
    static Optional<Event> reopening(RegistryState state, Command.OpenRollbackVote verdict, Place place) {
        Rollout rollout = place.rollout();
        boolean failed = Probation.gave(verdict.evidence()) && place.part().full()
                && Targets.of(state, rollout.model(), verdict.region())
                        .flatMap(target -> target.probation()).filter(own -> own.rollout().equals(rollout.id()))
                        .isPresent();

        boolean overtaken = Rollouts.latest(state, rollout.model()).filter(latest -> !latest.id().equals(rollout.id()))
                .filter(latest -> !latest.state().ended() || UnnamedVersion.reachedUsers(state, latest)).isPresent();
        return failed && rollout.state().succeeded() && !overtaken
                && Rollouts.beside(state, rollout.model()).isEmpty()
                        ? Optional.of(Lifecycle.reopen(rollout, verdict.region()))
                        : Optional.empty();
    }
}
