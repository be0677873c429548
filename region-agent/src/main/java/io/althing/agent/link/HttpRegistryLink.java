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
import io.althing.web.Http;
import io.althing.web.Peers;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The link over HTTP, to the API of the region's own node. */
public final class HttpRegistryLink implements RegistryLink {
    private static final Logger LOG = LoggerFactory.getLogger(HttpRegistryLink.class);
    private static final Duration MARGIN = Duration.ofMillis(500);

    private final Settings settings;
    private final RecordJson json;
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
        HttpRequest request = request(path).GET().build();
        return Http.sendAsync(client, request, BodyHandlers.ofByteArray())
                .handle((response, failure) -> failure == null
                        ? HttpAnswers.of(response, read)
                        : HttpAnswers.unheard(failure));
    }

    @Override
    public CompletableFuture<RegistryAnswer<Long>> tell(String requestId, Command command) {
        return tell(requestId, command, UnaryOperator.identity());
    }

    @Override
    public CompletableFuture<RegistryAnswer<Long>> tell(String requestId, Command command, long term) {
        return tell(requestId, command, request -> request.header("If-Match", "\"" + term + "\""));
    }

    private CompletableFuture<RegistryAnswer<Long>> tell(String requestId, Command command,
            UnaryOperator<HttpRequest.Builder> condition) {
        AgentRoutes.Route route = AgentRoutes.of(json, command);
        HttpRequest request = condition.apply(request(route.path())).header("Content-Type", "application/json")
                .header("Idempotency-Key", requestId)
                .method(route.method(), HttpRequest.BodyPublishers.ofByteArray(route.body().bytes())).build();
        return Http.sendAsync(client, request, BodyHandlers.ofByteArray())
                .handle((response, failure) -> failure == null
                        ? HttpAnswers.of(response, body -> HttpAnswers.index(response))
                        : HttpAnswers.lost(failure));
    }

    @Override
    public void show(Supplier<String> status) {
        HttpRequest request = request("/v1/regions/" + settings.region() + "/agent")
                .header("Content-Type", "application/json").PUT(HttpRequest.BodyPublishers.ofString(status.get()))
                .build();
        Http.sendAsync(client, request, BodyHandlers.discarding()).exceptionally(lost -> {
            LOG.debug("nobody saw how the agent stands", lost);
            return null;
        });
    }

    private HttpRequest.Builder request(String path) {
        return settings.request(path).timeout(settings.deadline().plus(MARGIN))
                .header("Althing-Deadline-Ms", Long.toString(settings.deadline().toMillis()));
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
        client.shutdownNow();
    }
}
