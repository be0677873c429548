package io.althing.registry.rules.rollback;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.rules.core.Advice;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.RollCalls;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A person takes a whole model out of service, in some or all regions. */
public final class StopServing {
    private StopServing() {}

    public static Outcome stop(DecisionContext context, Command.StopServing command) {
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
            return unfit.orElseGet(() -> DecisionContext.notNow("not-served",
                    command.regions().isEmpty() ? RollbackRefusal.NOT_SERVED : RollbackRefusal.NOT_SERVED_IN,
                    command.model(), unconfirmed(context, command), command.regions()));
        }
        var cause = new Cause.Stopped(context.actor().id(), grounds);
        var story = new PendingEvents(context);
        story.add(new Event.ServingStopped(command.model(), regions, grounds));
        running.ifPresent(r -> Withdrawals.takeOut(story, r, Targets.asked(command.regions()), cause));
        Settlement.targets(story, command.model(),
                serving.stream().collect(Collectors.toMap(region -> region, _ -> Optional.empty())), cause);
        running.ifPresent(r -> Lifecycle.endIfAllLeft(story, r.id(), cause));
        next.ifPresent(r -> Withdrawals.leave(story, r, regions::contains, cause));
        Lifecycle.stopWatching(story, command.model());
        return story.accepted();
    }

    private static Cause unconfirmed(DecisionContext context, Command.StopServing command) {
        List<ServingTarget> targets = Targets.in(Targets.all(context.state(), command.model()),
                command.regions());
        return Advice.clauses(Unconfirmed.by(targets.stream().filter(t -> !t.confirmed()).toList()),
                RollCalls.silent(context.state(), targets, command.model().value()));
    }
}
