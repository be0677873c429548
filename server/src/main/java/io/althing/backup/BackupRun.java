package io.althing.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.client.ApiClient;
import io.althing.client.Download;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.RateLimit;
import io.althing.client.UserError;
import io.althing.codec.RecordJson;
import io.althing.registry.values.Sha256;
import io.althing.resource.cluster.StateResource;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * Takes a backup: the state from one node, then each artifact that the place lacks or has damaged from any node, then the manifest.
 *
 * @param checkedPercent how many of the stored artifacts are read again, chosen at random
 */
public record BackupRun(Backups backups, ApiClient cluster, InstantSource clock, int checkedPercent) {
    public static final int ALL = 100;
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");
    /** Downloads may pause as long as so many bytes take on the slowest line: about a minute. */
    private static final long PAUSE_BYTES = 3 << 20;

    public BackupRun(Backups backups, ApiClient cluster, InstantSource clock) {
        this(backups, cluster, clock, ALL);
    }

    /**
     * @param copied how many artifacts the place did not have whole
     * @param repaired the digests of those that it had damaged
     * @param damaged the digests of damaged artifacts that could not be copied again
     */
    public record Taken(Manifest backup, long copied, List<String> repaired, List<String> damaged) {}

    /** @param survivor the node whose replica is taken as it is; empty for one that has every acknowledged write */
    public Taken take(Optional<ApiClient.Place> survivor) throws IOException {
        Storage storage = backups.storage();
        List<String> earlier = backups.names();
        if (!storage.closeToOthers()) {
            backups.progress().accept("other accounts may read " + storage + ", since this user cannot close it");
        }
        try (Scratch staging = storage.staging(); Scratch work = Scratch.temporary()) {
            Instant at = clock.instant().truncatedTo(ChronoUnit.MILLIS);
            Path image = staging.path().resolve("state");
            String region = fetchState(survivor, image);
            backups.progress().accept("verifying the state of " + region);
            try (VerifiedState state = VerifiedState.read(image, work.path())) {
                String id = state.genesis().clusterId();
                if (!earlier.isEmpty() && !backups.manifest(earlier.getLast()).cluster().equals(id)) {
                    throw UserError
                            .usage(storage + " holds another cluster's backups; give " + id + " a place of its own");
                }
                List<NamedFile> named = NamedFile.in(state.rows());
                Map<String, Long> stored = storage.list(Backups.ARTIFACTS);
                List<String> damaged = backups.damaged(toCheck(named, stored));
                damaged.forEach(stored::remove);
                long copied = copy(withUnnamed(named, damaged), stored, staging.path().resolve("artifact"));
                List<NamedFile> missing = named.stream().filter(file -> !stored.containsKey(file.digest().value()))
                        .toList();
                Instant until = survivor.isPresent() && state.lastWritten().isBefore(at) ? state.lastWritten() : at;
                var backup = new Manifest(name(at, earlier), id, until, region, state.index(), state.head().size(),
                        state.head().root().base64(), state.cosigned(), digest(image), named.size() - missing.size(),
                        named.stream().mapToLong(file -> stored.getOrDefault(file.digest().value(), 0L)).sum(),
                        missing);
                storage.move(image, Backups.stateFile(backup.name()));
                storage.move(
                        Files.write(staging.path().resolve("manifest"), new RecordJson().write(Manifest.class, backup)),
                        Backups.MANIFESTS + "/" + backup.name() + Backups.JSON);
                return new Taken(backup, copied, damaged.stream().filter(stored::containsKey).toList(),
                        damaged.stream().filter(digest -> !stored.containsKey(digest)).toList());
            }
        }
    }

    /** The chosen share, and every file with a wrong size. */
    private List<String> toCheck(List<NamedFile> named, Map<String, Long> stored) {
        List<String> all = new ArrayList<>(stored.keySet().stream().filter(DIGEST.asMatchPredicate()).toList());
        Collections.shuffle(all);
        return Stream.concat(all.stream().limit(Math.ceilDiv((long) all.size() * checkedPercent, ALL)),
                named.stream().filter(file -> stored.containsKey(file.digest().value()) && !file.isIn(stored))
                        .map(file -> file.digest().value()))
                .distinct().sorted().toList();
    }

    /** A region may still have a damaged file that only earlier backups name. */
    private static List<NamedFile> withUnnamed(List<NamedFile> named, List<String> damaged) {
        Set<Sha256> known = named.stream().map(NamedFile::digest).collect(Collectors.toSet());
        return Stream.concat(named.stream(), damaged.stream().map(Sha256::new).filter(digest -> !known.contains(digest))
                .map(digest -> new NamedFile(digest, "a file of earlier backups", Optional.empty(), false))).toList();
    }

    /** Sorts after the earlier backups, whatever their clocks said. The clock's milliseconds keep two runs apart. */
    private String name(Instant at, List<String> earlier) throws IOException {
        if (earlier.isEmpty()) {
            return NAME.format(at);
        }
        Instant last = NAME.parse(backups.manifest(earlier.getLast()).name(), Instant::from);
        return NAME.format(at.isAfter(last) ? at : last.plusMillis(1 + at.toEpochMilli() % 60_000));
    }

