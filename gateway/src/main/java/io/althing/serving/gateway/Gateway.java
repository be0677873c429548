package io.althing.serving.gateway;

import io.althing.registry.CanaryShare;
import io.althing.registry.Segment;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.hosting.HostedVersion;
import io.althing.serving.oip.BodyRoom;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.protocol.Protocol;
import io.althing.serving.rest.OipProtocol;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.ArmOverride;
import io.althing.serving.route.AsyncFenceStore;
import io.althing.serving.route.FenceStore;
import io.althing.serving.route.Fenced;
import io.althing.serving.route.OnProbation;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.route.RouterCapabilities;
import io.althing.serving.route.TrafficRouter;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.Role;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The region's own inference gateway: the Open Inference Protocol over HTTP, any other {@link Protocol}, and a {@link TrafficRouter} over what it
 * serves. A version must be {@linkplain #install installed} before a target may name it. A request is never failed by a change of
 * traffic: it is answered by the versions its route named, which are freed only after their last request.
 *
 * <p>All methods may be called from any thread but an event loop; they block.
 */
public final class Gateway implements TrafficRouter {
    private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);
    private static final long START_SECONDS = 120;
    private static final long STOP_SECONDS = 10;
    /** So long after the first model is served, one that does not load keeps callers from the others no more. */
    private static final Duration RESTORING = Duration.ofMinutes(5);

    private final GatewaySettings settings;
    private final GatewayParts parts;
    private final Hosting hosting;
    private volatile Optional<TelemetryPage> reported = Optional.empty();
    private final AsyncFenceStore fences;
    private final Fenced fenced;
    /** Held while traffic changes or a version is taken out of the table, never while one is loaded or waited for. */
    private final Object changes = new Object();
    private final Map<String, ModelRoute> routes = new ConcurrentHashMap<>();
    private final SegmentRoutes segments = new SegmentRoutes(routes::containsKey);
    /** What was served before the gateway was started again, unless the model was withdrawn or lost by a restore since. */
    private final Set<String> known = ConcurrentHashMap.newKeySet();
    /** What the region serves. It does not grow while the gateway is ready, so that one more model keeps nobody from the others. */
    private volatile Set<String> expected = Set.of();
    private volatile long servingSince;
    private volatile Duration grace = Duration.ZERO;
    private final Map<String, Supplier<String>> pages = new ConcurrentHashMap<>();
    private final Map<String, List<ArmOverride>> testers = new ConcurrentHashMap<>();
    private final Map<String, OnProbation> probations = new ConcurrentHashMap<>();
    private final List<String> deployments = new CopyOnWriteArrayList<>();
    private final List<Protocol> protocols = new CopyOnWriteArrayList<>(List.of(new OipProtocol()));
    private final Listener users;
    private final Optional<Listener> operations;

    /** A gateway that does not listen yet and serves nothing. */
    public Gateway(GatewaySettings settings, GatewayParts parts) {
        this.settings = settings;
        this.parts = parts;
        this.hosting = new Hosting(parts.runtime(), settings, parts.chance());
        this.fences = new AsyncFenceStore(parts.fences());
        this.fenced = new Fenced(fences, this::route);
        parts.fences().all().stream().filter(fence -> fence.stable().isPresent())
                .forEach(fence -> known.add(fence.model().value()));
        this.users = Listener.ofUsers(settings.address());
        this.operations = settings.operations().map(Listener::ofOperations);
    }

    /**
     * Starts to listen.
     *
     * @return the users' port
     * @throws BindException if an address cannot be used; the message names it
     * @throws IOException if it does not start in time
     */
    public int start() throws IOException {
        GatewayServer.Shared shared = new GatewayServer.Shared(settings, parts, hosting, routes, this);
        reported = Optional.of(shared.telemetry);
        if (operations.isPresent()) {
            listen(shared, operations.get(), 1);
        }
        listen(shared, users, settings.limits().eventLoops());
        LOG.info("gateway of {} listens on {}:{}{}", settings.region(), users.host(), users.port(), operations
                .map(own -> ", for operations on " + own.host() + ":" + own.port()).orElse(""));
        return users.port();
    }

    /** Counts a request that a proxy answered in this gateway's place, and joins its feedback; not before {@link #start}. Any thread. */
    public void logged(ArmKey key, RequestOutcome request) {
        reported.ifPresent(page -> page.logged(key, request));
    }

    private void listen(GatewayServer.Shared shared, Listener listener, int eventLoops) throws IOException {
        try {
            deployments.add(parts.vertx()
                    .deployVerticle(() -> new GatewayServer(shared, listener),
                            new DeploymentOptions().setInstances(eventLoops))
                    .toCompletionStage().toCompletableFuture().get(START_SECONDS, TimeUnit.SECONDS));
        } catch (ExecutionException e) {
            var taken = new BindException("the gateway cannot listen on " + listener.host() + ":"
                    + listener.wantedPort() + " ("
                    + (e.getCause() == null ? "no reason given" : e.getCause().getMessage())
                    + "); free the port or configure another");
            taken.initCause(e);
            throw taken;
        } catch (TimeoutException e) {
            throw new IOException("the gateway did not start within " + START_SECONDS + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while starting the gateway", e);
        }
    }

    /** The operations port once it listens; empty if there is none. */
    public Optional<Integer> operationsPort() {
        return operations.map(Listener::port);
    }

    /**
     * Loads a version and asks it until it is warm; does nothing if it is loaded already.
     *
     * @param artifact the version's file; its other files lie beside it
     * @param declared what the version was registered to read and write; empty lists where nobody said
     * @throws ModelLoadException if it cannot be served
     */
    public void install(ModelName model, VersionId version, Path artifact, ModelSchema declared)
            throws ModelLoadException {
        hosting.install(model, version, artifact, declared);
    }

    /**
     * Serves a version that is loaded and checked, and closes it when it is uninstalled. If the version is installed already, this takes its
     * place, and the other is closed after its last request.
     *
     * @throws ModelLoadException if the gateway stops
     */
    public void install(ModelName model, VersionId version, ModelSchema declared, LoadedModel ready)
            throws ModelLoadException {
        Optional<HostedVersion> replaced;
        synchronized (changes) {
            replaced = hosting.put(model, version, declared, ready);
            if (replaced.isPresent()) {
                routes.computeIfPresent(model.value(),
                        (_, now) -> RouteBuilder.build(now.actual(), Optional.of(now), hosting, settings, parts));
                tellRoles(model);
            }
        }
        replaced.ifPresent(HostedVersion::stop);
    }

    /** Answers one more protocol's requests on both ports, after the Open Inference Protocol's over HTTP and those added before. */
    public void speak(Protocol protocol) {
        protocols.add(protocol);
    }

    List<Protocol> protocols() {
        return protocols;
    }

    /** Installs a version of which nobody said what it reads and writes. */
    public void install(ModelName model, VersionId version, Path artifact) throws ModelLoadException {
        install(model, version, artifact, ModelSchema.UNKNOWN);
    }

    /**
     * Frees a version after its last request.
     *
     * @return false, and nothing is done, if the model's traffic still names it
     */
    public boolean uninstall(ModelName model, VersionId version) {
        Optional<HostedVersion> removed;
        synchronized (changes) {
            ActualWeights now = fenced.actual(model);
            if (now.stable().equals(Optional.of(version))
                    || now.canary().filter(share -> share.version().equals(version)).isPresent()) {
                return false;
            }
            removed = hosting.remove(model, version);
            parts.observer().released(model, version);
        }
        removed.ifPresent(HostedVersion::stop);
        removed.filter(hosted -> !hosted.streams()).ifPresent(hosted -> hosted.close(settings.patience().deadline()));
        return true;
    }

    /** A question that answers why an installed version is not there now. Empty while a process of the agent's own runs it. */
    public Optional<Supplier<Optional<String>>> probe(ModelName model, VersionId version) {
        return hosting.find(model.value(), version.value()).flatMap(HostedVersion::probe);
    }

    /** Whether its runtime must be told which of a version's files is the model. */
    public boolean needsFile() {
        return parts.runtime().needsFile();
    }

    /** The loaded versions of a model, sorted by name. */
    public List<VersionId> installed(ModelName model) {
        return hosting.versions(model.value()).stream().map(HostedVersion::version).toList();
    }

    @Override
    public void expect(Set<ModelName> models) {
        boolean ready = ready();
        expected = models.stream().map(ModelName::value).filter(model -> !ready || expected.contains(model))
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public void awaitOnly(Set<ModelName> models) {
        known.retainAll(models.stream().map(ModelName::value).collect(Collectors.toSet()));
    }

    @Override
    public void allow(ModelName model, IoSchema additions) {
        hosting.allow(model, ModelSchema.of(additions));
    }

    @Override
    public Optional<String> segment(List<Segment> wanted) {
        segments.replace(wanted);
        return settings.namers() instanceof GatewaySettings.Namers.Nobody
                ? Optional.of("no caller may state attributes; set gateway.proxy or gateway.trustCallers in agent.json")
                : Optional.empty();
    }

    @Override
    public boolean place(ModelName model, List<ArmOverride> wanted) {
        testers.put(model.value(), List.copyOf(wanted));
        return true;
    }

    @Override
    public boolean probation(ModelName model, Optional<OnProbation> version) {
        version.ifPresentOrElse(own -> probations.put(model.value(), own), () -> probations.remove(model.value()));
        synchronized (changes) {
            tellRoles(model);
        }
        return true;
    }

    /** Both sides of a comparison get the same role, so that neither is slower for where it runs. */
    private void tellRoles(ModelName model) {
        Optional<ModelRoute> route = Optional.ofNullable(routes.get(model.value()));
        Optional<HostedVersion> canary = route.flatMap(ModelRoute::canary).map(ModelRoute.Side::hosted);
        for (HostedVersion hosted : hosting.versions(model.value())) {
            Role role;
            if (route.filter(now -> now.stable().hosted().equals(hosted)).isEmpty()) {
                role = canary.equals(Optional.of(hosted)) ? Role.COMPARED : Role.RESERVE;
            } else if (canary.isPresent()) {
                role = Role.COMPARED;
            } else {
                role = probation(model.value(), hosted.version()).isPresent() ? Role.PROBATION : Role.STABLE;
            }
            hosted.served().loaded().serves(role);
        }
    }

    /** Empty unless that version of the model is on probation. */
    Optional<OnProbation> probation(String model, VersionId version) {
        return Optional.ofNullable(probations.get(model)).filter(own -> own.version().equals(version));
    }

    /**
     * Has a version that is installed answer recorded requests; no caller notices.
     *
     * @param recording as {@link Rehearsal} has it
     * @throws IOException if the recording cannot be read
     * @throws IllegalArgumentException if it is no recording of requests
     * @throws IllegalStateException if the version is not installed
     */
    public Rehearsal rehearse(ModelName model, VersionId version, Path recording) throws IOException {
        HostedVersion hosted = hosting.find(model.value(), version.value())
                .orElseThrow(() -> new IllegalStateException(model + " " + version + " is not installed"));
        return Rehearsal.of(hosted.served().loaded(), hosted.requestFit(), recording,
                settings.patience().with(hosted).deadline());
    }

    /**
     * Shows one more page on the operations port, from now on.
     *
     * @param path such as {@code /status}; the gateway's own pages go before it
     * @param json makes the page's JSON at each request; called on event loops, so it must be quick
     */
    public void page(String path, Supplier<String> json) {
        pages.put(path, json);
    }

    Optional<Supplier<String>> page(String path) {
        return Optional.ofNullable(pages.get(path));
    }

    /** Whether a model without a route will have one as soon as it is loaded. */
    boolean loads(String model) {
        return known.contains(model) || expected.contains(model);
    }

    /** Whether it serves a model, all that it served before a restart, and all that are expected. */
    boolean ready() {
        return !routes.isEmpty() && ((routes.keySet().containsAll(known) && routes.keySet().containsAll(expected))
                || parts.chance().nanoClock().getAsLong() - servingSince > RESTORING.toNanos());
    }

    /** How long a listener that stops waits for its requests. */
    Duration grace() {
        return grace;
    }

    BodyRoom room() {
        return hosting.room();
    }

    SegmentRoutes segments() {
        return segments;
    }

    /** The arm that the request gets if it is a tester's. */
    Optional<Arm> override(String model, HttpServerRequest request) {
        for (ArmOverride tester : testers.getOrDefault(model, List.of())) {
            if (tester.matches(request.getHeader(tester.header()))) {
                return Optional.of(tester.arm());
            }
        }
        return Optional.empty();
    }

    @Override
    public ActualWeights apply(RouteTarget target) {
        synchronized (changes) {
            return fenced.apply(target);
        }
    }

    @Override
    public ActualWeights actual(ModelName model) {
        return fenced.actual(model);
    }

    @Override
    public Optional<FenceStore.Fence> fence(ModelName model) {
        return fenced.fence(model);
    }

    @Override
    public RouterCapabilities capabilities() {
        return new RouterCapabilities("gateway", 1, RouterCapabilities.Stickiness.BY_UNIT,
                RouterCapabilities.Observation.BUILT_IN);
    }

    /** Closes with the time that a request has. */
    @Override
    public void close() {
        close(settings.patience().deadline());
    }

    /** Stops listening, waits at most so long for running requests and streams, and frees all versions. */
    public void close(Duration patience) {
        grace = patience;
        try {
            Future.join(deployments.stream().map(parts.vertx()::undeploy).toList()).toCompletionStage()
                    .toCompletableFuture().get(STOP_SECONDS + patience.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("the gateway on port {} did not stop cleanly", users.port(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        deployments.clear();
        hosting.close();
        fences.close();
    }

    /** Makes a state the traffic if its versions are loaded and fit each other; otherwise nothing but its stable version or a lower weight. */
    private ActualWeights route(ActualWeights wanted) {
        ActualWeights result = RouteBuilder.fault(wanted, hosting).map(why -> safest(wanted, why)).orElse(wanted);
        if (wanted.stable().isEmpty()) {
            known.remove(wanted.model().value());
        }
        if (result.stable().isEmpty()) {
            routes.remove(wanted.model().value());
        } else {
            if (routes.isEmpty()) {
                servingSince = parts.chance().nanoClock().getAsLong();
            }
            routes.compute(wanted.model().value(),
                    (model, previous) -> RouteBuilder.build(result, Optional.ofNullable(previous), hosting, settings,
                            parts));
        }
        tellRoles(wanted.model());
        parts.observer().routed(result);
        return result;
    }

    /** Another stable version alone, if it is loaded; else what is served, with no more of the canary than both it and the unreachable state want. */
    private ActualWeights safest(ActualWeights wanted, String why) {
        ModelRoute now = routes.get(wanted.model().value());
        if (now == null) {
            return ActualWeights.nothing(wanted.model(), wanted.index()).kept(wanted.index(), why);
        }
        if (wanted.stable().filter(version -> !now.actual().stable().equals(Optional.of(version)))
                .flatMap(version -> hosting.find(wanted.model().value(), version.value())).isPresent()) {
            return new ActualWeights(wanted.model(), wanted.index(), wanted.stable(), Optional.empty(),
                    Optional.of(why));
        }
        Optional<CanaryShare> canary = now.actual().canary().map(share -> wanted.canary()
                .filter(other -> other.sameCanaryAs(share))
                .map(other -> share.at(Math.min(share.weightBasisPoints(), other.weightBasisPoints())))
                .orElse(share.at(0)));
        return new ActualWeights(wanted.model(), wanted.index(), now.actual().stable(), canary, Optional.of(why));
    }
}
