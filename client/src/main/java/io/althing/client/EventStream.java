package io.althing.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.command.Event;
import io.althing.web.EventSource;
import io.althing.web.Peers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A region's server-sent events, changes of tags apart, one CloudEvent at a time. Not thread-safe, but {@link #close} may come from any thread. */
public final class EventStream implements AutoCloseable {
    /** A node sends the headers at once; a proxy that buffers the stream never does. */
    private static final Duration TO_BEGIN = Duration.ofSeconds(5);

    private final String region;
    /** Empty if the region gives no stream. */
    private final Optional<EventSource> source;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    /**
     * One event.
     *
     * @param id audit index and ordinal, for resuming
     * @param type for example {@code region-advanced}
     * @param json the whole CloudEvent; the registry's event is its {@code data}
     */
    public record Occurred(String id, String type, JsonNode json) {
        /** The registry's event. */
        public JsonNode data() {
            return json.path("data");
        }

        /** The same decoded; empty if this build does not know it. */
        public Optional<Event> event() {
            try {
                return Optional.of(Answers.read(Event.class, data()));
            } catch (UserError _) {
                return Optional.empty();
            }
        }

        /** When it happened, in RFC 3339. */
        public String time() {
            return json.path("time").asText();
        }
    }

    private EventStream(String region, Optional<EventSource> source) {
        this.region = region;
        this.source = source;
    }

    static EventStream open(HttpClient http, ApiClient.Place place, Peers known, Optional<String> lastEventId)
            throws IOException, InterruptedException {
        return new EventStream(place.region(), Optional.of(EventSource.open(http,
                known.request(URI.create(place.api() + "/v1/events?tags=false")), lastEventId, TO_BEGIN)));
    }

    /** Stands in for a stream that cannot be opened: it has no events, and ends when it is closed. */
    public static EventStream none(String region) {
        return new EventStream(region, Optional.empty());
    }

    public boolean isNone() {
        return source.isEmpty();
    }

    /** The region that sends it. */
    public String region() {
        return region;
    }

    /** Waits for the next event; empty when the stream ended. */
    public Optional<Occurred> next() throws IOException {
        if (source.isEmpty()) {
            closed.join();
            return Optional.empty();
        }
        Optional<EventSource.Event> event = source.get().next();
        return event.isEmpty() ? Optional.empty() : Optional.of(parse(event.get().data()));
    }

    /** Where to resume after what was read; empty until the region has said where the stream begins. */
    public Optional<String> lastId() {
        return source.flatMap(EventSource::lastId);
    }

    private static Occurred parse(String data) throws IOException {
        JsonNode json = JsonNodes.mapper().readTree(data);
        String type = json.path("type").asText().replaceFirst("^io\\.althing\\.", "").replaceFirst("\\.v1$", "");
        return new Occurred(json.path("id").asText(), type, json);
    }

    @Override
    public void close() {
        closed.complete(null);
        try {
            if (source.isPresent()) {
                source.get().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
