package io.althing.chaos.promise;

import io.althing.registry.ActiveRollout;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Wait;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.VersionId;
import java.util.Optional;

/** Once everybody has done what was asked, every rollout has ended, and every region serves what it should or says why it cannot. */
public final class Rest {
    /** The name of this promise. */
    public static final String NAME = "everything-comes-to-rest";

    private Rest() {}

    /** A rollout that still waits for something. */
    public static Optional<Rollout> restless(RegistryState state) {
        return state.all(Table.LATEST_ROLLOUTS, "").stream().map(ActiveRollout::rollout)
                .flatMap(id -> state.get(Table.ROLLOUTS, id.value()).stream())
                .filter(r -> !r.state().ended() && !(r.state() == Rollout.State.ROLLED_BACK
                        && RolloutPolicies.parts(state, r).stream()
                                .noneMatch(p -> p.recovery() == RegionRollout.Recovery.WATCHING)))
                .findFirst();
    }

    /** What is wrong although everybody did what was asked. */
    public static Optional<String> broken(RegistryState state) {
        return restless(state).map(r -> "a rollout is " + r.state() + " for ever: " + RolloutPolicies.parts(state, r)
                .stream().map(p -> p.phase() + " waits for " + StepGates.next(state, r.id(), p.region(),
                        StepGates.clock(state, state.get(Table.CLOCK, Table.ONLY).orElseThrow().time()))
                        .map(Wait::rule).orElse("nothing"))
                .distinct().sorted().toList())
                .or(() -> state.all(Table.TARGETS, "").stream().filter(target -> bad(state, target)).findFirst()
                        .map(t -> t.region() + " still serves a version that was taken back, for it cannot serve the "
                                + "one that it should; another was good there"));
    }

    /** Whether users still have a quarantined version, and the region could serve another that was good there. */
    static boolean bad(RegistryState state, ServingTarget target) {
        Optional<VersionId> serves = target.actual().flatMap(ServingTarget.Actual::stable);
        boolean quarantined = serves.flatMap(v -> state.get(Table.VERSIONS, Table.key(target.model(), v)))
                .filter(v -> v.quarantine().isPresent()).isPresent();
        return quarantined && !target.confirmed() && target.fault().isPresent()
                && state.all(Table.SERVED, Table.key(target.model(), target.region()) + "/").stream()
                        .filter(s -> !s.retired() && !target.names(s.version())
                                && !serves.equals(Optional.of(s.version())))
                        .flatMap(s -> state.get(Table.VERSIONS, Table.key(target.model(), s.version())).stream())
                        .anyMatch(v -> v.quarantine().isEmpty() && v.ready());
    }
}
