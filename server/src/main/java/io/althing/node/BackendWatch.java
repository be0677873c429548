package io.althing.node;

import io.althing.node.config.AgentConfig;
import io.althing.node.process.ConfigException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the agent's configuration every second, and puts its backends to use when they have changed. A faulty file changes nothing. */
public final class BackendWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackendWatch.class);
    private static final Duration PULSE = Duration.ofSeconds(1);
    private static final int PULSES_BETWEEN_TRIES = 30;
    private static final int NEVER = -1;

    private final AgentConfig started;
    private final Use use;
    /** One thread reads, and the other may wait for a version to load. */
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2,
            Thread.ofPlatform().name("backends-", 0).daemon().factory());
    /** In how many pulses the loaded versions are moved. */
    private final AtomicInteger due = new AtomicInteger(NEVER);
    private AgentConfig used;
    /** The file when it was last found to be wholly in use. */
    private Optional<ByteBuffer> inUse = Optional.empty();
    private volatile Optional<String> fault = Optional.empty();

    /** Puts a configuration's entries to use, or none of them. */
    public interface Use {
        void entriesOf(AgentConfig config) throws ConfigException, IOException;
    }

    /** @param started what the file said when the agent started */
    public BackendWatch(AgentConfig started, Use use) {
        this.started = started;
        this.used = started;
        this.use = use;
    }

    /**
     * To be called once. A pipe is not read again.
     *
     * @param move brings the loaded versions to their backends, and says whether all are there
     */
    void start(Path file, BooleanSupplier move) {
        if (Files.isRegularFile(file)) {
            every(() -> readIfChanged(file));
            every(() -> moveIfDue(move));
        }
    }

    private void every(Runnable work) {
        var _ = threads.scheduleWithFixedDelay(() -> {
            try {
                work.run();
            } catch (RuntimeException e) {
                LOG.error("following the configuration failed; it goes on in a moment. Please report this", e);
            }
        }, PULSE.toMillis(), PULSE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void readIfChanged(Path file) {
        Optional<ByteBuffer> now = content(file);
        if (now.isEmpty() || !now.equals(inUse)) {
            read(file);
            inUse = now.filter(before -> fault.isEmpty() && content(file).equals(now));
        }
    }

    private static Optional<ByteBuffer> content(Path file) {
        try {
            return Optional.of(ByteBuffer.wrap(Files.readAllBytes(file)));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    public void read(Path file) {
        try {
            AgentConfig now = AgentConfig.read(file);
            if (!now.entries().equals(used.entries()) || !now.totalModelMemory().equals(used.totalModelMemory())) {
                use.entriesOf(now);
                used = now;
                due.set(0);
                LOG.info("the backends of {} have changed; /status lists the versions that have not moved yet", file);
            }
            note(Optional.of(file + " has changes beside its backends; restart the agent for those")
                    .filter(_ -> !now.withModelsOf(started).equals(started)));
        } catch (ConfigException | IOException e) {
            note(Optional.of("the former backends stay in use: " + e.getMessage()));
        }
    }

    private void note(Optional<String> now) {
        if (!now.equals(fault)) {
            now.ifPresent(why -> LOG.warn("{}", why));
        }
        fault = now;
    }

    public void moveIfDue(BooleanSupplier move) {
        if (due.getAndUpdate(pulses -> Math.max(NEVER, pulses - 1)) == 0 && !move.getAsBoolean()) {
            due.compareAndSet(NEVER, PULSES_BETWEEN_TRIES);
        }
    }

    /** Why the file as it is written is not wholly in use. Any thread. */
    public Optional<String> fault() {
        return fault;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
