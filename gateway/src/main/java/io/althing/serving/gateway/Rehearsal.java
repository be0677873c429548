package io.althing.serving.gateway;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.files.EditedText;
import io.althing.serving.oip.AnswerRoom;
import io.althing.serving.oip.BodyRoom;
import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.LabelMatch;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.OipMessage;
import io.althing.serving.oip.OipReader;
import io.althing.serving.oip.OipSketch;
import io.althing.serving.oip.OutputCheck;
import io.althing.serving.oip.Prediction;
import io.althing.serving.oip.RequestFit;
import io.althing.serving.oip.Tensor;
import io.althing.serving.oip.TensorRoom;
import io.althing.serving.runtime.BusyServer;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.UpstreamRelay;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a version answered recorded requests. The recording has one JSON object a line: a request of the Open Inference Protocol, and beside
 * its {@code inputs} a {@code label} where the right answer is known. {@code null}, {@code NaN} and an empty text say that it is not.
 *
 * @param labelled requests with a label, but for those whose answer cannot be compared with it, which are {@code incomparable}; one without an
 *        answer was not answered rightly
 * @param right those answered as labelled
 * @param micros how long each answer and each slow failure took, ascending
 */
public record Rehearsal(long requests, long errors, long labelled, long right, long incomparable,
        List<Long> micros) {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS).disable(JsonWriteFeature.WRITE_NAN_AS_STRINGS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();
    private static final String LABEL = "label";
    private static final long SECOND_MICROS = 1_000_000;

    public Rehearsal {
        micros = List.copyOf(micros);
    }

    public static Rehearsal of(LoadedModel model, Path recording, Duration patience) throws IOException {
        return of(model, new RequestFit(model.schema(), ModelSchema.UNKNOWN), recording, patience);
    }

    static Rehearsal of(LoadedModel model, RequestFit fit, Path recording, Duration patience) throws IOException {
        long labelled = 0;
        long right = 0;
        long incomparable = 0;
        List<Long> answers = new ArrayList<>();
        List<Long> failures = new ArrayList<>();
        try (BufferedReader lines = EditedText.reader(recording)) {
            int number = 0;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                number++;
                if (line.isBlank()) {
                    continue;
                }
                ObjectNode recorded = recorded(line, number);
                Optional<String> label = label(Optional.ofNullable(recorded.remove(LABEL)), number);
                Asked asked = ask(model, fitted(fit, recorded, number), number, patience);
                Optional<Optional<String>> answer = asked.answer();
                (answer.isPresent() ? answers : failures).add(asked.nanos() / 1_000);
                Optional<LabelMatch> match = label.map(known -> answer
                        .map(predicted -> predicted.map(p -> LabelMatch.of(p, known)).orElse(LabelMatch.INCOMPARABLE))
                        .orElse(LabelMatch.WRONG));
                labelled += match.filter(m -> m != LabelMatch.INCOMPARABLE).isPresent() ? 1 : 0;
                right += match.filter(m -> m == LabelMatch.RIGHT).isPresent() ? 1 : 0;
                incomparable += match.filter(m -> m == LabelMatch.INCOMPARABLE).isPresent() ? 1 : 0;
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("the recorded requests are not UTF-8 text; save them in UTF-8", e);
        }
        return new Rehearsal(answers.size() + failures.size(), failures.size(), labelled, right, incomparable,
                latencies(answers, failures));
    }

    /** As in a step, a failure that comes sooner than the usual answer is no latency: it would make the version look fast. */
    static List<Long> latencies(List<Long> answers, List<Long> failures) {
        double usual = answers.stream().mapToLong(micros -> Math.min(micros, SECOND_MICROS)).average()
                .orElse(SECOND_MICROS);
        return Stream.concat(answers.stream(), failures.stream().filter(micros -> micros >= usual)).sorted().toList();
    }

    private static ObjectNode recorded(String line, int number) {
        try {
            if (JSON.readTree(line) instanceof ObjectNode request && request.has("inputs")) {
                return request;
            }
        } catch (JsonProcessingException e) {
            throw faulty(number, "is no JSON: " + e.getOriginalMessage(), e);
        }
        throw faulty(number, "has no inputs; write one request of the Open Inference Protocol a line, with its label"
                + " beside the inputs", null);
    }

    private static ObjectNode fitted(RequestFit fit, ObjectNode recorded, int number) throws IOException {
        try (var room = new TensorRoom(BodyRoom.ofThisProcess(), 1)) {
            OipMessage message = OipMessage.json(JSON.writeValueAsBytes(recorded));
            OipMessage fitted = fit.apply(message, room).message();
            return fitted.equals(message) ? recorded : (ObjectNode) JSON.readTree(fitted.bytes());
        } catch (InferenceException e) {
            throw faulty(number, "cannot be asked: " + e.getMessage(), e);
        }
    }

    /** The right answer, if the line tells it. */
    private static Optional<String> label(Optional<JsonNode> given, int number) {
        if (given.filter(JsonNode::isContainerNode).isPresent()) {
            throw faulty(number, "has a list or an object as its label; write a single value", null);
        }
        return given.filter(label -> !label.isNull()).map(JsonNode::asText).filter(LabelMatch::known);
    }

    private record Asked(Optional<Optional<String>> answer, long nanos) {}

    /** NaN is not JSON, and MLServer refuses it. Triton reads it, and refuses {@code null}. */
    private static Asked ask(LoadedModel model, ObjectNode recorded, int number, Duration patience)
            throws IOException {
        ObjectNode plain = recorded.deepCopy();
        nullForNaN(plain);
        Asked first = timed(model, question(model, plain, number, patience));
        boolean refused = first.answer().isEmpty() && first.nanos() < patience.toNanos();
        return refused && model instanceof UpstreamRelay && !plain.equals(recorded)
                ? timed(model, question(model, recorded, number, patience))
                : first;
    }

    /**
     * Has no answer if callers would get none.
     *
     * @throws IOException if what runs the model has no time for it or restarts, which says nothing of the version
     */
    private static Asked timed(LoadedModel model, Question question) throws IOException {
        var busy = new BusyServer(model);
        while (true) {
            long begin = System.nanoTime();
            var waited = new AtomicLong();
            try {
                Optional<String> prediction = question.ask(waited::set);
                return new Asked(Optional.of(prediction), System.nanoTime() - begin - waited.get());
            } catch (InferenceException e) {
                if (e.fault() != InferenceException.Fault.AWAY && e.fault() != InferenceException.Fault.BUSY) {
                    if (model.restarting()) {
                        throw new IOException(e.getMessage(), e);
                    }
                    return new Asked(Optional.empty(), System.nanoTime() - begin - waited.get());
                }
                if (!busy.waitedAfter(e)) {
                    throw new IOException(e.getMessage(), e);
                }
            }
        }
    }

    /** A request that is read and not asked yet. */
    private interface Question {
        /** The prediction, if the answer holds one; tells how long it waited for the version to be loaded. */
        Optional<String> ask(LongConsumer waited) throws InferenceException;
    }

    /** Another server gets the request as a caller's would reach it, with its parameters. */
    private static Question question(LoadedModel model, ObjectNode recorded, int number, Duration patience)
            throws JsonProcessingException {
        OipMessage message = OipMessage.json(JSON.writeValueAsBytes(recorded));
        var check = new OutputCheck(model.schema(), model.blame());
        try {
            InferRequest request = OipReader.request(message).question();
            return waited -> {
                List<Tensor> outputs = model instanceof UpstreamRelay relay
                        ? relay.relay(message, patience, AnswerRoom.alone()).outputs()
                        : model.infer(request, patience, waited);
                check.require(request, outputs);
                return Prediction.of(request.inputs(), outputs, model.schema());
            };
        } catch (InferenceException e) {
            Optional<OipSketch> sketch = OipSketch.of(message, id -> {});
            if (sketch.isEmpty() || !(model instanceof UpstreamRelay relay)) {
                throw faulty(number, "cannot be asked: " + e.getMessage(), e);
            }
            return _ -> {
                List<Tensor> outputs = relay.relay(message, patience, AnswerRoom.alone()).outputs();
                sketch.get().require(check, outputs);
                return sketch.get().prediction(outputs, model.schema());
            };
        }
    }

    private static void nullForNaN(JsonNode json) {
        json.forEach(Rehearsal::nullForNaN);
        if (json instanceof ArrayNode values) {
            for (int i = 0; i < values.size(); i++) {
                if (values.get(i).isDouble() && Double.isNaN(values.get(i).doubleValue())) {
                    values.setNull(i);
                }
            }
        }
    }

    private static IllegalArgumentException faulty(int number, String what, @Nullable Exception cause) {
        return new IllegalArgumentException("line " + number + " of the recorded requests " + what, cause);
    }

    /** The figure of a metric as a policy names it: a share from 0 to 1, or milliseconds; empty if nothing tells it. */
    public Optional<Double> figure(String metric) {
        if (metric.equals("accuracy")) {
            return labelled == 0 || LabelMatch.odd(incomparable, labelled)
                    ? Optional.empty()
                    : Optional.of(right / (double) labelled);
        }
        if (requests == 0) {
            return Optional.empty();
        }
        if (metric.equals("error_rate")) {
            return Optional.of(errors / (double) requests);
        }
        if (micros.isEmpty()) {
            return Optional.empty();
        }
        double quantile = Integer.parseInt(metric.substring(metric.indexOf("_p") + 2)) / 100.0;
        int place = (int) Math.min(micros.size() - 1.0, Math.ceil(quantile * micros.size()) - (quantile > 0 ? 1 : 0));
        return Optional.of(micros.get(place) / 1_000.0);
    }
}
