package io.althing.chaos.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.audit.HttpTiles;
import io.althing.audit.TileSource;
import io.althing.audit.note.CheckpointReader;
import io.althing.audit.note.TrustCheck;
import io.althing.audit.note.TrustPolicy;
import io.althing.chaos.audit.AuditObservation.Cosigned;
import io.althing.chaos.audit.FaultyNode.Fault;
import io.althing.chaos.audit.Violation.Promise;
import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.chaos.cluster.NodeFiles;
import io.althing.chaos.cluster.Waiting;
import io.althing.client.ApiRequest;
import io.althing.files.Trees;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Faults put into real nodes: each makes the oracle speak. */
@Tag("long")
class LiveControlsTest {
    private static final String US = "us-east-1";
    private static final String EU = "eu-west-1";
    private static final String AP = "ap-south-1";

    private static final List<String> FLAGS = List.of("-Xms256m", "-Xmx1g", "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1");

    private final Path home;
    private final LoopbackCluster cluster;
    private final LogKeyHolder keyHolder;
    private final HttpClient http = HttpClient.newHttpClient();
    private final TimedWriter writer = new TimedWriter(NodeFiles.MODEL, "control");

    LiveControlsTest(@TempDir(cleanup = CleanupMode.NEVER) Path home) throws IOException {
        this.home = home;
        this.cluster = LoopbackCluster.of(NodeFiles.fresh(home, NodeFiles.Wire.PLAINTEXT), FLAGS);
        this.keyHolder = new LogKeyHolder(home, cluster);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
        Trees.delete(home);
    }

    private TrustCheck trust() throws IOException {
        return new TrustCheck(TrustPolicy.parse(Files.readAllBytes(home.resolve("trust/1.tlog-policy"))));
    }

    /** Starts nodes in one process, which is killed as a whole, and returns when they take requests. */
    private void start(Map<String, Fault> nodes) throws IOException, InterruptedException {
        Map<String, String> faults = new TreeMap<>();
        nodes.forEach((node, fault) -> faults.put(node, fault.name()));
        cluster.startTogether(FaultyNode.class, faults);
        cluster.awaitReady();
    }

    private Map<String, URI> apis() {
        return cluster.nodes().stream().collect(Collectors.toMap(node -> node, cluster::api));
    }

    /** What the oracle says of the regions that run, and of all that was seen. */
    private List<Violation> judge(CheckpointRecorder recorder) throws IOException {
        SortedMap<String, TileSource> regions = new TreeMap<>();
        cluster.alive().forEach(
                node -> regions.put(node, new HttpTiles(http, cluster.api(node).resolve("/audit/"))));
        return AuditOracle.judge(new AuditObservation(regions, recorder.seen(), writer.acknowledged(), List.of(),
                List.of(), trust()));
    }

    private void write(String node, int times) throws InterruptedException {
        for (int i = 0; i < times; i++) {
            writer.writeSurely(cluster.client(node), "", LoopbackCluster.STARTING);
        }
    }

    /** Writes an entry above which these nodes, if they are hasty, sign one more; the size of the log with that. */
    private long tempt(String... nodes) throws InterruptedException {
        writer.writeSurely(cluster.client(US), Stream.of(nodes).map(FaultyNode::mark).collect(Collectors.joining()),
                LoopbackCluster.STARTING);
        return writer.acknowledged().getLast().auditIndex() + 2;
    }

    private static void until(String condition, BooleanSupplier holds) throws InterruptedException {
        Waiting.until(condition, LoopbackCluster.STARTING, holds);
    }

    private static long size(String note) {
        return note.isEmpty()
                ? 0
                : CheckpointReader.unsigned().read(note.getBytes(StandardCharsets.UTF_8)).head()
                        .size();
    }

    /** Until the node serves a checkpoint over everything that was acknowledged so far. */
    private void covered(CheckpointRecorder recorder, String node) throws InterruptedException {
        long last = writer.acknowledged().getLast().auditIndex();
        until(node + " serves a checkpoint over entry " + last, () -> size(recorder.last(node)) > last);
    }

