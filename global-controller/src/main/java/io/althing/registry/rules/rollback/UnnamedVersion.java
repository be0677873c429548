package io.althing.registry.rules.rollback;

import io.althing.registry.CanaryShare;
import io.althing.registry.Cause;
import io.althing.registry.Index;
import io.althing.registry.LastRollback;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Rollout;
import io.althing.registry.Served;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.Refusal;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.rules.core.Advice;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.standing.Standings;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Which version a person means who names none in a rollback, and when that person has to say it. */
final class UnnamedVersion {
    /** For so long after a rollback, another one may be an answer to the same harm. */
    private static final Duration SAME_HARM = Duration.ofMinutes(10);

    private UnnamedVersion() {}

    /** @param advice clauses that name commands */
    static Outcome unmoved(String rule, Cause facts, Cause advice, Optional<VersionId> unquarantined) {
        return DecisionContext.refuse(new Rejection.NotNow(rule, Advice.clauses(facts, advice),
                Optional.of(new Rejection.Unmoved(facts, Optional.empty(), unquarantined))));
    }

    private static Outcome which(Cause facts, Cause advice) {
        return unmoved("which-version", facts, advice, Optional.empty());
    }

    private static Outcome either(Refusal why, Command.RollbackModel command, VersionId newer, VersionId older) {
        return which(Cause.Refused.of(why, command.model(), newer, older),
                Cause.Refused.of(RollbackRefusal.NAME_ONE_OF, naming(command, newer.value()),
                        naming(command, older.value())));
    }

    static Optional<VersionId> meant(DecisionContext context, Command.RollbackModel command) {
        return unnamed(context, command.model()).map(newest -> justLeft(context, command, newest)
                .or(() -> justNamed(context, command.model())).orElse(newest));
    }

    /**
     * What a rollback without a version means: the newest one that users got. If a rollback has just led regions to that one, the one taken
     * back then is meant: two people who press the button at once do so for one version.
     */
    private static Optional<VersionId> unnamed(DecisionContext context, ModelName model) {
        RegistryState state = context.state();
        return newest(state, model).map(Rollout::version)
                .map(newest -> Index.Versions.QUARANTINED.of(state, model + "/")
                        .filter(v -> Targets.served(state, model).stream()
                                .anyMatch(
                                        t -> t.names(newest) && t.index() == v.revision()
                                                && !longAgo(context, model, t.index())))
                        .map(ModelVersion::version).findFirst().orElse(newest));
    }

    /** The version that a rollback has just taken from the regions asked for, if that led them to the newest. */
    private static Optional<VersionId> justLeft(DecisionContext context, Command.RollbackModel command,
            VersionId newest) {
        RegistryState state = context.state();
        List<ServingTarget> targets = Targets.in(Targets.served(state, command.model()),
                command.regions());
        return targets.stream()
                .filter(t -> t.stable().equals(Optional.of(newest)) && setByRollback(state, t))
                .filter(t -> !longAgo(context, t.model(), t.index()))
                .flatMap(t -> state.all(Table.SERVED, Table.key(t.model(), t.region()) + "/").stream()
                        .filter(s -> !s.version().equals(newest)).max(Comparator.comparingLong(Served::lastIndex))
                        .stream())
                .filter(s -> s.retired() || !Standings.sound(state, s.model(), s.version())).map(Served::version)
                .filter(v -> targets.stream().noneMatch(t -> t.names(v))).findFirst();
    }

    /** The latest rollout's version, if the model's last change was its rollback: a person may have named it before any user got it. */
    private static Optional<VersionId> justNamed(DecisionContext context, ModelName model) {
        return Rollouts.latest(context.state(), model)
                .filter(r -> !Rollouts.runs(r))
                .flatMap(r -> context.state().get(Table.VERSIONS, Table.key(model, r.version())))
                .filter(v -> v.quarantineCause().isPresent() && context.state().get(Table.MODELS, model.value())
                        .filter(m -> m.revision() == v.revision()).isPresent())
                .filter(v -> !longAgo(context, model, v.revision())).map(ModelVersion::version);
    }

    /** Whether the log entry is too old to be an answer to the same harm. Only people's rollbacks tell the time of an entry. */
    private static boolean longAgo(DecisionContext context, ModelName model, long index) {
        return context.state().all(Table.LAST_ROLLBACKS, model + "/").stream()
                .anyMatch(last -> last.index() >= index && !recent(context, last));
    }

    private static boolean recent(DecisionContext context, LastRollback last) {
        return context.at().time().isBefore(last.at().plus(SAME_HARM));
    }

    /** Whether the model's last rollback set the target, or the step in which the region left the latest rollout did. */
    private static boolean setByRollback(RegistryState state, ServingTarget target) {
        return state.get(Table.MODELS, target.model().value()).filter(m -> m.revision() == target.index()).isPresent()
                || Rollouts.latest(state, target.model())
                        .flatMap(r -> Rollouts.part(state, r, target.region()))
                        .filter(p -> p.left() && p.revision() == target.index()
                                && !p.previous().equals(target.stable()))
                        .isPresent();
    }

    /** Another version has just been taken back from a region asked for: the one meant now may be the good one that took its place. */
    static Optional<Outcome> afterAnother(DecisionContext context, Command.RollbackModel command, VersionId meant) {
        return context.state().all(Table.LAST_ROLLBACKS, command.model() + "/").stream()
                .filter(last -> command.version().isEmpty() && !last.version().equals(meant))
                .filter(last -> command.regions().isEmpty() || command.regions().contains(last.region()))
                .filter(last -> recent(context, last))
                .max(Comparator.comparingLong(LastRollback::index))
                .map(last -> which(Cause.Refused.of(RollbackRefusal.JUST_ROLLED_BACK, command.model(), last.version(),
                        Duration.between(last.at(), context.at().time()).toSeconds()),
                        ifHarmful(context, command, meant)));
    }

