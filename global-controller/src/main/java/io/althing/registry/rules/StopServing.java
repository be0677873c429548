package io.althing.registry.rules;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.Sentences;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A person takes a whole model out of service, in some or all regions. */
final class StopServing {
    private StopServing() {}

    static Outcome stop(DecisionContext context, Command.StopServing command) {
        return DecisionContext.withoutReason(command.reason())
                .orElseGet(() -> stop(context, command, new Cause.Text(command.reason())));
    }

    /** @param grounds stand in place of the command's reason */
    static Outcome stop(DecisionContext context, Command.StopServing command, Cause grounds) {
        if (context.state().get(Table.MODELS, command.model().value()).isEmpty()) {
            return DecisionContext.noSuch("model", command.model());
        }
        List<Region> serving = Targets
                .in(Targets.served(context.state(), command.model()), command.regions()).stream()
                .map(ServingTarget::region).toList();
        Optional<Rollout> running = Rollouts.running(context.state(), command.model());
        Optional<Rollout> next = Rollouts.beside(context.state(), command.model());
        Stream<Region> joining = Stream.of(running, next).flatMap(Optional::stream)
                .flatMap(r -> Rollouts.parts(context.state(), r).stream())
                .filter(RegionRollout::open)
                .map(RegionRollout::region)
                .filter(r -> command.regions().isEmpty() || command.regions().contains(r));
        List<Region> regions = Stream.concat(serving.stream(), joining).distinct().sorted().toList();
        Optional<Outcome> unfit = context.unknown(command.regions());
        if (unfit.isPresent() || regions.isEmpty()) {
            return unfit.orElseGet(() -> DecisionContext.notNow("not-served", "no region "
                    + (command.regions().isEmpty() ? "" : "of " + Sentences.names(command.regions()) + " ")
                    + "is meant to serve " + command.model() + unconfirmed(context, command)));
        }
        var cause = new Cause.Stopped(context.actor().id(), grounds);
        var story = new PendingEvents(context);
        story.add(new Event.ServingStopped(command.model(), regions, grounds));
        running.ifPresent(r -> EmergencyRollback.leave(story, r, command.regions(), List.of(), cause));
        next.ifPresent(r -> RolloutReplacement.leave(story, r, regions::contains, cause));
        serving.forEach(region -> story.add(new Event.TargetChanged(command.model(), region, Optional.empty(),
                Optional.empty(), cause)));
        Recoveries.stopped(story, command.model());
        return story.accepted();
    }

    private static String unconfirmed(DecisionContext context, Command.StopServing command) {
        List<ServingTarget> targets = Targets.in(context.state().all(Table.TARGETS, command.model() + "/"),
                command.regions());
        List<ServingTarget> late = targets.stream()
                .filter(t -> !t.confirmed()).toList();
        return (late.isEmpty() ? "" : ". Not confirmed yet by " + RolloutEnd.late(late))
                + AgentLeases.silent(context.state(), targets, command.model().value());
    }
}
