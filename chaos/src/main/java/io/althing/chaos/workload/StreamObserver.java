package io.althing.chaos.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.audit.json.CanonicalJson;
import io.althing.chaos.arena.Arena;
import io.althing.chaos.history.Line;
import io.althing.client.JsonNodes;
import io.althing.codec.AuditEntryCodec;
import io.althing.registry.values.Sha256;
import io.althing.web.EventSource;
import io.althing.web.Http;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Reads one node's event stream from the drill's first entry on; when the stream ends it resumes after the last event it was given. */
final class StreamObserver implements AutoCloseable {
    private static final int DIGEST_CHARACTERS = 16;
    private static final long PAUSE_MILLIS = 200;

    private final HttpClient http;
    private final String node;
    private final HttpRequest.Builder request;
    private final RolloutActs acts;
    private final Recorder recorder;
    private final AtomicLong lastEntry = new AtomicLong(-1);
    private volatile Optional<String> last = Optional.empty();
    private volatile boolean ending;

    StreamObserver(String node, Arena arena, RolloutActs acts, Recorder recorder) {
        this.node = node;
        this.http = Http.client(Duration.ofSeconds(1), arena.tls());
        this.request = HttpRequest.newBuilder(URI.create(arena.api(node) + "/v1/events?from=" + arena.firstEntry()))
                .header("Authorization", "Bearer " + arena.token());
        this.acts = acts;
        this.recorder = recorder;
    }

    String node() {
        return node;
    }

    void start() {
        var _ = Thread.ofVirtual().start(this::run);
    }

    /** Whether it was given an event of the last entry of a log of that size. */
    boolean reached(long auditSize) {
        return lastEntry.get() >= auditSize - 1;
    }

    private void run() {
        while (!ending) {
            try {
                connect();
            } catch (IOException | UncheckedIOException resumedLater) {
                // the node is gone or the stream was cut: resume
            } catch (InterruptedException e) {
                return;
            }
            try {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void connect() throws IOException, InterruptedException {
        try (EventSource events = EventSource.open(http, request.copy(), last)) {
            for (Optional<EventSource.Event> next = events.next(); next.isPresent() && !ending; next = events.next()) {
                take(JsonNodes.mapper().readTree(next.get().data()));
            }
        }
    }

    private void take(JsonNode event) {
        String id = event.path("id").asText();
        recorder.add(new Line.Streamed(node, id, digest(event.path("data").toString())));
        acts.of(node, recorder.now(), id, event.path("data")).ifPresent(recorder::add);
        last = Optional.of(id);
        lastEntry.set(Long.parseLong(id.substring(0, id.indexOf('.'))));
    }

    /** A short digest of an event in canonical JSON, with the sentences that the stream adds. */
    static String digest(String json) {
        byte[] canonical = CanonicalJson
                .write(AuditEntryCodec.told(CanonicalJson.parse(json.getBytes(StandardCharsets.UTF_8))));
        return Sha256.of(canonical).value().substring(0, DIGEST_CHARACTERS);
    }

    @Override
    public void close() {
        ending = true;
        http.shutdownNow();
    }
}