    /** The newest version may be a canary that has left long ago. */
    private static Cause ifHarmful(DecisionContext context, Command.RollbackModel command, VersionId meant) {
        List<VersionId> theirs = answering(context, command);
        List<VersionId> named = theirs.isEmpty() || theirs.contains(meant) ? List.of(meant) : theirs;
        return Cause.Refused.of(RollbackRefusal.NAME_IT_TOO,
                named.stream().<Object>map(VersionId::value)
                        .reduce((one, other) -> Cause.Refused.of(RollbackRefusal.EITHER, one, other)),
                Advice.rollback(command.model(), named.size() == 1 ? named.getFirst() : "VERSION", command.regions(),
                        command.to().filter(to -> !named.contains(to))));
    }

    /** The versions that users of the regions asked for get. */
    private static List<VersionId> answering(DecisionContext context, Command.RollbackModel command) {
        return Targets.in(Targets.served(context.state(), command.model()), command.regions())
                .stream().flatMap(t -> Stream.concat(t.stable().stream(),
                        t.canary().filter(c -> c.live() > 0).map(CanaryShare::version).stream()))
                .distinct().toList();
    }

    /** What the person is to type instead: the same command with a version. Without its regions it would quarantine that for all. */
    static Cause naming(Command.RollbackModel command, String version) {
        return Advice.rollback(command.model(), version, command.regions(),
                command.to().filter(to -> !to.value().equals(version)));
    }

    /** An older version came last, and users get a newer one as well: either may be meant, and a wrong guess brings the harmful one to everybody. */
    static Optional<Outcome> ambiguous(RegistryState state, Command.RollbackModel command, VersionId last) {
        ModelName model = command.model();
        List<ServingTarget> serving = Targets.in(Targets.served(state, model), command.regions());
        Optional<ModelVersion> older = state.get(Table.VERSIONS, Table.key(model, last))
                .filter(v -> serving.stream().anyMatch(t -> t.names(last)));
        return older
                .flatMap(v -> serving.stream().flatMap(t -> t.stable().stream()).map(stable -> Table.key(model, stable))
                        .sorted()
                        .flatMap(key -> state.get(Table.VERSIONS, key).stream())
                        .filter(other -> other.createdAt().isAfter(v.createdAt())).findFirst())
                .map(newer -> either(RollbackRefusal.CAME_BACK_LAST, command, newer.version(), last));
    }

    /** A version that failed in one region still serves in others, and users get a newer one as well. */
    static Optional<Outcome> notNewest(DecisionContext context, Command.RollbackModel command, VersionId failed) {
        ModelName model = command.model();
        return newest(context.state(), model).map(Rollout::version)
                .filter(newest -> !newest.equals(failed))
                .map(newest -> either(RollbackRefusal.ONE_IS_QUARANTINED, command, newest, failed));
    }

    /** The regions asked for were ahead of the latest rollout: they have not rolled its version back, but would return to it. */
    static Optional<Outcome> onlyWayBack(DecisionContext context, Command.RollbackModel command, VersionId newest) {
        RegistryState state = context.state();
        List<VersionId> theirs = answering(context, command);
        if (command.version().isPresent()
                || command.regions().isEmpty() || theirs.isEmpty() || theirs.contains(newest)
                || !Standings.sound(state, command.model(), newest)
                || Unserved.regions(state, command, newest).findAny().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(which(
                Cause.Refused.of(RollbackRefusal.ONLY_A_TARGET, command.model(), command.regions(), theirs, newest,
                        Unserved.regions(state, command, newest).toList()),
                Cause.Refused.of(RollbackRefusal.NAME_ONE, naming(command, "VERSION"))));
    }

    /** Users of the regions asked for get other versions only: either one of these does harm, or the newest is to stay away. */
    static Optional<Outcome> onlyElsewhere(DecisionContext context, Command.RollbackModel command, VersionId newest) {
        ModelName model = command.model();
        List<VersionId> theirs = answering(context, command);
        if (command.regions().isEmpty() || theirs.isEmpty()
                || theirs.contains(newest)) {
            return Optional.empty();
        }
        return Optional
                .of(which(Cause.Refused.of(RollbackRefusal.NOT_REACHED, model, command.regions(), theirs, newest),
                        Cause.Refused.of(RollbackRefusal.NAME_ONE, naming(command, "VERSION"))));
    }

    /** The model's newest rollout whose version users got; without one the latest, which is still to bring it. */
    static Optional<Rollout> newest(RegistryState state, ModelName model) {
        Optional<Rollout> latest = Rollouts.latest(state, model);
        return latest.filter(r -> reachedUsers(state, r)).or(() -> Index.rollouts(state, model)
                .sorted(Comparator.comparing(Rollout::requestedAt).thenComparing(r -> r.id().value()).reversed())
                .filter(r -> reachedUsers(state, r)).findFirst()).or(() -> latest);
    }

    /** Whether a region was to answer users with the version, and did not find it invalid before that. Copies of requests reach nobody. */
    static boolean reachedUsers(RegistryState state, Rollout rollout) {
        return Rollouts.parts(state, rollout).stream().filter(p -> !p.findings().contains(Finding.INVALID))
                .anyMatch(p -> ModelPolicies.of(state, rollout, p).steps().stream().limit(p.step() + 1L)
                        .anyMatch(s -> s.basisPoints() > 0 && !(s instanceof RegionPolicy.Step.Mirror)));
    }
}
