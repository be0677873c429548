package io.althing.node.config;

import io.althing.node.process.ConfigException;
import io.althing.registry.values.Region;
import io.althing.serving.gateway.GatewaySettings;
import io.althing.telemetry.prometheus.PrometheusSource;
import io.althing.telemetry.prometheus.Query;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What {@code althing agent --config} reads. Relative paths are relative to the file. The comments on the components here and in the nested records
 * are the text of docs/reference/agent.md.
 *
 * @param region The agent's region.
 * @param api The API of that region's node. A path in it is ignored.
 * @param token A file with the agent's token on one line; mode 600. It is read again when it changes.
 * @param key A file with the region's private key.
 * @param policy The region's policy file. It is read again when it changes.
 * @param data The agent's own directory: its journal, fences, artifacts, analyses and last view of the registry.
 * @param gateway The port for users. It offers only inference and health.
 * @param operations The port for labels, telemetry, status, metrics and requests to a single version. Without it, canaries are judged by errors and
 *        latency alone.
 * @param upstream As in {@code backends}, for the models that no entry selects.
 * @param router As in {@code backends}, for the models that no entry selects.
 * @param prometheus Reads requests, errors and latencies from Prometheus, for the models that no entry of {@code backends} selects. Default: the
 *        agent's own counts.
 * @param authorities A PEM file with the authorities that may issue certificates for the cluster's nodes. Default: public authorities.
 * @param command As in {@code backends}, for the models that no entry selects.
 * @param modelMemory As in {@code backends}, for the models that no entry selects. Default: 4096.
 * @param name The agent's name if the region has several: a letter or digit, then up to 63 letters, digits, dots, dashes or underscores.
 *        {@code $hostname} stands for the machine's name.
 * @param upstreamRequests As in {@code backends}, for the models that no entry selects. Default: found by the gateway.
 * @param otherNodes The APIs to use while {@code api} is down, takes over a second or has no quorum; {@code []} for none. They know the agent by the
 *        region's key, so its token stays in the region. Default: those that its node names.
 * @param backends Where models run, who splits their traffic, and where their numbers come from. The first entry that selects a model applies, and
 *        inherits nothing. Default: ONNX in the agent.
 * @param totalModelMemory The MiB of all ONNX processes together. Above it, idle versions are unloaded until they are asked again. Range: 256 or
 *        more. Default: three quarters of the container's or machine's memory, less the agent's heap.
 */
