package io.althing.agent.link;

import io.althing.codec.RecordJson;
import io.althing.files.DurableFiles;
import io.althing.web.LogThrottle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies on disk of what a node can tell again. They are written beside the caller, whom no disk holds up, and again until the disk takes
 * them. A file that cannot be read counts as none. Any thread.
 */
final class KeptFiles implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KeptFiles.class);
    private static final Duration APART = Duration.ofMillis(500);
    private static final Duration CLOSING = Duration.ofSeconds(5);

    private final RecordJson json;
    private final LogThrottle warnings = new LogThrottle(System::nanoTime);
    /** The newest content of each file while it is not written; empty for a file that is to go. */
    private final Map<Path, Supplier<Optional<byte[]>>> due = new ConcurrentHashMap<>();
    private final Semaphore news = new Semaphore(0);
    private final Thread writer;
    private volatile boolean closed;

    KeptFiles(String name, RecordJson json) {
        this.json = json;
        this.writer = Thread.ofPlatform().daemon().name("keep-" + name).start(this::run);
    }

    <T> Optional<T> read(Path file, Class<T> type) {
        try {
            return Files.exists(file)
                    ? Optional.of(json.read(type, Files.readAllBytes(file), RecordJson.Reading.TOLERANT))
                    : Optional.empty();
        } catch (IOException | RecordJson.Problem e) {
            LOG.warn("{} cannot be read ({}); it is written anew once a node answers", file, e.getMessage());
            return Optional.empty();
        }
    }

    /** @param value empty deletes the file */
    <T> void keep(Path file, Class<T> type, Optional<T> value) {
        due.put(file, () -> value.map(content -> json.write(type, content)));
        news.release();
    }

    private void run() {
        while (!closed) {
            try {
                news.acquire();
                news.drainPermits();
                writeDue();
                Thread.sleep(APART);
            } catch (InterruptedException _) {
                break;
            }
        }
    }

    private void writeDue() {
        for (var file : List.copyOf(due.entrySet())) {
            try {
                write(file.getKey(), file.getValue().get());
                due.remove(file.getKey(), file.getValue());
            } catch (IOException e) {
                news.release();
                if (Thread.currentThread().isInterrupted()) {
                    return;
                }
                if (warnings.says("unwritten")) {
                    LOG.warn("{} cannot be written ({}); check this agent's disk. A restart without a node would find"
                            + " an older file", file.getKey(), e.getMessage());
                }
            }
        }
    }

    private static void write(Path file, Optional<byte[]> content) throws IOException {
        if (content.isPresent()) {
            DurableFiles.replace(file, content.get());
        } else {
            Files.deleteIfExists(file);
        }
    }

    /** Writes what is due. */
    @Override
    public void close() {
        closed = true;
        writer.interrupt();
        try {
            // not by the writer, whose interrupt may come late and break the write off
            if (writer.join(CLOSING)) {
                writeDue();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
