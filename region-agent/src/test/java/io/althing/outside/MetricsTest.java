package io.althing.outside;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.telemetry.StubPrometheus;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindow.LatencyCount;
import io.althing.telemetry.prometheus.PrometheusSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.time.InstantSource;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Gives the answers in {@code outside/metrics} to the agent's reader, over HTTP. */
class MetricsTest {
    private static final ModelName DIGITS = new ModelName("digits");
    private static final RolloutId ROLLOUT = new RolloutId("01JDEMXAMP0000000000000000");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http = HttpClient.newHttpClient();
    private final StubPrometheus server = new StubPrometheus(() -> this::answer);
    private volatile JsonNode check = JSON.nullNode();

    @AfterEach
    void stop() {
        server.close();
        http.close();
    }

    private JsonNode answer(String query) {
        String kind = query.contains("_errors_") ? "errors" : query.contains("_latency_") ? "latency" : "requests";
        return query.contains("canary") ? StubPrometheus.vector("") : check.path(kind);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvFileSource(resources = "/outside/metrics/index.csv", numLinesToSkip = 1)
    void only_what_is_certainly_new_is_counted_and_what_cannot_be_trusted_is_no_data(String file, String outcome)
            throws IOException {
        var source = new PrometheusSource(
                PrometheusSource.Settings.ofGateway(server.address()),
                http, InstantSource.system());
        var seen = new StringBuilder();
        for (JsonNode each : checks(file)) {
            check = each;
            try {
                seen.append(words(source.drain(DIGITS, ROLLOUT).stable())).append(' ');
            } catch (UncheckedIOException e) {
                seen.append(e.getMessage());
            }
        }
        assertThat(seen.toString()).contains(outcome);
    }

    /** Requests, errors and latencies counted, as {@code 900/18/900}. */
    private static String words(ArmWindow window) {
        return window.requests() + "/" + window.errors() + "/"
                + window.latencies().stream().mapToLong(LatencyCount::count).sum();
    }

    private static JsonNode checks(String file) throws IOException {
        try (InputStream in = Objects
                .requireNonNull(MetricsTest.class.getResourceAsStream("/outside/metrics/" + file), file)) {
            return JSON.readTree(in).path("checks");
        }
    }
}
