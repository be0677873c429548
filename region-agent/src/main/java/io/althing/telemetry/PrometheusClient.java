package io.althing.telemetry;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.althing.registry.ModelName;
import io.althing.web.Http;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Puts instant queries to a Prometheus server. Times are milliseconds since the epoch. Any thread. */
final class PrometheusClient {
    private final PrometheusSource.Settings settings;
    private final HttpClient http;
    private final Optional<RequestHeaders> headers;
    private final ObjectMapper mapper = new ObjectMapper();

    PrometheusClient(PrometheusSource.Settings settings, HttpClient http, Optional<RequestHeaders> headers) {
        this.settings = settings;
        this.http = http;
        this.headers = headers;
    }

    /** @throws UncheckedIOException saying why there is no answer that can be trusted */
    Map<JsonNode, Double> ask(String expression, ModelName model, String arm, long time) {
        return ask(expression, model, arm, time, PrometheusAnswer::counters);
    }

    Map<JsonNode, Double> ask(String expression, ModelName model, String arm, long time,
            Function<JsonNode, Map<JsonNode, Double>> reader) {
        String query = expression.replace("$model", model.value()).replace("$arm", arm);
        String base = settings.server().toString().replaceAll("/+$", "");
        URI uri = URI.create(base + "/api/v1/query?query=" + encode(query) + "&time=" + BigDecimal.valueOf(time, 3));
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(uri).timeout(settings.timeout());
            headers.ifPresent(own -> own.now().forEach(header -> request.header(header.name(), header.value())));
            return new HashMap<>(reader.apply(fetch(request.build(), query)));
        } catch (IllegalArgumentException e) {
            throw failure(query, String.valueOf(e.getMessage()));
        }
    }

    private JsonNode fetch(HttpRequest request, String query) {
        try {
            HttpResponse<String> response = Http.send(http, request, HttpResponse.BodyHandlers.ofString());
            return json(response, query);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Prometheus at " + settings.server() + " did not answer `" + query + "`: "
                            + (e.getMessage() == null ? "nothing listens there" : e.getMessage()),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure(query, "interrupted");
        }
    }

    private JsonNode json(HttpResponse<String> response, String query) {
        if (response.statusCode() == 401 || response.statusCode() == 403) {
            throw failure(query, "it answered " + response.statusCode() + " and wants "
                    + (headers.isPresent() ? "other credentials" : "credentials")
                    + "; field prometheus.headers names the file with them");
        }
        try {
            JsonNode answer = mapper.readTree(response.body());
            if (!answer.has("data") && !answer.hasNonNull("error")) {
                throw failure(query, "it answered " + response.statusCode()
                        + " without a result; check the server and any proxy before it");
            }
            return answer;
        } catch (JsonProcessingException e) {
            throw failure(query, "it answered " + response.statusCode() + " without JSON; "
                    + (response.statusCode() == 429 || response.statusCode() >= 500
                            ? "the server may be starting, down or over a limit"
                            : "check that the address is a Prometheus server's"));
        }
    }

    private UncheckedIOException failure(String query, String why) {
        String message = "Prometheus at " + settings.server() + " could not answer `" + query + "`: " + why;
        return new UncheckedIOException(message, new IOException(message));
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
