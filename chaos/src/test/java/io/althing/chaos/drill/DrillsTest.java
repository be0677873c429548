package io.althing.chaos.drill;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.chaos.cluster.Waiting;
import io.althing.client.ApiRequest;
import io.althing.files.Trees;
import io.althing.registry.FeatureLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Hurts one cluster in seven ways, one after the other; a member is replaced last. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DrillsTest {
    private Path home = Path.of("");
    private static final int WRITES = 300;

    private Optional<LoopbackCluster> running = Optional.empty();

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.NEVER) Path fresh) throws IOException, InterruptedException {
        home = fresh;
        running = Optional.of(LoopbackCluster.started(home.resolve("cluster"), LoopbackCluster.QUICK_TO_START));
    }

    @AfterAll
    void stop() throws IOException {
        running.ifPresent(LoopbackCluster::close);
        Trees.delete(home);
    }

    private static void holds(Outcome outcome) {
        assertThat(outcome.held()).as(String.join("; ", outcome.findings())).isTrue();
    }

    @Test
    @Order(1)
    void an_idle_cluster_writes_no_audit_entry() throws Exception {
        LoopbackCluster cluster = running.orElseThrow();
        Waiting.until("the election and the feature level are in the log", LoopbackCluster.STARTING, () -> {
            JsonNode status = cluster.admin().need(ApiRequest.get("/v1/cluster")).json();
            return status.path("featureLevel").asInt() == FeatureLevel.ofBuild()
                    && cluster.admin().need(ApiRequest.get("/v1/audit/entries")).json().toString()
                            .contains(" in term " + status.path("term").asLong());
        });
        long before = cluster.awaitEqualIndex().getFirst().auditSize();
        TimeUnit.SECONDS.sleep(3);
        assertThat(cluster.awaitEqualIndex().getFirst().auditSize()).isEqualTo(before);
    }

    @Test
    @Order(2)
    @Tag("long")
    void killing_each_node_and_then_all_loses_and_doubles_nothing() throws Exception {
        holds(KillDrill.on(running.orElseThrow(), WRITES / 3));
    }

    @Test
    @Order(3)
    @Tag("long")
    void a_node_far_behind_installs_a_snapshot_and_serves() throws Exception {
        holds(LaggardDrill.on(running.orElseThrow(), WRITES));
    }

    @Test
    @Order(4)
    @Tag("long")
    void every_certificate_and_the_authority_are_replaced_under_load_without_a_failed_write() throws Exception {
        holds(RotateDrill.on(running.orElseThrow(), WRITES));
    }

    @Test
    @Order(5)
    @Tag("long")
    void a_flipped_byte_in_the_state_is_refused_at_the_start() throws Exception {
        holds(DamageDrill.on(running.orElseThrow()));
    }

    @Test
    @Order(6)
    @Tag("long")
    void an_emptied_node_refuses_its_old_name_and_the_printed_remedy_works() throws Exception {
        holds(WipedDrill.on(running.orElseThrow()));
    }

    @Test
    @Order(7)
    @Tag("long")
    void interpreter_and_compiler_agree_on_a_recorded_log() throws Exception {
        holds(InterpreterDrill.run(home.resolve("replay"), 4 * WRITES));
    }
}
