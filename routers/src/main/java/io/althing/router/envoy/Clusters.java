package io.althing.router.envoy;

import io.althing.agent.port.VersionHost;
import io.althing.files.DurableFiles;
import io.althing.registry.ModelVersion;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.router.Listening;
import io.althing.router.RouterConfig;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.time.Poll;
import io.althing.web.Http;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives Envoys a cluster for each version before a route names it. The clusters are kept on disk, so that a restart takes none away. Any thread. */
final class Clusters implements VersionHost, AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    /** Envoy accepts a cluster before it has looked up the servers' addresses, and does not say when it has. */
    private static final Duration LOOK_UP = Duration.ofMillis(300);

    final Discovery discovery = new Discovery();
    private final EnvoyConfig config;
    private final RouterConfig.Parts parts;
    private final Supplier<Stream<String>> troubles;
    private final Path file;
    private final HttpClient http = Http.client(PATIENCE);
    /** Host and port by cluster. */
    private final Map<String, String> servers = new ConcurrentSkipListMap<>();

    Clusters(EnvoyConfig config, RouterConfig.Parts parts, Supplier<Stream<String>> troubles) throws IOException {
        this.config = config;
        this.parts = parts;
        this.troubles = troubles;
        this.file = parts.data().resolve("envoy-clusters-" + Listening.address("listen", config.listen()).getPort());
        if (Files.exists(file)) {
            Files.readAllLines(file).stream().map(line -> line.split(" ", 2)).filter(words -> words.length == 2)
                    .forEach(words -> servers.put(words[0], words[1]));
        }
        discovery.publish(Resources.clusters(servers), servers.isEmpty());
    }

    Set<String> names() {
        return Set.copyOf(servers.keySet());
    }

    @Override
    public void install(ModelVersion version) throws IOException, ModelLoadException {
        String server = server(version.model(), version.version());
        Optional<String> unready = unready(server, version.model(), version.version());
        if (unready.isPresent()) {
            throw new StillLoading(unready.get(), new IOException(server));
        }
        boolean news = !server.equals(servers.put(Resources.cluster(version.model(), version.version()), server));
        publish();
        try {
            if (!Poll.every(Duration.ofMillis(10)).atMost(PATIENCE).until(() -> discovery.behind().isEmpty())) {
                throw new IOException("Envoy " + String.join(", ", discovery.behind())
                        + " has not accepted its cluster; Envoy's own log has the reason");
            }
            Thread.sleep(news ? LOOK_UP : Duration.ZERO);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for Envoy");
        }
    }

    private String server(ModelName model, VersionId version) throws ModelLoadException {
        String server = filled(config.server(), model, version);
        if (server.contains("$reference")) {
            server = server.replace("$reference",
                    parts.registrations().apply(model, version).reference().orElseThrow(() -> new ModelLoadException(
                            model, version, "envoy.server names $reference; register a version with --reference")));
        }
        try {
            var _ = Listening.address("its server", server);
        } catch (IllegalArgumentException e) {
            throw new ModelLoadException(model, version, String.valueOf(e.getMessage()), e);
        }
        return server;
    }

    private static String filled(String text, ModelName model, VersionId version) {
        return text.replace("$model", model.value()).replace("$version", version.value());
    }

    private Optional<String> unready(String server, ModelName model, VersionId version) {
        URI address = URI
                .create("http://" + server + filled(config.ready().orElse("/v2/health/ready"), model, version));
        try {
            int status = Http.send(http, HttpRequest.newBuilder(address).version(HttpClient.Version.HTTP_1_1)
                    .timeout(PATIENCE).build(), HttpResponse.BodyHandlers.discarding()).statusCode();
            return Optional.of(address + " answers " + status).filter(_ -> status != 200);
        } catch (IOException e) {
            return Optional.of(address + " does not answer (" + e + ")");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted while asking " + address);
        }
    }

    private synchronized void publish() throws IOException {
        DurableFiles.replace(file, servers.entrySet().stream().map(each -> each.getKey() + " " + each.getValue() + "\n")
                .collect(Collectors.joining()).getBytes(StandardCharsets.UTF_8));
        discovery.publish(Resources.clusters(servers), false);
    }

    @Override
    public void release(ModelName model, VersionId version) throws IOException {
        if (servers.remove(Resources.cluster(model, version)) != null) {
            publish();
        }
    }

    @Override
    public Optional<Supplier<Optional<String>>> probe(ModelName model, VersionId version) {
        return Optional.ofNullable(servers.get(Resources.cluster(model, version)))
                .map(server -> () -> unready(server, model, version));
    }

    @Override
    public Stream<String> troubles() {
        return troubles.get();
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
