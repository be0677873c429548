package io.althing.serving.gateway;

import io.althing.registry.values.ModelName;
import io.althing.serving.hosting.HostedVersion;
import io.althing.serving.oip.BodyRoom;
import io.althing.serving.oip.OipPath;
import io.althing.serving.protocol.Call;
import io.althing.serving.protocol.Errors;
import io.althing.serving.protocol.Failure;
import io.althing.serving.protocol.Headers;
import io.althing.serving.protocol.Protocol;
import io.althing.serving.protocol.Relay;
import io.althing.serving.protocol.Reply;
import io.althing.serving.protocol.Served;
import io.althing.serving.rest.BodyLease;
import io.althing.serving.rest.OipProtocol;
import io.althing.serving.rest.RequestBody;
import io.althing.serving.upstream.Connections;
import io.althing.serving.upstream.Loop;
import io.althing.serving.upstream.Timers;
import io.althing.web.LogThrottle;
import io.althing.web.OwnCertificate;
import io.althing.web.Unexpected;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.ContextInternal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the gateway answers over HTTP at one {@link Listener}, on one event loop; several share a port. */
final class GatewayServer extends VerticleBase implements Relay {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayServer.class);
    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";
    static final int IDLE_SECONDS = 120;
    /** For a body, which takes memory from others: 16 MiB over 2.5 Mbit/s. */
    private static final Duration BODY = Duration.ofSeconds(60);
    private static final int CHUNK = 1 << 16;
    /** Of connections that wait to be accepted. */
    private static final int BACKLOG = 4_096;
    /** HTTP/2: the bytes that a caller may send unread, and the requests that share a connection. */
    private static final int WINDOW = 1 << 20;
    private static final int STREAMS = 1_000;

    /** What the event loops share. */
    static final class Shared {
        final GatewaySettings settings;
        final GatewayParts parts;
        final Hosting hosting;
        final Map<String, ModelRoute> routes;
        final Gateway gateway;
        final TelemetryPage telemetry;
        final BodyRoom room;
        private final LogThrottle rarely = new LogThrottle(System::nanoTime);

        Shared(GatewaySettings settings, GatewayParts parts, Hosting hosting, Map<String, ModelRoute> routes,
                Gateway gateway) {
            this.settings = settings;
            this.parts = parts;
            this.hosting = hosting;
            this.room = gateway.room();
            this.routes = routes;
            this.gateway = gateway;
            this.telemetry = new TelemetryPage(parts.observer(), parts.feedback(), parts.chance().nanoClock());
        }

        void warnOfUnproven(CharSequence header) {
            if (rarely.says(header.toString())) {
                LOG.warn("a request has {} without the right x-althing-proxy, so that is ignored and its user"
                        + " may get another version. If it came through your proxy, give that the token of field"
                        + " gateway.proxy; more of these are not logged for a minute", header);
            }
        }
    }

    private final Shared shared;
    private final Listener listener;
    private final Connections connections;
    private final Timers timers;
    private final FeedbackPage feedback;
    private final LogThrottle denials = new LogThrottle(System::nanoTime);
    private final RequestBody.Limits bodies;
    private Optional<HttpServer> server = Optional.empty();

    GatewayServer(Shared shared, Listener listener) {
        this.shared = shared;
        this.listener = listener;
        this.connections = new Connections(shared.parts.vertx());
        this.timers = new Timers(shared.parts.vertx());
        this.bodies = new RequestBody.Limits(shared.settings.limits().bodyBytes(), shared.room, BODY,
                request -> OipPath.parse(plain(request.path())).map(OipPath::model).ifPresent(this::countTurnedAway));
        this.feedback = new FeedbackPage(shared.telemetry.feedback(), shared.parts.observer(),
                sent -> shared.gateway.segments().addressed(sent, shared.parts.feedback()));
    }

    @Override
    public Future<?> start() {
        Unexpected.watch(context);
        var options = new HttpServerOptions().setIdleTimeout(IDLE_SECONDS).setMaxChunkSize(CHUNK)
                .setAcceptBacklog(BACKLOG)
                .setHttp2ConnectionWindowSize(WINDOW)
                .setInitialSettings(new Http2Settings().setInitialWindowSize(WINDOW)
                        .setMaxConcurrentStreams(STREAMS).setMaxHeaderListSize(Headers.LONGEST))
                .setMaxHeaderSize(Headers.LONGEST)
                .setReuseAddress(true).setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false);
        HttpServer http = listener.certificate()
                .map(files -> new OwnCertificate(vertx, files.chain(), files.key()).server(options.setUseAlpn(true)))
                .orElseGet(() -> vertx.createHttpServer(options)).requestHandler(this::handle)
                .invalidRequestHandler(Reply::invalid);
        server = Optional.of(http);
        return http.listen(listener.wantedPort(), listener.host())
                .onSuccess(listening -> listener.listensAt(listening.actualPort()));
    }

    @Override
    public Future<?> stop() {
        return server
                .map(http -> http.shutdown(shared.gateway.grace()))
                .orElseGet(Future::succeededFuture);
    }

    private void handle(HttpServerRequest request) {
        Unexpected.answerWith(fault -> {
            LOG.error("{} {} failed because of a bug; please report it", request.method(), request.path(), fault);
            if (request.response().headWritten()) {
                request.response().reset();
            } else {
                Reply.error(request, 500, "this is a bug of the gateway; its log has the details");
            }
        });
        request.exceptionHandler(gone -> LOG.debug("a caller went away before its request was whole", gone));
        if (!listener.admits(request.getHeader(HttpHeaders.AUTHORIZATION))) {
            deny(request);
            return;
        }
        if (listener.forOperations()) {
            // the agent's own token, which no model's server is to see
            request.headers().remove(HttpHeaders.AUTHORIZATION);
        }
        String path = plain(request.path());
        for (Protocol protocol : shared.gateway.protocols()) {
            if (protocol.serve(request, path, this)) {
                return;
            }
        }
        if (listener.forOperations()) {
            operation(request, path);
        } else {
            Reply.error(request, 404, "there is nothing at this path; models are under /v2/models/NAME, "
                    + "feedback, telemetry, status and metrics on the operations port");
        }
    }

    @Override
    public void receive(HttpServerRequest request, Errors errors, Function<byte[], Optional<Call>> read) {
        new RequestBody(vertx, request, bodies, errors)
                .receive((body, lease) -> read.apply(body).ifPresent(call -> relay(request, call, lease)));
    }

    @Override
    public void pass(HttpServerRequest request, Call call, int bytes) {
        var lease = new BodyLease(shared.room);
        if (lease.take(bytes)) {
            relay(request, call, lease);
        } else {
            countTurnedAway(call.model());
            call.fail(new Failure(503, RequestBody.NO_ROOM));
        }
        lease.answered();
    }

    private void relay(HttpServerRequest request, Call call, BodyLease lease) {
        if (call.version().isPresent() && !listener.forOperations()) {
            call.fail(new Failure(403, "a single version is asked on the operations port; here the traffic split "
                    + "chooses, so name only the model"));
        } else {
            new InferCall(shared, new Loop(now(), connections, timers), request, call, lease).start();
        }
    }

    @Override
    public int longestBody() {
        return bodies.longest();
    }

    @Override
    public BodyRoom room() {
        return shared.room;
    }

    @Override
    public List<String> models() {
        return shared.routes.keySet().stream().sorted().toList();
    }

    @Override
    public Optional<Served> find(String model, Optional<String> version) {
        return (version.isPresent()
                ? shared.hosting.find(model, version.get())
                : Optional.ofNullable(shared.routes.get(model)).map(route -> route.stable().hosted()))
                .map(HostedVersion::served);
    }

    @Override
    public List<Served> versions(String model) {
        return shared.hosting.versions(model).stream().map(HostedVersion::served).toList();
    }

    @Override
    public boolean loads(String model) {
        return shared.gateway.loads(model);
    }

    @Override
    public boolean ready() {
        return shared.gateway.ready();
    }

    /** Only for models that it serves or loads: callers may put any name in a path, and each would become a series. */
    private void countTurnedAway(String model) {
        if (shared.routes.containsKey(model) || shared.gateway.loads(model)) {
            shared.parts.observer().turnedAway(new ModelName(model));
        }
    }

    private void deny(HttpServerRequest request) {
        String who = request.remoteAddress().hostAddress();
        if (denials.says(who)) {
            LOG.warn("denied {} {} from {}: it lacks the operations token; more from there is not logged for a minute",
                    request.method(), request.path(), who);
        }
        request.response().putHeader("www-authenticate", "Bearer");
        Reply.error(request, 401, "this port needs the operations token: Authorization: Bearer TOKEN");
    }

    /** The request's own context; simulated requests share that of their event loop. */
    private ContextInternal now() {
        return Optional.ofNullable(ContextInternal.current()).orElse((ContextInternal) context);
    }

    /** A path without empty parts: clients join a base address that ends in a slash to one that begins with it. */
    private static String plain(@Nullable String path) {
        String single = path == null ? "" : path.contains("//") ? path.replaceAll("/+", "/") : path;
        return single.endsWith("/") ? single.substring(0, single.length() - 1) : single;
    }

    private void operation(HttpServerRequest request, String path) {
        switch (path) {
            case "/feedback", "/v1/feedback" -> whenPost(request,
                    (body, lease) -> Future.fromCompletionStage(shared.parts.feedback().current(), now())
                            .onSuccess(_ -> feedback.answer(request, body)));
            case "/v1/telemetry" -> whenPost(request, (body, lease) -> shared.telemetry.answer(request, body));
            case "/metrics" -> Reply.whenGet(request, () -> metrics(request));
            default -> page(request, path);
        }
    }

    private void page(HttpServerRequest request, String path) {
        Optional<Supplier<String>> page = shared.gateway.page(path);
        if (page.isPresent()) {
            Reply.whenGet(request, () -> Reply.json(request, 200, Buffer.buffer(page.get().get())));
        } else {
            Reply.error(request, 404, "there is nothing at this path; models are under /v2/models/NAME");
        }
    }

    private void metrics(HttpServerRequest request) {
        if (shared.parts.metrics().isEmpty()) {
            Reply.error(request, 404, "this gateway has no metrics");
            return;
        }
        request.response().putHeader(HttpHeaders.CONTENT_TYPE, TEXT).end(shared.parts.metrics().get().get());
    }

    private void whenPost(HttpServerRequest request, BiConsumer<byte[], BodyLease> answer) {
        if (request.method().equals(HttpMethod.POST)) {
            new RequestBody(vertx, request, bodies, OipProtocol.ERRORS).receive(answer);
        } else {
            Reply.otherMethod(request, "POST, OPTIONS");
        }
    }
}
