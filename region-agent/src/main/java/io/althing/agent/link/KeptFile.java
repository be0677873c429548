package io.althing.agent.link;

import io.althing.codec.RecordJson;
import io.althing.files.DurableFiles;
import io.althing.web.LogThrottle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A copy on disk of something that a node can tell again. It is written beside the caller, whom no disk holds up, and again until the disk takes
 * it. A file that cannot be read counts as none. Any thread.
 */
final class KeptFile<T> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KeptFile.class);
    private static final Duration APART = Duration.ofMillis(500);
    private static final Duration CLOSING = Duration.ofSeconds(5);

    private final Path file;
    private final Class<T> type;
    private final RecordJson json;
    private final LogThrottle warnings = new LogThrottle(System::nanoTime);
    /** Holds the newest value while it is not written. */
    private final BlockingQueue<T> due = new LinkedBlockingQueue<>(1);
    private final Thread writer;
    private volatile boolean closed;

    KeptFile(Path file, Class<T> type, RecordJson json) {
        this.file = file;
        this.type = type;
        this.json = json;
        this.writer = Thread.ofPlatform().daemon().name("keep-" + file.getFileName()).start(this::run);
    }

    Optional<T> read() {
        try {
            return Files.exists(file)
                    ? Optional.of(json.read(type, Files.readAllBytes(file), RecordJson.Reading.TOLERANT))
                    : Optional.empty();
        } catch (IOException | RecordJson.Problem e) {
            LOG.warn("{} cannot be read ({}); it is written anew once a node answers", file, e.getMessage());
            return Optional.empty();
        }
    }

    synchronized void keep(T value) {
        due.clear();
        due.add(value);
    }

    private synchronized void again(T value) {
        if (due.isEmpty()) {
            due.add(value);
        }
    }

    private void run() {
        while (!closed) {
            try {
                write(due.take());
                Thread.sleep(APART);
            } catch (InterruptedException _) {
                break;
            }
        }
    }

    private void write(T value) {
        try {
            DurableFiles.replace(file, json.write(type, value));
        } catch (IOException e) {
            again(value);
            if (!Thread.currentThread().isInterrupted() && warnings.says("unwritten")) {
                LOG.warn("{} cannot be written ({}); check this agent's disk. A restart without a node would find an"
                        + " older file", file, e.getMessage());
            }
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
                Optional.ofNullable(due.poll()).ifPresent(this::write);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
