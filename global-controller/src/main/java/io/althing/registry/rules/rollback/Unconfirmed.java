package io.althing.registry.rules.rollback;

import io.althing.registry.Cause;
import io.althing.registry.RegistryState;
import io.althing.registry.ServingTarget;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.rules.core.Advice;
import io.althing.registry.rules.core.RollCalls;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;

/** What a refusal ends with if regions may still serve a version that they were told to leave. */
final class Unconfirmed {
    private Unconfirmed() {}

    static Cause all(RegistryState state, List<ServingTarget> targets, VersionId version) {
        return Advice.clauses(by(late(state, targets, version)), advice(state, targets, version));
    }

    static List<ServingTarget> late(RegistryState state, List<ServingTarget> targets, VersionId version) {
        return targets.stream().filter(t -> Targets.lingering(state, t).contains(version)).toList();
    }

    /** Names the regions, and advises nothing. */
    static Cause by(List<ServingTarget> late) {
        return Advice.when(!late.isEmpty(), RollbackRefusal.NOT_CONFIRMED, withFaults(late));
    }

    /** An agent that missed the rollback keeps the version while it cannot load the stable one, although its region has left the version. */
    static Cause advice(RegistryState state, List<ServingTarget> targets, VersionId version) {
        List<ServingTarget> late = late(state, targets, version);
        List<Region> unable = late.stream().filter(t -> t.fault().isPresent() && t.stable().isPresent())
                .map(ServingTarget::region).toList();
        List<ServingTarget> failing = targets.stream()
                .filter(t -> !late.contains(t) && !t.names(version) && t.stable().isPresent()
                        && t.fault().map(ServingTarget.Fault::version).equals(t.stable()))
                .toList();
        return Advice
                .clauses(
                        unable.isEmpty()
                                ? Advice.NONE
                                : Cause.Refused.of(RollbackRefusal.STOP_THERE,
                                        Advice.stop(late.getFirst().model(), unable)),
                        Advice.when(!failing.isEmpty(), RollbackRefusal.AGENT_MAY_SERVE, version, withFaults(failing)),
                        RollCalls.silent(state, targets, version.value()));
    }

    private static Cause withFaults(List<ServingTarget> targets) {
        return targets.stream()
                .map(t -> t.fault()
                        .<Cause>map(fault -> Cause.Refused.of(RollbackRefusal.UNABLE_REGION, t.region(),
                                fault.version(), fault.why()))
                        .orElseGet(() -> new Cause.Text(t.region().value())))
                .reduce((one, next) -> Cause.Refused.of(RollbackRefusal.LISTED, one, next)).orElse(Advice.NONE);
    }
}
