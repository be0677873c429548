package io.althing.node;

import io.althing.agent.PrometheusObservations;
import io.althing.agent.backend.Entry;
import io.althing.agent.backend.Steering;
import io.althing.agent.port.AgentClock;
import io.althing.agent.port.Observations;
import io.althing.agent.port.VersionHost;
import io.althing.node.config.AgentConfig;
import io.althing.node.config.BackendConfig;
import io.althing.node.config.KeyFiles;
import io.althing.node.process.CloseStack;
import io.althing.node.process.ConfigException;
import io.althing.registry.values.Region;
import io.althing.router.RouterConfig;
import io.althing.router.kubernetes.Kubernetes;
import io.althing.serving.backend.Backend;
import io.althing.serving.backend.Runner;
import io.althing.serving.backend.Runners;
import io.althing.serving.route.FenceStore;
import io.althing.serving.route.FileFenceStore;
import io.althing.serving.route.RouterCapabilities;
import io.althing.serving.route.TrafficRouter;
import io.althing.serving.runtime.Credentials;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.prometheus.PrometheusSource;
import io.althing.telemetry.prometheus.RequestHeaders;
import io.althing.web.Http;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the agent's entries of its configuration. Routers and sources are made once, and stay until it is closed. One thread at a time. */
final class BackendEntries implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackendEntries.class);
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final AgentConfig started;
    private final Parts parts;
    private final CloseStack closeStack = new CloseStack();
    private final Map<RouterConfig, RouterConfig.Opened> routers = new HashMap<>();
    private final Map<Choice, Steering> steerings = new HashMap<>();
    private Optional<FenceStore> fences = Optional.empty();

    /**
     * @param labelCapacity the most requests of a model remembered for their labels
     * @param cluster its id, once it is known
     * @param lent what a router gets, but for its fences
     */
    record Parts(TrafficRouter gateway, Runners runners, Telemetry telemetry, int labelCapacity,
            CompletableFuture<String> cluster, Executor background, Function<FenceStore, RouterConfig.Parts> lent,
            Kubernetes kubernetes) {}

    private record Choice(Optional<RouterConfig> router, Optional<AgentConfig.Prometheus> prometheus,
            Optional<VersionHost> host) {}

    /** @param started the configuration with which the agent runs */
    BackendEntries(AgentConfig started, Parts parts) {
        this.started = started;
        this.parts = parts;
    }

    /**
     * @throws ConfigException if a file with credentials or headers cannot be used
     * @throws IOException if the routers' fences cannot be read
     */
    List<Entry> of(AgentConfig config) throws ConfigException, IOException {
        if (!config.withoutEffect().isEmpty()) {
            LOG.warn("{} in the configuration has no effect: the service named by router runs the models; remove one or"
                    + " the other", String.join(", ", config.withoutEffect()));
        }
        List<Entry> entries = new ArrayList<>();
        for (BackendConfig entry : config.entries()) {
            if (entry.credentials().isPresent()) {
                requireCredentials(entry.credentials().get());
            }
            if (entry.mayMissErrors()) {
                LOG.warn("the configuration has prometheus.requests but no prometheus.errors, so only the gateway's"
                        + " errors count and a failing canary may pass; add an expression for the errors of those requests");
            }
            Optional<Kubernetes.Site> site = site(entry);
            entries.add(new Entry(entry.selector(),
                    entry.backend(started.gateway().timeout()).map(backend -> runner(backend, site)),
                    steering(new Choice(entry.steered().or(() -> site.flatMap(Kubernetes.Site::router)),
                            entry.prometheus(), site.map(Kubernetes.Site::host))),
                    entry.loading()));
        }
        return entries;
    }

    private Optional<Kubernetes.Site> site(BackendConfig entry) throws ConfigException {
        try {
            return entry.kubernetes().isEmpty()
                    ? Optional.empty()
                    : Optional.of(parts.kubernetes().site(entry.kubernetes().get(),
                            entry.loadSeconds().map(Duration::ofSeconds).orElse(Kubernetes.USUAL_LOADING)));
        } catch (IOException e) {
            throw new ConfigException(String.valueOf(e.getMessage()), e);
        }
    }

    private Runner runner(Backend backend, Optional<Kubernetes.Site> site) {
        return site.isPresent() && backend instanceof Backend.Server server
                ? site.get().runner(server, parts.runners())
                : parts.runners().of(backend);
    }

    private static void requireCredentials(Path file) throws ConfigException {
        try {
            Credentials.of(KeyFiles.token("the file with a server's credentials ", file), System::nanoTime);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(file + ": " + e.getMessage(), e);
        }
    }

    private Steering steering(Choice choice) throws ConfigException, IOException {
        Steering known = steerings.get(choice);
        if (known != null) {
            return known;
        }
        RouterConfig.Opened opened = choice.router().isPresent()
                ? router(choice.router().get())
                : new RouterConfig.Opened(parts.gateway(), choice.host().orElseGet(VersionHost::elsewhere));
        boolean routedElsewhere = opened.router().capabilities()
                .observation() == RouterCapabilities.Observation.EXTERNAL;
        var steering = new Steering(opened.router(), observations(choice, routedElsewhere),
                routedElsewhere && choice.prometheus().isPresent()
                        ? Optional.of(source(choice.prometheus().get()))
                        : Optional.empty(),
                opened.host());
        steerings.put(choice, steering);
        return steering;
    }

    private RouterConfig.Opened router(RouterConfig config) throws IOException {
        if (fences.isEmpty()) {
            fences = Optional.of(FileFenceStore.open(started.data().resolve("router-fences")));
        }
        RouterConfig.Opened opened = routers.get(config);
        if (opened == null) {
            opened = config.open(parts.lent().apply(fences.orElseThrow()));
            closeStack.push(opened.router());
            routers.put(config, opened);
        }
        return opened;
    }

    private Observations observations(Choice choice, boolean routedElsewhere) throws ConfigException {
        Observations own = Observations.of(parts.telemetry(), parts.labelCapacity(),
                routedElsewhere ? Observations.Counting.REQUESTS : Observations.Counting.UNITS);
        if (choice.prometheus().isEmpty()) {
            return own;
        }
        LOG.info("canaries are analysed with the requests, errors and latencies of Prometheus at {}",
                choice.prometheus().get().settings().server());
        return new PrometheusObservations(new PrometheusObservations.Parts(own, source(choice.prometheus().get()),
                routedElsewhere ? Observations.Counting.REQUESTS : Observations.Counting.REQUESTS_OF_KNOWN_UNITS,
                AgentClock.system(), parts.background()));
    }

    /** A source remembers what its reader has seen, so each reader has its own. */
    private PrometheusSource source(AgentConfig.Prometheus prometheus) throws ConfigException {
        Optional<RequestHeaders> headers = headers(prometheus);
        HttpClient http = Http.client(PATIENCE);
        closeStack.push(http::shutdownNow);
        var source = new PrometheusSource(prometheus.settings().in(new Region(started.region())), http,
                Clock.systemUTC(), prometheus.delay(), headers);
        var _ = parts.cluster().thenAccept(source::within);
        return source;
    }

    private static Optional<RequestHeaders> headers(AgentConfig.Prometheus prometheus) throws ConfigException {
        if (prometheus.headers().isEmpty()) {
            return Optional.empty();
        }
        Path file = prometheus.headers().get();
        try {
            return Optional.of(new RequestHeaders(KeyFiles.token("the file with Prometheus' headers ", file)));
        } catch (IllegalArgumentException e) {
            throw new ConfigException(file + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        closeStack.close();
    }
}
