package io.althing.serving.runtime;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.ModelSchema;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A version to be loaded.
 *
 * @param file the model's own, with the version's other files beside it; empty for a reference or a prompt
 * @param declared what it was registered to read and write
 */
public record WantedVersion(ModelName model, VersionId version, Optional<Path> file, ModelSchema declared,
        Registration registration) {
    /** A version of which only its files and tensors are known. */
    public WantedVersion(ModelName model, VersionId version, Path file, ModelSchema declared) {
        this(model, version, Optional.of(file), declared, Registration.NONE);
    }

    /**
     * The model's own file.
     *
     * @throws java.util.NoSuchElementException if the version has none
     */
    public Path artifact() {
        return file.orElseThrow();
    }

    /** The version's file of this name, if it has one. */
    public Optional<Path> file(String name) {
        return file.stream().flatMap(own -> Stream.of(own.resolveSibling(name), VersionFiles.home(own).resolve(name)))
                .filter(Files::exists).findFirst();
    }

    /** The file of its {@link Examples}, if it has one. */
    public Optional<Path> examples() {
        return file.flatMap(Examples::beside);
    }
}
