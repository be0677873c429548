package io.althing.backup;

import io.althing.artifacts.Datasets;
import io.althing.artifacts.KeptVersions;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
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

    /** The files of all versions, stored files, and the recorded requests of policies; each digest once. */
    static List<NamedFile> in(RegistryState state) {
        Map<Sha256, NamedFile> files = new LinkedHashMap<>();
        Stream<NamedFile> stored = TableScan.of(state, Table.FILES, "")
                .map(file -> new NamedFile(file.digest(), "the stored file " + file.path(), Optional.of(file.size()),
                        true));
        Stream.concat(KeptVersions.withFiles(state, "").flatMap(version -> of(version, state)), stored)
                .forEach(file -> files.merge(file.digest, file, (one, other) -> one.kept ? one : other));
        recordedRequests(state).forEach(file -> files.putIfAbsent(file.digest, file));
        return List.copyOf(files.values());
    }

    /** All but those that the region's retention has deleted. */
    static Set<Sha256> retained(RegistryState state, Region region, Instant at) {
        return KeptVersions.digests(state, region, at).collect(Collectors.toSet());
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
