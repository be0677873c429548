package io.althing.http;

import io.althing.codec.RecordJson;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Region;
import io.althing.resource.paging.Row;
import io.althing.web.TlsEngines;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers on the API's ports while the registry pauses for a hand-over. Nothing can be decided then, so an agent misses nothing: it gets the empty view of
 * log index 0, which replaces no view and tells it that it is not cut off. All else is refused with 503. No answer holds any data, so nobody is authenticated.
 */
public final class PausedApi implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PausedApi.class);
    private static final Pattern VIEW = Pattern.compile("/v1/regions/[^/]+/view\\?consistency=linearizable");
    private static final String JSON = "application/json";
    private static final int IDLE_SECONDS = 60;
    private static final byte[] ALIVE = "{\"status\":\"alive\"}".getBytes(StandardCharsets.UTF_8);
    private static final Problem PAUSED = Problem.of("no-quorum", 503,
            "the nodes are handing their data over to a new release; nothing was changed, try again later");
    private static final RegistryState NOTHING = new RegistryState() {
        @Override
        public <T> Optional<T> get(Table<T> table, String key) {
            return Optional.empty();
        }

        @Override
        public <T> List<Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit) {
            return List.of();
        }
    };

    private final Settings settings;
    private final Region region;
    private final RecordJson json;
    private Optional<Vertx> open = Optional.empty();

    /** Closed at first. */
    public PausedApi(Settings settings, Region region, RecordJson json) {
        this.settings = settings;
        this.region = region;
        this.json = json;
    }

    /** Opens or frees the ports, and returns when that is done. A port that cannot be opened holds no hand-over up. */
    public synchronized void paused(boolean now) {
        if (!now) {
            open.ifPresent(vertx -> ApiServer.await(vertx.close()));
            open = Optional.empty();
        } else if (open.isEmpty()) {
            Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
            open = Optional.of(vertx);
            try {
                listen(vertx);
            } catch (IllegalStateException e) {
                LOG.warn("agents cannot be told of the hand-over, and take it for a partition: {}", e.getMessage());
            }
        }
    }

    private void listen(Vertx vertx) {
        byte[] view = json.write(RegionView.class, RegionView.of(NOTHING, region, 0));
        HttpServerOptions own = plain();
        ApiServer.certificate(vertx, settings)
                .ifPresent(files -> own.setSsl(true).setSslEngineOptions(new TlsEngines()).setKeyCertOptions(files));
        listen(vertx, own.setHost(settings.host()).setPort(settings.port()), view);
        settings.loopback().ifPresent(port -> listen(vertx, plain().setHost("127.0.0.1").setPort(port), view));
    }

    private static HttpServerOptions plain() {
        return new HttpServerOptions().setHttp2ClearTextEnabled(false).setIdleTimeout(IDLE_SECONDS);
    }

    private static void listen(Vertx vertx, HttpServerOptions where, byte[] view) {
        ApiServer.await(vertx.createHttpServer(where).requestHandler(request -> answer(request, view)).listen());
    }

    private static void answer(HttpServerRequest request, byte[] view) {
        boolean reads = request.method().equals(HttpMethod.GET);
        if (reads && VIEW.matcher(request.uri()).matches()) {
            send(request, 200, JSON, view);
        } else if (reads && request.uri().equals("/healthz")) {
            send(request, 200, JSON, ALIVE);
        } else {
            send(request, PAUSED.status(), Problem.MEDIA_TYPE, PAUSED.toBytes());
        }
    }

    private static void send(HttpServerRequest request, int status, String type, byte[] body) {
        var _ = request.response().setStatusCode(status).putHeader(HttpHeaders.CONTENT_TYPE, type)
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store").end(Buffer.buffer(body));
    }

    @Override
    public void close() {
        paused(false);
    }
}
