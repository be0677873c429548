package io.althing.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.files.Trees;
import io.althing.node.process.DataLock;
import io.althing.node.process.ProcessExit;
import io.althing.raft.transport.PemFiles;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three real regions behind relays. */
class LocalClusterTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    /** A second, of all threads; JRaft's own timers alone woke more than a thousand times. */
    private static final long MOST_WAKEUPS = 150;
    private static final Region US = new Region("us-east");
    private static final Region EU = new Region("eu-west");
    private static final List<Region> REGIONS = List.of(US, EU, new Region("ap-south"));

    private final ClusterFiles files;

    LocalClusterTest(@TempDir Path dir) {
        this.files = new ClusterFiles(dir, Ports.free(REGIONS));
    }

    @Test
    void forms_takes_writes_sits_out_a_cut_serves_the_python_client_and_refuses_a_wiped_node() throws Exception {
        try (LocalCluster cluster = LocalCluster.prepare("test", files, policies(), line -> {})) {
            cluster.startNodes();
            cluster.awaitReady(PATIENCE);
            ApiClient operator = cluster.client("operator");
            assertThat(operator.need(create("first")).status()).isEqualTo(201);
            if (Wakeups.countable()) {
                var wakeups = new Wakeups(cluster.node(US).orElseThrow().pid());
                cluster.await().until("an idle node to rest", PATIENCE, () -> wakeups.atMost(MOST_WAKEUPS));
            }

            cluster.links().cut(EU);
            cluster.await().until("eu-west to know that it is alone", PATIENCE,
                    () -> !status(cluster, EU).has("leader"));
            ApiResponse refused = operator.only(EU.value()).send(create("second").within(Duration.ofSeconds(1)));
            assertThat(refused.problem().type()).isEqualTo("no-quorum");
            assertThat(operator.only(US.value()).need(create("third")).status()).isEqualTo(201);
            cluster.links().heal(EU);
            cluster.await().until("eu-west to catch up", PATIENCE,
                    () -> cluster.client("").only(EU.value()).send(ApiRequest.get("/v1/models/third?consistency=local"))
                            .ok());

            boolean python = PythonClient.isTestable();
            if (python) {
                cluster.startAgents();
                GlobalPolicyProposal.ensure(cluster.client("admin"), policies().resolve("global.yaml"));
                cluster.until("the regions to agree on their policies", PATIENCE, () -> operator
                        .need(ApiRequest.get("/v1/policy-sets/active")).json().path("policySet").asLong() > 0);
                PythonClient.passesItsTests(files, PATIENCE);
            }

            Processes.Running node = cluster.node(EU).orElseThrow();
            var told = new CompletableFuture<String>();
            cluster.tellEnds(told::complete);
            node.kill();
            assertThat(told).succeedsWithin(PATIENCE).asString().contains("node of eu-west", "137", "node.log");
            Trees.delete(files.region(EU).resolve("node"));
            cluster.startNode(EU);
            Processes.Running wiped = cluster.node(EU).orElseThrow();
            assertThat(wiped.exitCode(PATIENCE)).hasValue(ProcessExit.WIPED.code());
            assertThat(wiped.lastWords()).contains("under a new node id");
            assumeTrue(python, "the Python client is not tested: there is no python3 of 3.14 or newer on the PATH");
        }
    }

    @Test
    @Tag("long")
    void a_start_does_not_wait_for_a_node_that_was_removed() throws Exception {
        List<String> told = new ArrayList<>();
        try (LocalCluster cluster = LocalCluster.prepare("test", files, policies(), told::add)) {
            cluster.startNodes();
            cluster.awaitReady(PATIENCE);
            ApiClient admin = cluster.client("admin");
            cluster.node(EU).orElseThrow().kill();
            // only the leader removes a member, and either of the others may lead
            cluster.await().until("eu-west-1 to be removed", PATIENCE, () -> Stream.of(US.value(), "ap-south")
                    .anyMatch(region -> removes(admin.only(region), "eu-west-1")));
            cluster.startNode(EU);

            assertThat(cluster.awaitReady(PATIENCE)).hasSize(2).doesNotContain(EU);

            assertThat(told).anyMatch(line -> line.contains("node of eu-west was removed"));
        }
    }

    private static boolean removes(ApiClient admin, String node) {
        try {
            ApiResponse answer = admin.send(ApiRequest.delete("/v1/cluster/members/" + node).withKey("remove"));
            return answer.ok() || answer.status() == 404;
        } catch (UserError noLeaderYet) {
            return false;
        }
    }

    @Test
    void nodes_get_new_certificates_if_the_authority_is_lost_and_keep_theirs_otherwise() throws Exception {
        files.prepare("test", policies());
        X509Certificate first = files.certificate(EU).certificate();
        Files.delete(files.authority().resolve("authority.pem"));
        files.prepare("test", policies());
        assertThat(files.certificate(EU).certificate()).isEqualTo(first);

        Trees.delete(files.authority());
        files.prepare("test", policies());

        List<X509Certificate> trusted = PemFiles.certificates(files.authority().resolve("authorities.pem"));
        assertThat(REGIONS).allMatch(region -> files.certificate(region).isOf(trusted));
    }

    @Test
    void a_wait_outlasts_a_moment_without_a_quorum() throws Exception {
        var asked = new AtomicInteger();
        try (LocalCluster cluster = LocalCluster.prepare("test", files, policies(), line -> {})) {
            cluster.until("an answer", PATIENCE, () -> {
                if (asked.incrementAndGet() == 1) {
                    throw new UserError(ExitCode.UNREACHABLE, "no quorum");
                }
                return true;
            });
        }
        assertThat(asked).hasValue(2);
    }

    @Test
    void ports_in_use_are_named_before_anything_starts() throws IOException {
        try (ServerSocket taken = new ServerSocket(files.ports().gateway(EU), 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> LocalCluster.prepare("test", files, policies(), line -> {}))
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining(Integer.toString(taken.getLocalPort())).hasMessageContaining("--base-port");
            assertThat(files.home().resolve("genesis.json")).doesNotExist();
        }
    }

    @Test
    void a_second_cluster_on_other_ports_leaves_the_files_of_a_running_one_alone() throws Exception {
        DataLock running = DataLock.take(files.home(), "");
        try (running) {
            assertThatThrownBy(() -> LocalCluster.prepare("test", files, policies(), line -> {}))
                    .isInstanceOf(UserError.class).hasMessageContaining("another process runs");
            assertThat(files.nodeConfig(US)).doesNotExist();
        }
    }

    private static Path policies() {
        return Path.of("../deploy/policies");
    }

    private static ApiRequest create(String model) {
        return ApiRequest
                .post("/v1/models", JsonNodes.object().put("model", model).put("description", "").put("owner", "me"))
                .withKey("create-" + model);
    }

    private static JsonNode status(LocalCluster cluster, Region region) {
        return cluster.client("").only(region.value()).need(ApiRequest.get("/v1/cluster?consistency=local")).json();
    }
}
