package io.althing.cli.audit;

import io.althing.audit.HttpTiles;
import io.althing.audit.note.CheckpointReader;
import io.althing.audit.note.TrustPolicy;
import io.althing.audit.verify.BundleCheck;
import io.althing.audit.verify.DirectoryTiles;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.PatientTiles;
import io.althing.client.UserError;
import io.althing.web.Http;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** Which log, and whose signatures to demand. */
final class LogOptions {
    /** A checkpoint usually follows an entry within two seconds. */
    private static final Duration OVERDUE = Duration.ofSeconds(10);
    private static final Duration ASKING = Duration.ofSeconds(5);

    @Option(names = "--dir", paramLabel = "DIR", description = "a log in a directory: fetched, exported as a bundle, or copied from anywhere")
    private Optional<Path> dir = Optional.empty();

    @Option(names = "--url", paramLabel = "URL", description = "any log in the tlog-tiles format, by the address above its checkpoint")
    private Optional<String> url = Optional.empty();

    @Option(names = "--policy", paramLabel = "FILE", description = "the trust policy, from a source that you trust: a tlog-policy file, or a directory with N.tlog-policy (default: trust/ beside endpoints.json)")
    private Optional<Path> policy = Optional.empty();

    @Option(names = "--unsigned", description = "check no signature: shows that entries, tiles and root agree, not who made them")
    private boolean unsigned;

    /** A pipe gives its policy only once. */
    private Optional<List<TrustPolicy>> piped = Optional.empty();
    private final Instant begun = Clock.systemUTC().instant();

    /** Whether the options name a log that is not the cluster's. */
    boolean elsewhere() {
        return dir.isPresent() || url.isPresent();
    }

    boolean unsigned() {
        return unsigned;
    }

    Optional<Path> directory() {
        return dir;
    }

    /** The logs to look at: the named one, or every region's. */
    List<Log> logs(ClusterOptions cluster) {
        if (dir.isPresent() && url.isPresent()) {
            throw UserError.usage("--dir and --url exclude each other");
        }
        if (dir.isPresent()) {
            return List.of(directory(dir.get(), cluster));
        }
        if (url.isPresent()) {
            return List.of(remote(url.get(), address(url.get()), active(cluster)));
        }
        return regions(cluster.reader(), active(cluster));
    }

    /** Like {@link #logs}, for a command that keeps running while regions come, go and move. */
    Supplier<List<Log>> followed(ClusterOptions cluster) {
        if (elsewhere()) {
            List<Log> named = logs(cluster);
            return () -> named;
        }
        Supplier<ApiClient> client = cluster.following(cluster.reader());
        Optional<TrustPolicy> trusted = active(cluster);
        return () -> regions(client.get(), trusted);
    }

    private static List<Log> regions(ApiClient client, Optional<TrustPolicy> trusted) {
        return client.places().stream().map(place -> region(client, place, trusted)).toList();
    }

    /** One log: the named one, or that of the region that has most entries. */
    Log log(ClusterOptions cluster) {
        return longest(logs(cluster));
    }

    /** Like {@link Log#whenVerified} for the longest log that can be read to its end. */
    <T> T whenAnyVerified(ClusterOptions cluster, Log.Use<T> use) {
        List<Log> left = new ArrayList<>(logs(cluster));
        var read = new AtomicBoolean();
        while (true) {
            Log log = longest(left);
            left.remove(log);
            try {
                return log.whenVerified(verified -> {
                    read.set(true);
                    return use.of(verified);
                });
            } catch (UserError e) {
                if (read.get() || left.isEmpty() || e.exitCode() != ExitCode.UNREACHABLE) {
                    throw e;
                }
                cluster.progress("warning: " + e.text() + "; asking another region");
            }
        }
    }

    /** A region that is cut off still answers, with an old log. If none answers, the first, whose failure is then told. */
    static Log longest(List<Log> logs) {
        return logs.size() == 1
                ? logs.getFirst()
                : logs.stream().map(log -> Map.entry(log, log.claimedSize()))
                        .reduce((best, next) -> next.getValue() > best.getValue() ? next : best).orElseThrow().getKey();
    }

    /**
     * While too few regions cosign, a log grows behind its last checkpoint, and all that is read from it ends there. A region that does not tell
     * takes nothing from what was verified.
     *
     * @param size of the checkpoint that was used
     * @param until later entries were not asked for
     */
    void warnOfUncovered(ClusterOptions cluster, Log log, long size, Optional<Instant> until) {
        warnOfUncovered(cluster, client -> client.first(log.name()), size, until);
    }

    /** Like {@link #warnOfUncovered} where every region's log is read: what one lacks may be under another's checkpoint. */
    void warnOfItsUncovered(ClusterOptions cluster, Log log, long size) {
        warnOfUncovered(cluster, client -> client.only(log.name()), size, Optional.empty());
    }

    private void warnOfUncovered(ClusterOptions cluster, UnaryOperator<ApiClient> asked, long size,
            Optional<Instant> until) {
        if (elsewhere()) {
            return;
        }
        later(size, asked.apply(cluster.reader()))
                .filter(later -> later.since().isBefore(begun.minus(OVERDUE))
                        && until.map(later.since()::isBefore).orElse(true))
                .ifPresent(later -> cluster.err().println("warning: " + later.region() + " has entries since "
                        + later.since() + ", from index " + size + " on, that its checkpoint does not cover, as when"
                        + " too few regions cosign. They are left out here; `althing audit entries` lists them"));
        cluster.err().flush();
    }

    private record Later(String region, Instant since) {}

