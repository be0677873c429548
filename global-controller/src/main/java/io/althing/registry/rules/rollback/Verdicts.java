package io.althing.registry.rules.rollback;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.Event;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.standing.Standings;
import io.althing.registry.rules.standing.WellServed;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import java.util.Optional;

/** What the end of a rollout says about its version: whether a quarantine begins or ends. */
final class Verdicts {
    private Verdicts() {}

    /** @param ended by the story's command, which the actor sent */
    static void atEnd(PendingEvents story, Actor actor, Rollout ended) {
        unanswered(story, ended).ifPresent(region -> Withdrawals.quarantine(story, ended.model(), ended.version(),
                new Cause.UndecidedHarm(region, ended.id())));
        if (cleared(story.state(), actor, ended)) {
            story.add(new Event.VersionCleared(ended.model(), ended.version(),
                    ended.state() == Rollout.State.SUCCEEDED
                            ? ended.cause()
                            : new Cause.ServedWherePresent(ended.version())));
        }
    }

    /**
     * A failed analysis stands if the last region leaves its rollout before a vote or a person has decided about the version. Neither an abort nor a
     * rollback that leaves the version to other regions decides that.
     */
    private static Optional<Region> unanswered(PendingEvents story, Rollout rollout) {
        RegistryState state = story.state();
        boolean decided = story.events().stream().anyMatch(event -> switch (event) {
            case Event.ModelRolledBack e -> e.version().equals(rollout.version()) && !Targets.named(state, rollout);
            case Event.VersionQuarantined e -> e.version().equals(rollout.version());
            default -> false;
        });
        return Rollouts.undecidedVote(state, rollout)
                .filter(_ -> !decided && Rollouts.parts(state, rollout).stream().noneMatch(RegionRollout::serves))
                .filter(_ -> !WellServed.onlySlower(state, rollout)).flatMap(_ -> Rollouts.failedIn(state, rollout));
    }

    /** A quarantine holds for all regions. So only a rollout to all of them ends it, and no command of a token for some. */
    private static boolean cleared(RegistryState state, Actor actor, Rollout rollout) {
        return rollout.state().succeeded() && Standings.quarantined(state, rollout.model(), rollout.version())
                && actor.limits().stream().allMatch(limits -> limits.include(Presence.all(state)))
                && Presence.all(state).stream().allMatch(region -> agrees(state, rollout, region));
    }

    /** Whether the region's users have the version by this rollout, or it is absent and has found no harm. */
    private static boolean agrees(RegistryState state, Rollout rollout, Region region) {
        Optional<RegionRollout> part = Rollouts.part(state, rollout, region);
        return Presence.present(state, region)
                ? part.filter(RegionRollout::full).flatMap(_ -> Targets.of(state, rollout.model(), region))
                        .flatMap(ServingTarget::actual).filter(actual -> actual.answersWith(rollout.version()))
                        .isPresent()
                : part.filter(own -> Rollouts.harmed(state, own)).isEmpty();
    }
}
