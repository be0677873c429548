package io.althing.demo.step;

import io.althing.client.ApiClient;
import io.althing.client.EventStream;
import io.althing.client.EventStream.Occurred;
import io.althing.client.Narration;
import io.althing.client.UserError;
import io.althing.local.Await;
import io.althing.registry.command.Event;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The registry's events as one region streams them; goes on at another region when that one breaks off. Thread-safe. */
public final class Timeline implements AutoCloseable {
    private static final Pattern TOLD = Pattern.compile("(rollout|rollback-vote)-.*|version-(ready|quarantined|cleared)"
            + "|region-(advanced|rolled-back|recovery|cannot-serve)|target-changed|step-passed|pause-lifted|vote-cast"
            + "|actual-reported|serving-stopped|model-rolled-back|candidate-rejected|policy-set-activated");
    private static final long PAUSE_MILLIS = 100;

    private final List<Seen<Event>> decoded = new CopyOnWriteArrayList<>();
    private final List<Occurred> events = new CopyOnWriteArrayList<>();
    private final List<ApiClient> places;
    private final Console console;
    private final Await await;
    private final Thread reader;
    private volatile Optional<EventStream> open = Optional.empty();
    private volatile boolean running = true;

    /**
     * @param places one client for each region, in the order in which they are asked
     * @param await waits for events
     */
    public Timeline(List<ApiClient> places, Console console, Await await) {
        this.await = await;
        this.places = List.copyOf(places);
        this.console = console;
        this.reader = Thread.ofVirtual().name("timeline").start(this::read);
    }

    private void read() {
        Optional<String> last = Optional.of("0.0");
        boolean first = true;
        for (int turn = 0; running; turn++) {
            try (EventStream stream = places.get(turn % places.size()).events(first ? Optional.empty() : last)) {
                open = Optional.of(stream);
                for (Optional<Occurred> next = stream.next(); next.isPresent(); next = stream.next()) {
                    last = Optional.of(next.get().id());
                    first = false;
                    Occurred occurred = next.get();
                    events.add(occurred);
                    occurred.event().ifPresent(event -> decoded.add(new Seen<>(event, occurred.id(), at(occurred))));
                    sentence(next.get()).ifPresent(console::say);
                }
            } catch (IOException | UserError e) {
                pause();
            }
        }
    }

    /** What the demo says about an event; nothing about files, tokens and the like. */
    public static Optional<String> sentence(Occurred event) {
        return TOLD.matcher(event.type()).matches() ? Narration.of(event) : Optional.empty();
    }

    private void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            running = false;
        }
    }

    /** All events so far, in order. */
    public List<Occurred> all() {
        return List.copyOf(events);
    }

    /** An event, with its place in the stream and its time. */
    public record Seen<E extends Event>(E event, String id, Instant at) {}

    /** The events of a type that satisfy the condition. */
    public <E extends Event> List<Seen<E>> find(Class<E> type, Predicate<E> condition) {
        return decoded.stream().filter(seen -> type.isInstance(seen.event()))
                .map(seen -> new Seen<>(type.cast(seen.event()), seen.id(), seen.at()))
                .filter(seen -> condition.test(seen.event())).toList();
    }

    /** Waits until there is such an event, or returns it at once if it was there. */
    public <E extends Event> Seen<E> await(Class<E> type, Predicate<E> condition, Duration patience)
            throws InterruptedException {
        return await.value("the event " + type.getSimpleName(), patience,
                () -> find(type, condition).stream().findFirst());
    }

    /** When an event happened, by the leader's stamp. */
    public static Instant at(Occurred event) {
        return Instant.parse(event.time());
    }

    @Override
    public void close() {
        running = false;
        open.ifPresent(EventStream::close);
        reader.interrupt();
    }
}
