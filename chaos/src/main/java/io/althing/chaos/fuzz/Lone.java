package io.althing.chaos.fuzz;

import io.althing.chaos.promise.Promise;
import io.althing.chaos.promise.Rows;
import io.althing.chaos.promise.Watch;
import io.althing.registry.RegistryState;
import io.althing.registry.command.Outcome;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.Registry;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.function.BiConsumer;

/** The registry's rules alone, on rows in memory: several times as fast as {@link Replicas}, which also write, read and compare. One thread. */
final class Lone implements Judge {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final Rows rows = new Rows();
    private final Registry registry;
    private final BiConsumer<String, String> broken;
    private final Watch watch;

    /** @param broken is told the name of each broken promise and what was seen */
    Lone(Seals seals, List<Promise> promises, BiConsumer<String, String> broken) {
        this.registry = new Registry(seals);
        this.broken = broken;
        this.watch = new Watch(promises, broken);
    }

    @Override
    public RegistryState state() {
        return rows;
    }

    @Override
    public boolean apply(Sent sent) {
        Applied at = rows.reach(sent.record());
        long start = THREADS.getCurrentThreadCpuTime();
        Registry.Decision verdict = registry.apply(rows, sent.proposal(), at);
        if (THREADS.getCurrentThreadCpuTime() - start > Replicas.MOST_NANOS) {
            again(sent, at);
        }
        watch.sees(sent.proposal(), sent.record(), verdict.outcome(), rows.take(verdict.delta()), rows);
        return verdict.outcome() instanceof Outcome.Accepted;
    }

    /** It took long, perhaps because it was the first of its kind. */
    private void again(Sent sent, Applied at) {
        long start = THREADS.getCurrentThreadCpuTime();
        var _ = registry.apply(rows, sent.proposal(), at);
        long millis = (THREADS.getCurrentThreadCpuTime() - start) / 1_000_000;
        if (millis * 1_000_000 > Replicas.MOST_NANOS) {
            broken.accept("a-command-is-quick", sent.proposal().command().getClass().getSimpleName() + " took " + millis
                    + " ms of the processor");
        }
    }

    @Override
    public void level() {
        // there is only one
    }
}
