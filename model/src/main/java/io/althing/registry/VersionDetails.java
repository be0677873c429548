package io.althing.registry;

import io.althing.registry.artifact.Origin;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.region.Applied;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the catalog adds to a {@link ModelVersion}; agents do not get it. Each version has it.
 *
 * @param number orders the model's versions, and names the version to MLflow's clients: its first name if that is a {@linkplain VersionId#number number}
 *        that no other version has, else one more than the highest before
 * @param run that of its lineage
 * @param registeredBy known if {@link CatalogCommand.AddVersion} registered it
 * @param updatedAt the last change of its name, description or stage
 * @param edited log index of the last change of its description, tags or stage, else 0; see {@link ModelDetails}
 */
public record VersionDetails(ModelName model, VersionId version, long number, DeclaredStage stage,
        SortedMap<String, String> tags, Origin origin, Optional<String> run, Optional<String> registeredBy,
        Instant createdAt, Instant updatedAt, long edited) {
    public VersionDetails {
        tags = Collections.unmodifiableSortedMap(new TreeMap<>(tags));
    }

    /** The model's version that has the number. */
    public static Optional<VersionDetails> numbered(RegistryState state, ModelName model, long number) {
        return state.get(Table.VERSION_DETAILS, Table.key(model, number)).filter(named -> named.number == number)
                .or(() -> Arrays.stream(DeclaredStage.values())
                        .flatMap(
                                stage -> state
                                        .all(Table.VERSIONS_BY_STAGE,
                                                ofStage(model, stage) + Table.ordinal(Long.MAX_VALUE - number))
                                        .stream())
                        .findFirst().flatMap(ref -> state.get(Table.VERSION_DETAILS, ref.key())));
    }

    /** The model's last version that was registered by this {@link Origin#request}. */
    public static Optional<VersionDetails> requested(RegistryState state, ModelName model, Sha256 request) {
        return state.get(Table.VERSIONS_BY_REQUEST, Table.key(model, request))
                .flatMap(ref -> state.get(Table.VERSION_DETAILS, ref.key()));
    }

    /** Its key in {@link Table#VERSIONS_BY_STAGE}: under {@link #ofStage}, the highest number first. */
    public String stageKey() {
        return ofStage(model, stage) + Table.key(Table.ordinal(Long.MAX_VALUE - number), version);
    }

    public static long numberIn(String stageKey) {
        return Long.MAX_VALUE - Long.parseLong(stageKey.split("/", -1)[2]);
    }

    /** The prefix of a model's versions of one stage. */
    public static String ofStage(ModelName model, DeclaredStage stage) {
        return Table.key(model, stage.name()) + "/";
    }

    /** Its key in {@link Table#VERSIONS_BY_RUN}, under {@link #ofRun}. */
    public Optional<String> runKey() {
        return run.map(id -> ofRun(id) + Table.key(model, version));
    }

    /** The prefix of a run's versions. */
    public static String ofRun(String run) {
        return Table.key(run) + "/";
    }

    /** The revision that callers see and compare. */
    public long revision(ModelVersion of) {
        return Math.max(of.revision(), edited);
    }

    public VersionDetails named(ModelName newModel, VersionId newVersion, Applied at) {
        return new VersionDetails(newModel, newVersion, number, stage, tags, origin, run, registeredBy, createdAt,
                at.time(), at.index());
    }

    public VersionDetails staged(DeclaredStage declared, Applied at) {
        return new VersionDetails(model, version, number, declared, tags, origin, run, registeredBy, createdAt,
                at.time(), at.index());
    }

    public VersionDetails tagged(SortedMap<String, String> all, Applied at) {
        return new VersionDetails(model, version, number, stage, all, origin, run, registeredBy, createdAt, updatedAt,
                at.index());
    }

    public VersionDetails from(Origin known, String by) {
        return new VersionDetails(model, version, number, stage, tags, known, run, Optional.of(by), createdAt,
                updatedAt, edited);
    }

    public VersionDetails dated(Instant created, Instant updated) {
        return new VersionDetails(model, version, number, stage, tags, origin, run, registeredBy, created, updated,
                edited);
    }
}