    /** A region that is cut off has the same checkpoint as the others, but none of the later entries. */
    private static Optional<Later> later(long index, ApiClient client) {
        try {
            ApiResponse answer = client
                    .newest(ApiRequest.get("/v1/audit/entries?consistency=local&limit=1&from=" + index).within(ASKING));
            return answer.items(EntriesCommand.Item.class).stream().findFirst()
                    .map(item -> new Later(answer.region(), Instant.parse(item.entry().time())));
        } catch (UserError | DateTimeParseException notTold) {
            return Optional.empty();
        }
    }

    /** A log by a region's name, a directory or an address. A region goes before a directory of its name. */
    Log named(String name, ClusterOptions cluster) {
        if (name.startsWith("http://") || name.startsWith("https://")) {
            return remote(name, address(name), active(cluster));
        }
        if (name.contains("/") || (Files.isDirectory(Path.of(name)) && !isRegion(name, cluster))) {
            return directory(Path.of(name), cluster);
        }
        ApiClient client = cluster.reader().only(name);
        return region(client, client.places().getFirst(), active(cluster));
    }

    /** Directories are compared without a cluster, too. */
    private static boolean isRegion(String name, ClusterOptions cluster) {
        try {
            return cluster.endpoints().regions().stream().anyMatch(region -> region.region().equals(name));
        } catch (UserError noCluster) {
            return false;
        }
    }

    private Log directory(Path place, ClusterOptions cluster) {
        if (!Files.isDirectory(place)) {
            throw UserError.usage(place + " is not a directory; `althing audit fetch " + place + "` makes one");
        }
        if (unsigned) {
            return new Log(place.toString(), new DirectoryTiles(place), true, Optional.empty());
        }
        Path own = place.resolve("policy");
        if (policy.isPresent() || !Files.isRegularFile(own)) {
            return new Log(place.toString(), new DirectoryTiles(place), true,
                    Optional.of(madeUnder(policies(cluster), place, cluster)));
        }
        TrustPolicy claimed = TrustPolicies.read(own).getFirst();
        Path trust = cluster.home().resolve("trust");
        Optional<TrustPolicy> known = Optional.of(trust).filter(Files::isDirectory).map(TrustPolicies::read)
                .filter(trusted -> names(trusted.getFirst()).containsAll(names(claimed)))
                .map(trusted -> madeUnder(trusted, place, cluster));
        return new Log(place.toString(), new DirectoryTiles(place), true, known.or(() -> Optional.of(claimed)),
                known.isPresent());
    }

    /** What somebody keeps is checked by the version it was made under, since the log may have got other keys; a region's log by the newest. */
    private static TrustPolicy madeUnder(List<TrustPolicy> versions, Path kept, ClusterOptions cluster) {
        Optional<byte[]> checkpoint = Failing.at(kept.toString(), new DirectoryTiles(kept)::checkpoint);
        boolean bundle = Files.isRegularFile(kept.resolve("policy"));
        TrustPolicy found = checkpoint.map(bytes -> TrustPolicies.believing(versions, bytes,
                version -> !bundle || Failing.at(kept.toString(), () -> new BundleCheck(version).knowsKeys(kept))))
                .orElse(versions.getFirst());
        if (!found.equals(versions.getFirst()) && !cluster.json()) {
            cluster.err().println(
                    kept + " was signed under an earlier version of the trust policy and is checked by that one");
            cluster.err().flush();
        }
        return found;
    }

    private static Set<String> names(TrustPolicy policy) {
        return policy.logs().stream().map(log -> log.key().name()).collect(Collectors.toSet());
    }

    /** A region's log over HTTP. */
    static Log region(ApiClient client, ApiClient.Place place, Optional<TrustPolicy> trusted) {
        return new Log(place.region(), new BalancedTiles(client.log(place)), false, trusted);
    }

    private static URI address(String text) {
        if (!text.matches("https?://[^/].*")) {
            throw UserError.usage("'" + text + "' is no address of a log: write what stands above its checkpoint,"
                    + " like https://registry.example/audit");
        }
        try {
            return URI.create(text);
        } catch (IllegalArgumentException e) {
            throw UserError.usage("'" + text + "' is no address: " + e.getMessage());
        }
    }

    private static Log remote(String name, URI prefix, Optional<TrustPolicy> trusted) {
        HttpClient client = Http.client();
        return new Log(name, new BalancedTiles(new PatientTiles(new HttpTiles(client, prefix))), false, trusted);
    }

    private Optional<TrustPolicy> active(ClusterOptions cluster) {
        return unsigned ? Optional.empty() : Optional.of(policies(cluster).getFirst());
    }

    /**
     * Decides what a monitor believes of the log while it runs: what any version of the policy does, since regions take new keys up one after
     * the other.
     */
    CheckpointReader watching(Log log, ClusterOptions cluster) {
        log.warnIfUnvouched(cluster.err());
        return log.policy().isPresent() && log.vouched()
                ? new WatchedPolicies(() -> policies(cluster))
                : log.reader();
    }

    /** Every version of the policy that is to hand, newest first. */
    List<TrustPolicy> policies(ClusterOptions cluster) {
        if (policy.isPresent()) {
            return piped.orElseGet(() -> read(policy.get()));
        }
        Path beside = cluster.home().resolve("trust");
        if (Files.isDirectory(beside)) {
            return TrustPolicies.read(beside);
        }
        throw UserError.usage("there is no trust policy in " + beside
                + ": give --policy FILE, got from people you trust, or --unsigned to look at no signature");
    }

    private List<TrustPolicy> read(Path place) {
        boolean pipe = Files.exists(place) && !Files.isRegularFile(place) && !Files.isDirectory(place);
        List<TrustPolicy> versions = TrustPolicies.read(place);
        piped = pipe ? Optional.of(versions) : Optional.empty();
        return versions;
    }
}
