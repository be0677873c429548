package io.althing.router.kubernetes;

import io.althing.registry.values.ModelName;
import io.althing.router.ProxyRouter;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.FenceStore;
import io.althing.serving.route.RouterCapabilities;
import io.althing.serving.route.RouterUnavailableException;
import io.althing.serving.route.SplitState;
import io.fabric8.kubernetes.client.Watch;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes splits into routes, and checks a route whenever its watch reports a change, and every few seconds in case that has stalled. */
final class KubernetesRouter extends ProxyRouter {
    private static final Logger LOG = LoggerFactory.getLogger(KubernetesRouter.class);
    private static final int CHECK_SECONDS = 5;

    private final Cluster cluster;
    private final Route route;
    private final ScheduledExecutorService checks = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().name("kubernetes-routes").daemon().factory());
    private final Set<ModelName> due = ConcurrentHashMap.newKeySet();
    private final Map<ModelName, Watch> watches = new ConcurrentHashMap<>();
    private final Map<ModelName, Found> found = new ConcurrentHashMap<>();

    private record Found(ActualWeights split, Optional<String> unaccepted) {}

    KubernetesRouter(Cluster cluster, Route route, FenceStore fences) {
        super(fences);
        this.cluster = cluster;
        this.route = route;
        var _ = checks.scheduleWithFixedDelay(() -> meant().keySet().forEach(this::checkSoon), CHECK_SECONDS,
                CHECK_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public RouterCapabilities capabilities() {
        return new RouterCapabilities(route.kind().name(), route.weightStep(),
                RouterCapabilities.Stickiness.PER_REQUEST,
                RouterCapabilities.Observation.EXTERNAL, Set.of());
    }

    @Override
    protected void write(ActualWeights split) {
        try {
            ObjectNode now = cluster.edit(route.kind(), route.name(split.model()), live -> route.with(live, split))
                    .orElseThrow(() -> missing(split.model()));
            found.put(split.model(), new Found(split, route.unaccepted(now, split)));
        } catch (IOException e) {
            throw new RouterUnavailableException(String.valueOf(e.getMessage()), e);
        }
    }

    private RouterUnavailableException missing(ModelName model) {
        return new RouterUnavailableException("namespace " + cluster.namespace() + " has no " + route.kind() + " "
                + route.name(model) + "; create it");
    }

    /** Of a route that was changed while no agent ran, only the stable version is put back: the canary may have been rolled back since. */
    @Override
    protected Optional<ActualWeights> read(ModelName model) {
        try {
            return cluster.get(route.kind(), route.name(model)).flatMap(live -> Route.recorded(live, model)
                    .map(split -> route.has(live, split)
                            ? split
                            : new ActualWeights(model, split.index(), split.stable(), Optional.empty(),
                                    Optional.empty())));
        } catch (IOException e) {
            throw new RouterUnavailableException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    protected void follows(ActualWeights split) {
        checkSoon(split.model());
    }

    @Override
    protected SplitState progress(ActualWeights split) {
        return Optional.ofNullable(found.get(split.model())).filter(last -> sameTraffic(last.split(), split))
                .map(Found::unaccepted).orElse(Optional.of("its route has not been read yet"))
                .map(why -> new SplitState(SplitState.Stage.WRITTEN, why, List.of())).orElse(SplitState.ACCEPTED);
    }

    private void checkSoon(ModelName model) {
        try {
            if (due.add(model)) {
                checks.execute(() -> check(model));
            }
        } catch (RejectedExecutionException e) {
            LOG.debug("the router is closed", e);
        }
    }

    private void check(ModelName model) {
        due.remove(model);
        ActualWeights expected = meant().get(model);
        if (expected == null) {
            return;
        }
        try {
            compare(expected, cluster.get(route.kind(), route.name(model)).orElseThrow(() -> missing(model)));
            if (!watches.containsKey(model)) {
                watches.put(model, cluster.watch(route.kind(), route.name(model), () -> checkSoon(model),
                        () -> watches.remove(model)));
            }
        } catch (IOException | RuntimeException e) {
            var trouble = new Found(expected, Optional.of(String.valueOf(e.getMessage())));
            if (!trouble.equals(found.put(model, trouble)) && !checks.isShutdown()) {
                LOG.warn("the route of model {} cannot be checked: {}", model, e.getMessage());
            }
        }
    }

    private void compare(ActualWeights expected, ObjectNode live) throws IOException {
        Optional<ActualWeights> newer = Route.recorded(live, expected.model())
                .filter(split -> supersedes(split, expected) && route.has(live, split));
        if (newer.isPresent()) {
            adopt(expected, newer.get());
            return;
        }
        if (route.has(live, expected)) {
            exclusively(() -> confirm(expected, live));
        } else {
            repair(expected, "field manager " + lastWriter(live) + " gave " + route.kind() + " " + Cluster.name(live)
                    + " " + route.traffic(live, expected));
        }
        route.follow(expected);
    }

    /** A lost annotation moved no traffic, and is put back without a word. */
    private void confirm(ActualWeights expected, ObjectNode live) {
        if (!expected.equals(meant().get(expected.model()))) {
            return;
        }
        if (Route.recorded(live, expected.model()).isEmpty()) {
            write(expected);
        } else {
            found.put(expected.model(), new Found(expected, route.unaccepted(live, expected)));
        }
    }

    /** Times are whole seconds, so the owners of the weights come first. */
    private static String lastWriter(JsonNode object) {
        Comparator<JsonNode> weights = Comparator.comparing(entry -> entry.at("/fieldsV1/f:spec").has("f:rules")
                || entry.at("/fieldsV1/f:spec").has("f:canary"));
        return object.at("/metadata/managedFields").valueStream()
                .filter(entry -> !entry.has("subresource")
                        && !entry.path("manager").asString("").equals(Cluster.MANAGER))
                .max(weights.thenComparing(entry -> entry.path("time").asString("")))
                .map(entry -> entry.path("manager").asString("")).orElse("unknown");
    }

    @Override
    public void close() {
        checks.shutdownNow();
        watches.values().forEach(Watch::close);
        super.close();
    }
}
