package io.althing.router.verdict;

import io.althing.codec.RecordJson;
import io.althing.files.DurableFiles;
import io.althing.registry.CanaryShare;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.router.Listening;
import io.althing.router.ProxyRouter;
import io.althing.router.RouterConfig;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.RouterCapabilities;
import io.althing.serving.route.SplitState;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A router that is asked, not told. A split is written when the controller may have it, and accepted when the controller asks for more: then it has finished
 * that step. The agent's counts show the rest.
 */
final class VerdictRouter extends ProxyRouter {
    private static final Logger LOG = LoggerFactory.getLogger(VerdictRouter.class);
    private static final int PERCENT = 100;
    private static final int IDLE_SECONDS = 30;

    private final RecordJson json = new RecordJson();
    private final Path directory;
    private final BiFunction<ModelName, VersionId, CompletableFuture<Boolean>> quarantined;
    /** Only what this process has written: what it finds on disk may have been rolled back since. */
    private final Map<ModelName, Grants> grants = new ConcurrentHashMap<>();
    private final Map<ModelName, CanaryShare> reached = new ConcurrentHashMap<>();
    private volatile Optional<HttpServer> server = Optional.empty();

    VerdictRouter(RouterConfig.Parts parts) throws IOException {
        super(parts.fences());
        this.directory = Files.createDirectories(parts.data().resolve("verdicts"));
        this.quarantined = parts.quarantined();
    }

    void listen(Vertx vertx, VerdictsConfig config, Handler<HttpServerRequest> page) throws IOException {
        var options = new HttpServerOptions().setHttp2ClearTextEnabled(false).setIdleTimeout(IDLE_SECONDS);
        String host = config.host().orElse(VerdictsConfig.ALL);
        server = Optional.of(Listening.await("verdicts", host + ":" + config.port(),
                Listening.server(vertx, options, config.certificate(), config.key()).requestHandler(page)
                        .listen(config.port(), host)));
    }

    /** A version that has had no traffic here fails if another region has rolled it back, since the registry then quarantines it. */
    CompletableFuture<Verdict> ask(ModelName model, VersionId version, int basisPoints) {
        Grants now = grants.getOrDefault(model, Grants.NONE);
        now.canary().filter(share -> share.version().equals(version) && basisPoints > share.live())
                .ifPresent(share -> reached.put(model, share));
        return now.verdict(version, basisPoints).map(CompletableFuture::completedFuture)
                .orElseGet(() -> quarantined.apply(model, version).thenApply(out -> out
                        ? new Verdict(Verdict.Kind.FAIL, version + " is quarantined")
                        : new Verdict(Verdict.Kind.WAIT, "no rollout gives " + version + " traffic here yet")));
    }

    /** A disk that fails must not hold up a rollback. */
    @Override
    protected void write(ActualWeights split) {
        Grants before = Optional.ofNullable(grants.get(split.model())).orElseGet(() -> kept(split.model()));
        Grants next = before.then(split);
        grants.put(split.model(), next);
        try {
            if (!next.equals(before)) {
                DurableFiles.replace(file(split.model()), json.write(Grants.class, next));
            }
        } catch (IOException e) {
            LOG.error("the verdicts of model {} are not on disk, so a restart may forget a rollback", split.model(), e);
        }
    }

    @Override
    protected Optional<ActualWeights> read(ModelName model) {
        return Optional.empty();
    }

    private Grants kept(ModelName model) {
        try {
            return Files.exists(file(model))
                    ? json.read(Grants.class, Files.readAllBytes(file(model)), RecordJson.Reading.TOLERANT)
                    : Grants.NONE;
        } catch (IOException | RecordJson.Problem | IllegalArgumentException e) {
            LOG.error("{} cannot be read; of earlier versions, only quarantined ones fail", file(model), e);
            return Grants.NONE;
        }
    }

    private Path file(ModelName model) {
        return directory.resolve(model + ".json");
    }

    @Override
    protected SplitState progress(ActualWeights split) {
        return split.canary()
                .filter(share -> share.live() < BasisPoints.FULL && !share.equals(reached.get(split.model())))
                .map(share -> new SplitState(SplitState.Stage.WRITTEN,
                        "the controller has not asked for more than " + share.share() + " of " + share.version(),
                        List.of()))
                .orElse(SplitState.ACCEPTED);
    }

    @Override
    public RouterCapabilities capabilities() {
        return new RouterCapabilities("Argo Rollouts or Flagger", PERCENT, RouterCapabilities.Stickiness.PER_REQUEST,
                RouterCapabilities.Observation.EXTERNAL, Set.of());
    }

    /** After the promotion the controller asks no more. */
    @Override
    public boolean leavesProbationToWatch() {
        return false;
    }

    @Override
    public void close() {
        server.ifPresent(open -> open.close().toCompletionStage().toCompletableFuture().join());
        super.close();
    }
}
