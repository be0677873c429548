package io.althing.agent;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.althing.agent.link.KnownNodes;
import io.althing.agent.link.RegistryAnswer;
import io.althing.agent.link.RegistryLink;
import io.althing.audit.json.CanonicalJson;
import io.althing.audit.json.Json;
import io.althing.codec.RecordJson;
import io.althing.registry.MapState;
import io.althing.registry.ModelVersion;
import io.althing.registry.access.AgentPass;
import io.althing.registry.command.Command;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** The part of a node's HTTP face that agents use, over a fake link to the registry. */
public final class StubNode implements AutoCloseable {
    private final FakeLink registry;
    private final RecordJson json;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch closed = new CountDownLatch(1);

    private final Predicate<String> tokens;
    private final AtomicInteger listeners = new AtomicInteger();
    private volatile boolean paused;
    private volatile List<String> peers = List.of();

    /** The agent's own node, which knows its token. */
    public StubNode(FakeLink registry, RecordJson json) throws IOException {
        this(registry, json, "secret"::equals);
    }

    /** A node that knows the agent by its pass alone. */
    public static StubNode ofAnotherRegion(FakeLink registry, RecordJson json) throws IOException {
        return new StubNode(registry, json, token -> AgentPass.in(token).isPresent());
    }

    private StubNode(FakeLink registry, RecordJson json, Predicate<String> tokens) throws IOException {
        this.tokens = tokens;
        this.registry = registry;
        this.json = json;
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** From now on it has this peer. */
    public void names(URI peer) {
        peers = List.of(peer.toString());
    }

    /** From now on its view is that of a node in a hand-over. */
    public void pause() {
        paused = true;
    }

    /** How many streams of events were opened. */
    public int listeners() {
        return listeners.get();
    }

    private void answer(HttpExchange exchange) throws IOException {
        String[] path = exchange.getRequestURI().getPath().substring("/v1/".length()).split("/");
        try (exchange) {
            boolean local = String.valueOf(exchange.getRequestURI().getQuery()).contains("local");
            if (!tokens.test(exchange.getRequestHeaders().getFirst("Authorization").substring("Bearer ".length()))) {
                send(exchange, 401, problem("authentication-required", "send a token", ""));
            } else if (path[0].equals("events")) {
                events(exchange);
            } else if (exchange.getRequestMethod().equals("GET")) {
                get(exchange, path, local);
            } else {
                byte[] body = exchange.getRequestBody().readAllBytes();
                String id = exchange.getRequestHeaders().getFirst("Idempotency-Key");
                reply(exchange, registry.tell(id, command(path, body)).join(),
                        index -> "{}".getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private void get(HttpExchange exchange, String[] path, boolean local) throws IOException {
        switch (path[0]) {
            case "regions" -> reply(exchange,
                    paused
                            ? new RegistryAnswer.Accepted<>(RegionView.of(new MapState(), World.EU, 0), 0)
                            : await(registry
                                    .view(local ? RegistryLink.Freshness.LOCAL : RegistryLink.Freshness.LINEARIZABLE)),
                    view -> json.write(RegionView.class, view));
            case "cluster" -> reply(exchange, await(registry.view(RegistryLink.Freshness.LINEARIZABLE)),
                    view -> json.write(KnownNodes.Peering.class, new KnownNodes.Peering(view.clusterId(), peers)));
            case "blobs" -> reply(exchange, registry.blob(new Sha256(path[1])).join(), Blob::bytes);
            case String _ when path.length == 2 -> reply(exchange, await(registry.view(RegistryLink.Freshness.LOCAL)),
                    _ -> "{\"tags\": {\"kind\": \"classifier\"}}".getBytes(StandardCharsets.UTF_8));
            default -> reply(exchange, registry.version(new ModelName(path[1]), new VersionId(path[3])).join(),
                    version -> json.write(ModelVersion.class, version));
        }
    }

    private static <T> T await(Future<T> answer) throws IOException {
        try {
            return answer.get();
        } catch (InterruptedException | ExecutionException e) {
            throw new IOException(e);
        }
    }

    private Command command(String[] path, byte[] body) {
        return switch (path[0]) {
            case "policies" -> whole(Command.ProposeRegionPolicy.class, body, Map.of());
            case "policySets" -> whole(Command.VoteOnCandidate.class, body,
                    Map.of("policySet", Json.number(Long.parseLong(path[1]))));
            case "regions" -> whole(Command.ReportActual.class, body, Map.of("region", Json.string(path[1])));
            case "rollbackVotes" -> path.length == 1
                    ? whole(Command.OpenRollbackVote.class, body, Map.of())
                    : whole(Command.CastVote.class, body, Map.of("rollbackVote", Json.string(path[1])));
            default -> rollout(path, body);
        };
    }

    private Command rollout(String[] path, byte[] body) {
        Map<String, Json> inPath = Map.of("rollout", Json.string(path[1]), "region", Json.string(path[3]));
        return path[4].equals("passed")
                ? whole(Command.ReportStepPassed.class, body, inPath)
                : whole(Command.ReportRecovery.class, body, inPath);
    }

    private <T extends Command> T whole(Class<T> type, byte[] body, Map<String, Json> fromPath) {
        var fields = new TreeMap<>(((Json.JObject) CanonicalJson.parse(body)).fields());
        fields.putAll(fromPath);
        return json.fromJson(type, Json.object(fields), RecordJson.Reading.EXACT);
    }

    /** How a value is written. */
    private interface Writer<T> {
        byte[] write(T value);
    }

    private static <T> void reply(HttpExchange exchange, RegistryAnswer<T> answer, Writer<T> writer)
            throws IOException {
        switch (answer) {
            case RegistryAnswer.Accepted<T> accepted -> {
                exchange.getResponseHeaders().set("Althing-Index", Long.toString(accepted.index()));
                send(exchange, 200, writer.write(accepted.value()));
            }
            case RegistryAnswer.Rejected<T> rejected -> send(exchange, status(rejected.rule()),
                    problem(rejected.rule(), rejected.detail(), rejected.rule()));
            case RegistryAnswer.NotNow<T> notNow -> send(exchange, 503, problem("no-quorum", notNow.detail(), ""));
            case RegistryAnswer.Unknown<T> unknown ->
                send(exchange, 504, problem("outcome-unknown", unknown.detail(), ""));
        }
    }

    private static int status(String rule) {
        return switch (rule) {
            case "not-found" -> 404;
            case "bad-signature", "not-permitted" -> 403;
            case "invalid-field" -> 422;
            default -> 409;
        };
    }

    private static byte[] problem(String kind, String detail, String rule) {
        boolean now = !kind.equals("not-found") && !kind.equals("bad-signature") && !kind.equals("invalid-field");
        var fields = new TreeMap<String, Json>();
        fields.put("type", Json.string("https://althing.io/problems/" + (rule.isEmpty() || !now ? kind : "not-now")));
        fields.put("detail", Json.string(detail));
        if (!rule.isEmpty() && now) {
            fields.put("rule", Json.string(rule));
        }
        return CanonicalJson.write(Json.object(fields));
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }

    private void events(HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
        exchange.sendResponseHeaders(200, 0);
        OutputStream out = exchange.getResponseBody();
        var something = new java.util.concurrent.LinkedBlockingQueue<Integer>();
        registry.onEvent(() -> something.add(1));
        listeners.incrementAndGet();
        try {
            for (int id = 0; closed.getCount() > 0; id++) {
                out.write(("id: " + id + ".0\ndata: {}\n\n").getBytes(StandardCharsets.UTF_8));
                out.flush();
                something.take();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed.countDown();
        server.stop(0);
        threads.shutdownNow();
    }
}
