package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.althing.artifacts.ArtifactReplicator;
import io.althing.artifacts.ArtifactSweep;
import io.althing.artifacts.Upload;
import io.althing.raft.RaftTestCluster;
import io.althing.registry.ModelVersion;
import io.althing.registry.Papers;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.store.AuditReader;
import io.althing.store.Consistency;
import io.althing.store.ForwardingStore;
import io.althing.store.RegistryStore;
import io.althing.web.Peers;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ArtifactCopiesTest extends ArtifactSetUp {
    @Test
    void a_source_with_false_bytes_is_passed_over() throws Exception {
        HttpServer liar = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        liar.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 5);
            exchange.getResponseBody().write("false".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        liar.start();
        put(PATH, BYTES);
        register("v");
        var sources = List.of(URI.create("http://127.0.0.1:" + liar.getAddress().getPort()), region.base());
        try (TestRegion other = TestRegion.start(data.resolve("other"))) {
            replicate(other, Town.US, sources);
            await("v", v -> v.verifiedIn().contains(Town.US));
            assertThat(other.artifacts().find(DIGEST))
                    .hasValueSatisfying(path -> assertThat(path).hasBinaryContent(BYTES));
        } finally {
            liar.stop(0);
        }
    }

    @Test
    void an_upload_to_one_region_makes_the_version_ready_in_a_majority() throws Exception {
        replicate(region, Town.EU, List.of());
        try (TestRegion other = TestRegion.start(data.resolve("other"))) {
            replicate(other, Town.US, List.of(region.base()));
            register("early");
            assertThat(version("early").verifiedIn()).isEmpty();
            put(PATH, BYTES);
            await("early", ModelVersion::ready);
            register("late");
            await("late", v -> v.verifiedIn().equals(List.of(Town.EU, Town.US)));
            assertThat(other.artifacts().find(DIGEST))
                    .hasValueSatisfying(path -> assertThat(path).hasBinaryContent(BYTES));
        }
    }

    @Test
    void a_version_whose_size_was_mistyped_becomes_ready_all_the_same() throws Exception {
        put(PATH, BYTES);
        register("v", 5_000_000_000L);
        try (TestRegion other = TestRegion.start(data.resolve("other"))) {
            replicate(other, Town.US, List.of(region.base()));
            await("v", v -> v.verifiedIn().contains(Town.US));
        }
    }

    @Test
    void what_was_registered_before_a_start_is_confirmed_after_it() throws Exception {
        register("before");
        put(PATH, BYTES);
        replicate(region, Town.EU, List.of(URI.create("http://127.0.0.1:1")));
        await("before", v -> v.verifiedIn().contains(Town.EU));
    }

    @Test
    void one_failed_read_of_the_log_does_not_end_the_fetching() throws Exception {
        put(PATH, BYTES);
        var away = new AtomicBoolean();
        var troubled = new ForwardingStore(region.store()) {
            @Override
            public AuditReader audit() {
                if (away.getAndSet(false)) {
                    throw new NoClassDefFoundError("played");
                }
                return super.audit();
            }
        };
        replicators.add(new ArtifactReplicator(troubled, region.artifacts(), reporter(Town.EU), quick(List.of())));
        register("first");
        await("first", v -> v.verifiedIn().contains(Town.EU));
        away.set(true);
        register("second");
        await("second", v -> v.verifiedIn().contains(Town.EU));
    }

    @Test
    void a_region_gets_the_files_of_a_version_that_it_had_deleted_once_it_needs_them_again() throws Exception {
        fetchesAgain(quick(List.of(region.base())));
    }

    @Test
    void a_rollout_of_a_deleted_version_does_not_wait_for_the_next_check_of_the_files() throws Exception {
        ArtifactReplicator.Plan quick = quick(List.of(region.base()));
        fetchesAgain(new ArtifactReplicator.Plan(quick.sources(), quick.shortest(), Duration.ofDays(1),
                quick.timeout()));
    }

    @Test
    void a_new_version_becomes_ready_although_retention_keeps_only_a_newer_one() throws Exception {
        put(PATH, BYTES);
        keepOne(Town.US);
        register("first");
        register("second");
        region.propose(Town.node(Town.EU), new Command.ConfirmArtifacts(Town.DIGITS, new VersionId("first"), Town.EU));
        try (TestRegion other = TestRegion.start(data.resolve("other"))) {
            replicate(other, Town.US, List.of(region.base()));
            await("first", v -> v.ready());
            awaitFile(other);
        }
    }

    private void fetchesAgain(ArtifactReplicator.Plan plan) throws Exception {
        put(PATH, BYTES);
        try (TestRegion other = TestRegion.start(data.resolve("other"))) {
            register("old");
            register("new");
            for (Region holder : List.of(Town.AP, Town.EU)) {
                for (String version : List.of("old", "new")) {
                    region.propose(Town.node(holder),
                            new Command.ConfirmArtifacts(Town.DIGITS, new VersionId(version), holder));
                }
            }
            keepOne(Town.US);
            replicators.add(new ArtifactReplicator(region.store(), other.artifacts(), reporter(Town.US), plan));
            await("new", v -> v.verifiedIn().contains(Town.US));
            assertThat(version("old").verifiedIn()).doesNotContain(Town.US);

            region.propose(Town.OPERATOR, new Command.RequestRollout(new RolloutId("01ARZ3NDEKTSV4RRFFQ69G5FAV"),
                    Town.DIGITS, new VersionId("old"), List.of(), "back to it"));
            await("old", v -> v.verifiedIn().contains(Town.US));
        }
    }

    @Test
    void an_empty_node_that_takes_the_place_of_another_gets_all_files_of_its_region() throws Exception {
        put(PATH, BYTES);
        register("v");
        try (TestRegion before = TestRegion.start(data.resolve("before"));
                TestRegion after = TestRegion.start(data.resolve("after"))) {
            replicate(before, Town.US, List.of(region.base()));
            await("v", v -> v.verifiedIn().contains(Town.US));
            replicate(after, Town.US, List.of(region.base()));
            awaitFile(after);
        }
    }

    @Test
    void a_file_that_is_deleted_while_the_node_runs_is_fetched_again() throws Exception {
        put(PATH, BYTES);
        register("v");
        try (TestRegion other = TestRegion.start(data.resolve("other"))) {
            replicate(other, Town.US, List.of(region.base()));
            await("v", v -> v.verifiedIn().contains(Town.US));
            Files.delete(other.artifacts().find(DIGEST).orElseThrow());
            awaitFile(other);
        }
    }

    @Test
    void a_deleted_file_is_fetched_again_while_a_long_check_of_the_others_goes_on() throws Exception {
        put(PATH, BYTES);
        register("v");
        try (TestRegion other = TestRegion.start(data.resolve("other"));
                var endless = EndlessFile.at(kept(other).resolveSibling(Sha256.of("large").value()))) {
            replicate(other, Town.US, List.of(region.base()));
            await("v", v -> v.verifiedIn().contains(Town.US));
            Files.delete(other.artifacts().find(DIGEST).orElseThrow());
            awaitFile(other);
        }
    }

    @Test
    void a_long_check_of_the_files_on_every_processor_holds_up_no_other_work() throws Exception {
        try (var endless = EndlessFile.at(kept(region).resolveSibling(Sha256.of("large").value()))) {
            for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
                replicate(region, Town.US, List.of());
            }
            put(PATH, BYTES);
            register("v");
            await("v", v -> v.verifiedIn().contains(Town.US));
        }
    }

    /** A file among the place's artifacts. */
    private static Path kept(TestRegion place) throws IOException {
        Sha256 empty = Sha256.of("");
        try (Upload upload = place.artifacts().begin(empty, 0)) {
            upload.commit();
        }
        return place.artifacts().find(empty).orElseThrow();
    }

    @Test
    void a_damaged_file_that_nobody_else_has_is_not_verified_until_it_is_uploaded_again() throws Exception {
        put(PATH, BYTES);
        register("v");
        replicate(region, Town.EU, List.of());
        await("v", v -> v.verifiedIn().contains(Town.EU));
        Files.write(region.artifacts().find(DIGEST).orElseThrow(), new byte[1]);
        await("v", v -> v.verifiedIn().isEmpty());
        assertThat(region.anyone().get("/v1/cluster/lacking").json().getJsonArray("items")).hasSize(1);

        put(PATH, BYTES);
        await("v", v -> v.verifiedIn().contains(Town.EU));
        assertThat(region.anyone().get("/v1/cluster/lacking").json().getJsonArray("items")).isEmpty();
    }

    @Test
    void the_last_node_with_a_file_is_removed_only_if_the_loss_is_accepted() {
        register("v");
        Genesis.Member holder = Town.genesis().seeds().getLast();
        region.propose(Town.node(holder.region()),
                new Command.ConfirmArtifacts(Town.DIGITS, new VersionId("v"), holder.region()));
        String path = "/v1/cluster/members/" + holder.node();
        assertThat(region.as(Town.ADMIN).delete(path).body()).contains("last-holder", "digits v", "--accept-loss");
        assertThat(region.as(Town.ADMIN).delete(path + "?acceptLoss=true").status()).isEqualTo(200);
        assertThat(version("v").verifiedIn()).isEmpty();
    }

    @Test
    void a_node_that_catches_up_with_the_log_fetches_only_some_versions_at_a_time() throws Exception {
        Sha256 last = Sha256.of("recorded requests, which wait for no version");
        var asked = new ConcurrentLinkedQueue<String>();
        HttpServer slow = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        slow.createContext("/", exchange -> {
            asked.add(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(200, BYTES.length);
            exchange.getResponseBody().flush();
        });
        slow.start();
        try {
            var source = new Peers(List.of(URI.create("http://127.0.0.1:" + slow.getAddress().getPort())),
                    Optional.empty(), Optional.empty());
            replicators.add(new ArtifactReplicator(region.store(), region.artifacts(), reporter(Town.EU),
                    ArtifactReplicator.Plan.from(source)));
            IntStream.range(0, 100).forEach(number -> register("v" + number));
            region.propose(Town.agent(Town.US), Papers.policy(Papers.regionPolicy(Town.US).with(
                    new RegionPolicy.Validation(last,
                            List.of(new RegionPolicy.Requirement("accuracy", true, new BigDecimal("0.9")))))));
            RaftTestCluster.await("the last request", () -> asked.contains("/v1/artifacts/" + last));
            assertThat(asked.stream().filter(PATH::equals).count()).isLessThanOrEqualTo(16);
        } finally {
            slow.stop(0);
        }
    }

    @Test
    void a_loss_that_a_new_node_reports_is_corrected_at_once_by_the_node_of_its_region_that_has_the_files()
            throws Exception {
        put(PATH, BYTES);
        register("v");
        region.propose(Town.node(Town.EU), new Command.ConfirmArtifacts(Town.DIGITS, new VersionId("v"), Town.EU));
        register("found-by-the-first-look");
        Duration never = Duration.ofDays(1);
        replicators.add(new ArtifactReplicator(region.store(), region.artifacts(), reporter(Town.EU),
                new ArtifactReplicator.Plan(Peers.none(), Duration.ofMillis(10), never, Duration.ofSeconds(5))));
        await("found-by-the-first-look", v -> v.verifiedIn().contains(Town.EU));

        region.propose(Town.node(Town.EU), new Command.ReportArtifactsLost(Town.DIGITS, new VersionId("v"), Town.EU));
        await("v", v -> v.verifiedIn().contains(Town.EU));
    }

    @Test
    void recorded_requests_that_a_policy_names_come_to_every_region() throws Exception {
        put(PATH, BYTES);
        try (TestRegion other = TestRegion.start(data.resolve("other"))) {
            replicate(other, Town.US, List.of(region.base()));
            var validation = new RegionPolicy.Validation(DIGEST,
                    List.of(new RegionPolicy.Requirement("accuracy", true, new BigDecimal("0.9"))));
            region.propose(Town.agent(Town.US), Papers.policy(Papers.regionPolicy(Town.US).with(validation)));
            awaitFile(other);
            new ArtifactSweep(region.store(), other.artifacts(), reporter(Town.US),
                    () -> Instant.now().plusSeconds(100_000))
                    .run();
            assertThat(other.artifacts().find(DIGEST)).as("a policy needs it").isPresent();
        }
    }

    @Test
    void a_node_tells_of_the_recorded_requests_that_it_lacks() {
        var validation = new RegionPolicy.Validation(DIGEST,
                List.of(new RegionPolicy.Requirement("accuracy", true, new BigDecimal("0.9"))));
        region.propose(Town.agent(Town.US), Papers.policy(Papers.regionPolicy(Town.US).with(validation)));
        assertThat(region.anyone().get("/v1/cluster/lacking").json().getJsonArray("recordedRequests"))
                .containsExactly(DIGEST.value());

        put(PATH, BYTES);
        assertThat(region.anyone().get("/v1/cluster/lacking").json().getJsonArray("recordedRequests")).isEmpty();
    }

    private static void awaitFile(TestRegion place) throws InterruptedException {
        RaftTestCluster.await("the file", () -> place.artifacts().find(DIGEST).isPresent());
    }

    /** Replicates into that place's artifacts until the test is over. */
    private void replicate(TestRegion place, Region name, List<URI> sources) {
        replicators.add(new ArtifactReplicator(region.store(), place.artifacts(), reporter(name), quick(sources)));
    }

    private static ArtifactReplicator.Plan quick(List<URI> sources) {
        return new ArtifactReplicator.Plan(new Peers(sources, Optional.empty(), Optional.empty()),
                Duration.ofMillis(10),
                Duration.ofMillis(100),
                Duration.ofSeconds(5));
    }

    private void register(String version) {
        register(version, BYTES.length);
    }

    private void register(String version, long size) {
        Command.RegisterVersion like = Town.version(new VersionId(version));
        region.propose(Town.OPERATOR, new Command.RegisterVersion(like.model(), like.version(), "",
                List.of(new Artifact("model.onnx", "onnx", DIGEST, size)), like.ioSchema(), like.lineage(),
                like.metrics()));
    }

    private ModelVersion version(String version) {
        Optional<ModelVersion> found = region.store().read(new Consistency.Local(),
                state -> state.get(Table.VERSIONS, Table.key(Town.DIGITS, version))).join().value();
        return found.orElseThrow();
    }

    private void await(String version, Predicate<ModelVersion> wanted) throws InterruptedException {
        var reached = new CountDownLatch(1);
        RegistryStore.Registration watching = region.store().onApplied(notice -> Thread.startVirtualThread(() -> {
            if (wanted.test(version(version))) {
                reached.countDown();
            }
        }));
        try {
            if (!wanted.test(version(version))) {
                assertThat(reached.await(20, TimeUnit.SECONDS)).as("version " + version + " is as wanted").isTrue();
            }
        } finally {
            watching.close();
        }
    }
}