    @Test
    void a_cosigner_whose_memory_is_not_synced_signs_behind_itself_after_a_crash_and_is_found() throws Exception {
        Map<String, Fault> faults = Map.of(US, Fault.ALONE, EU, Fault.ALONE, AP, Fault.UNSYNCED);
        start(faults);
        cluster.createModel();
        write(EU, 30);
        var _ = cluster.awaitEqualIndex();
        List<Cosigned> signed = new ArrayList<>();
        for (long size : List.of(10, 20, 30)) {
            assertThat(cosign(EU, size, signed)).isEqualTo(200);
            assertThat(cosign(AP, size, signed)).isEqualTo(200);
        }
        cluster.killAll();
        start(faults);
        assertThat(cosign(EU, 25, signed)).as("what was synced is remembered").isEqualTo(409);
        assertThat(judge(signed)).isEmpty();
        assertThat(cosign(AP, 25, signed)).as("what was not is forgotten").isEqualTo(200);
        assertThat(judge(signed)).singleElement()
                .matches(found -> found.promise() == Promise.COSIGNERS_REMEMBER && found.what().startsWith(AP));
    }

    private List<Violation> judge(List<Cosigned> signed) throws IOException {
        return AuditOracle
                .judge(new AuditObservation(new TreeMap<>(), List.of(), List.of(), List.of(), signed, trust()));
    }

    private int cosign(String node, long size, List<Cosigned> signed) throws IOException, InterruptedException {
        int status = keyHolder.ask(node, Math.min(keyHolder.standing(node), size), size).statusCode();
        if (status == 200) {
            signed.add(new Cosigned(node, keyHolder.head(node, size)));
        }
        return status;
    }

    @Test
    void regions_that_sign_above_the_commit_index_are_found() throws Exception {
        start(Map.of(US, Fault.HASTY, EU, Fault.HASTY, AP, Fault.HASTY));
        cluster.createModel();
        try (var recorder = new CheckpointRecorder(apis())) {
            long alone = tempt(EU);
            until(EU + " signs what was not committed", () -> standing(EU) >= alone);
            covered(recorder, US);
            assertThat(judge(recorder)).as("one such region gathers no quorum").isEmpty();
            long together;
            do {
                together = signedAbove(recorder, US, AP);
            } while (committed(together));
            String served = "a checkpoint of size " + together + " was served, but " + EU;
            assertThat(judge(recorder))
                    .anyMatch(found -> found.promise() == Promise.ONE_HISTORY && found.what().startsWith(served));
        }
    }

    private long signedAbove(CheckpointRecorder recorder, String... nodes) throws InterruptedException {
        long size = tempt(nodes);
        until("two gather a quorum", () -> size(recorder.last(US)) >= size);
        return size;
    }

    /** On a busy machine an election may write the next entry, and the checkpoint is then a true one. */
    private boolean committed(long size) {
        return cluster.client(US).need(ApiRequest.get("/v1/cluster")).json().path("auditSize").asLong() >= size;
    }

    private long standing(String node) {
        try {
            return keyHolder.standing(node);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void a_region_restored_from_an_old_copy_while_another_was_behind_is_found() throws Exception {
        start(Map.of(US, Fault.NONE, EU, Fault.NONE, AP, Fault.NONE));
        cluster.createModel();
        try (var recorder = new CheckpointRecorder(apis())) {
            write(US, 10);
            covered(recorder, EU);
            cluster.killAll();
            Path copy = home.resolve("old-copy");
            copy(cluster.place(EU).data(), copy);
            start(Map.of(US, Fault.NONE, EU, Fault.NONE));
            write(US, 10);
            covered(recorder, US);
            assertThat(judge(recorder)).isEmpty();
            cluster.killAll();
            Trees.delete(cluster.place(EU).data());
            Files.move(copy, cluster.place(EU).data());
            start(Map.of(EU, Fault.NONE, AP, Fault.NONE));
            write(EU, 20);
            covered(recorder, EU);
            assertThat(judge(recorder)).extracting(Violation::promise).contains(Promise.ONE_HISTORY,
                    Promise.NO_ACKNOWLEDGED_WRITE_LOST);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path each : all.toList()) {
                Files.copy(each, to.resolve(from.relativize(each).toString()));
            }
        }
    }
}
