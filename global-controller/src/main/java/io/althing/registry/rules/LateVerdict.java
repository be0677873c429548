package io.althing.registry.rules;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;

/**
 * A region's word that a version harmed its users, heard after the version's rollout ended or the region left it. The region can open no
 * vote any more, so the region goes back, nobody else returns to the version, and a person decides where it serves on.
 */
final class LateVerdict {
    private LateVerdict() {}

    /**
     * The region's target, if all users there are to get the version of the rollout. A region that left the rollout may have kept the version for
     * want of another, or have been sent to it by another rollback; then only a verdict counts that the registry has not heard.
     */
    static Optional<ServingTarget> target(DecisionContext context, Place place, long check) {
        Rollout rollout = place.rollout();
        return context.state().get(Table.TARGETS, Table.key(rollout.model(), place.region()))
                .filter(t -> (!rollout.state().analysed() && (place.part().full()
                        || (!place.part().open() && check > place.part().lastCheck())))
                        || unheard(place.part(), check))
                .filter(t -> t.stable().equals(Optional.of(rollout.version())));
    }

    /** Agents of one region count their checks apart, so a low number alone does not show that a verdict was heard. */
    private static boolean unheard(RegionRollout part, long check) {
        return part.left() && part.begun()
                && (check > part.lastCheck() || !Rollouts.foundHarm(part));
    }

    static Outcome taken(DecisionContext context, Command.OpenRollbackVote command, Place place,
            ServingTarget target) {
        var story = new PendingEvents(context);
        taken(story, context, place, target, command.evidence().check(), command.basis());
        return story.accepted();
    }

    static void taken(PendingEvents story, DecisionContext context, Place place, ServingTarget target,
            long check, String basis) {
        Rollout rollout = place.rollout();
        Region region = place.region();
        ModelName model = rollout.model();
        VersionId version = rollout.version();
        Optional<VersionId> goal = RollbackTarget.orCanary(context.state(), target, version);
        Cause cause = new Cause.LateHarm(region,
                rollout.state().analysed() ? Cause.Lateness.REGION_HAD_LEFT : Cause.Lateness.ROLLOUT_HAD_ENDED, basis)
                .and(Optional.of(new Cause.ServesNothing(model, region)).filter(_ -> goal.isEmpty()));
        story.add(new Event.VersionQuarantined(model, version, cause));
        RolloutReplacement.condemned(story, model, version, cause);
        story.add(new Event.RegionRolledBack(rollout.id(), region, false, false, check, cause));
        Optional<Rollout> next = Rollouts.running(story.state(), model).filter(r -> !r.id().equals(rollout.id()))
                .filter(r -> r.state() != Rollout.State.AWAITING_APPROVAL);
        boolean continued = next.filter(r -> !r.version().equals(version)
                && Dependencies.continues(context.state(), model, r.version(), version)).isPresent();
        next.filter(r -> continued || goal.isEmpty() || goal.equals(Optional.of(r.version()))
                || (r.version().equals(version)
                        && !trustsEveryRegion(story, r)))
                .ifPresent(r -> EmergencyRollback.displace(story, r, List.of(region),
                        Withdrawals.becauseOf(version, r, cause)));
        story.add(new Event.TargetChanged(model, region, goal,
                target.canary().filter(c -> !continued && goal.isPresent() && !goal.equals(Optional.of(c.version()))),
                cause));
        next.ifPresent(r -> next(story, r, version, cause));
        if (rollout.state().analysed()) {
            pause(story, rollout, cause);
        }
    }

    /** Takes in a late verdict of a region that had left the rollout by then. If that still runs elsewhere, a person decides. */
    static void afterLeaving(PendingEvents story, Rollout rollout, Cause cause) {
        story.add(new Event.VersionQuarantined(rollout.model(), rollout.version(), cause));
        RolloutReplacement.condemned(story, rollout.model(), rollout.version(), cause);
        if (rollout.state().analysed()) {
            pause(story, rollout, cause);
        } else {
            Rollouts.running(story.state(), rollout.model()).ifPresent(r -> next(story, r, rollout.version(), cause));
        }
    }

    private static void pause(PendingEvents story, Rollout rollout, Cause cause) {
        story.add(RolloutSteps.paused(story.state(), rollout.id(),
                new Cause.HarmOfOwnVersion(rollout.id(), rollout.model(), rollout.version(), cause)));
    }

    private static boolean trustsEveryRegion(PendingEvents story, Rollout rollout) {
        return Policies.global(story.state(), rollout.policySet()).rollbackVote().untrustedRegions() == 0;
    }

    /** A rollout that still brings the version is taken back like one that was voted down. Where one region's word may be false, a person decides. */
    private static void next(PendingEvents story, Rollout next, VersionId failed, Cause cause) {
        boolean brings = next.version().equals(failed);
        if (brings && trustsEveryRegion(story, next)) {
            Rollbacks.withoutVote(story, next, cause);
            return;
        }
        List<Region> compare = next.scope().stream()
                .filter(region -> story.state().get(Table.TARGETS, Table.key(next.model(), region))
                        .filter(t -> t.stable().equals(Optional.of(failed))).isPresent())
                .toList();
        boolean runs = story.state().get(Table.ROLLOUTS, next.id().value())
                .filter(r -> r.state().analysed())
                .isPresent();
        if (runs && (brings || !compare.isEmpty())) {
            story.add(RolloutSteps.paused(story.state(), next.id(), new Cause.HarmOfEarlierRollout(next.id(),
                    next.model(), next.version(), failed, brings ? List.of() : compare, cause)));
        }
    }
}
