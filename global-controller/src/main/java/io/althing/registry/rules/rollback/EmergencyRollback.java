package io.althing.registry.rules.rollback;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.standing.Copies;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A person takes one version back at once and without a vote, wherever it is served, leaves slowly, or would come next. */
public final class EmergencyRollback {
    private EmergencyRollback() {}

    public static Outcome rollback(DecisionContext context, Command.RollbackModel command) {
        return DecisionContext.withoutReason(command.reason())
                .orElseGet(() -> rollback(context, command, new Cause.Text(command.reason())));
    }

    /** @param grounds stand in place of the command's reason */
    static Outcome rollback(DecisionContext context, Command.RollbackModel command, Cause grounds) {
        RegistryState state = context.state();
        ModelName model = command.model();
        Optional<VersionId> condemned = command.version().or(() -> UnnamedVersion.meant(context, command));
        if (condemned.isEmpty()) {
            return DecisionContext.noSuch("served model", model);
        }
        VersionId version = condemned.get();
        if (state.get(Table.VERSIONS, Table.key(model, version)).isEmpty()) {
            return DecisionContext.noSuch("version", Table.key(model, version));
        }
        var withdrawal = new Withdrawal(model, version, Targets.asked(command.regions()),
                new Cause.RolledBack(context.actor().id(), grounds), command.to());
        List<Region> stuck = Withdrawals.keeping(state, withdrawal);
        Predicate<Region> able = withdrawal.regions().and(region -> !stuck.contains(region));
        List<Region> back = Targets.served(state, model).stream().filter(target -> target.names(version))
                .map(ServingTarget::region).filter(able).toList();
        List<Region> leaving = own(state, withdrawal, (_, part) -> Rollouts.leaving(state, model, part)).filter(able)
                .toList();
        List<Region> reached = Stream.of(back.stream(), leaving.stream(),
                own(state, withdrawal, (rollout, part) -> Rollouts.runs(rollout) && part.waiting()).filter(able))
                .flatMap(regions -> regions).toList();
        List<Region> segments = Copies.regions(state, command, version);
        boolean futile = reached.isEmpty() && segments.isEmpty() && !Unserved.named(state, command, version)
                && (command.version().isEmpty() || Withdrawals.moves(state, withdrawal).size() == stuck.size());
        return context.unknown(command.regions())
                .or(() -> command.version().isPresent()
                        ? Optional.empty()
                        : UnnamedVersion.ambiguous(state, command, version)
                                .or(() -> UnnamedVersion.notNewest(context, command, version)
                                        .filter(_ -> !back.isEmpty()))
                                .or(() -> UnnamedVersion.onlyElsewhere(context, command, version)
                                        .filter(_ -> !reached.isEmpty() && leaving.isEmpty())))
                .or(() -> command.to().flatMap(to -> RollbackRefusals.unfitGoal(state, model, version, to)))
                .or(() -> futile
                        ? Optional.of(RollbackRefusals.futile(context, command, version, stuck))
                        : Optional.empty())
                .or(() -> UnnamedVersion.afterAnother(context, command, version)).orElseGet(() -> {
                    var story = new PendingEvents(context);
                    boolean everywhere = command.regions().isEmpty();
                    if (everywhere) {
                        story.add(new Event.VersionQuarantined(model, version, withdrawal.cause()));
                    }
                    List<Region> rid = Stream.of(reached.stream(), segments.stream(), lingering(state, withdrawal),
                            Unserved.regions(state, command, version).filter(_ -> !everywhere || reached.isEmpty()))
                            .flatMap(regions -> regions).distinct().sorted().toList();
                    story.add(new Event.ModelRolledBack(model, version, rid, grounds,
                            Optional.of(stuck).filter(kept -> !kept.isEmpty())));
                    Withdrawals.withdraw(story, withdrawal);
                    Lifecycle.stopWatching(story, model);
                    return story.accepted();
                });
    }

    /** Regions of the rollouts that brought the version, or would bring it next. */
    private static Stream<Region> own(RegistryState state, Withdrawal withdrawal,
            BiPredicate<Rollout, RegionRollout> which) {
        return Stream.of(Rollouts.latest(state, withdrawal.model()), Rollouts.beside(state, withdrawal.model()))
                .flatMap(Optional::stream).filter(rollout -> rollout.version().equals(withdrawal.version()))
                .flatMap(rollout -> Rollouts.regions(state, rollout, part -> which.test(rollout, part)).stream());
    }

    /** Regions asked for that were told to leave the version before, and have not confirmed it. */
    private static Stream<Region> lingering(RegistryState state, Withdrawal withdrawal) {
        return Targets.all(state, withdrawal.model()).stream()
                .filter(target -> Targets.lingering(state, target).contains(withdrawal.version()))
                .map(ServingTarget::region).filter(withdrawal.regions());
    }
}
