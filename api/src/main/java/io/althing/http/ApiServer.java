package io.althing.http;

import io.althing.security.Authenticator;
import io.althing.web.OwnCertificate;
import io.althing.web.TlsEngines;
import io.althing.web.Unexpected;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.ServerSSLOptions;
import io.vertx.ext.web.Router;
import io.vertx.micrometer.Label;
import io.vertx.micrometer.MetricsDomain;
import io.vertx.micrometer.MicrometerMetricsFactory;
import io.vertx.micrometer.MicrometerMetricsOptions;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP server of one node. Several event loops answer on one port. Starting and closing block; call them on a thread of your own.
 */
public final class ApiServer implements AutoCloseable {
    private static final Set<String> METHODS = Set.of("GET", "HEAD", "POST", "PUT", "DELETE", "PATCH", "OPTIONS");
    private static final Logger LOG = LoggerFactory.getLogger(ApiServer.class);
    /** To Vert.x: any free port, the same one for all event loops. */
    private static final int ANY_BUT_THE_SAME = -1;
    private static final Duration REFRESH = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    /** Access tokens name all groups of their holder: 200 of them, the most that Microsoft Entra writes, take 11 KB. */
    private static final int HEADER_BYTES = 32 << 10;
    /** Whoever takes in nothing of an answer for so long has vanished (Linux alone tells). */
    private static final int UNREAD_MILLIS = 120_000;
    /** Connections without a request are closed after as many heartbeats of event streams. */
    private static final int HEARTBEATS_AT_REST = 8;

    private final Vertx vertx;
    private final List<Resource> resources;
    private final AtomicInteger port = new AtomicInteger();
    private final List<HttpServer> servers = new CopyOnWriteArrayList<>();
    private final Settings settings;
    private volatile boolean closing;

    private ApiServer(Vertx vertx, List<Resource> resources, Settings settings) {
        this.vertx = vertx;
        this.settings = settings;
        this.resources = List.copyOf(resources);
    }

    /**
     * Starts to serve the resources.
     *
     * @throws IllegalStateException if the address is taken, or the resources do not implement the document; the message says what to do
     */
    public static ApiServer start(ApiContext api, List<Resource> resources) {
        var meters = new Meters(api.meters());
        meters.watch(api.store());
        var server = new ApiServer(vertx(api), resources, api.settings());
        try {
            server.listen(new Call.Serving(api, meters, new CallerLimits(),
                    new Sessions(api.node(), api.clock()), new Workers(server.vertx)));
            LOG.info("The API of {} listens on {}:{}", api.node(), api.settings().host(), server.port());
            return server;
        } catch (RuntimeException e) {
            server.close();
            throw e;
        }
    }

    /** The port it listens on. */
    public int port() {
        return port.get();
    }

    /**
     * Uses the certificate files as they are now, for connections made from now on.
     *
     * @throws IllegalStateException if they cannot be used; the former certificate stays
     */
    public void reloadCertificate() {
        certificate(vertx, settings).ifPresent(own -> servers.forEach(
                server -> await(server.updateSSLOptions(new ServerSSLOptions().setKeyCertOptions(own), true))));
    }

    static Optional<KeyCertOptions> certificate(Vertx vertx, Settings settings) {
        return settings.certificate()
                .map(own -> own.only().map(only -> files(vertx, own).readFor(only.hosts(), files(vertx, only.ofNode())))
                        .orElseGet(() -> files(vertx, own).read()));
    }

    private static OwnCertificate files(Vertx vertx, Settings.Certificate certificate) {
        return new OwnCertificate(vertx, certificate.chain(), certificate.key());
    }

    @Override
    public void close() {
        closing = true;
        resources.forEach(Resource::close);
        try {
            await(vertx.close());
        } catch (IllegalStateException e) {
            LOG.warn("The API did not stop cleanly: {}", e.getMessage());
        }
    }

    /** Where a node keeps its figures: a method that callers made up is counted as "other", since a label is never forgotten. */
    public static PrometheusMeterRegistry newMeters() {
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        meters.config().meterFilter(MeterFilter.replaceTagValues("method",
                name -> METHODS.contains(name) ? name : "other"));
        return meters;
    }

