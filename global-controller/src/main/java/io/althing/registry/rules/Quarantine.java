package io.althing.registry.rules;

import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.command.Outcome;
import java.util.Optional;

/** A quarantined version gets users only from somebody who says so: a pipeline gives every rollout a reason. */
final class Quarantine {
    private Quarantine() {}

    /** Why the version may not be brought to users. */
    static Optional<Outcome> refusal(RegistryState state, ModelVersion version, boolean despite, String reason) {
        return Segments.quarantine(state, version)
                .filter(_ -> !despite || reason.isBlank())
                .map(why -> DecisionContext.notNow("quarantined", "version '" + version.version()
                        + "' is quarantined (" + why
                        + "). To bring it to users all the same, give --despite-quarantine and a reason"));
    }
}
