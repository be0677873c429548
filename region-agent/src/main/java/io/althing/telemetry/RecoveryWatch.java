package io.althing.telemetry;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.route.ArmKey;
import io.althing.telemetry.count.ArmWindow;
import java.util.Optional;

/**
 * The users of a model after a rollback. They are compared with stable's users during the rollout, so they are counted like those of a
 * step: each once, with the labels and values of all their requests.
 *
 * @param left the version that was taken back; its last requests may be reported later, and do not count
 * @param counts holds nothing but the requests since the rollback
 */
record RecoveryWatch(ModelName model, RolloutId rollout, Optional<VersionId> left, Telemetry counts) {
    void answered(ArmKey key, RequestOutcome request) {
        if (key.rollout().isEmpty() && !left.equals(Optional.of(key.version()))) {
            counts.arm(new ArmKey(model, key.version(), Optional.of(rollout), Optional.of(Arm.STABLE)))
                    .answered(request);
        }
    }

    ArmWindow drain() {
        return counts.drain(model, rollout).stable().with(counts.visits(model, rollout).stable());
    }
}
