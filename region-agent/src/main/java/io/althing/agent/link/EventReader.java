package io.althing.agent.link;

import io.althing.web.EventSource;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens to a stream of server-sent events on a thread of its own and calls back once for each audit entry that may concern an agent, since one view shows all that the entry changed. A broken stream is opened again a
 * second later, and says so at once: what was missed meanwhile the agent's next view has.
 */
final class EventReader implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EventReader.class);
    /** In the type of events that change nothing an agent acts upon. */
    private static final Pattern OTHERS = Pattern.compile(
            "\"type\":\"io\\.althing\\.(alias-|model-created|version-registered|version-ready|artifacts-|actual-reported)");
    private static final Duration AGAIN = Duration.ofSeconds(1);

    /** Opens the stream. */
    @FunctionalInterface
    interface Source {
        EventSource open() throws IOException, InterruptedException;
    }

    private final Source source;
    private final Runnable wake;
    private volatile boolean closed;
    private volatile Optional<Thread> thread = Optional.empty();

    private EventReader(Source source, Runnable wake) {
        this.source = source;
        this.wake = wake;
    }

    static EventReader start(Source source, Runnable wake, String name) {
        var reader = new EventReader(source, wake);
        reader.thread = Optional.of(Thread.ofPlatform().daemon().name("events-" + name).start(reader::run));
        return reader;
    }

    private void run() {
        while (!closed) {
            try {
                listen();
                Thread.sleep(AGAIN);
            } catch (InterruptedException _) {
                LOG.debug("the event stream is closed, or opened at another node");
            }
        }
    }

    private void listen() throws InterruptedException {
        try (EventSource events = source.open()) {
            wake.run();
            read(events);
        } catch (IOException e) {
            if (!closed) {
                LOG.debug("the event stream broke ({}); it is opened again", e.getMessage());
            }
        } catch (RuntimeException | Error e) {
            LOG.error("the event stream could not be read; it is opened again", e);
        }
    }

    /** Ends the stream, and opens it again at once. */
    void reopen() {
        thread.ifPresent(Thread::interrupt);
    }

    private void read(EventSource events) throws IOException {
        Optional<String> told = Optional.empty();
        for (Optional<EventSource.Event> next = events.next(); next.isPresent() && !closed; next = events.next()) {
            Optional<String> entry = next.get().id().map(EventReader::entry);
            if ((entry.isEmpty() || !entry.equals(told)) && !OTHERS.matcher(next.get().data()).find()) {
                told = entry;
                wake.run();
            }
        }
    }

    /** An event's id is its audit entry, a dot, and its place in that entry. */
    private static String entry(String id) {
        return id.split("\\.", 2)[0];
    }

    @Override
    public void close() {
        closed = true;
        thread.ifPresent(Thread::interrupt);
    }
}