public record AgentConfig(String region, URI api, Path token, Path key, Path policy, Path data, Gateway gateway,
        Optional<Operations> operations,
        Optional<URI> upstream, Optional<URI> router,
        Optional<Prometheus> prometheus, Optional<Path> authorities, Optional<List<String>> command,
        Optional<Integer> modelMemory, Optional<String> name, Optional<Integer> upstreamRequests,
        Optional<List<URI>> otherNodes, Optional<List<BackendConfig>> backends, Optional<Integer> totalModelMemory) {
    private static final String HOSTNAME = "$hostname";

    /** @throws IllegalArgumentException if a name or an address is none, two listeners have one address, or a model could not live in its memory */
    public AgentConfig {
        var _ = new Region(region);
        if (name.filter(given -> !given.equals(HOSTNAME) && !given.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,63}"))
                .isPresent()) {
            throw new IllegalArgumentException(
                    "name must be a letter or digit, then up to 63 letters, digits, dots, dashes or underscores, such"
                            + " as the host's name, not '" + name.get() + "'");
        }
        ConfigFile.requireAddress("api", api);
        otherNodes.ifPresent(nodes -> nodes.forEach(address -> ConfigFile.requireAddress("otherNodes", address)));
        var _ = others(upstream, command, upstreamRequests, modelMemory, router, prometheus);
        if (totalModelMemory.filter(mebibytes -> mebibytes < 256).isPresent()) {
            throw new IllegalArgumentException(
                    "totalModelMemory must be 256 (MiB) or more, not " + totalModelMemory.get());
        }
        operations.ifPresent(own -> requireApart(own.address(), gateway));
    }

    /** The entry for the models that none of {@code backends} selects. Fields that have no effect here are no fault. */
    private static BackendConfig others(Optional<URI> upstream, Optional<List<String>> command,
            Optional<Integer> upstreamRequests, Optional<Integer> modelMemory, Optional<URI> router,
            Optional<Prometheus> prometheus) {
        boolean served = router.isEmpty();
        return new BackendConfig(Optional.of(List.of("*")), Optional.empty(), upstream.filter(_ -> served),
                Optional.empty(), command.filter(_ -> served), Optional.empty(), Optional.empty(), Optional.empty(),
                Optional.empty(), upstreamRequests.filter(_ -> served),
                modelMemory.filter(_ -> served && upstream.isEmpty()), Optional.empty(), router, prometheus,
                Optional.empty(),
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** In the order in which they count; the last selects every model. */
    public List<BackendConfig> entries() {
        return Stream.concat(backends.orElse(List.of()).stream(),
                Stream.of(others(upstream, command, upstreamRequests, modelMemory, router, prometheus))).toList();
    }

    /** This, with the other's {@code backends} and its fields for all other models. */
    public AgentConfig withModelsOf(AgentConfig other) {
        return new AgentConfig(region, api, token, key, policy, data, gateway, operations, other.upstream, other.router,
                other.prometheus, authorities, other.command, other.modelMemory, name, other.upstreamRequests,
                otherNodes, other.backends, other.totalModelMemory);
    }

    /** This, with another list of {@code backends}. */
    public AgentConfig with(List<BackendConfig> entries) {
        return new AgentConfig(region, api, token, key, policy, data, gateway, operations, upstream, router, prometheus,
                authorities, command, modelMemory, name, upstreamRequests, otherNodes, Optional.of(entries),
                totalModelMemory);
    }

    /** Empty for the usual limit. */
    public Optional<Long> totalModelBytes() {
        return totalModelMemory.map(mebibytes -> (long) mebibytes << 20);
    }

    /** Fields that were given and say how the agent serves models, which it does not where a router of the user's own splits the traffic. */
    public List<String> withoutEffect() {
        return router.isEmpty()
                ? List.of()
                : Stream.of(upstream.map(given -> "upstream"), command.map(given -> "command"),
                        upstreamRequests.map(given -> "upstreamRequests"),
                        modelMemory.map(given -> "modelMemory")).flatMap(Optional::stream).toList();
    }

    /** How the gateway behaves, as far as no other file is needed for it. */
    public GatewaySettings gatewaySettings() {
        return GatewaySettings.standard(new Region(region), gateway.address())
                .with(GatewaySettings.Patience.of(gateway.timeout()));
    }

    /**
     * Where users are served.
     *
     * @param host The address to listen on.
     * @param port The port to listen on. Range: 0 to 65535.
     * @param proxy A file with the token that lets your proxy name the user of a request.
     * @param trustCallers Lets every caller name the user. It excludes {@code proxy}. Default: {@code false}.
     * @param certificate The port's certificate, followed by its intermediates, in PEM. It is read again when it changes. Default: plain HTTP.
     * @param key That certificate's key. Give both or neither.
     * @param timeoutSeconds How long a request may take; then the caller gets 504. Range: 1 to 60. Default: 10.
     * @param advertise Where the region's other agents reach this port, such as {@code http://10.0.0.7:7702}. Default: an address of this machine.
     */
    public record Gateway(String host, int port,
            Optional<Path> proxy, Optional<Boolean> trustCallers, Optional<Path> certificate, Optional<Path> key,
            Optional<Integer> timeoutSeconds, Optional<URI> advertise) {
        /** @throws IllegalArgumentException if the host or the port is none, two exclude each other, one lacks the other, or the time is out of range */
        public Gateway {
            ConfigFile.requireHost(host);
            ConfigFile.requirePort("port", port);
            requirePair(certificate, key);
            if (proxy.isPresent() && trustCallers.orElse(false)) {
                throw new IllegalArgumentException("proxy and trustCallers exclude each other");
            }
            requireTimeout(timeoutSeconds);
            advertise.ifPresent(base -> ConfigFile.requireAddress("advertise", base));
        }

        /** One that is reached where it listens. */
        public Gateway(String host, int port, Optional<Path> proxy, Optional<Boolean> trustCallers,
                Optional<Path> certificate, Optional<Path> key, Optional<Integer> timeoutSeconds) {
            this(host, port, proxy, trustCallers, certificate, key, timeoutSeconds, Optional.empty());
        }

        /** Where it listens. */
        public GatewaySettings.Address address() {
            return AgentConfig.address(host, port, certificate, key);
        }

        /** How long a request may take. */
        public Duration timeout() {
            return timeoutSeconds.map(Duration::ofSeconds).orElse(GatewaySettings.Patience.USUAL);
        }

        private Gateway beside(Path file) {
            return new Gateway(host, port, proxy.map(file::resolveSibling), trustCallers,
                    certificate.map(file::resolveSibling), key.map(file::resolveSibling),
                    timeoutSeconds, advertise);
        }
    }

    /**
     * A listener that asks for a token.
     *
     * @param host The address to listen on. Default: {@code 127.0.0.1}.
     * @param port The port to listen on. Range: 0 to 65535.
     * @param token A file with a token of at least 16 characters, such as from {@code openssl rand -hex 24}; mode 600.
     * @param certificate The port's certificate, as for {@code gateway}. Default: plain HTTP.
     * @param key That certificate's key. Give both or neither.
     */
    public record Operations(Optional<String> host, int port,
            Path token, Optional<Path> certificate, Optional<Path> key) {
        /** @throws IllegalArgumentException if the host or the port is none, or certificate and key are not both there */
        public Operations {
            host.ifPresent(ConfigFile::requireHost);
            ConfigFile.requirePort("port", port);
            requirePair(certificate, key);
        }

        /** Where it listens. */
        public GatewaySettings.Address address() {
            return AgentConfig.address(host.orElse("127.0.0.1"), port, certificate, key);
        }

        private Operations beside(Path file) {
            return new Operations(host, port, file.resolveSibling(token), certificate.map(file::resolveSibling),
                    key.map(file::resolveSibling));
        }
    }

    /** Vert.x would let both listen there, and give them the connections in turn. */
    private static void requireApart(GatewaySettings.Address operations, Gateway gateway) {
        if (gateway.port() != 0 && operations.port() == gateway.port() && operations.host().equals(gateway.host())) {
            throw new IllegalArgumentException(
                    "operations.port needs a port of its own; " + gateway.port() + " is the gateway's");
        }
    }

    private static void requireTimeout(Optional<Integer> timeoutSeconds) {
        if (timeoutSeconds.filter(seconds -> seconds < 1 || seconds > 60).isPresent()) {
            throw new IllegalArgumentException("timeoutSeconds must be 1 to 60, not " + timeoutSeconds.get());
        }
    }

    private static void requirePair(Optional<Path> certificate, Optional<Path> key) {
        if (certificate.isPresent() != key.isPresent()) {
            throw new IllegalArgumentException("certificate and key belong together: give both or neither");
        }
    }

    private static GatewaySettings.Address address(String host, int port, Optional<Path> certificate,
            Optional<Path> key) {
        return new GatewaySettings.Address(host, port, certificate
                .flatMap(chain -> key.map(own -> new GatewaySettings.Certificate(chain, own))));
    }

    /**
     * A Prometheus server that has counters of both arms.
     *
     * @param server The server, such as {@code http://127.0.0.1:9090}, without a password or a query.
     * @param requests PromQL for the counter of requests, with {@code $model} and {@code $arm} or {@code $version}, or with {@code $name}, the
     *        version's workload on Kubernetes. Default: the gateway's.
     * @param errors PromQL for the counter of failed requests. Default: the gateway's.
     * @param latency PromQL for a histogram of latencies. Default: the gateway's.
     * @param timeoutSeconds The time limit of one query. Range: 1 to 60. Default: 5.
     * @param headers A file with headers for the server, one a line, such as {@code X-Scope-OrgID: team}; mode 600.
     * @param delaySeconds Queries the counters as they were so long ago. Use 30 or more with remote write or VictoriaMetrics. Range: 0 to 300.
     *        Default: 0.
     * @param latencyUnit The unit of {@code latency}: {@code s} or {@code ms}. Default: {@code s}.
     * @param queries Further metrics, by their names in the policy. Each has one of {@code histogram}, {@code counter} and {@code value}.
     */
    public record Prometheus(URI server, Optional<String> requests,
            Optional<String> errors, Optional<String> latency, Optional<Integer> timeoutSeconds,
            Optional<Path> headers, Optional<Integer> delaySeconds, Optional<String> latencyUnit,
            Optional<SortedMap<String, Query>> queries) {
        /** @throws IllegalArgumentException naming the field and what it must be */
        public Prometheus {
            requireTimeout(timeoutSeconds);
            if (delaySeconds.filter(seconds -> seconds < 0 || seconds > 300).isPresent()) {
                throw new IllegalArgumentException("delaySeconds must be 0 to 300, not " + delaySeconds.get());
            }
            if (latencyUnit.filter(unit -> !unit.matches("m?s") || latency.isEmpty()).isPresent()) {
                throw new IllegalArgumentException("latencyUnit must be s or ms, beside latency");
            }
            settings(server, requests, errors, latency, timeoutSeconds, latencyUnit, queries);
        }

        Prometheus beside(Path file) {
            return new Prometheus(server, requests, errors, latency, timeoutSeconds, headers.map(file::resolveSibling),
                    delaySeconds, latencyUnit, queries);
        }

        public Duration delay() {
            return Duration.ofSeconds(delaySeconds.orElse(0));
        }

        /** With every default filled in. */
        public PrometheusSource.Settings settings() {
            return settings(server, requests, errors, latency, timeoutSeconds, latencyUnit, queries);
        }

        private static PrometheusSource.Settings settings(URI server, Optional<String> requests,
                Optional<String> errors, Optional<String> latency, Optional<Integer> timeoutSeconds,
                Optional<String> latencyUnit, Optional<SortedMap<String, Query>> queries) {
            PrometheusSource.Settings usual = PrometheusSource.Settings.ofGateway(server);
            return new PrometheusSource.Settings(server, requests.orElse(usual.requests()),
                    errors.orElse(usual.errors()), latency.orElse(usual.latency()),
                    timeoutSeconds.map(Duration::ofSeconds).orElse(usual.timeout()),
                    latencyUnit.equals(Optional.of("ms")), queries.orElseGet(TreeMap::new));
        }
    }

    /**
     * Reads a file.
     *
     * @throws ConfigException naming file, field and what is wrong
     */
    public static AgentConfig read(Path file) throws ConfigException {
        AgentConfig config = asWritten(file);
        Path here = file.toAbsolutePath();
        return new AgentConfig(config.region, config.api, here.resolveSibling(config.token),
                here.resolveSibling(config.key),
                here.resolveSibling(config.policy), ConfigFile.data(file, config.data),
                config.gateway.beside(here), config.operations.map(own -> own.beside(here)),
                config.upstream, config.router, config.prometheus.map(own -> own.beside(here)),
                config.authorities.map(here::resolveSibling),
                config.command, config.modelMemory, name(file, config.name), config.upstreamRequests, config.otherNodes,
                config.backends.map(all -> all.stream().map(entry -> entry.beside(here)).toList()),
                config.totalModelMemory);
    }

    private static Optional<String> name(Path file, Optional<String> written) throws ConfigException {
        if (!written.equals(Optional.of(HOSTNAME))) {
            return written;
        }
        try {
            String host = System.getenv("HOSTNAME");
            return Optional.of((host == null ? InetAddress.getLocalHost().getHostName() : host).split("\\.", 2)[0]);
        } catch (UnknownHostException e) {
            throw new ConfigException(file + ": name is " + HOSTNAME + ", and this machine's name is unknown ("
                    + e.getMessage() + "); set the variable HOSTNAME, or write the name", e);
        }
    }

    /** As {@link #read}, with relative paths as they are. */
    public static AgentConfig asWritten(Path file) throws ConfigException {
        return ConfigFile.read(file, AgentConfig.class);
    }
}
