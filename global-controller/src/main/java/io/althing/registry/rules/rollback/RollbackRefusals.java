package io.althing.registry.rules.rollback;

import io.althing.registry.Cause;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Served;
import io.althing.registry.ServingTarget;
import io.althing.registry.Standing;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.Refusal;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.rules.core.Advice;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.standing.RollbackTarget;
import io.althing.registry.rules.standing.Standings;
import io.althing.registry.rules.standing.WellServed;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Why a person's rollback is refused, and what that person can do instead. */
final class RollbackRefusals {
    private RollbackRefusals() {}

    /** Why nobody may go to the version asked for. */
    static Optional<Outcome> unfitGoal(RegistryState state, ModelName model, VersionId condemned, VersionId to) {
        Optional<ModelVersion> goal = state.get(Table.VERSIONS, Table.key(model, to));
        if (goal.isEmpty()) {
            return Optional.of(DecisionContext.noSuch("version", Table.key(model, to)));
        } else if (to.equals(condemned)) {
            return Optional.of(DecisionContext.invalid("to", to, RollbackRefusal.GOAL_IS_CONDEMNED));
        }
        return Standings.quarantineCause(state, goal.get())
                .map(why -> DecisionContext.notNow("quarantined", RollbackRefusal.GOAL_QUARANTINED, model, to, why))
                .or(() -> Optional.of(DecisionContext.notNow("not-ready", RollbackRefusal.GOAL_NOT_READY, model, to))
                        .filter(_ -> !goal.get().ready()))
                .or(() -> Optional.of(DecisionContext.invalid("to", to, RollbackRefusal.GOAL_UNTRIED, model, to))
                        .filter(_ -> WellServed.regions(state, model, to).isEmpty()))
                .or(() -> Optional
                        .of(DecisionContext.invalid("to", to, RollbackRefusal.GOAL_HAS_OTHER_CALLERS, model, to,
                                condemned))
                        .filter(_ -> !RollbackTarget.shareCallers(state, model, to, condemned)));
    }

    /**
     * Why there is nothing that the command could do.
     *
     * @param stuck the regions that serve the version and have no rollback target
     */
    static Outcome futile(DecisionContext context, Command.RollbackModel command, VersionId version,
            List<Region> stuck) {
        RegistryState state = context.state();
        ModelName model = command.model();
        List<ServingTarget> targets = Targets.in(Targets.all(state, model), command.regions());
        return UnnamedVersion.onlyWayBack(context, command, version).orElseGet(() -> {
            if (!stuck.isEmpty()) {
                return withoutTarget(state, command, version, targets, stuck);
            }
            Cause late = Unconfirmed.by(Unconfirmed.late(state, targets, version));
            Cause lingering = Unconfirmed.advice(state, targets, version);
            Cause another = Advice.when(command.version().isEmpty(), RollbackRefusal.NAME_ANOTHER,
                    UnnamedVersion.naming(command, "VERSION"));
            return Unserved.formerly(state, command, version).findAny().isPresent()
                    ? UnnamedVersion.afterAnother(context, command, version)
                            .orElseGet(() -> UnnamedVersion.unmoved("rolled-back-already",
                                    Cause.Refused.of(RollbackRefusal.GONE_UNQUARANTINED, model, version, late),
                                    Cause.Refused.of(RollbackRefusal.QUARANTINE_IT, lingering,
                                            UnnamedVersion.naming(command, version.value()), another),
                                    Optional.of(version)))
                    : UnnamedVersion.unmoved("rolled-back-already",
                            Cause.Refused.of(command.regions().isEmpty()
                                    ? RollbackRefusal.GONE_EVERYWHERE
                                    : RollbackRefusal.GONE_IN, model, version, late, command.regions()),
                            Advice.clauses(lingering, another), Optional.empty());
        });
    }

    private static Outcome withoutTarget(RegistryState state, Command.RollbackModel command, VersionId version,
            List<ServingTarget> targets, List<Region> stuck) {
        ModelName model = command.model();
        List<Region> stop = stuck.size() < targets.stream().filter(t -> t.stable().isPresent()).count()
                ? stuck
                : command.regions();
        Cause facts = Cause.Refused.of(
                stop.isEmpty() ? RollbackRefusal.NO_OTHER_VERSION : RollbackRefusal.NO_OTHER_VERSION_IN, model, stuck);
        List<ServingTarget> theirs = Targets.in(targets, stuck);
        return DecisionContext.refuse(new Rejection.NotNow("nothing-to-go-back-to",
                Advice.clauses(facts, Cause.Refused.of(RollbackRefusal.SERVE_NOTHING, Advice.stop(model, stop)),
                        Unconfirmed.all(state, targets, version),
                        servedWell(state, model, version, stop),
                        but(state, theirs, version, Standing.QUARANTINED, RollbackRefusal.LIFT_QUARANTINE),
                        but(state, theirs, version, Standing.UNAVAILABLE, RollbackRefusal.RESTORE_FILES)),
                Optional.of(new Rejection.Unmoved(facts, Optional.of(stop), Optional.empty()))));
    }

    /** Names the newest version which a person may choose instead of the condemned one. */
    private static Cause servedWell(RegistryState state, ModelName model, VersionId condemned, List<Region> regions) {
        return state.all(Table.SERVED, model + "/").stream()
                .sorted(Comparator.comparingLong(Served::lastIndex).reversed())
                .map(Served::version).distinct()
                .filter(version -> !version.equals(condemned) && Standings.sound(state, model, version))
                .filter(version -> RollbackTarget.shareCallers(state, model, version, condemned))
                .filter(version -> !WellServed.regions(state, model, version).isEmpty()).findFirst()
                .<Cause>map(version -> Cause.Refused.of(RollbackRefusal.SERVED_WELL, version,
                        WellServed.regions(state, model, version),
                        Advice.rollback(model, condemned, regions, Optional.of(version))))
                .orElse(Advice.NONE);
    }

    /** Names a version to which one of the regions would return but for this standing. */
    private static Cause but(RegistryState state, List<ServingTarget> stuck, VersionId condemned, Standing standing,
            Refusal advice) {
        return stuck.stream().flatMap(target -> Standings.served(state, target).stream())
                .filter(s -> !s.version().equals(condemned)
                        && Standings.of(state, s.model(), s.region(), s.version()) == standing)
                .filter(s -> standing != Standing.QUARANTINED
                        || state.get(Table.VERSIONS, Table.key(s.model(), s.version()))
                                .filter(row -> row.ready() && row.quarantineCause().isPresent()).isPresent())
                .findFirst().<Cause>map(s -> Cause.Refused.of(advice, s.version())).orElse(Advice.NONE);
    }
}
