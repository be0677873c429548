package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.RecordJson;
import io.althing.earlywarning.RequestWatch;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.serving.gateway.Gateway;
import io.althing.serving.gateway.GatewayParts;
import io.althing.serving.gateway.GatewaySettings;
import io.althing.serving.route.FileFenceStore;
import io.althing.serving.upstream.UpstreamRuntime;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.althing.web.SharedSecret;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A router of the user's own reports predictions, and no inputs. */
class ObservedDriftTest {
    private static final RolloutId ROLLOUT = new RolloutId("01JDEMXAMP0000000000000000");
    private static final int USERS = 400;

    private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofSeconds(1), 100), () -> 0);
    private final RecordJson json = new RecordJson();

    @ParameterizedTest
    @CsvSource({"cat, dog, true", "0.1, 0.9, true", "cat, cat, false", "0.0002, 2e-05, false"})
    void other_answers_are_drift_and_surer_ones_are_not(String stable, String canary, boolean drift,
            @TempDir Path directory) throws Exception {
        var watch = new RequestWatch(Optional.empty(), 1, Instant.EPOCH);
        Vertx vertx = Vertx.vertx();
        var address = new GatewaySettings.Address("127.0.0.1", 0);
        try (var unasked = new UpstreamRuntime(URI.create("http://127.0.0.1"), Duration.ofSeconds(1));
                var gateway = new Gateway(
                        GatewaySettings.standard(new Region("eu-west"), address)
                                .with(new GatewaySettings.Operations(address, SharedSecret.of("token"))),
                        new GatewayParts(vertx, unasked, FileFenceStore.open(directory.resolve("fences")), telemetry,
                                telemetry, GatewayParts.Chance.system(), Optional.empty()));
                HttpClient http = HttpClient.newHttpClient()) {
            gateway.start();
            URI page = URI.create("http://127.0.0.1:" + gateway.operationsPort().orElseThrow() + "/v1/telemetry");
            for (int check = 0; check < 4; check++) {
                http.send(HttpRequest.newBuilder(page).header("Authorization", "Bearer token")
                        .POST(HttpRequest.BodyPublishers.ofString(batch(check, stable, canary))).build(),
                        HttpResponse.BodyHandlers.discarding());
                watch.check(telemetry.sightings(new ModelName("shop"), ROLLOUT), Instant.EPOCH.plusSeconds(check + 1));
                watch = RequestWatch.restore(json, watch.snapshot(json));
            }
        } finally {
            vertx.close().await();
        }

        assertThat(watch.units()).isGreaterThan(3 * USERS);
        assertThat(watch.findings(0).stream().anyMatch(finding -> finding.logEvidence() > Math.log(1_000)))
                .isEqualTo(drift);
    }

    private static String batch(int check, String stable, String canary) {
        return IntStream.range(check * USERS, (check + 1) * USERS).mapToObj(
                user -> """
                        {"requestId": "r%d", "version": "%2$s", "arm": "%2$s", "rollout": "%3$s", "millis": 5, "prediction": "%4$s"}"""
                        .formatted(user, user % 2 == 0 ? "stable" : "canary", ROLLOUT, user % 2 == 0 ? stable : canary))
                .collect(Collectors.joining(",", "{\"model\": \"shop\", \"observations\": [", "]}"));
    }
}
