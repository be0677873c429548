package io.althing.serving.route;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import java.util.Optional;

/**
 * How a model's traffic is divided right now.
 *
 * @param index the highest index ever seen for the model, -1 for none
 * @param stable the version for everyone not in the canary; empty if nothing is served
 * @param canary the new version and the weight that really applies
 * @param refusal why the target just given is not, or not wholly, what is served; empty when it is
 */
public record ActualWeights(ModelName model, long index, Optional<VersionId> stable, Optional<CanaryShare> canary,
        Optional<String> refusal) {
    /** @throws IllegalArgumentException if the weight is not within 0…10000 */
    public ActualWeights {
        canary.ifPresent(Bucketing::requireWeight);
    }

    /** The state before anything was told. */
    public static ActualWeights nothing(ModelName model, long index) {
        return new ActualWeights(model, index, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** The weight of the canary in basis points, 0 without one. */
    public int canaryWeight() {
        return canary.map(CanaryShare::weightBasisPoints).orElse(0);
    }

    /** The version that a request was meant for, if its arm has users and the other arm's version answered it. */
    public Optional<VersionId> passedOver(ArmKey answered) {
        return canary.filter(share -> !share.mirrored() && answered.rollout().equals(Optional.of(share.rollout())))
                .flatMap(share -> answered.arm().equals(Optional.of(Arm.CANARY))
                        ? stable.filter(version -> share.live() > 0 && version.equals(answered.version()))
                                .map(version -> share.version())
                        : stable.filter(version -> share.live() < Bucketing.BUCKETS
                                && share.version().equals(answered.version())))
                .filter(version -> !version.equals(answered.version()));
    }

    /** For people. */
    public String words() {
        return stable.map(VersionId::value).orElse("nothing") + canary.map(share -> " and " + share.version()
                + (share.mirrored() ? " with " : " at ") + share.share()).orElse("");
    }

    ActualWeights with(RouteTarget target, long highest, Optional<String> why) {
        return new ActualWeights(model, highest, target.stable(), target.canary(), why);
    }

    public ActualWeights kept(long highest, String why) {
        return new ActualWeights(model, highest, stable, canary, Optional.of(why));
    }
}