    private String fetchState(Optional<ApiClient.Place> survivor, Path into) throws IOException {
        var tried = new StringBuilder();
        String advice = survivor.isPresent() ? "" : "; if a majority is lost for good, see `althing recover --help`";
        for (ApiClient.Place place : survivor.map(List::of).orElse(cluster.places())) {
            Optional<String> failure = fetch(place,
                    StateResource.PATH + (survivor.isPresent() ? "?consistency=local" : ""), into)
                    .map(error -> why(place, error));
            if (failure.isEmpty()) {
                return place.region();
            }
            if (begun(into)) {
                advice = "; a transfer broke off. A node does that if its cold store is damaged or lacks a file: see its log,"
                        + " and `althing audit archive check`";
            }
            JsonNode problem = problem(into);
            // a gateway's refusal may name its status, too
            if (Set.of(401, 403).contains(problem.path("status").asInt()) && problem.has("detail")) {
                throw new UserError(ExitCode.REFUSED, problem.path("detail").asText());
            }
            if (problem.path("status").asInt() == 404 && problem.has("detail")) {
                advice = "; a node whose build has no backups must be upgraded first";
            }
            tried.append("\n  ").append(problem.has("detail")
                    ? place.region() + ": " + problem.path("detail").asText()
                    : failure.get());
        }
        throw new UserError(ExitCode.UNREACHABLE, "no region gives its state" + advice + tried);
    }

    /** Whether the answer is the beginning of a state, which a node compresses by gzip. */
    private static boolean begun(Path answer) {
        try (InputStream in = Files.newInputStream(answer)) {
            return (in.read() | in.read() << Byte.SIZE) == GZIPInputStream.GZIP_MAGIC;
        } catch (IOException none) {
            return false;
        }
    }

    private static JsonNode problem(Path answer) {
        try {
            return JsonNodes.mapper().readTree(answer.toFile());
        } catch (IOException none) {
            return JsonNodes.object();
        }
    }

    /** @param stored kept up to date */
    long copy(List<NamedFile> named, Map<String, Long> stored, Path part) throws IOException {
        List<NamedFile> lacking = named.stream().filter(file -> !stored.containsKey(file.digest().value()))
                .sorted(Comparator.comparing(NamedFile::kept).reversed()).toList();
        long kept = lacking.stream().filter(NamedFile::kept).count();
        List<ApiClient.Place> sources = new ArrayList<>(cluster.places());
        Set<ApiClient.Place> hopeless = new HashSet<>();
        long copied = 0;
        for (int i = 0; i < lacking.size(); i++) {
            NamedFile file = lacking.get(i);
            Consumer<String> progress = file.kept() ? backups.progress() : line -> {};
            progress.accept("copying " + (i + 1) + " of " + kept + ": " + file.use());
            try {
                if (fetchArtifact(sources, file, part, progress, hopeless)) {
                    stored.put(file.digest().value(), Files.size(part));
                    backups.storage().move(part, file.name());
                    copied++;
                }
            } catch (Download.Unwritable here) {
                // a backup without this file is better than none
                progress.accept("  " + here.text());
                Files.deleteIfExists(part);
            }
        }
        return copied;
    }

    /**
     * A source that fails goes to the end of the list.
     *
     * @param hopeless sources that were waited for in vain, and have given nothing since; kept up to date
     */
    private boolean fetchArtifact(List<ApiClient.Place> sources, NamedFile file, Path into, Consumer<String> progress,
            Set<ApiClient.Place> hopeless) throws IOException {
        var limit = new RateLimit();
        Set<ApiClient.Place> alwaysLimited = new HashSet<>(sources);
        for (int repeats = 0;; repeats++) {
            List<UserError> failures = new ArrayList<>();
            for (int tries = 0; tries < sources.size(); tries++) {
                ApiClient.Place source = sources.getFirst();
                Optional<UserError> failure = fetch(source, "/v1/artifacts/" + file.digest(), into);
                if (failure.isEmpty() && digest(into).equals(file.digest())) {
                    hopeless.remove(source);
                    return true;
                }
                if (failure.filter(RateLimit.Reached.class::isInstance).isEmpty()) {
                    alwaysLimited.remove(source);
                }
                failure.filter(error -> !hopeless.contains(source)).ifPresent(failures::add);
                progress.accept("  "
                        + failure.map(error -> why(source, error)).orElse(source.region() + " has a damaged copy"));
                Collections.rotate(sources, -1);
            }
            if (!file.kept() || !limit.waits(repeats, failures)) {
                if (repeats > 0) {
                    hopeless.addAll(alwaysLimited);
                }
                return false;
            }
        }
    }

    /** Why it failed, if it did. */
    private Optional<UserError> fetch(ApiClient.Place place, String path, Path into) throws IOException {
        Files.deleteIfExists(into);
        try {
            cluster.asking(List.of(place)).fetch(path, into, PAUSE_BYTES);
            return Optional.empty();
        } catch (Download.Unwritable here) {
            throw here;
        } catch (UserError e) {
            return Optional.of(e);
        }
    }

    private static String why(ApiClient.Place place, UserError failure) {
        return failure.text().lines().toList().getLast().strip().replace(ConnectException.class.getName(),
                "nobody listens at " + place.api());
    }

    private static Sha256 digest(Path file) throws IOException {
        return Backups.digest(Files.newInputStream(file), OutputStream.nullOutputStream());
    }
}
