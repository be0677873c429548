package io.althing.serving.openai;

import io.althing.registry.policy.MetricNames;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.InferenceException.Fault;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.protocol.Answer;
import io.althing.serving.protocol.Exchange;
import io.althing.serving.protocol.Inbound;
import io.althing.serving.protocol.Outbound;
import io.althing.serving.upstream.ForwardedHeaders;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Consumer;

/** One request to one version's server. On the request's event loop. */
final class OpenAiExchange implements Exchange {
    /** The last event of the Responses API repeats the whole answer and the request's instructions and tools. */
    private static final int LONGEST_EVENT = 4 << 20;
    private static final Set<Integer> LACKING = Set.of(404, 405, 501);

    private final ApiRequest request;
    private final OpenAiModel model;
    private final Consumer<String> named;
    private final boolean wantsJson;
    private final AnswerScan scan;
    private final AnswerStream stream;
    /** Until it is sent: a stream may last for minutes, and needs no second copy of its request. */
    private Optional<Outbound> outbound;
    private boolean streamed;
    private long sentAt;

    /** @param named is told the answer's id before the caller has it */
    OpenAiExchange(ApiRequest request, Map<String, List<String>> headers, OpenAiModel model, Consumer<String> named)
            throws InvalidRequest {
        this.request = request;
        this.model = model;
        this.named = named;
        this.outbound = Optional
                .of(Outbound.post(request.operation.path, headers, Rewriter.rewrite(request, model.preset())));
        this.wantsJson = model.preset().wantsJson(request);
        this.scan = new AnswerScan(request.operation, wantsJson || model.transcript().isPresent());
        this.stream = new AnswerStream(request.operation, scan, request.lacksUsage(), LONGEST_EVENT);
    }

    @Override
    public Outbound request() {
        sentAt = System.nanoTime();
        Outbound sent = outbound.orElseThrow();
        outbound = Optional.empty();
        return sent;
    }

    @Override
    public Optional<Duration> firstByte() {
        return request.streams() ? Optional.of(model.settings().firstToken()) : Optional.empty();
    }

    @Override
    public Optional<Duration> silence() {
        return Optional.of(model.settings().silence());
    }

    @Override
    public Optional<String> id() {
        scan.id().ifPresent(named);
        return scan.id();
    }

    @Override
    public boolean streams(MultiMap headers) {
        String type = headers.get(HttpHeaders.CONTENT_TYPE);
        streamed = type != null && type.toLowerCase(Locale.ROOT).startsWith("text/event-stream");
        return streamed;
    }

    @Override
    public Buffer piece(Buffer piece) throws InferenceException {
        byte[] passed = stream.read(piece.getBytes(), System.nanoTime());
        require(stream.failure());
        return Buffer.buffer(passed);
    }

    @Override
    public boolean advanced() {
        return stream.advanced();
    }

    /** Asking for an operation or a stored response that the server lacks is the caller's mistake, and does not mean that the version is gone. */
    @Override
    public int status(Inbound answer) {
        boolean mayLack = request.operation != model.tried() || request.previousResponse().isPresent();
        return mayLack && LACKING.contains(answer.status()) ? ApiError.BAD_REQUEST : answer.status();
    }

    @Override
    public String complaint(Inbound answer) {
        return ModelServer.complaint(answer);
    }

    @Override
    public Answer end(Inbound answer) throws InferenceException {
        OptionalDouble pace;
        if (streamed) {
            stream.end();
            require(stream.failure());
            pace = Measures.paceOfStream(scan, stream.generating());
        } else {
            readWhole(answer.body());
            pace = Measures.paceOfWhole(scan, System.nanoTime() - sentAt);
        }
        return complete(ForwardedHeaders.answered(answer.headers()), answer.body(), pace);
    }

    private Answer complete(Map<String, List<String>> headers, byte[] body, OptionalDouble pace) {
        model.transcript().ifPresent(transcript -> transcript.add(request, scan.id(), scan.text()));
        return new Answer(headers, body, id(), Optional.empty(),
                new RequestMetrics(model.measures().of(request.operation, scan, pace, wantsJson),
                        RequestMetrics.Sight.of(Optional.empty(), scan.embedding())));
    }

    private void readWhole(byte[] body) throws InferenceException {
        try {
            scan.read(body);
        } catch (IOException e) {
            throw new InferenceException(Fault.UPSTREAM, "the model's server answered with no JSON object");
        }
        require(scan.error());
        if ((!scan.finished() && scan.pieces() == 0) || request.streams()) {
            throw new InferenceException(Fault.UPSTREAM,
                    "the model's server sent no " + (request.streams() ? "stream" : "answer") + ", with status 200");
        }
    }

    /** Before the first token an error counts as its status would. After it, the version has failed, whatever the server says. */
    private void require(Optional<ApiError> error) throws InferenceException {
        if (error.isPresent()) {
            Fault fault = switch (scan.pieces() > 0 ? ApiError.BAD_GATEWAY : error.get().status()) {
                case ApiError.BAD_REQUEST, 413, 422 -> Fault.REQUEST;
                case 429 -> Fault.BUSY;
                default -> Fault.UPSTREAM;
            };
            throw new InferenceException(fault, error.get().message());
        }
    }

    /** Counts even before the first token: a slow version would else look as fast as its most patient callers find it. */
    @Override
    public Optional<Answer> left() {
        OptionalDouble pace = Measures.paceOfStream(scan, stream.generating());
        if (streamed && stream.complete()) {
            return Optional.of(complete(Map.of(), new byte[0], pace));
        }
        return Optional.of(new Answer(Map.of(), new byte[0], scan.id(), Optional.empty(), RequestMetrics.NONE
                .with(pace.isPresent() ? Map.of(MetricNames.TOKEN_MILLIS, pace.getAsDouble()) : Map.of())));
    }

    /** The last bytes of a stream that has failed. */
    byte[] brokenOff(ApiError error) {
        return stream.brokenOff(error);
    }
}
