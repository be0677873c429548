package io.althing.resource;

import io.althing.audit.json.Json;
import io.althing.http.Wire;
import io.althing.registry.RegistryState;
import io.althing.registry.ServingTarget;
import io.althing.registry.rules.Dependencies;
import io.althing.registry.rules.ModelPolicies;
import java.util.List;

/**
 * A target with what follows from other rows.
 *
 * @param unmet what its versions need and the region lacks
 * @param bandit whether its canary's weight is only the ceiling of a bandit
 */
record TargetStatus(ServingTarget target, List<String> unmet, boolean bandit) {
    static TargetStatus of(RegistryState state, ServingTarget target) {
        return new TargetStatus(target, Dependencies.unmet(state, target),
                target.canary().flatMap(canary -> ModelPolicies.bandit(state, canary.rollout(), target.region()))
                        .isPresent());
    }

    Json json(Wire wire) {
        Json shown = ModelResource.target(wire, target);
        shown = unmet.isEmpty()
                ? shown
                : Wire.with(shown, "unmet", Json.array(unmet.stream().map(Json::string).toList()));
        return bandit ? Wire.with(shown, "bandit", Json.bool(true)) : shown;
    }
}
