package io.althing.artifacts;

import io.althing.registry.ActiveRollout;
import io.althing.registry.Index;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.catalog.StoredFile;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.standing.Retention;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells the versions whose files a region is to keep. Quick if asked model by model. One thread; valid as long as the state is. */
public final class KeptVersions {
    private final Function<ModelName, Predicate<ModelVersion>> retention;
    private final Map<ModelName, Predicate<ModelVersion>> last = new HashMap<>();

    public KeptVersions(RegistryState state, Region region, Instant now) {
        this.retention = model -> Retention.forgets(state, region, model, now);
    }

    /** As if every model had this rule. */
    KeptVersions(RegistryState state, RegionPolicy.Retention rule, Instant now) {
        this.retention = model -> Retention.forgets(state, Optional.of(rule), model, now);
    }

    /** False if the region's retention deletes the version's files. */
    public boolean keeps(ModelVersion version) {
        last.keySet().retainAll(Set.of(version.model()));
        return !last.computeIfAbsent(version.model(), retention).test(version);
    }

    /** The versions under a key's prefix that have files, read while the stream is consumed. */
    public static Stream<ModelVersion> withFiles(RegistryState state, String prefix) {
        return Index.Versions.WITH_FILES.of(state, prefix);
    }

    /** The kept versions of which a file is not among the held ones. */
    public static Stream<ModelVersion> lacking(RegistryState state, Region region, Instant now, Set<Sha256> held) {
        return withFiles(state, "").filter(version -> !isWhole(version, held::contains))
                .filter(new KeptVersions(state, region, now)::keeps);
    }

    /** What the region must not delete, with repetitions: of versions that it keeps or still vouches for, of policies, and stored files. */
    public static Stream<Sha256> digests(RegistryState state, Region region, Instant now) {
        var kept = new KeptVersions(state, region, now);
        return digests(state, version -> version.verifiedIn().contains(region) || kept.keeps(version));
    }

    static Stream<Sha256> digests(RegistryState state, Predicate<ModelVersion> kept) {
        Stream<Sha256> versions = withFiles(state, "").filter(kept)
                .flatMap(version -> version.artifacts().stream()).map(Artifact::digest);
        return Stream.concat(versions,
                Stream.concat(Datasets.named(state), TableScan.of(state, Table.FILES, "").map(StoredFile::digest)));
    }

    static boolean isWhole(ModelVersion version, Predicate<Sha256> held) {
        return version.artifacts().stream().map(Artifact::digest).allMatch(held);
    }

    /** The versions that models with a rollout, now or earlier, need. */
    static Stream<ModelVersion> inService(RegistryState state) {
        return Stream.concat(TableScan.of(state, Table.TARGETS, "").map(ServingTarget::model),
                TableScan.of(state, Table.ACTIVE_ROLLOUTS, "").map(ActiveRollout::model)).distinct()
                .flatMap(model -> Retention.needed(state, model).stream()
                        .flatMap(version -> state.get(Table.VERSIONS, Table.key(model, version)).stream()));
    }
}
