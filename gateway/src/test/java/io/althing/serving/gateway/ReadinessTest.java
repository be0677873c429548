package io.althing.serving.gateway;

import static io.althing.serving.route.TrafficRouterContract.DIGITS;
import static io.althing.serving.route.TrafficRouterContract.V1;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.ModelName;
import io.althing.serving.route.FenceStore;
import io.althing.serving.route.MemoryFences;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.runtime.FakeModels;
import io.althing.serving.runtime.ModelRuntimeContract;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway that served two models has restarted, and has loaded one of them. */
class ReadinessTest {
    private static final ModelName LETTERS = new ModelName("letters");
    private static final ModelName WORDS = new ModelName("words");

    @TempDir
    Path directory = Path.of("");
    private final AtomicLong now = new AtomicLong();
    private final Vertx vertx = Vertx.vertx();
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Gateway gateway = restarted();
    private int port;

    private Gateway restarted() {
        var fences = new MemoryFences();
        try {
            for (ModelName model : List.of(DIGITS, LETTERS)) {
                ((FenceStore) fences).remember(new FenceStore.Fence(model, 1, Optional.of(V1)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var system = GatewayParts.Chance.system();
        return new Gateway(Gateways.settings(Duration.ofSeconds(1)),
                new GatewayParts(vertx, new FakeModels(), fences, TrafficObserver.none(), FeedbackSink.none(),
                        new GatewayParts.Chance(system.requestIds(), now::get, system.workers()), Optional.empty()));
    }

    @BeforeEach
    void start() throws Exception {
        port = gateway.start();
        serve(DIGITS);
    }

    @AfterEach
    void stop() {
        http.close();
        gateway.close();
        vertx.close().await();
    }

    private void serve(ModelName model) throws Exception {
        gateway.install(model, V1,
                ModelRuntimeContract.fixture(Files.createDirectory(directory.resolve(model.value()))));
        gateway.apply(new RouteTarget(model, 1, Optional.of(V1), Optional.empty()));
    }

    private int status(String path) throws Exception {
        return status("GET", path);
    }

    private int status(String method, String path) throws Exception {
        return http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .method(method, HttpRequest.BodyPublishers.noBody()).build(),
                HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    @Test
    void a_load_balancer_that_asks_by_options_waits_too() throws Exception {
        assertThat(status("OPTIONS", "/v2/health/ready")).isEqualTo(503);
        assertThat(status("OPTIONS", "/v2/models/letters/ready")).isEqualTo(404);
        serve(LETTERS);
        assertThat(status("OPTIONS", "/v2/health/ready")).isEqualTo(204);
        assertThat(status("OPTIONS", "/v2/models/letters/ready")).isEqualTo(204);
    }

    @Test
    void it_is_ready_when_the_other_is_served_too() throws Exception {
        assertThat(status("/v2/health/ready")).isEqualTo(503);
        serve(LETTERS);
        assertThat(status("/v2/health/ready")).isEqualTo(200);
    }

    @Test
    void it_does_not_wait_for_a_model_that_was_withdrawn() throws Exception {
        gateway.apply(new RouteTarget(LETTERS, 2, Optional.empty(), Optional.empty()));
        assertThat(status("/v2/health/ready")).isEqualTo(200);
    }

    @Test
    void it_does_not_wait_for_a_model_that_a_restore_has_lost() throws Exception {
        gateway.awaitOnly(Set.of(DIGITS, LETTERS));
        assertThat(status("/v2/health/ready")).isEqualTo(503);
        gateway.awaitOnly(Set.of(DIGITS));
        assertThat(status("/v2/health/ready")).isEqualTo(200);
        assertThat(status("/v2/models/letters")).isEqualTo(404);
    }

    @Test
    void a_model_that_does_not_load_keeps_callers_away_for_five_minutes_only() throws Exception {
        now.set(Duration.ofMinutes(5).toNanos() + 1);
        assertThat(status("/v2/health/ready")).isEqualTo(200);
    }

    @Test
    void the_time_in_which_its_node_did_not_answer_is_not_taken_from_the_five_minutes() throws Exception {
        gateway.close();
        try (Gateway late = restarted()) {
            port = late.start();
            now.set(Duration.ofMinutes(6).toNanos());
            late.install(DIGITS, V1, ModelRuntimeContract.fixture(directory));
            late.apply(new RouteTarget(DIGITS, 1, Optional.of(V1), Optional.empty()));
            assertThat(status("/v2/health/ready")).isEqualTo(503);
            now.set(Duration.ofMinutes(11).toNanos() + 1);
            late.apply(new RouteTarget(DIGITS, 2, Optional.of(V1), Optional.empty()));
            assertThat(status("/v2/health/ready")).isEqualTo(200);
        }
    }

    @Test
    void it_waits_for_a_model_of_the_region_that_it_has_never_served() throws Exception {
        gateway.expect(Set.of(DIGITS, LETTERS, WORDS));
        serve(LETTERS);
        assertThat(status("/v2/health/ready")).isEqualTo(503);
        assertThat(status("/v2/models/words")).isEqualTo(503);
        serve(WORDS);
        assertThat(status("/v2/health/ready")).isEqualTo(200);
    }

    @Test
    void it_does_not_wait_for_a_model_that_the_region_stops_meanwhile() throws Exception {
        gateway.expect(Set.of(DIGITS, LETTERS, WORDS));
        serve(LETTERS);
        gateway.expect(Set.of(DIGITS, LETTERS));
        assertThat(status("/v2/health/ready")).isEqualTo(200);
        assertThat(status("/v2/models/words")).isEqualTo(404);
    }

    @Test
    void it_stays_ready_when_the_region_gets_one_more_model() throws Exception {
        serve(LETTERS);
        gateway.expect(Set.of(DIGITS, LETTERS, WORDS));
        assertThat(status("/v2/health/ready")).isEqualTo(200);
    }

    @Test
    void metadata_of_the_other_are_to_be_asked_for_again() throws Exception {
        assertThat(status("/v2/models/letters")).isEqualTo(503);
        assertThat(status("/v2/models/unknown")).isEqualTo(404);
    }
}