    private static Vertx vertx(ApiContext api) {
        var metrics = new MicrometerMetricsOptions().setEnabled(true)
                .setLabels(EnumSet.of(Label.HTTP_METHOD, Label.HTTP_CODE, Label.HTTP_ROUTE))
                .addDisabledMetricsCategory(MetricsDomain.NAMED_POOLS)
                .addDisabledMetricsCategory(MetricsDomain.EVENT_BUS);
        var options = new VertxOptions().setPreferNativeTransport(true).setBlockedThreadCheckInterval(10_000)
                .setEventLoopPoolSize(api.settings().eventLoops()).setMetricsOptions(metrics);
        return Vertx.builder().with(options).withMetrics(new MicrometerMetricsFactory(api.meters())).build();
    }

    private void listen(Call.Serving serving) {
        var contract = new Contract();
        await(vertx.deployVerticle(() -> new Loop(contract, serving, this),
                new DeploymentOptions().setInstances(serving.api().settings().eventLoops())));
        refreshLater(serving.api().authenticator(), serving.workers());
    }

    /** The next time begins when this one is over, so that a slow one does not take every thread. */
    private void refreshLater(Authenticator authenticator, Workers workers) {
        vertx.setTimer(REFRESH.toMillis(), timer -> {
            if (!closing) {
                workers.urgently(Executors.callable(authenticator::refresh))
                        .onFailure(e -> LOG.warn("who may sign in could not be renewed; trying again in a second", e))
                        .onComplete(over -> refreshLater(authenticator, workers));
            }
        });
    }

    static <T> T await(Future<T> future) {
        try {
            return future.toCompletionStage().toCompletableFuture().get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            throw new IllegalStateException(String.valueOf(cause == null ? e : cause.getMessage()), cause);
        } catch (TimeoutException e) {
            throw new IllegalStateException("the API did not start or stop within " + PATIENCE, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the API started or stopped", e);
        }
    }

    /** One event loop's server. */
    private static final class Loop extends VerticleBase {
        private final Contract contract;
        private final Call.Serving serving;
        private final ApiServer all;

        Loop(Contract contract, Call.Serving serving, ApiServer all) {
            this.contract = contract;
            this.serving = serving;
            this.all = all;
        }

        /** Nobody speaks WebSocket here; without its extensions each request passes fewer hands. */
        private static HttpServerOptions plain() {
            return new HttpServerOptions().setHttp2ClearTextEnabled(false)
                    .setPerFrameWebSocketCompressionSupported(false).setPerMessageWebSocketCompressionSupported(false)
                    .setTcpUserTimeout(UNREAD_MILLIS).setMaxHeaderSize(HEADER_BYTES);
        }

        @Override
        public Future<?> start() {
            Unexpected.watch(context);
            var routes = new Routes(contract, serving);
            Settings settings = serving.api().settings();
            all.resources.forEach(resource -> resource.bind(routes));
            HttpServerOptions options = plain().setTcpNoDelay(true).setMaxFormAttributeSize(0);
            certificate(vertx, settings).ifPresent(
                    own -> options.setSsl(true).setSslEngineOptions(new TlsEngines()).setKeyCertOptions(own));
            var connections = new Connections(vertx, settings.heartbeat().multipliedBy(HEARTBEATS_AT_REST));
            Router router = routes.build(vertx, connections);
            HttpServer server = vertx.createHttpServer(options).connectionHandler(connections::opened)
                    .requestHandler(router).invalidRequestHandler(routes::unreadable);
            all.servers.add(server);
            Future<?> local = settings.loopback().<Future<?>>map(port -> listen(vertx
                    .createHttpServer(plain()).connectionHandler(connections::opened)
                    .requestHandler(router).invalidRequestHandler(routes::unreadable), "127.0.0.1", port))
                    .orElseGet(Future::succeededFuture);
            return local.compose(listening -> listen(server, settings.host(), settings.port()))
                    .onSuccess(s -> all.port.set(s.actualPort()));
        }

        private static Future<HttpServer> listen(HttpServer server, String host, int port) {
            return server.listen(port == 0 ? ANY_BUT_THE_SAME : port, host)
                    .recover(failure -> Future.failedFuture(new IllegalStateException(
                            "cannot listen on " + host + ":" + port + " (" + failure.getMessage()
                                    + "); choose another port or stop the process that has it",
                            failure)));
        }
    }
}
