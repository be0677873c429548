package io.althing.registry;

import io.althing.registry.artifact.Artifact;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.Told;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One version of a model. Its files, inputs, outputs and lineage never change.
 *
 * @param artifacts none if it is only the source in its {@link Origin}; a reference or a prompt is ready at once then, and any other never
 * @param ioSchema without inputs or outputs if they are not known, or are no tensors
 * @param metrics the trainer's own figures, name to exact decimal text
 * @param verifiedIn regions that hold the artifacts and checked their digests, sorted
 * @param ready whether regions forming a majority verified the bytes; only ready versions are rolled out or returned to
 * @param quarantineCause why the version may not be rolled out again without an explicit reason
 * @param revision log index of the last change
 */
public record ModelVersion(ModelName model, VersionId version, String description, List<Artifact> artifacts,
        IoSchema ioSchema, Lineage lineage, SortedMap<String, String> metrics, List<Region> verifiedIn, boolean ready,
        @Told("quarantine") Optional<Cause> quarantineCause, Instant createdAt, long revision) {
    /** The tag with which a version without files is registered if its source is what servers know it by, such as an image. */
    public static final String REFERENCE = "althing.reference";

    public ModelVersion {
        artifacts = List.copyOf(artifacts);
        metrics = Collections.unmodifiableSortedMap(new TreeMap<>(metrics));
        verifiedIn = List.copyOf(verifiedIn);
    }

    /** Whether its files are elsewhere and it is no reference, so that it cannot be rolled out. */
    public boolean lacksFiles() {
        return artifacts.isEmpty() && !ready;
    }

    /** Whether it is a model of tensors that are not known, so that it cannot be rolled out. */
    public boolean lacksSignature() {
        return ioSchema.isIncompleteFor(artifacts);
    }

    /** Its quarantine in words. */
    public Optional<String> quarantine() {
        return quarantineCause.map(Sentences::of);
    }

    public ModelVersion verified(List<Region> regions, boolean nowReady, long index) {
        return new ModelVersion(model, version, description, artifacts, ioSchema, lineage, metrics, regions, nowReady,
                quarantineCause, createdAt, index);
    }

    public ModelVersion described(String text) {
        return new ModelVersion(model, version, text, artifacts, ioSchema, lineage, metrics, verifiedIn, ready,
                quarantineCause, createdAt, revision);
    }

    public ModelVersion named(ModelName newModel, VersionId newVersion, long index) {
        return new ModelVersion(newModel, newVersion, description, artifacts, ioSchema, lineage, metrics, verifiedIn,
                ready, quarantineCause, createdAt, index);
    }

    public ModelVersion cleared(long index) {
        return new ModelVersion(model, version, description, artifacts, ioSchema, lineage, metrics, verifiedIn, ready,
                Optional.empty(), createdAt, index);
    }

    public ModelVersion quarantined(Cause cause, long index) {
        return new ModelVersion(model, version, description, artifacts, ioSchema, lineage, metrics, verifiedIn, ready,
                Optional.of(cause), createdAt, index);
    }

    public ModelVersion dated(Instant created) {
        return new ModelVersion(model, version, description, artifacts, ioSchema, lineage, metrics, verifiedIn, ready,
                quarantineCause, created, revision);
    }
}
