package io.althing.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.althing.client.ApiRequest;
import io.althing.client.Tokens;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** MLflow's Python client against three nodes, over TLS. */
@Tag("long")
class MlflowClientTest {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final List<Region> REGIONS = List.of(new Region("us-east"), new Region("eu-west"),
            new Region("ap-south"));
    private static final String ENVIRONMENT = "target/mlflow";
    private static final String PYTHON = ENVIRONMENT + "/bin/python";

    private final ClusterFiles files;
    private final Path work;

    MlflowClientTest(@TempDir Path dir, @TempDir Path work) {
        this.files = new ClusterFiles(dir, Ports.free(REGIONS));
        this.work = work;
    }

    @Test
    void works_at_the_leader_during_a_partition_and_at_a_follower_while_the_leader_is_killed() throws Exception {
        assumeTrue(PythonClient.isTestable(), "MLflow's client is not tested: there is no python3 on the PATH");
        Optional<String> missing = failure(Map.of(), "python3", "-m", "venv", ENVIRONMENT);
        if (missing.isEmpty()) {
            missing = failure(Map.of(), PYTHON, "-m", "pip", "install", "-q", "--no-compile", "--retries", "1", "-r",
                    "src/test/python/mlflow-requirements.txt");
        }
        assumeTrue(missing.isEmpty(),
                "MLflow's client is not tested, since it cannot be installed: " + missing.orElse(""));
        try (LocalCluster cluster = LocalCluster.prepare("test", files, Path.of("../deploy/policies"), line -> {})) {
            cluster.startNodes();
            cluster.awaitReady(PATIENCE);
            Region leader = leader(cluster);
            Region partitioned = other(leader);
            cluster.links().cut(partitioned);
            story(leader, Map.of());

            cluster.links().heal(partitioned);
            cluster.awaitReady(PATIENCE);
            leader = leader(cluster);
            story(other(leader), Map.of("LEADER_PID", Long.toString(cluster.node(leader).orElseThrow().pid())));
            assertThat(cluster.node(leader).orElseThrow().exitCode(PATIENCE)).hasValue(137);
            String elected = "/v1/audit/entries?event=leader-elected";
            Await.fixed().until("both elections in the audit log", PATIENCE,
                    () -> cluster.client("admin").need(ApiRequest.get(elected)).json().path("items").size() > 1);
        }
    }

    private static Region leader(LocalCluster cluster) throws InterruptedException {
        List<Region> found = new ArrayList<>();
        cluster.until("a leader", PATIENCE, () -> {
            String node = cluster.client("").need(ApiRequest.get("/v1/cluster?consistency=local")).json().path("leader")
                    .asText();
            return found.addAll(REGIONS.stream().filter(region -> ClusterFiles.node(region).equals(node)).toList());
        });
        return found.getFirst();
    }

    private static Region other(Region region) {
        return REGIONS.get((REGIONS.indexOf(region) + 1) % REGIONS.size());
    }

    private void story(Region at, Map<String, String> more) throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>(more);
        environment.putAll(Map.of("MLFLOW_REGISTRY_URI", files.api(at).toString(), "MLFLOW_TRACKING_URI",
                "sqlite:///" + work.resolve("runs.db"),
                "MLFLOW_TRACKING_TOKEN", Tokens.read(files.tokens()).of("admin").orElseThrow(),
                "MLFLOW_DISABLE_TELEMETRY", "true",
                "MLFLOW_TRACKING_SERVER_CERT_PATH", files.authority().resolve("authorities.pem").toString()));
        assertThat(failure(environment, PYTHON, "src/test/python/mlflow_story.py")).isEmpty();
    }

    /** The command's output, if it fails. */
    private Optional<String> failure(Map<String, String> environment, String... command)
            throws IOException, InterruptedException {
        try (var processes = new Processes()) {
            Processes.Running running = processes.start("python", Files.createTempFile(work, "python", ".log"),
                    List.of(command), environment);
            return running.exitCode(PATIENCE).equals(OptionalInt.of(0))
                    ? Optional.empty()
                    : Optional.of(running.output());
        }
    }
}
