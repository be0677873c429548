package io.althing.agent.link;

import io.althing.codec.RecordJson;
import io.althing.registry.Blob;
import io.althing.registry.Command;
import io.althing.registry.ModelName;
import io.althing.registry.ModelVersion;
import io.althing.registry.Region;
import io.althing.registry.Sha256;
import io.althing.registry.VersionId;
import io.althing.registry.rules.RegionView;
import io.althing.web.EventSource;
import io.althing.web.Peers;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The link over HTTP, to the API of the region's own node. */
public final class HttpRegistryLink implements RegistryLink {
    private static final Logger LOG = LoggerFactory.getLogger(HttpRegistryLink.class);

    private final Settings settings;
    private final RecordJson json;
    private final NodeClient node;
    /** For the stream of events. */
    private final HttpClient client;
    private volatile Optional<EventReader> events = Optional.empty();

    /**
     * Where and as whom.
     *
     * @param node the region's own, with the agent's token
     * @param deadline for the node to find a quorum; the answer is waited for half a second longer
     */
    public record Settings(Peers node, Region region, Duration deadline) {
        private HttpRequest.Builder request(String path) {
            return node.request(node.addresses().getFirst().resolve(path));
        }
    }

    /** A link that connects when it is used. */
    public HttpRegistryLink(Settings settings, RecordJson json) {
        this.settings = settings;
        this.json = json;
        this.node = new NodeClient(settings.node(), settings.deadline());
        this.client = settings.node().client(settings.deadline());
    }

    @Override
    public CompletableFuture<RegistryAnswer<RegionView>> view(Freshness freshness) {
        String consistency = freshness == Freshness.LINEARIZABLE ? "linearizable" : "local";
        return get("/v1/regions/" + settings.region() + "/view?consistency=" + consistency,
                body -> json.read(RegionView.class, body, RecordJson.Reading.TOLERANT));
    }

    @Override
    public CompletableFuture<RegistryAnswer<Blob>> blob(Sha256 digest) {
        return get("/v1/blobs/" + digest + "?consistency=local", body -> {
            Blob blob = Blob.of(body);
            if (!blob.digest().equals(digest)) {
                throw new RecordJson.Problem("", "the bytes of blob " + digest + " have another digest");
            }
            return blob;
        });
    }

    @Override
    public CompletableFuture<RegistryAnswer<ModelVersion>> version(ModelName model, VersionId version) {
        return get("/v1/models/" + model + "/versions/" + version + "?consistency=local",
                body -> json.read(ModelVersion.class, body, RecordJson.Reading.TOLERANT));
    }

    private <T> CompletableFuture<RegistryAnswer<T>> get(String path, Function<byte[], T> read) {
        return node.send(NodeClient.Request.get(path), response -> HttpAnswers.of(response, read))
                .exceptionally(HttpAnswers::unheard);
    }

    @Override
    public CompletableFuture<RegistryAnswer<Long>> tell(String requestId, Command command) {
        return tell(command, Map.of("Idempotency-Key", requestId));
    }

    @Override
    public CompletableFuture<RegistryAnswer<Long>> tell(String requestId, Command command, long term) {
        return tell(command, Map.of("Idempotency-Key", requestId, "If-Match", "\"" + term + "\""));
    }

    private CompletableFuture<RegistryAnswer<Long>> tell(Command command, Map<String, String> headers) {
        AgentRoutes.Route route = AgentRoutes.of(json, command);
        var request = new NodeClient.Request(route.method(), route.path(), headers, Optional.of(route.body().bytes()));
        return node.send(request, HttpAnswers::written)
                .exceptionally(HttpAnswers::lost);
    }

    @Override
    public void show(Supplier<String> status) {
        var request = new NodeClient.Request("PUT", "/v1/regions/" + settings.region() + "/agent", Map.of(),
                Optional.of(status.get().getBytes(StandardCharsets.UTF_8)));
        var unused = node.send(request, NodeClient.Response::status).exceptionally(lost -> {
            LOG.debug("nobody saw how the agent stands", lost);
            return 0;
        }).thenAccept(code -> {
            if (code == 413) {
                LOG.warn(
                        "the agent's status is too large for its node, so the console lacks its analyses; monitor fewer rollouts at a time");
            }
        });
    }

    @Override
    public void onEvent(Runnable wake) {
        events = Optional.of(EventReader.start(this::open, wake, settings.region().value()));
    }

    private EventSource open() throws IOException, InterruptedException {
        return EventSource.open(client, settings.request("/v1/events?tags=false"), Optional.empty());
    }

    @Override
    public void close() {
        events.ifPresent(EventReader::close);
        node.close();
        client.shutdownNow();
    }
}
