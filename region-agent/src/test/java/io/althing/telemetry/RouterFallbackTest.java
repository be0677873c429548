package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.Gateway;
import io.althing.serving.gateway.GatewayParts;
import io.althing.serving.gateway.GatewaySettings;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.FileFenceStore;
import io.althing.serving.upstream.UpstreamRuntime;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.althing.telemetry.meter.TrafficMeters;
import io.althing.web.SharedSecret;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A router of the user's own lets one version answer where the other failed. Stable is v1, the canary v2. */
class RouterFallbackTest {
    private static final ModelName SHOP = new ModelName("shop");
    private static final RolloutId ROLLOUT = new RolloutId("01JDEMXAMP0000000000000000");

    @TempDir
    Path directory = Path.of("");
    private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofSeconds(1), 100), () -> 0);
    private final PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    @ParameterizedTest
    @CsvSource({"canary, v1, 500, false, 1", "stable, v2, 500, false, 1", "canary, v1, 10000, false, 1",
            "canary, v2, 500, false, 0", "stable, v1, 500, false, 0", "canary, build-17, 500, false, 0",
            "canary, v1, 500, true, 0", "canary, v1, 0, false, 0", "stable, v2, 10000, false, 0"})
    void an_answer_of_the_other_version_is_a_failure_of_an_arm_that_has_users(String arm, String version, int weight,
            boolean mirrored, int errors) throws Exception {
        serve(new CanaryShare(ROLLOUT, new VersionId("v2"), weight, "salt", mirrored));

        report(arm, version);

        ArmWindows seen = telemetry.drain(SHOP, ROLLOUT);
        ArmWindow counted = arm.equals("canary") ? seen.canary() : seen.stable();
        assertThat(counted.requests()).isEqualTo(1);
        assertThat(counted.errors()).isEqualTo(errors);
    }

    @Test
    void the_meters_blame_the_canary_and_the_stable_answer_is_no_prediction_of_it() throws Exception {
        serve(new CanaryShare(ROLLOUT, new VersionId("v2"), 500, "salt"));

        report("canary", "v1");

        assertThat(meters.scrape())
                .contains("althing_gateway_errors_total{arm=\"canary\",model=\"shop\",version=\"v2\"} 1.0")
                .doesNotContain("version=\"v1\"");
        assertThat(telemetry.sightings(SHOP, ROLLOUT)).isEmpty();
    }

    @Test
    void a_late_report_of_the_rollout_whose_canary_is_stable_by_now_is_no_failure() throws Exception {
        serve(new CanaryShare(new RolloutId("01JDEMXAMP0000000000000001"), new VersionId("v2"), 500, "salt"));

        report("canary", "v1");

        assertThat(meters.scrape())
                .contains("althing_gateway_errors_total{arm=\"canary\",model=\"shop\",version=\"v1\"} 0.0");
    }

    private void serve(CanaryShare share) {
        telemetry.serves(
                new ActualWeights(SHOP, 1, Optional.of(new VersionId("v1")), Optional.of(share), Optional.empty()));
    }

    private void report(String arm, String version) throws Exception {
        String body = """
                {"model": "shop", "observations": [{"requestId": "r", "arm": "%s", "version": "%s", "rollout": "%s",
                  "millis": 5, "prediction": "7"}]}""".formatted(arm, version, ROLLOUT);
        Vertx vertx = Vertx.vertx();
        var address = new GatewaySettings.Address("127.0.0.1", 0);
        try (var unasked = new UpstreamRuntime(URI.create("http://127.0.0.1"), Duration.ofSeconds(1));
                var gateway = new Gateway(
                        GatewaySettings.standard(new Region("eu-west"), address)
                                .with(new GatewaySettings.Operations(address, SharedSecret.of("token"))),
                        new GatewayParts(vertx, unasked, FileFenceStore.open(directory.resolve("fences")),
                                telemetry.and(new TrafficMeters(meters)), telemetry, GatewayParts.Chance.system(),
                                Optional.empty()));
                HttpClient http = HttpClient.newHttpClient()) {
            gateway.start();
            URI page = URI.create("http://127.0.0.1:" + gateway.operationsPort().orElseThrow() + "/v1/telemetry");
            assertThat(http.send(HttpRequest.newBuilder(page).header("Authorization", "Bearer token")
                    .POST(HttpRequest.BodyPublishers.ofString(body)).build(), HttpResponse.BodyHandlers.ofString())
                    .body()).isEqualTo("{\"taken\":1}");
        } finally {
            vertx.close().await();
        }
    }
}
