package io.althing.chaos.promise;

import io.althing.registry.CanaryShare;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** No region is to give a version any traffic once it was rolled back there, nor a canary of a rollout that has ended. */
final class RolledBackServesNobody implements Promise {
    @Override
    public String name() {
        return "a-version-that-was-rolled-back-serves-nobody";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.ModelRolledBack.class,
                e -> e.regions().forEach(region -> moment.state().get(Table.TARGETS, Table.key(e.model(), region))
                        .ifPresent(target -> judge(target, e.version(), wrong))));
        moment.command().filter(Command.RollbackModel.class::isInstance).map(Command.RollbackModel.class::cast)
                .ifPresent(back -> moment.each(Event.ModelRolledBack.class,
                        e -> kept(moment.state(), back, e.version(), wrong)));
        moment.each(Event.RollbackVoteSettled.class, e -> moment.state()
                .get(Table.ROLLBACK_VOTES, e.rollbackVote().value())
                .filter(vote -> vote.result() == RollbackVote.Result.ROLLBACK)
                .flatMap(vote -> moment.state().get(Table.ROLLOUTS, vote.rollout().value()))
                .filter(rollout -> Policies.global(moment.state(), rollout.policySet()).rollbackVote()
                        .abortScope() == GlobalPolicy.AbortScope.FLEET)
                .ifPresent(rollout -> targets(moment, rollout)
                        .stream().filter(target -> !alone(moment, rollout, target))
                        .filter(target -> !spared(moment, rollout, target))
                        .forEach(target -> judge(target, rollout.version(), wrong))));
        if (moment.changed().contains(Table.TARGETS) || moment.changed().contains(Table.ROLLOUTS)) {
            moment.state().all(Table.TARGETS, "").forEach(target -> canary(moment, target, wrong));
        }
    }

    @Override
    public void refused(Refusal refusal, Consumer<String> wrong) {
        if (refusal.is("nothing-to-go-back-to") && refusal.command() instanceof Command.RollbackModel back) {
            back.version().ifPresent(version -> kept(refusal.state(), back, version, wrong));
        }
    }

    /** A person's rollback leaves the version only where no other was served well. */
    private static void kept(RegistryState state, Command.RollbackModel back, VersionId version,
            Consumer<String> wrong) {
        state.all(Table.TARGETS, back.model() + "/").stream()
                .filter(t -> back.regions().isEmpty() || back.regions().contains(t.region()))
                .filter(t -> !only(state, t, version)).forEach(t -> judge(t, version, wrong));
    }

    private static List<ServingTarget> targets(Moment moment, Rollout rollout) {
        return rollout.scope().stream()
                .flatMap((Region r) -> moment.state().get(Table.TARGETS, Table.key(rollout.model(), r)).stream())
                .toList();
    }

    /** Whether the region had left the rollout, and served no other version that is good: it keeps the one it has. */
    private static boolean alone(Moment moment, Rollout rollout, ServingTarget target) {
        boolean excused = moment.events().stream().anyMatch(event -> event instanceof Event.RegionExcused e
                && e.rollout().equals(rollout.id()) && e.region().equals(target.region()));
        return (excused || moment.past().part(rollout.id(), target.region())
                .filter(p -> p.phase() == RegionRollout.Phase.ROLLED_BACK).isPresent())
                && only(moment.state(), target, rollout.version());
    }

    /** Whether the region had the version before the rollout, and it is only slower than another or a region with a veto had it too. */
    private static boolean spared(Moment moment, Rollout rollout, ServingTarget target) {
        Predicate<Region> earlier = region -> moment.past().part(rollout.id(), region)
                .map(part -> part.previous().equals(Optional.of(rollout.version())))
                .orElseGet(() -> moment.past().target(rollout.model(), region)
                        .filter(was -> was.names(rollout.version())).isPresent());
        boolean slower = !moment.has(Event.VersionQuarantined.class)
                && WellServedStays.aboutSpeed(moment, rollout.rollbackVote().orElseThrow());
        return earlier.test(target.region())
                && (slower || Policies.global(moment.state(), rollout.policySet()).rollbackVote()
                        .veto().stream().anyMatch(earlier));
    }

    private static boolean only(RegistryState state, ServingTarget target, VersionId version) {
        return state.all(Table.SERVED, Table.key(target.model(), target.region()) + "/").stream()
                .filter(s -> !s.retired() && !s.version().equals(version))
                .flatMap(s -> state.get(Table.VERSIONS, Table.key(s.model(), s.version())).stream())
                .noneMatch(v -> v.ready() && v.quarantine().isEmpty());
    }

    private static void judge(ServingTarget target, VersionId version, Consumer<String> wrong) {
        if (target.names(version)) {
            wrong.accept(target.region() + " is to serve " + target.words() + " after a rollback of " + version);
        }
    }

    private static void canary(Moment moment, ServingTarget target, Consumer<String> wrong) {
        Optional<Rollout> over = target.canary().map(CanaryShare::rollout)
                .flatMap(id -> moment.state().get(Table.ROLLOUTS, id.value())).filter(r -> !r.state().analysed());
        over.ifPresent(r -> wrong.accept(target.region() + " is to serve " + target.words() + " of a rollout that is "
                + r.state()));
    }
}
