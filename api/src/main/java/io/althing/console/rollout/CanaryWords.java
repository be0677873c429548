package io.althing.console.rollout;

import io.althing.page.Words;
import io.althing.registry.CanaryShare;
import io.althing.registry.RegistryState;
import io.althing.registry.ServingTarget;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.values.BasisPoints;
import java.util.Optional;

/** A canary's share as pages give it. A bandit's target is its ceiling and its report is its first share, so only its range is known. */
public final class CanaryWords {
    private CanaryWords() {}

    /** The share that the target gives its canary; empty without one. */
    public static String share(RegistryState state, ServingTarget target) {
        return range(state, target).or(() -> target.canary().map(CanaryShare::share)).orElse("");
    }

    /** The target's versions, with the canary's share. */
    public static String target(RegistryState state, ServingTarget target) {
        Optional<CanaryShare> forAll = target.canary()
                .filter(canary -> canary.live() == BasisPoints.FULL && range(state, target).isEmpty());
        if (forAll.isPresent() && target.stable().isPresent()) {
            return forAll.get().version() + " (" + target.stable().get() + " stays loaded)";
        }
        return target.alone().words()
                + target.canary().map(canary -> " and " + canary.version() + " at " + share(state, target)).orElse("");
    }

    /** Empty unless a bandit chooses the share of the target's canary now. */
    static Optional<String> range(RegistryState state, ServingTarget target) {
        return target.canary().flatMap(canary -> ModelPolicies.bandit(state, canary.rollout(), target.region()))
                .map(CanaryWords::of);
    }

    static String of(RegionPolicy.Step step) {
        return switch (step) {
            case RegionPolicy.Step.Mirror mirror -> "copies of " + Words.share(mirror.basisPoints());
            case RegionPolicy.Step.Explore explore ->
                Words.share(explore.least()) + " to " + Words.share(explore.basisPoints());
            case RegionPolicy.Step.SetWeight weight -> Words.share(weight.basisPoints());
            case RegionPolicy.Step.Pause pause -> "";
        };
    }
}
