package io.althing.agent.link;

import io.althing.codec.RecordJson;
import io.althing.registry.ModelVersion;
import io.althing.registry.artifact.Origin;
import io.althing.registry.catalog.PromptTags;
import io.althing.registry.command.Command;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.ViewCopy;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.serving.runtime.Registration;
import io.althing.web.EventSource;
import io.althing.web.Peers;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The link over HTTP, to the API of the region's own node, or of another while that one fails. */
public final class HttpRegistryLink implements RegistryLink {
    private static final Logger LOG = LoggerFactory.getLogger(HttpRegistryLink.class);

    private static final int LOOKUPS = 8;
    private static final int CONFIRMATIONS = 16;

    private final ViewCopy copy = new ViewCopy();
    private final Turns<ModelVersion> lookups = new Turns<>(LOOKUPS);
    private final Turns<Long> confirmations = new Turns<>(CONFIRMATIONS);
    /** One asks for the rest of a long view, so that no part of it comes twice. */
    private final Turns<RegionView> catchingUp = new Turns<>(1);
    private final Region region;
    private final KeptRegistry kept;
    private final RecordJson json;
    private final Failover node;
    /** For the stream of events. */
    private final HttpClient client;
    private volatile Optional<EventReader> events = Optional.empty();

    /** What the API shows beside the row of a model or a version. */
    public record Beside(Optional<SortedMap<String, String>> tags, Optional<Origin> origin) {
        private Map<String, String> tagsOrNone() {
            return tags.isPresent() ? tags.get() : Map.of();
        }
    }

    private record Described(ModelVersion version, Beside beside) {}

    /**
     * A link that connects by itself. It closes neither of the first two.
     *
     * @param deadline for the node to find a quorum; the answer is waited for half a second longer
     */
    public HttpRegistryLink(KnownNodes nodes, KeptRegistry kept, Duration deadline, RecordJson json) {
        this.region = nodes.region();
        this.kept = kept;
        this.json = json;
        this.node = new Failover(nodes, deadline, json);
        this.client = node.node().client(deadline);
    }

    /** The node that is used now, and what it is shown. */
    public Peers node() {
        return node.node();
    }

    @Override
    public CompletableFuture<RegistryAnswer<RegionView>> view(Freshness freshness) {
        return changes(freshness).thenCompose(answer -> whole(answer, () -> catchingUp.take(() -> rest(freshness))))
                .thenApply(answer -> answer.held().map(view -> taken(view, answer)).orElse(answer));
    }

    private CompletableFuture<RegistryAnswer<RegionView>> rest(Freshness freshness) {
        return changes(freshness).thenCompose(answer -> whole(answer, () -> rest(freshness)));
    }

    private CompletableFuture<RegistryAnswer<RegionView>> changes(Freshness freshness) {
        String consistency = freshness == Freshness.LINEARIZABLE ? "linearizable" : "local";
        return get(new NodeClient.Request("GET", "/v1/regions/" + region + "/view?consistency=" + consistency,
                Map.of("Althing-Changes-After", copy.cursors()), Optional.empty()),
                body -> read(RegionView.class, body));
    }

    /** @param further asks for what the view still lacks */
    private CompletableFuture<RegistryAnswer<RegionView>> whole(RegistryAnswer<RegionView> answer,
            Supplier<CompletableFuture<RegistryAnswer<RegionView>>> further) {
        return answer.held()
                .map(part -> copy.take(part)
                        .map(view -> CompletableFuture
                                .<RegistryAnswer<RegionView>>completedFuture(
                                        new RegistryAnswer.Accepted<>(view, view.index())))
                        .orElseGet(further))
                .orElseGet(() -> CompletableFuture.completedFuture(answer));
    }

    /** Only a node that pauses for a hand-over has a view of no log entry. */
    private RegistryAnswer<RegionView> taken(RegionView view, RegistryAnswer<RegionView> answer) {
        if (view.index() == 0) {
            return new RegistryAnswer.Rejected<>(RegistryAnswer.Rejected.HANDING_OVER,
                    "the nodes are handing their data over to a new release");
        }
        kept.keep(view);
        return answer;
    }

