package io.althing.router.kubernetes;

import io.althing.registry.Lineage;
import io.althing.registry.ModelVersion;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

final class Versions {
    private Versions() {}

    /** Each file holds its own name. */
    static ModelVersion digits(String version, String... files) {
        return new ModelVersion(new ModelName("digits"), new VersionId(version), "",
                Stream.of(files).map(name -> new Artifact(name, "file", Sha256.of(name), name.length())).toList(),
                IoSchema.EMPTY, Lineage.unknown(), new TreeMap<>(), List.of(), true, Optional.empty(), Instant.EPOCH,
                1);
    }
}
