package io.althing.router.kubernetes;

import io.althing.agent.port.VersionHost;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.router.RouterConfig;
import io.althing.serving.backend.Backend;
import io.althing.serving.backend.Runner;
import io.althing.serving.backend.Runners;
import io.althing.serving.gateway.ArtifactSource;
import io.althing.serving.runtime.Registration;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** An agent's ways into Kubernetes. Without an entry that asks for one, no library is loaded and no port opened. One thread at a time. */
public final class Kubernetes implements AutoCloseable {
    /** How long a workload may take until it is ready, unless its entry says otherwise. */
    public static final Duration USUAL_LOADING = Duration.ofMinutes(10);

    /** A route has no status that says when its proxies have stopped using a Service. */
    private static final Duration DRAINING = Duration.ofSeconds(10);

    private final Parts parts;
    private final Map<Key, Site> sites = new HashMap<>();
    private final Map<Port, FileServer> fileServers = new HashMap<>();

    /**
     * @param host where the agent listens for pods
     * @param secret a file that all agents of the region have, and nobody else
     * @param registrations of a version that is being installed; at once
     */
    public record Parts(String host, Path secret, ArtifactSource artifacts,
            BiFunction<ModelName, VersionId, Registration> registrations) {}

    private record Port(int number, boolean encrypted) {}

    private record Key(KubernetesConfig config, Duration loading) {}

    /** Where the versions of one entry run. */
    public static final class Site implements RouterConfig {
        private final Workloads.Parts parts;
        private final Workloads workloads;

        private Site(Workloads.Parts parts) {
            this.parts = parts;
            this.workloads = new Workloads(parts);
        }

        public VersionHost host() {
            return workloads;
        }

        /** Empty where the agent's own gateway splits the traffic. */
        public Optional<RouterConfig> router() {
            return parts.route().map(_ -> this);
        }

        /** For the agent's own gateway. */
        public Runner runner(Backend.Server server, Runners runners) {
            return new WorkloadRunner(parts.cluster(), parts.config().template(), server, runners);
        }

        @Override
        public Opened open(RouterConfig.Parts lent) {
            return new Opened(new KubernetesRouter(parts.cluster(), parts.route().orElseThrow(), lent.fences()),
                    workloads);
        }
    }

    public Kubernetes(Parts parts) {
        this.parts = parts;
    }

    /**
     * The same for equal arguments. The API server need not answer yet.
     *
     * @throws IOException if the template, the credentials or the port cannot be used
     */
    public Site site(KubernetesConfig config, Duration loading) throws IOException {
        var key = new Key(config, loading);
        Site site = sites.get(key);
        if (site == null) {
            site = new Site(open(config, loading));
            sites.put(key, site);
        }
        return site;
    }

    private Workloads.Parts open(KubernetesConfig config, Duration loading) throws IOException {
        Template template = Template.read(config.template());
        boolean inOne = config.route().equals(Optional.of(KubernetesConfig.KSERVE));
        if (inOne && !(template.isKServe() && template.kinds().size() == 1)) {
            throw new IOException("`route: InferenceService` needs a template with only an InferenceService; "
                    + config.template() + " has " + template.kinds());
        }
        if (template.isKServe() && config.encryptsFiles()) {
            throw new IOException("KServe's storage initializer cannot check the agent's key; register versions by"
                    + " --reference to your own storage and drop kubernetes.files, or write http:// there if the"
                    + " cluster's network is encrypted");
        }
        Optional<FileServer> files = config.files().isEmpty()
                ? Optional.empty()
                : Optional.of(fileServer(new Port(config.files().get().getPort(), config.encryptsFiles())));
        Cluster cluster = ApiServer.of(config.kubeconfig(), config.namespace());
        Placement placement = inOne ? new KServeCanary(cluster) : new OwnObjects(cluster);
        Optional<Route> route = config.route().map(text -> text.split("/", -1))
                .map(named -> placement instanceof Route own
                        ? own
                        : new GatewayRoute(cluster, new Kind(GatewayRoute.API, named[0]), named[1],
                                template.isKServe()));
        return new Workloads.Parts(config, loading, route.isPresent() ? DRAINING : Duration.ZERO, cluster, placement,
                route, files,
                version -> parts.registrations().apply(version.model(), version.version()).reference());
    }

    private FileServer fileServer(Port port) throws IOException {
        FileServer server = fileServers.get(port);
        if (server == null) {
            byte[] secret = Files.readAllBytes(parts.secret());
            try {
                server = new FileServer(new InetSocketAddress(parts.host(), port.number()), port.encrypted(), secret,
                        parts.artifacts());
            } catch (IOException e) {
                throw new IOException(
                        "port " + port.number() + " of kubernetes.files cannot be used: " + e.getMessage(), e);
            }
            fileServers.put(port, server);
        }
        return server;
    }

    @Override
    public void close() {
        sites.values().forEach(site -> site.parts.cluster().close());
        fileServers.values().forEach(FileServer::close);
    }
}
