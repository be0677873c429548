package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.althing.agent.port.AgentStatus;
import io.althing.registry.CanaryShare;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.serving.route.ActualWeights;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatusPageTest {
    private final World world;

    StatusPageTest(@TempDir Path directory) {
        world = new World(directory);
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void the_gauges_forget_a_canary_that_has_left_a_rollout_which_goes_on_elsewhere() {
        world.serving();
        world.rollout(World.V2);
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        AgentMeters.register(meters, world.station(World.AP).agent::status);
        world.until("a check", () -> meters.scrape().contains("althing_log_wealth_bound 4.6"));

        world.until("promoted", () -> world.serves(World.AP, World.V2));

        assertThat(world.station(World.AP).status().analyses()).isNotEmpty();
        assertThat(meters.scrape()).contains("althing_log_wealth_bound 0.0");
    }

    @Test
    void a_running_canary_is_shown_with_its_weight_its_counts_and_the_path_of_its_evidence() throws Exception {
        world.serving();
        world.rollout(World.V2);
        world.until("three checks", () -> !world.station(World.AP).status().analyses().isEmpty()
                && world.station(World.AP).status().analyses().get(0).path().size() >= 3);
        AgentStatus status = world.station(World.AP).status();
        JsonNode page = new ObjectMapper().readTree(StatusPage.json(status));

        assertThat(page.at("/region").asText()).isEqualTo("ap-south");
        assertThat(page.at("/link/up").asBoolean()).isTrue();
        assertThat(page.at("/serving/0/canary/weightBasisPoints").asInt()).isEqualTo(1_000);
        assertThat(page.at("/serving/0/canary").has("mirrored")).isFalse();
        assertThat(page.at("/analyses/0/check").asInt()).isGreaterThanOrEqualTo(3);
        assertThat(page.at("/analyses/0/path/2/bound").asDouble()).isCloseTo(Math.log(100),
                org.assertj.core.data.Offset.offset(1e-9));
        assertThat(page.at("/analyses/0/metrics/0/stable/n").asLong()).isPositive();
        JsonNode metric = page.at("/analyses/0/metrics/0");
        assertThat(metric.path("mode").asText()).isIn("critical", "minor");
        assertThat(metric.at("/difference/estimate").asDouble())
                .isBetween(metric.at("/difference/low").asDouble(), metric.at("/difference/high").asDouble());
        assertThat(page.at("/analyses/0/counted/users").asDouble()).isEqualTo(1);
        assertThat(page.at("/journal/waiting").asInt()).isZero();
        assertThat(page.at("/analyses/0/earlyWarning/advice").asText()).startsWith("not trained: 0 of 100");

        requireRoomForManyAnalyses(status);

        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        AgentMeters.register(meters, world.station(World.AP).agent::status);
        System.gc(); // a registry of meters holds weakly what it is not told to hold
        assertThat(meters.scrape()).contains("althing_link_up 1.0", "althing_log_wealth ",
                "althing_log_wealth_bound 4.6", "althing_counted_users 1.0", "althing_counted_labels 1.0",
                "althing_journal_age_seconds 0.0", "althing_agent_troubles 0.0");

        world.station(World.AP).router.hangs(Set.of(World.DIGITS), () -> {});
        world.passes(11_000);
        assertThat(meters.scrape()).containsPattern("althing_agent_troubles [1-9]");
    }

    private static void requireRoomForManyAnalyses(AgentStatus status) {
        AgentStatus.Analysis one = status.analyses().getFirst();
        var old = new AgentStatus.Analysis(one.state(), false,
                LongStream.rangeClosed(1, 500)
                        .mapToObj(check -> new AgentStatus.Point(check, Math.PI, Math.PI, Math.PI)).toList(),
                one.metrics(), one.differences(), one.outlook(), one.counted());
        var busy = new AgentStatus(status.region(), status.at(), status.link(), 1, status.journal(), List.of(),
                Map.of(), Collections.nCopies(200, old), List.of(), List.of(), Optional.empty(), Optional.empty(),
                List.of(), List.of(), List.of(), List.of());
        assertThat(StatusPage.forNode(busy)).hasSizeLessThan(1 << 20).contains("{\"check\":1,", "{\"check\":500,");
    }

    @Test
    void a_canary_that_gets_only_copies_is_shown_as_mirrored() throws Exception {
        var copies = new CanaryShare(new RolloutId("01JDEMXAMP0000000000000000"), World.V2, 5_000, "salt", true);
        var served = new ActualWeights(World.DIGITS, 1, Optional.of(World.V1), Optional.of(copies), Optional.empty());
        var status = new AgentStatus(new Region("eu-west"), Instant.EPOCH,
                new AgentStatus.Link(true, 0, Optional.empty()), 1, new AgentStatus.JournalState("id", 0, 0, 0, 0),
                List.of(served), Map.of(), List.of(), List.of(), List.of(), Optional.empty(), Optional.empty(),
                List.of(), List.of(), List.of(), List.of());

        JsonNode canary = new ObjectMapper().readTree(StatusPage.json(status)).at("/serving/0/canary");

        assertThat(canary.path("weightBasisPoints").asInt()).isEqualTo(5_000);
        assertThat(canary.path("mirrored").asBoolean()).isTrue();
    }
}
