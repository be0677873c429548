package io.althing.serving.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.values.ModelName;
import io.althing.serving.oip.LabelMatch;
import io.althing.serving.oip.OipReader;
import io.althing.serving.oip.OipWriter;
import io.althing.serving.protocol.Reply;
import io.althing.serving.rest.BusinessValues;
import io.althing.serving.rest.JsonValues;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * {@code POST /feedback} and {@code POST /v1/feedback} with {@code {"model": …, "requestId": … or "unit": …, "label"?: …, "values"?: {"revenue": 12.5}}}; answers 202 with the label's fate,
 * {@code {"status": "joined" | "late" | "duplicate" | "unknown" | "incomparable"}}. The label is a string, a number or a boolean, and is
 * compared with the prediction whichever it is; values are business metrics by name.
 * A batch is {@code {"labels": [...]}} of the same, an array of them, or one after the other as in JSON Lines; it is refused whole if one label is
 * wrong, and answered with how many met which fate.
 */
final class FeedbackPage {
    private static final String BATCH = "labels";
    private static final Set<String> FIELDS = Set.of("model", "requestId", "unit", "label", "values");
    /** pandas makes a column of ids fractions if one is missing. Java writes those from ten million on with an exponent. */
    private static final Pattern FRACTION = Pattern.compile("-?(\\d+\\.0|\\d\\.\\d+E\\d+)");
    /** From here on a double may have lost digits. */
    private static final double INEXACT = 0x1p53;

    private final FeedbackSink sink;
    private final TrafficObserver observer;
    private final UnaryOperator<FeedbackSink.Feedback> addressed;

    /** @param addressed gives feedback the name of the model that got its request */
    FeedbackPage(FeedbackSink sink, TrafficObserver observer, UnaryOperator<FeedbackSink.Feedback> addressed) {
        this.sink = sink;
        this.observer = observer;
        this.addressed = addressed;
    }

    void answer(HttpServerRequest request, byte[] body) {
        try {
            JsonValues values = JsonValues.of(body);
            JsonNode only = values.only();
            if (only.isMissingNode() || only.isArray() || only.has(BATCH)) {
                Reply.json(request, 202, batch(values));
            } else {
                String fate = label(parse(only)).word();
                Reply.json(request, 202, OipWriter.object(out -> out.writeStringField("status", fate)));
            }
        } catch (IOException e) {
            Reply.unreadable(request, OipReader.malformed(e).getMessage());
        } catch (IllegalArgumentException e) {
            Reply.error(request, 400, String.valueOf(e.getMessage()));
        }
    }

    private FeedbackSink.Fate label(FeedbackSink.Feedback sent) {
        FeedbackSink.Feedback taken = addressed.apply(sent);
        FeedbackSink.Fate fate = sink.label(taken);
        Optional<FeedbackSink.Key> meant = fate == FeedbackSink.Fate.UNKNOWN ? meant(sent.key()) : Optional.empty();
        if (meant.isPresent()) {
            taken = addressed.apply(new FeedbackSink.Feedback(sent.model(), meant.get(), sent.label(), sent.values()));
            fate = sink.label(taken);
        }
        observer.feedback(taken.model(), fate);
        return fate;
    }

    /** An id such as {@code 1001.0} that names no request means {@code 1001}. */
    private static Optional<FeedbackSink.Key> meant(FeedbackSink.Key sent) {
        return switch (sent) {
            case FeedbackSink.Key.ByRequest key -> whole(key.requestId()).map(FeedbackSink.Key.ByRequest::new);
            case FeedbackSink.Key.ByUnit key -> whole(key.unit()).map(FeedbackSink.Key.ByUnit::new);
        };
    }

    private static Optional<String> whole(String id) {
        return Optional.of(id).filter(FRACTION.asMatchPredicate()).map(Double::parseDouble)
                .filter(number -> number == Math.rint(number) && Math.abs(number) < INEXACT)
                .map(number -> Long.toString(number.longValue()));
    }

    /** Reads it twice, so that no label counts if one is wrong. */
    private byte[] batch(JsonValues values) throws IOException {
        each(values, label -> {});
        Map<FeedbackSink.Fate, Integer> fates = new EnumMap<>(FeedbackSink.Fate.class);
        each(values, label -> fates.merge(label(label), 1, Integer::sum));
        return OipWriter.object(out -> {
            for (FeedbackSink.Fate fate : FeedbackSink.Fate.values()) {
                out.writeNumberField(fate.word(), fates.getOrDefault(fate, 0));
            }
        });
    }

    private static void each(JsonValues values, Consumer<FeedbackSink.Feedback> take) throws IOException {
        var place = new AtomicInteger();
        Consumer<JsonNode> entry = json -> take.accept(parse(json, place.getAndIncrement()));
        values.each(BATCH, value -> {
            if (!value.has(BATCH) && !value.isArray() && !value.isMissingNode()) {
                entry.accept(value);
            } else if (value.has(BATCH) && (!value.get(BATCH).isArray() || value.size() > 1)) {
                throw new IllegalArgumentException("a batch is {\"labels\": [...]} and nothing else");
            }
        }, entry);
    }

    private static FeedbackSink.Feedback parse(JsonNode json, int place) {
        try {
            return parse(json);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("labels[" + place + "]: " + e.getMessage(), e);
        }
    }

    private static FeedbackSink.Feedback parse(JsonNode json) {
        if (!json.isObject()) {
            throw new IllegalArgumentException("a label must be a JSON object");
        }
        for (Map.Entry<String, JsonNode> field : json.properties()) {
            if (!FIELDS.contains(field.getKey())) {
                throw new IllegalArgumentException("unknown field '" + field.getKey()
                        + "'; feedback has model, requestId or unit, label and values");
            }
            if ((!field.getKey().equals("values") && !field.getValue().isValueNode()) || field.getValue().isNull()) {
                throw new IllegalArgumentException("'" + field.getKey() + "' must be a single value, not "
                        + (field.getValue().isNull() ? "null" : "a list or an object")
                        + "; leave out what is not known, and send one entry of \"labels\" for each request");
            }
        }
        if (!json.hasNonNull("model") || !(json.hasNonNull("label") || json.hasNonNull("values"))
                || json.has("requestId") == json.has("unit")) {
            throw new IllegalArgumentException("feedback needs model, label or values, and one of requestId and unit");
        }
        if (json.has("label") && !LabelMatch.known(json.get("label").asText())) {
            throw new IllegalArgumentException("'label' is '" + json.get("label").asText()
                    + "', which says that it is not known; leave out requests without a label");
        }
        FeedbackSink.Key key = json.has("requestId")
                ? new FeedbackSink.Key.ByRequest(json.get("requestId").asText())
                : new FeedbackSink.Key.ByUnit(json.get("unit").asText());
        return new FeedbackSink.Feedback(new ModelName(json.get("model").asText()), key,
                json.has("label") ? Optional.of(json.get("label").asText()) : Optional.empty(),
                BusinessValues.of(json.path("values")));
    }
}
