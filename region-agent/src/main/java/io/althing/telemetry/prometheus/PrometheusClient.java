package io.althing.telemetry.prometheus;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import io.althing.web.Http;
import java.io.IOException;
import java.io.InputStream;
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
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Puts instant queries to a Prometheus server. Times are milliseconds since the epoch. Any thread. */
final class PrometheusClient {
    /** Proxies commonly refuse a request line above 8 KiB. */
    private static final int LONGEST_GET = 7_000;
    /**
     * {@code or vector(0)} also answers for a failed scrape, as do VictoriaMetrics' {@code or 0} and {@code default 0}. If the zero were taken for a
     * restart, all earlier requests would count again.
     */
    private static final Pattern STAND_IN = Pattern
            .compile("(?i)\\bvector\\s*\\(|\\b(or|default)\\s+(on\\s*\\(\\s*\\)\\s*)?0");

    /** What an agent's usual heap holds beside its other work. A series is about ten tokens, and two more for each label. */
    private static final StreamReadConstraints LARGEST = StreamReadConstraints.builder().maxTokenCount(2_000_000)
            .maxDocumentLength(48L << 20).build();

    private final PrometheusSource.Settings settings;
    private final HttpClient http;
    private final Optional<RequestHeaders> headers;
    private final ObjectMapper mapper = new ObjectMapper(JsonFactory.builder().streamReadConstraints(LARGEST).build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    PrometheusClient(PrometheusSource.Settings settings, HttpClient http, Optional<RequestHeaders> headers) {
        this.settings = settings;
        this.http = http;
        this.headers = headers;
    }

    /** Most labels have the same value in most series. */
    private static final class SharedTexts extends JsonNodeFactory {
        private final Map<String, TextNode> known = new HashMap<>();

        @Override
        public TextNode textNode(String text) {
            return known.computeIfAbsent(text, TextNode::valueOf);
        }
    }

    /** An expression for one arm of a model, and how its answer is read. */
    record Question(String query, Function<JsonNode, Map<JsonNode, Double>> reader, boolean gauge) {
        static Question ofGauge(String expression, Subject subject) {
            return new Question(subject.in(expression), PrometheusAnswer::values, true);
        }

        static Question of(String expression, Subject subject,
                Function<JsonNode, Map<JsonNode, Double>> reader) {
            return new Question(subject.in(expression), reader, false);
        }
    }

    /** @throws UncheckedIOException saying why there is no answer that can be trusted */
    Map<JsonNode, Double> ask(Question question, long time) {
        return read(question, fetch(question.query(), time, question.query()));
    }

    /**
     * Answers the questions, by their names, with one query. Separate queries may reach different replicas, or have a scrape stored between them.
     *
     * @throws UncheckedIOException saying why there is no answer that can be trusted
     */
    Map<String, Map<JsonNode, Double>> ask(SequencedMap<String, Question> questions, long time) {
        // the line break ends a comment
        String query = questions.entrySet().stream().map(part -> "label_replace(" + part.getValue().query() + "\n,\""
                + PrometheusAnswer.PART + "\",\"" + part.getKey() + "\",\"\",\"\")")
                .collect(Collectors.joining(" or "));
        JsonNode answer = fetch(query, time, questions.firstEntry().getValue().query());
        if (answer.hasNonNull("error")) {
            // alone, the faulty expression is named, and the error's position is within it
            questions.values().forEach(question -> ask(question, time));
        }
        Map<String, Map<JsonNode, Double>> all = new TreeMap<>();
        questions.forEach((name, question) -> all.put(name,
                read(question, whole(question, PrometheusAnswer.part(answer, name), time))));
        return all;
    }

    /** Early servers with native histograms, such as 2.42, give a 0 for each that passes {@code label_replace}. Its expression is then asked alone. */
    private JsonNode whole(Question question, JsonNode part, long time) {
        try {
            if (part.at("/data/result/0/value/1").asText().equals("0") && !part.at("/data/result/0/metric").has("le")) {
                var _ = question.reader().apply(part);
            }
        } catch (PrometheusAnswer.NoBuckets e) {
            return fetch(question.query(), time, question.query());
        } catch (IllegalArgumentException e) {
            throw failure(question.query(), String.valueOf(e.getMessage()));
        }
        return part;
    }

    private Map<JsonNode, Double> read(Question question, JsonNode answer) {
        try {
            Map<JsonNode, Double> counters = new HashMap<>(question.reader().apply(answer));
            if (!question.gauge() && STAND_IN.matcher(question.query()).find()) {
                counters.entrySet().removeIf(series -> series.getKey().isEmpty() && series.getValue() == 0);
            }
            return counters;
        } catch (IllegalArgumentException e) {
            throw failure(question.query(), String.valueOf(e.getMessage()));
        }
    }

    private HttpRequest request(String query, long time) {
        String address = settings.server().toString().replaceAll("/+$", "") + "/api/v1/query";
        String form = "query=" + encode(query) + "&time=" + BigDecimal.valueOf(time, 3);
        HttpRequest.Builder request = form.length() <= LONGEST_GET
                ? HttpRequest.newBuilder(URI.create(address + "?" + form))
                : HttpRequest.newBuilder(URI.create(address)).POST(HttpRequest.BodyPublishers.ofString(form))
                        .header("Content-Type", "application/x-www-form-urlencoded");
        headers.ifPresent(own -> own.now().forEach(header -> request.header(header.name(), header.value())));
        return request.timeout(settings.timeout()).build();
    }

    /** @param named what a failure calls the query */
    private JsonNode fetch(String query, long time, String named) {
        try {
            return json(Http.send(http, request(query, time), HttpResponse.BodyHandlers.ofInputStream()), named);
        } catch (IllegalArgumentException e) {
            throw failure(named, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Prometheus at " + settings.server() + " did not answer `" + named + "`: "
                            + (e.getMessage() == null ? "nothing listens there" : e.getMessage()),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure(named, "interrupted");
        }
    }

    private JsonNode json(HttpResponse<InputStream> response, String query) throws IOException {
        try (InputStream body = response.body()) {
            if (response.statusCode() == 401 || response.statusCode() == 403) {
                throw failure(query, "it answered " + response.statusCode() + " and wants "
                        + (headers.isPresent() ? "other credentials" : "credentials")
                        + "; field prometheus.headers names the file with them");
            }
            JsonNode answer = mapper.reader().with(new SharedTexts()).readTree(body);
            if (!answer.has("data") && !answer.hasNonNull("error")) {
                throw failure(query, "it answered " + response.statusCode()
                        + " without a result; check the server and any proxy before it");
            }
            return answer;
        } catch (StreamConstraintsException e) {
            throw failure(query, "the answers to the expressions have too many series; name more labels after"
                    + " `sum without`, or select fewer series");
        } catch (JsonProcessingException e) {
            throw failure(query, "it answered " + response.statusCode() + " without JSON; "
                    + (response.statusCode() == 429 || response.statusCode() >= 500
                            ? "the server may be starting, down or over a limit"
                            : "check that the address is a Prometheus server's"));
        } catch (IOException e) {
            // the stream's own message is "closed"
            throw e.getCause() instanceof IOException cause ? cause : e;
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
