package io.althing.answer;

import io.althing.registry.CanaryShare;
import io.althing.registry.RegistryState;
import io.althing.registry.ServingTarget;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.standing.Dependencies;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;

/**
 * A target with what follows from other rows.
 *
 * @param unmet what its versions need and the region lacks; empty if nothing
 * @param bandit true if its canary's weight is only the ceiling of a bandit; else empty
 */
public record TargetStatus(@Inline ServingTarget target, boolean confirmed, Optional<List<String>> unmet,
        Optional<Boolean> bandit) {
    public static TargetStatus of(RegistryState state, ServingTarget target) {
        return new TargetStatus(target, target.confirmed(),
                Optional.of(Dependencies.unmet(state, target)).filter(lacks -> !lacks.isEmpty()),
                target.canary().flatMap(canary -> ModelPolicies.bandit(state, canary.rollout(), target.region()))
                        .map(_ -> true));
    }

    /** Whether it is confirmed, and has neither a canary nor a fault. */
    public boolean quiet() {
        return quiet(target, confirmed);
    }

    public static boolean quiet(ServingTarget target, boolean confirmed) {
        return confirmed && target.canary().isEmpty() && target.fault().isEmpty();
    }

    public ModelName model() {
        return target.model();
    }

    public Region region() {
        return target.region();
    }

    public Optional<VersionId> stable() {
        return target.stable();
    }

    public Optional<CanaryShare> canary() {
        return target.canary();
    }

    public boolean hasStable(VersionId version) {
        return stable().equals(Optional.of(version));
    }

    /** The stable version in the region's last report. */
    public Optional<VersionId> reportedStable() {
        return target.actual().flatMap(ServingTarget.Actual::stable);
    }
}
