package io.althing.chaos.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** Load in which each of some callers asks, waits for the answer, and asks again. */
final class ClosedLoop {
    /** One caller, used by one thread. */
    interface Caller extends AutoCloseable {
        /** Asks once and waits; throws if the answer is not a good one. */
        void ask() throws Exception;

        @Override
        default void close() throws IOException {}
    }

    /**
     * What a run showed.
     *
     * @param callers how many asked at the same time
     * @param nanos the run's length
     * @param latencies of every question, in nanoseconds
     * @param processor what this process and those it started used of the processors
     */
    record Result(int callers, long nanos, Histogram latencies, Duration processor) {
        /** This run and another of as many callers as one. */
        Result and(Result other) {
            Histogram both = latencies.copy();
            both.add(other.latencies);
            return new Result(callers, nanos + other.nanos, both, processor.plus(other.processor));
        }

        double perSecond() {
            return latencies.getTotalCount() * 1e9 / nanos;
        }

        /** Microseconds of the processors for each question. */
        double processorMicros() {
            return processor.toNanos() / 1e3 / latencies.getTotalCount();
        }

        double micros(double percentile) {
            return latencies.getValueAtPercentile(percentile) / 1e3;
        }
    }

    private ClosedLoop() {}

    /** Runs for a warm-up of a third of the time, unmeasured, and then for the time. */
    static Result run(List<? extends Caller> callers, Duration time) throws InterruptedException, ExecutionException {
        measure(callers, time.dividedBy(3));
        return measure(callers, time);
    }

    private static Result measure(List<? extends Caller> callers, Duration time)
            throws InterruptedException, ExecutionException {
        Map<Long, Duration> before = processorTimes();
        long start = System.nanoTime();
        long end = start + time.toNanos();
        List<Callable<Histogram>> loops = new ArrayList<>();
        for (Caller caller : callers) {
            loops.add(() -> loop(caller, end));
        }
        Histogram all = histogram();
        try (ExecutorService threads = Executors.newFixedThreadPool(callers.size())) {
            for (Future<Histogram> one : threads.invokeAll(loops)) {
                all.add(one.get());
            }
        }
        return new Result(callers.size(), System.nanoTime() - start, all, usedSince(before));
    }

    /** A process that has ended meanwhile counts for nothing. */
    private static Duration usedSince(Map<Long, Duration> before) {
        return processorTimes().entrySet().stream()
                .map(now -> now.getValue().minus(before.getOrDefault(now.getKey(), Duration.ZERO)))
                .filter(Duration::isPositive).reduce(Duration.ZERO, Duration::plus);
    }

    private static Map<Long, Duration> processorTimes() {
        ProcessHandle own = ProcessHandle.current();
        return Stream.concat(Stream.of(own), own.descendants()).collect(Collectors.toMap(ProcessHandle::pid,
                process -> process.info().totalCpuDuration().orElse(Duration.ZERO)));
    }

    private static Histogram loop(Caller caller, long end) throws Exception {
        Histogram latencies = histogram();
        for (long before = System.nanoTime(); before - end < 0;) {
            caller.ask();
            long after = System.nanoTime();
            latencies.recordValue(Math.min(after - before, TimeUnit.MINUTES.toNanos(1)));
            before = after;
        }
        return latencies;
    }

    private static Histogram histogram() {
        return new Histogram(TimeUnit.MINUTES.toNanos(1), 3);
    }
}