    @Override
    public Optional<RegionView> lastView() {
        return kept.view();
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
        return lookups.take(() -> lookUp(model, version)).thenApply(answer -> answer.held().isPresent()
                ? answer
                : kept.version(model, version)
                        .<RegistryAnswer<ModelVersion>>map(last -> new RegistryAnswer.Accepted<>(last, last.revision()))
                        .orElse(answer));
    }

    private CompletableFuture<RegistryAnswer<ModelVersion>> lookUp(ModelName model, VersionId version) {
        var ofModel = get("/v1/models/" + model + "?consistency=local", body -> read(Beside.class, body));
        var ofVersion = get("/v1/models/" + model + "/versions/" + version + "?consistency=local",
                body -> new Described(read(ModelVersion.class, body), read(Beside.class, body)));
        return ofVersion.thenCombine(ofModel, this::described);
    }

    /** Without its model's tags, a version might be given to the wrong backend. */
    private RegistryAnswer<ModelVersion> described(RegistryAnswer<Described> ofVersion,
            RegistryAnswer<Beside> ofModel) {
        return switch (ofVersion) {
            case RegistryAnswer.Accepted<Described>(Described(ModelVersion version, Beside beside), long index) -> {
                if (ofModel.held().isEmpty()) {
                    yield new RegistryAnswer.NotNow<>("its model's tags cannot be read: " + ofModel.words());
                }
                Map<String, String> tags = beside.tagsOrNone();
                kept.keep(version, beside.origin().flatMap(Origin::source)
                        .filter(_ -> version.artifacts().isEmpty() && !tags.containsKey(PromptTags.TEXT)), tags,
                        ofModel.held().get().tagsOrNone());
                yield new RegistryAnswer.Accepted<>(version, index);
            }
            case RegistryAnswer.Rejected<Described>(String rule, String detail) ->
                new RegistryAnswer.Rejected<>(rule, detail);
            case RegistryAnswer.NotNow<Described>(String detail) -> new RegistryAnswer.NotNow<>(detail);
            case RegistryAnswer.Unknown<Described>(String detail) -> new RegistryAnswer.Unknown<>(detail);
        };
    }

    private <T> T read(Class<T> type, byte[] body) {
        return json.read(type, body, RecordJson.Reading.TOLERANT);
    }

    @Override
    public Registration registration(ModelName model, VersionId version) {
        return kept.registration(model, version);
    }

    @Override
    public Map<String, String> tags(ModelName model) {
        return kept.tags(model);
    }

    private <T> CompletableFuture<RegistryAnswer<T>> get(String path, Function<byte[], T> read) {
        return get(NodeClient.Request.get(path), read);
    }

    private <T> CompletableFuture<RegistryAnswer<T>> get(NodeClient.Request request, Function<byte[], T> read) {
        return node.send(request, response -> HttpAnswers.of(response, read))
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
        Supplier<CompletableFuture<RegistryAnswer<Long>>> send = () -> node.send(request, HttpAnswers::written)
                .exceptionally(HttpAnswers::lost);
        return command instanceof Command.ReportActual ? confirmations.take(send) : send.get();
    }

    @Override
    public void show(Supplier<String> status) {
        var request = new NodeClient.Request("PUT", "/v1/regions/" + region + "/agent", Map.of(),
                Optional.of(status.get().getBytes(StandardCharsets.UTF_8)));
        var _ = node.send(request, NodeClient.Response::status).exceptionally(lost -> {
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
        EventReader reader = EventReader.start(this::open, wake, region.value());
        events = Optional.of(reader);
        node.onMove(reader::reopen);
        node.onMove(wake);
    }

    private EventSource open() throws IOException, InterruptedException {
        Peers now = node.node();
        try {
            return EventSource.open(client, now.request(now.addresses().getFirst().resolve("/v1/events?tags=false")),
                    Optional.empty());
        } catch (IOException e) {
            node.doubt();
            throw e;
        }
    }

    @Override
    public void close() {
        events.ifPresent(EventReader::close);
        node.close();
        client.shutdownNow();
    }
}
