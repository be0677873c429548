package io.althing.chaos.fuzz;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.chaos.cluster.Scratch;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.Tokens;
import io.althing.client.UserError;
import io.althing.demo.DigitsLife;
import io.althing.demo.step.Console;
import io.althing.demo.traffic.Traffic;
import io.althing.local.ClusterFiles;
import io.althing.local.LocalCluster;
import io.althing.local.Ports;
import io.althing.registry.values.Region;
import io.althing.web.Http;
import io.althing.web.Peers;
import io.althing.web.SharedSecret;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ExecutionException;

/** Three regions as {@code althing up --demo} starts them, fuzzed through HTTP and judged at the end. */
final class FuzzedRegions {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private FuzzedRegions() {}

    /** What came of it. */
    record Outcome(long requests, double seconds, SortedMap<Integer, Long> statuses, long entries,
            List<String> broken) {}

    /** The same with one region's node alone, without agents and users. */
    static Outcome lone(Path policies, long most, long seed)
            throws IOException, InterruptedException, ExecutionException {
        try (Scratch scratch = Scratch.in(Path.of("chaos", "drill"), "fuzz-one", false);
                LocalCluster cluster = prepare(scratch, policies, Ports.free(Callers.REGIONS.subList(0, 1)))) {
            cluster.startNodes();
            cluster.awaitReady(PATIENCE);
            return fuzz(cluster, most, seed, PATIENCE);
        }
    }

    private static LocalCluster prepare(Scratch scratch, Path policies, Ports ports) {
        return LocalCluster.prepare("fuzzed", new ClusterFiles(scratch.directory().toAbsolutePath(), ports, true),
                policies, line -> {});
    }

    /** Fuzzes until so many requests were sent or time is up; leaves no process and no file behind. */
    static Outcome run(long most, long seed, Duration longest, PrintWriter progress)
            throws IOException, InterruptedException, ExecutionException {
        Path policies = Path.of(System.getProperty("althing.home", "."), "deploy", "policies");
        try (Scratch scratch = Scratch.in(Path.of("chaos", "drill"), "fuzz", false);
                LocalCluster cluster = prepare(scratch, policies, Ports.free(Callers.REGIONS))) {
            cluster.startNodes();
            cluster.awaitReady(PATIENCE);
            cluster.startAgents();
            cluster.awaitGateways(PATIENCE);
            var console = new Console(progress);
            DigitsLife.agree(cluster, policies);
            try (Traffic users = DigitsLife.begin(cluster, console)) {
                Outcome outcome = fuzz(cluster, most, seed, longest);
                users.stop();
                return outcome;
            }
        }
    }

    private static Outcome fuzz(LocalCluster cluster, long most, long seed, Duration longest)
            throws IOException, InterruptedException, ExecutionException {
        List<URI> apis = cluster.regions().stream().map(cluster.files()::api).toList();
        var fuzzer = new HttpFuzzer(apis, Tokens.read(cluster.files().tokens()).all());
        long start = System.nanoTime();
        fuzzer.run(most, seed, start + longest.toNanos());
        double seconds = (System.nanoTime() - start) / 1e9;
        var broken = new ArrayList<String>();
        fuzzer.faults().forEach((request, answer) -> broken.add(request + ": " + answer));
        try {
            cluster.requireAlive();
            cluster.await().until("replicas with equal digests at one index", PATIENCE, () -> equal(cluster));
        } catch (UserError ended) {
            broken.add(String.valueOf(ended.getMessage()));
            return new Outcome(fuzzer.sent(), seconds, fuzzer.statuses(), 0, broken);
        }
        long entries = cluster.client("").need(ApiRequest.get("/v1/cluster")).json().path("auditSize").asLong();
        try (HttpClient client = Http.client()) {
            broken.addAll(new ToldByTheLog(
                    new Peers(apis, Tokens.read(cluster.files().tokens()).of("viewer").map(SharedSecret::of),
                            Optional.empty()),
                    client)
                    .broken(entries));
        }
        return new Outcome(fuzzer.sent(), seconds, fuzzer.statuses(), entries, broken);
    }

    /** Whether every replica names the same digest at some index. */
    private static boolean equal(LocalCluster cluster) {
        Set<String> common = digests(cluster.client("").only(cluster.regions().get(0).value()));
        for (Region region : cluster.regions()) {
            common.retainAll(digests(cluster.client("").only(region.value())));
        }
        return !common.isEmpty();
    }

    private static Set<String> digests(ApiClient node) {
        var digests = new HashSet<String>();
        JsonNode answer = node.need(ApiRequest.get("/v1/cluster/digests")).json();
        answer.findParents("digest").forEach(mark -> digests.add(mark.toString()));
        return digests;
    }
}
