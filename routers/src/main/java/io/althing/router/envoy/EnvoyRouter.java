package io.althing.router.envoy;

import io.althing.registry.values.ModelName;
import io.althing.router.Listening;
import io.althing.router.LogProof;
import io.althing.router.ProxyRouter;
import io.althing.router.RouterConfig;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.Bucketing;
import io.althing.serving.route.FenceStore;
import io.althing.serving.route.RouterCapabilities;
import io.althing.serving.route.SplitState;
import io.althing.web.SharedSecret;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Steers the Envoys that ask it. Nobody else can change what they were sent, so there is nothing to repair; one that routes otherwise shows in its log.
 * After a restart it serves each model's last stable version, without a canary.
 */
final class EnvoyRouter extends ProxyRouter {
    private static final int LONGEST_BODY = 1 << 20;
    private static final int WAITING_LOGS = 64;
    private static final int SERVE_MILLIS = 200;

    private final EnvoyConfig config;
    private final Vertx vertx;
    private final Optional<SharedSecret> token;
    private final LogProof proof;
    private final Clusters clusters;
    private final Discovery routes = new Discovery();
    private final Map<ModelName, ActualWeights> splits = new ConcurrentHashMap<>();
    /** The addresses from which an Envoy has shown the token. Its logger cannot. */
    private final Set<String> admitted = ConcurrentHashMap.newKeySet();
    /** Logs are counted beside the event loop, so that no rollback waits behind them. */
    private final ExecutorService reader = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(WAITING_LOGS), Thread.ofPlatform().name("envoy-logs").daemon().factory());
    private final HttpServer server;
    private final long timer;
    private volatile Optional<String> logFault = Optional.empty();
    private volatile Optional<String> refused = Optional.empty();

    private EnvoyRouter(EnvoyConfig config, RouterConfig.Parts parts, Optional<SharedSecret> token) throws IOException {
        super(parts.fences());
        this.config = config;
        this.vertx = parts.vertx();
        this.token = token;
        this.server = Listening.server(vertx, new HttpServerOptions(), config.certificate(), config.key());
        this.proof = new LogProof(Bucketing.Hash.XXH64, Resources::cluster, parts.routed(), parts.answered(),
                System::nanoTime);
        this.clusters = new Clusters(config, parts, this::troubles);
        for (FenceStore.Fence fence : parts.fences().all()) {
            if (fence.stable().map(last -> Resources.cluster(fence.model(), last)).filter(clusters.names()::contains)
                    .isPresent()) {
                splits.put(fence.model(), new ActualWeights(fence.model(), fence.highestIndex(), fence.stable(),
                        Optional.empty(), Optional.empty()));
            }
        }
        routes.publish(Resources.routes(splits.values(), config), clusters.names().isEmpty());
        Router paths = Router.router(vertx);
        paths.post().handler(BodyHandler.create(false).setBodyLimit(LONGEST_BODY));
        paths.postWithRegex("/v3/discovery:routes").handler(call -> poll(call, routes));
        paths.postWithRegex("/v3/discovery:clusters").handler(call -> poll(call, clusters.discovery));
        paths.post("/v1/logs").handler(this::logs);
        server.requestHandler(paths);
        this.timer = vertx.setPeriodic(SERVE_MILLIS, _ -> {
            routes.serve();
            clusters.discovery.serve();
        });
    }

    static RouterConfig.Opened open(EnvoyConfig config, RouterConfig.Parts parts) throws IOException {
        var router = new EnvoyRouter(config, parts,
                config.token().isPresent() ? Optional.of(SharedSecret.in(config.token().get())) : Optional.empty());
        InetSocketAddress address = Listening.address("listen", config.listen());
        try {
            var _ = Listening.await("envoy.listen", config.listen(),
                    router.server.listen(address.getPort(), address.getHostString()));
        } catch (IOException e) {
            router.close();
            throw e;
        }
        return new RouterConfig.Opened(router, router.clusters);
    }

    private void poll(RoutingContext call, Discovery discovery) {
        String host = call.request().remoteAddress().hostAddress();
        try {
            var request = new JsonObject(body(call));
            JsonObject node = request.getJsonObject("node", JsonObject.of());
            String shown = node.getJsonObject("metadata", JsonObject.of()).getString("token");
            if (token.filter(own -> !own.accepts(shown)).isPresent()) {
                refused = Optional.of("; one at " + host + " lacks the token in its node's metadata");
                var _ = call.response().setStatusCode(401).end();
                return;
            }
            admitted.add(host);
            discovery.poll(node.getString("id", "") + " at " + host, request.getString("version_info", ""),
                    call.response());
        } catch (DecodeException | ClassCastException e) {
            var _ = call.response().setStatusCode(400).end("this is no DiscoveryRequest in JSON");
        }
    }

    private static Buffer body(RoutingContext call) {
        return Objects.requireNonNullElseGet(call.body().buffer(), Buffer::buffer);
    }

    private void logs(RoutingContext call) {
        String host = call.request().remoteAddress().hostAddress();
        if (token.isPresent() && !admitted.contains(host)) {
            var _ = call.response().setStatusCode(401).end();
            return;
        }
        byte[] export = body(call).getBytes();
        try {
            reader.execute(() -> count(export, host));
            var _ = call.response().end();
        } catch (RejectedExecutionException e) {
            logFault = Optional.of("the agent cannot keep up with the access logs, and leaves some out");
            var _ = call.response().setStatusCode(503).end();
        }
    }

    private void count(byte[] export, String host) {
        try {
            AccessLogs.read(export).forEach(proof::take);
            logFault = Optional.empty();
        } catch (IllegalArgumentException e) {
            logFault = Optional.of("the access log of the Envoy at " + host + " cannot be read: " + e.getMessage());
        }
    }

    @Override
    protected void write(ActualWeights split) {
        splits.put(split.model(), split);
        // before the first request can be logged
        follows(split);
        routes.publish(Resources.routes(splits.values(), config), false);
    }

    /** What was restored of a model that has moved to another router would stay as it is for ever. */
    @Override
    public void awaitOnly(Set<ModelName> models) {
        exclusively(() -> {
            if (splits.keySet().removeIf(model -> !models.contains(model) && !meant().containsKey(model))) {
                routes.publish(Resources.routes(splits.values(), config), false);
            }
        });
    }

    @Override
    protected Optional<ActualWeights> read(ModelName model) {
        return Optional.ofNullable(splits.get(model));
    }

    @Override
    protected void follows(ActualWeights split) {
        proof.follows(split, Resources.tag(split));
    }

    @Override
    protected SplitState progress(ActualWeights split) {
        List<String> behind = routes.behind();
        return absence()
                .or(() -> Optional.of("Envoy " + String.join(", ", behind) + " has not taken the routes")
                        .filter(_ -> !behind.isEmpty()))
                .map(why -> new SplitState(SplitState.Stage.WRITTEN, why, List.of()))
                .orElseGet(() -> proof.progress(split.model()));
    }

    private Optional<String> absence() {
        return Optional.of("no Envoy asks " + config.listen() + " for its routes" + refused.orElse(""))
                .filter(_ -> !routes.anyAsks());
    }

    private Stream<String> troubles() {
        return Stream.concat(Stream.concat(absence().stream(), logFault.stream()), proof.troubles());
    }

    @Override
    public RouterCapabilities capabilities() {
        return new RouterCapabilities("envoy", 1, RouterCapabilities.Stickiness.BY_UNIT,
                RouterCapabilities.Observation.LOGGED, Set.of());
    }

    @Override
    public void close() {
        vertx.cancelTimer(timer);
        server.close().toCompletionStage().toCompletableFuture().join();
        reader.shutdownNow();
        clusters.close();
        super.close();
    }
}
