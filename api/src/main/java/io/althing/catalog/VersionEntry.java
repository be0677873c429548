package io.althing.catalog;

import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.VersionDetails;
import io.althing.registry.artifact.Origin;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A version with all that describes it.
 *
 * @param details empty below {@link FeatureLevel#CATALOG}
 * @param hasDependents whether it is the base or a component of any version
 * @param quarantine its own, or in a segment that of the main model's version with the same files
 */
public record VersionEntry(ModelVersion version, Optional<VersionDetails> details, Stages stages,
        boolean hasDependents, Optional<String> quarantine) {
    /** The version of that name, if there is one. */
    public static Optional<VersionEntry> find(RegistryState state, ModelName model, VersionId version) {
        return state.get(Table.VERSIONS, Table.key(model, version)).map(new VersionEntries(state)::of);
    }

    public SortedMap<String, String> tags() {
        return details.map(VersionDetails::tags).orElse(Collections.emptySortedMap());
    }

    public DeclaredStage declaredStage() {
        return details.map(VersionDetails::stage).orElse(DeclaredStage.NONE);
    }

    public boolean inMlflowProduction() {
        return declaredStage() == DeclaredStage.PRODUCTION;
    }

    public Origin origin() {
        return details.map(VersionDetails::origin).orElse(Origin.NONE);
    }

    public Instant updatedAt() {
        return details.map(VersionDetails::updatedAt).orElse(version.createdAt());
    }

    /** The revision that callers see and compare. */
    public long revision() {
        return details.map(known -> known.revision(version)).orElse(version.revision());
    }
}
