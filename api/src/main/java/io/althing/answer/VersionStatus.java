package io.althing.answer;

import io.althing.catalog.Stage;
import io.althing.registry.ModelVersion;
import io.althing.registry.artifact.Origin;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.values.Region;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A version with what the catalog knows of it.
 *
 * @param stages by region
 * @param number by which MLflow's clients know it
 * @param hasDependents true if it is a base or a component of others; else empty
 * @param quarantine why it is quarantined, also if that is because of another version
 */
public record VersionStatus(@Inline ModelVersion row, Stage stage, SortedMap<Region, Stage> stages,
        DeclaredStage declaredStage, Optional<Long> number, SortedMap<String, String> tags, Optional<Origin> origin,
        Optional<String> registeredBy, Optional<Boolean> hasDependents, Optional<String> quarantine, Instant updatedAt,
        long revision) {}
