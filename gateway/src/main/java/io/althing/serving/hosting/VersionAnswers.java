package io.althing.serving.hosting;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.AnswerRoom;
import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.InferenceException.Fault;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.OipMessage;
import io.althing.serving.oip.OipRequest;
import io.althing.serving.oip.OipSketch;
import io.althing.serving.oip.OipWriter;
import io.althing.serving.oip.OutputCheck;
import io.althing.serving.oip.Prediction;
import io.althing.serving.oip.RequestFit;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.oip.Tensor;
import io.althing.serving.protocol.Headers;
import io.althing.serving.runtime.UpstreamRelay;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks what a version has computed, and makes the caller's answer of it. */
record VersionAnswers(ModelName model, VersionId version, ModelSchema schema, OutputCheck check) {
    private static final Logger LOG = LoggerFactory.getLogger(VersionAnswers.class);

    /** A way to an answer. */
    interface Way {
        Outcome go() throws InferenceException;
    }

    /** Where the way leads, whatever it throws. */
    Outcome of(Way way) {
        try {
            return way.go();
        } catch (InferenceException e) {
            return failure(e);
        } catch (RuntimeException | Error e) {
            return unexpected(e);
        }
    }

    static Outcome failure(InferenceException e) {
        return switch (e.fault()) {
            case REQUEST -> new Outcome.Rejected(e.getMessage());
            case MODEL -> new Outcome.Failed(500, e.getMessage());
            case LATE -> new Outcome.Failed(Outcome.LATE, e.getMessage());
            case UPSTREAM -> new Outcome.Failed(502, e.getMessage());
            case AWAY -> new Outcome.Away(e.getMessage());
            case BUSY -> new Outcome.Busy(e.getMessage());
        };
    }

    /** The request could not be read. */
    static Outcome unread(InferenceException e) {
        return e.fault() == Fault.BUSY ? new Outcome.Busy(e.getMessage()) : new Outcome.Malformed(e.getMessage());
    }

    Outcome unexpected(Throwable e) {
        LOG.error("version {} of model {} failed unexpectedly; see the cause", version, model, e);
        return new Outcome.Failed(500, "the model failed");
    }

    Outcome checked(OipRequest request, List<Tensor> outputs, AnswerRoom own) throws InferenceException {
        InferRequest question = request.question();
        check.require(question, outputs);
        try {
            return new Outcome.Answer(OipWriter.response(model, version, request, outputs, own),
                    Prediction.of(question.inputs(), outputs, schema),
                    sight(question, outputs));
        } catch (IOException e) {
            throw new InferenceException(e instanceof AnswerRoom.Full ? Fault.BUSY : Fault.MODEL,
                    String.valueOf(e.getMessage()), e);
        }
    }

    Outcome relayed(UpstreamRelay.Answer answer, InferRequest question) throws InferenceException {
        check.require(question, answer.outputs());
        return new Outcome.Answer(answer.message(), Prediction.of(question.inputs(), answer.outputs(), schema),
                sight(question, answer.outputs()));
    }

    private Optional<RequestMetrics.Sight> sight(InferRequest question, List<Tensor> outputs) {
        return RequestMetrics.Sight.of(RequestMetrics.sight(question.inputs(), outputs, schema),
                Prediction.sample(Prediction.shapes(question.inputs()), outputs, schema));
    }

    /** For a request of which this gateway understands the outline only. */
    Outcome relayed(UpstreamRelay.Answer answer, OipSketch question) throws InferenceException {
        question.require(check, answer.outputs());
        return new Outcome.Answer(answer.message(), question.prediction(answer.outputs(), schema),
                RequestMetrics.Sight.of(Optional.empty(),
                        Prediction.sample(question.shapes(), answer.outputs(), schema)));
    }

    /** Tells the caller what the version has ignored. */
    Outcome to(RequestFit.Fitted request, Outcome outcome) {
        if (request.ignored().isEmpty() || !(outcome instanceof Outcome.Answer given)) {
            return outcome;
        }
        Outcome.Answer answer = request.wantsNothing() ? emptied(given, request.id()) : given;
        OipMessage message = answer.message();
        var headers = new HashMap<>(message.headers());
        headers.put(Headers.IGNORED.toString(), List.of(request.ignored().stream()
                .map(name -> URLEncoder.encode(name, StandardCharsets.UTF_8)).collect(Collectors.joining(","))));
        return new Outcome.Answer(new OipMessage(message.bytes(), message.jsonLength(), headers, message.query()),
                answer.prediction(), answer.sight());
    }

    /** The version that has the wanted outputs gives no prediction and no score with them, so this one must not either. */
    private Outcome.Answer emptied(Outcome.Answer answer, Optional<String> id) {
        var request = new OipRequest(new InferRequest(id, List.of(), List.of()), false, Map.of());
        try (AnswerRoom room = AnswerRoom.alone()) {
            return new Outcome.Answer(OipWriter.response(model, version, request, List.of(), room), Optional.empty(),
                    answer.sight().map(seen -> new RequestMetrics.Sight(seen.input(), seen.sentAs(), seen.features(),
                            OptionalDouble.empty())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
