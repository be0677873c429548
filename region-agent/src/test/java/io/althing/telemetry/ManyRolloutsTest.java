package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.serving.gateway.Gateway;
import io.althing.serving.gateway.GatewayParts;
import io.althing.serving.gateway.GatewaySettings;
import io.althing.serving.route.FileFenceStore;
import io.althing.serving.upstream.UpstreamRuntime;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.althing.telemetry.meter.TrafficMeters;
import io.althing.web.SharedSecret;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent beside a router of the user's own loads no version, so it unloads none either. */
class ManyRolloutsTest {
    private static final int DAYS = 12;

    private final AtomicLong now = new AtomicLong();
    private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofSeconds(1), 100), now::get);
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();

    @Test
    void earlier_rollouts_of_an_own_router_are_forgotten_and_what_is_served_counts_on(@TempDir Path directory)
            throws Exception {
        Vertx vertx = Vertx.vertx();
        var address = new GatewaySettings.Address("127.0.0.1", 0);
        GatewayParts.Chance system = GatewayParts.Chance.system();
        try (var unasked = new UpstreamRuntime(URI.create("http://127.0.0.1"), Duration.ofSeconds(1));
                var gateway = new Gateway(
                        GatewaySettings.standard(new Region("eu-west"), address)
                                .with(new GatewaySettings.Operations(address, SharedSecret.of("token"))),
                        new GatewayParts(vertx, unasked, FileFenceStore.open(directory.resolve("fences")),
                                telemetry.and(new TrafficMeters(meters)), telemetry,
                                new GatewayParts.Chance(system.requestIds(), now::get, system.workers()),
                                Optional.empty()));
                HttpClient http = HttpClient.newHttpClient()) {
            gateway.start();
            URI page = URI.create("http://127.0.0.1:" + gateway.operationsPort().orElseThrow() + "/v1/telemetry");
            report(http, page, "idle", 0);
            for (int day = 1; day <= DAYS; day++) {
                now.addAndGet(Duration.ofDays(1).toNanos());
                report(http, page, "busy", day);
            }
        } finally {
            vertx.close().await();
        }

        assertThat(meters.find("althing.gateway.requests").tags("model", "busy", "arm", "canary").counters())
                .extracting(counter -> counter.getId().getTag("version")).containsOnly("v10", "v11", "v12");
        assertThat(meters.get("althing.gateway.requests").tags("model", "busy", "arm", "stable").counter().count())
                .isEqualTo(DAYS);
        assertThat(telemetry.drain(new ModelName("busy"), rollout(1)).canary().requests()).isZero();
        assertThat(telemetry.drain(new ModelName("idle"), rollout(0)).canary().requests()).isOne();
    }

    private static RolloutId rollout(int day) {
        return new RolloutId("01JDEMXAMP" + (1_000_000_000_000_000L + day));
    }

    private static void report(HttpClient http, URI page, String model, int day) throws Exception {
        String body = """
                {"model": "%1$s", "observations": [
                  {"requestId": "a", "version": "first", "arm": "stable", "rollout": "%2$s", "millis": 5},
                  {"requestId": "b", "version": "v%3$s", "arm": "canary", "rollout": "%2$s", "millis": 5}]}"""
                .formatted(model, rollout(day), day);
        assertThat(http.send(HttpRequest.newBuilder(page).header("Authorization", "Bearer token")
                .POST(HttpRequest.BodyPublishers.ofString(body)).build(), HttpResponse.BodyHandlers.ofString())
                .statusCode()).isEqualTo(202);
    }
}
