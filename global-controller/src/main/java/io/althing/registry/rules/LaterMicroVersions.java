package io.althing.registry.rules;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A rollback of a served version ends the rollouts of micro-versions that continue it, also in regions that had not served it and before approval. */
final class LaterMicroVersions {
    private LaterMicroVersions() {}

    /** @param story has the rollback's own events */
    static void end(PendingEvents story, DecisionContext before, Command.RollbackModel command, VersionId version,
            Cause cause) {
        ModelName model = command.model();
        if (Targets.in(Targets.served(before.state(), model), command.regions())
                .stream().noneMatch(target -> target.names(version))) {
            return;
        }
        Predicate<Rollout> continues = rollout -> EmergencyRollback.runs(rollout) && !rollout.version().equals(version)
                && !command.to().equals(Optional.of(rollout.version()))
                && Dependencies.continues(before.state(), model, rollout.version(), version);
        Predicate<Region> asked = region -> command.regions().isEmpty() || command.regions().contains(region);
        Rollouts.beside(story.state(), model).filter(continues)
                .ifPresent(rollout -> RolloutReplacement.leave(story, rollout, asked,
                        Withdrawals.becauseOf(version, rollout, cause)));
        // where the version stays for want of another, the canary's users would go to it
        Predicate<Region> rid = region -> story.state().get(Table.TARGETS, Table.key(model, region))
                .filter(target -> target.names(version)).isEmpty();
        Rollouts.latest(story.state(), model).filter(continues)
                .ifPresent(rollout -> leave(story, rollout, asked.and(rid),
                        Withdrawals.becauseOf(version, rollout, cause)));
    }

    private static void leave(PendingEvents story, Rollout rollout, Predicate<Region> asked, Cause cause) {
        List<Region> regions = Rollouts.parts(story.state(), rollout).stream()
                .filter(part -> part.open() || part.monitoring())
                .map(RegionRollout::region).filter(asked).toList();
        if (regions.isEmpty()) {
            return;
        }
        EmergencyRollback.displace(story, rollout, regions, cause);
        Targets.in(Targets.served(story.state(), rollout.model()), regions).stream()
                .filter(target -> target.canary().filter(canary -> canary.rollout().equals(rollout.id())).isPresent())
                .forEach(target -> story.add(new Event.TargetChanged(rollout.model(), target.region(), target.stable(),
                        Optional.empty(), cause)));
    }
}
