package io.althing.registry.rules.standing;

import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.core.DecisionContext;
import java.util.Optional;

/** A quarantined version gets users only from somebody who says so: a pipeline gives every rollout a reason. */
public final class Quarantine {
    private Quarantine() {}

    /** Why the version may not be brought to users. */
    public static Optional<Outcome> refusal(RegistryState state, ModelVersion version, boolean despite, String reason) {
        return Standings.quarantineCause(state, version)
                .filter(_ -> !despite || reason.isBlank())
                .map(why -> DecisionContext.notNow("quarantined", RolloutRefusal.VERSION_QUARANTINED, version.version(),
                        why));
    }
}
