package io.althing.registry;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.util.stream.Collectors;

/**
 * Which files a version's name stands for. After a restore, a deletion or a rename, the name can stand for other files than an agent has loaded.
 *
 * @param digest of the names and digests of all its files
 */
public record RegisteredFiles(ModelName model, VersionId version, Sha256 digest) {
    /** Those of this version. */
    public static RegisteredFiles of(ModelVersion version) {
        return new RegisteredFiles(version.model(), version.version(), Sha256.of(version.artifacts().stream()
                .map(file -> file.digest() + " " + file.name()).sorted().collect(Collectors.joining("\n"))));
    }
}
