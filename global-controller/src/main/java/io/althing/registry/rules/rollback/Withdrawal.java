package io.althing.registry.rules.rollback;

import io.althing.registry.Cause;
import io.althing.registry.Rollout;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * That a version is to leave some regions.
 *
 * @param to where they go, if a person has chosen that
 */
public record Withdrawal(ModelName model, VersionId version, Predicate<Region> regions, Cause cause,
        Optional<VersionId> to) {
    /** Of a rollout's version. */
    public Withdrawal(Rollout rollout, Predicate<Region> regions, Cause cause) {
        this(rollout.model(), rollout.version(), regions, cause, Optional.empty());
    }

    /** Of a rollout's version from one region. */
    public Withdrawal(Place place, Cause cause) {
        this(place.rollout(), place.region()::equals, cause);
    }

    Terms terms() {
        return Terms.of(cause);
    }

    /** Why regions leave another version's rollout, which must not seem to have the fault. */
    Cause forOthers() {
        return new Cause.BecauseOf(version, cause.main()).and(cause.parts().skip(1).toList());
    }
}
