package io.althing.backup;

import io.althing.artifacts.Datasets;
import io.althing.artifacts.KeptVersions;
import io.althing.registry.Artifact;
import io.althing.registry.ModelVersion;
import io.althing.registry.Region;
import io.althing.registry.RegistryState;
import io.althing.registry.Sha256;
import io.althing.registry.Table;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An artifact that the registry names.
 *
 * @param use what it is, for people
 * @param size in bytes, where the registry knows it
 * @param kept false if no region holds it or is to serve it; of recorded requests, if no version will be tried with them
 */
public record NamedFile(Sha256 digest, String use, Optional<Long> size, boolean kept) {
    private static final int AT_ONCE = 256;

    /** The files of all versions, and the recorded requests of policies; each digest once. */
    static List<NamedFile> in(RegistryState state) {
        Map<Sha256, NamedFile> files = new LinkedHashMap<>();
        var rows = state.range(Table.VERSIONS, "", Optional.empty(), AT_ONCE);
        while (!rows.isEmpty()) {
            rows.stream().flatMap(row -> of(row.value(), state))
                    .forEach(file -> files.merge(file.digest, file, (one, other) -> one.kept ? one : other));
            rows = state.range(Table.VERSIONS, "", Optional.of(rows.getLast().key()), AT_ONCE);
        }
        recordedRequests(state).forEach(file -> files.putIfAbsent(file.digest, file));
        return List.copyOf(files.values());
    }

    /** All but those that the region's retention has deleted. */
    static Set<Sha256> retained(RegistryState state, Region region, Instant at) {
        Stream<ModelVersion> versions = Stream.concat(KeptVersions.lacking(state, region, at, Set.of()).stream(),
                state.all(Table.VERSIONS, "").stream().filter(version -> version.verifiedIn().contains(region)));
        return Stream.concat(versions.flatMap(version -> version.artifacts().stream()).map(Artifact::digest),
                Datasets.named(state)).collect(Collectors.toSet());
    }

    /** Those that are needed come first. A rollout holds its whole policy set, also policies that were corrected since. */
    private static Stream<NamedFile> recordedRequests(RegistryState state) {
        Stream<NamedFile> awaited = Datasets.awaited(state).map(
                wait -> recorded(wait.dataset(), "for rollout " + wait.rollout() + " in " + wait.region(), true));
        Stream<NamedFile> inForce = Datasets.inForce(state).flatMap(policy -> policy.validation().stream()
                .map(validation -> recorded(validation.dataset(), "in the policy of " + policy.region(), true)));
        Stream<NamedFile> held = Datasets.named(state).map(digest -> recorded(digest, "of an earlier policy", false));
        return Stream.of(inForce, awaited, held).flatMap(each -> each);
    }

    private static NamedFile recorded(Sha256 digest, String where, boolean needed) {
        return new NamedFile(digest, "recorded requests sha256:" + digest + " " + where, Optional.empty(), needed);
    }

    private static Stream<NamedFile> of(ModelVersion version, RegistryState state) {
        boolean kept = !version.verifiedIn().isEmpty() || state.all(Table.TARGETS, version.model() + "/").stream()
                .anyMatch(target -> target.names(version.version()));
        return version.artifacts().stream().map(file -> new NamedFile(file.digest(),
                version.model() + " " + version.version() + " " + file.name(), Optional.of(file.size()),
                kept));
    }

    /** @param stored the sizes of artifacts in bytes, by their digests */
    boolean isIn(Map<String, Long> stored) {
        Long actual = stored.get(digest.value());
        return actual != null && size.orElse(actual).equals(actual);
    }

    String name() {
        return Backups.ARTIFACTS + "/" + digest;
    }
}
