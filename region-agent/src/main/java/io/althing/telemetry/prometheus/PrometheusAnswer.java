package io.althing.telemetry.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.telemetry.meter.TrafficMeters;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the answer to an instant query: the value of each series by its labels, without the metric's name, which some functions drop. Edges
 * of buckets are written in one way, for {@code 1} became {@code 1.0} with Prometheus 3. What cannot be trusted is refused as a whole.
 */
final class PrometheusAnswer {
    /** What Prometheus calls a series' own label {@code version} where the target has one, too. */
    static final String EXPORTED_VERSION = "exported_version";

    /** The label that says which of a query's expressions a series answers. */
    static final String PART = "althing_part";

    private static final List<String> NUMBERS = List.of("le", "quantile");
    private static final Pattern DECIMAL = Pattern.compile("[0-9.]+([eE][+-]?[0-9]{1,3})?");

    private PrometheusAnswer() {}

    /** The answer as if only the expression of this name had been asked. It shares its series with the whole answer. */
    static JsonNode part(JsonNode answer, String name) {
        if (!(answer instanceof ObjectNode whole && whole.path("data") instanceof ObjectNode data)) {
            return answer;
        }
        ObjectNode part = whole.objectNode().setAll(whole);
        ArrayNode own = part.putObject("data").<ObjectNode>setAll(data).putArray("result");
        data.path("result").valueStream().filter(series -> series.path("metric").path(PART).asText().equals(name))
                .forEach(own::add);
        return part;
    }

    /** @throws IllegalArgumentException saying why the answer is no set of whole counters */
    static Map<JsonNode, Double> counters(JsonNode answer) {
        return read(answer, (series, into) -> into.accept(unnamed(series.path("metric")), value(series)));
    }

    /** The values that are finite numbers; a quotient of two rates is none in a lull. */
    static Map<JsonNode, Double> values(JsonNode answer) {
        return read(answer, (series, into) -> {
            double value = number(series.path("value").path(1).asText(""));
            if (Double.isFinite(value)) {
                into.accept(unnamed(series.path("metric")), value);
            }
        });
    }

    /** @param samples gives the labels and values that a series of the answer stands for */
    private static Map<JsonNode, Double> read(JsonNode answer,
            BiConsumer<JsonNode, BiConsumer<JsonNode, Double>> samples) {
        if (answer.hasNonNull("error")) {
            throw new IllegalArgumentException(answer.get("error").asText());
        }
        for (JsonNode warning : answer.path("warnings")) {
            if (!warning.asText().startsWith("PromQL info")) {
                throw new IllegalArgumentException("the answer may not be whole: " + warning.asText());
            }
        }
        if (answer.path("isPartial").asBoolean()) {
            throw new IllegalArgumentException("the answer is not whole (isPartial): some of its storage is away");
        }
        JsonNode data = answer.path("data");
        if (!"vector".equals(data.path("resultType").asText())) {
            throw new IllegalArgumentException("the answer is not an instant vector but "
                    + data.path("resultType").asText("something else") + "; write an expression without a range");
        }
        Map<JsonNode, Double> raw = new HashMap<>();
        for (JsonNode series : data.path("result")) {
            JsonNode metric = series.path("metric");
            if (!metric.path("__name__").asText().endsWith("_created")) {
                samples.accept(series, (labels, value) -> raw.merge(labels, value, Double::sum));
            }
        }
        raw.keySet().removeIf(ofOtherJob(raw.keySet()));
        Map<JsonNode, Double> values = new HashMap<>();
        raw.forEach((labels, value) -> values.merge(plain(labels), value, Math::max));
        return values;
    }

    /**
     * Tells the series of these series' agents that are not of the agent's first job among them. An agent that several jobs scrape would have each request count
     * several times. Other services may share the label {@code instance}.
     */
    static Predicate<JsonNode> ofOtherJob(Set<JsonNode> series) {
        Predicate<JsonNode> ofAgent = labels -> labels.has(TrafficMeters.REGION) && labels.has("instance");
        Map<List<JsonNode>, String> first = series.stream().filter(ofAgent).collect(Collectors
                .toMap(PrometheusAnswer::agent, PrometheusAnswer::job, BinaryOperator.minBy(String::compareTo)));
        return labels -> !job(labels).equals(first.getOrDefault(agent(labels), job(labels)));
    }

    private static List<JsonNode> agent(JsonNode labels) {
        return List.of(labels.path(TrafficMeters.REGION), labels.path("instance"));
    }

    private static String job(JsonNode labels) {
        return labels.path("job").asText();
    }

    /** The cumulative buckets of classic or native histograms. */
    static Map<JsonNode, Double> buckets(JsonNode answer) {
        return read(answer, (series, into) -> {
            JsonNode labels = unnamed(series.path("metric"));
            if (series.has("histogram") && labels instanceof ObjectNode own) {
                NativeHistograms.classic(own, series.path("histogram").path(1), into);
            } else if (Double.isNaN(number(labels.path("le").asText()))) {
                throw new NoBuckets();
            } else {
                into.accept(labels, value(series));
            }
        });
    }

    /** As {@link #buckets}, of edges in milliseconds. */
    static Map<JsonNode, Double> bucketsOfMillis(JsonNode answer) {
        return buckets(answer).entrySet().stream().collect(Collectors.toMap(bucket -> bucket.getKey()
                .<ObjectNode>deepCopy().put("le", Double.toString(number(bucket.getKey().path("le").asText()) / 1_000)),
                Map.Entry::getValue, Math::max));
    }

    /** A series is neither a bucket nor a native histogram. */
    static final class NoBuckets extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        NoBuckets() {
            super("a series has no label le with a number; ask for the buckets of a histogram, and keep le where they"
                    + " are summed, as in `sum without (code) (…_bucket)`");
        }
    }

    /** A number as Prometheus writes it; NaN if it is none. */
    static double number(String text) {
        try {
            return Double.parseDouble(text.replace("Inf", "Infinity"));
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }

    private static double value(JsonNode series) {
        if (series.has("histogram")) {
            throw new IllegalArgumentException("the answer has native histograms; count them by histogram_count(…)");
        }
        String text = series.path("value").path(1).asText("");
        double value = number(text);
        if (!(value >= 0 && value < Double.POSITIVE_INFINITY)) {
            throw new IllegalArgumentException(
                    "a series stands at " + text + "; ask for counters, which begin at 0 and rise");
        }
        return value;
    }

    private static JsonNode unnamed(JsonNode metric) {
        return metric instanceof ObjectNode labels ? labels.deepCopy().without(List.of("__name__", PART)) : metric;
    }

    private static JsonNode plain(JsonNode labels) {
        ObjectNode plain = labels.deepCopy();
        if (plain.has(TrafficMeters.REGION) && plain.has(EXPORTED_VERSION)) {
            plain.set(SinceRollback.VERSION, plain.get(EXPORTED_VERSION));
        }
        for (String label : NUMBERS) {
            String text = plain.path(label).asText("");
            if (DECIMAL.matcher(text).matches()) {
                plain.put(label, new BigDecimal(text).stripTrailingZeros().toPlainString());
            }
        }
        return plain;
    }
}
