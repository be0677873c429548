package io.althing.node.process;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one thread that looks every second at files and the disk, one thing after the other. What fails is tried again at the next check. */
public final class Checks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Checks.class);

    private final List<Check> checks = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService thread = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().name("checks").daemon(true).factory());

    private record Check(String what, Runnable work) {}

    /** What takes longer than a look: in a thread of its own. */
    public void every(Duration pause, String what, Runnable work) {
        var _ = thread.scheduleWithFixedDelay(
                () -> Thread.ofPlatform().daemon().name(what).start(() -> take(new Check(what, work))),
                pause.toMillis(),
                pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    public Checks() {
        var _ = thread.scheduleWithFixedDelay(() -> checks.forEach(Checks::take), 1, 1, TimeUnit.SECONDS);
    }

    /** @param what for the log, such as "the token file" */
    public void everySecond(String what, Runnable check) {
        checks.add(new Check(what, check));
    }

    private static void take(Check check) {
        try {
            check.work().run();
        } catch (RuntimeException | Error e) {
            LOG.warn("checking {} failed; trying again at the next check", check.what(), e);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
