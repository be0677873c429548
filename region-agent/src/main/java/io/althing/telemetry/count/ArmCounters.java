package io.althing.telemetry.count;

import io.althing.telemetry.count.ArmWindow.LatencyCount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/** The requests of one arm. Counting takes no lock; draining is for one thread at a time. */
public final class ArmCounters {
    private static final long LONGEST_MICROS = TimeUnit.MINUTES.toMicros(10);
    private static final int DIGITS = 3;

    private final LongAdder requests = new LongAdder();
    /** Units that arrived and were turned away. */
    private final LongAdder others = new LongAdder();
    private final LongAdder errors = new LongAdder();
    private final LongAdder returned = new LongAdder();
    private final ValueTally values = new ValueTally();
    /** Made for the first latency, since it takes hundreds of kilobytes. */
    private volatile @Nullable Recorder latencies;
    /** Set after a latency is recorded and cleared before they are drained: clearing an empty histogram costs as much as a full one. */
    private volatile boolean timed;
    private @Nullable Histogram recycled;
    private long drainedRequests;
    private long drainedErrors;
    private long drainedReturned;

    public void took(long nanos) {
        Recorder made = latencies;
        (made == null ? recorder() : made)
                .recordValue(Math.min(LONGEST_MICROS, Math.max(0, TimeUnit.NANOSECONDS.toMicros(nanos))));
        if (!timed) {
            timed = true;
        }
    }

    private synchronized Recorder recorder() {
        Recorder made = latencies;
        if (made == null) {
            made = new Recorder(LONGEST_MICROS, DIGITS);
            latencies = made;
        }
        return made;
    }

    public void count(boolean failed, Map<String, Double> business, Set<String> judged) {
        values.add(business, judged);
        requests.increment();
        if (failed) {
            errors.increment();
        }
    }

    /** Counts a unit that proves nothing new. */
    public void countReturned() {
        returned.increment();
    }

    /** Counts the arrival of a unit that was turned away, or has no answer yet. */
    public void arrived() {
        others.increment();
    }

    /** A unit of which only the arrival was counted now counts like every other. */
    public void answeredAfterAll() {
        others.decrement();
    }

    /** What was counted since the last drain; errors are read first, so that there are never more of them than requests. */
    public synchronized ArmWindow drain() {
        long errorsNow = errors.sum();
        long requestsNow = requests.sum();
        List<LatencyCount> counts = timed ? drainLatencies() : List.of();
        long returnedNow = returned.sum();
        long news = requestsNow - drainedRequests;
        ArmWindow window = new ArmWindow(news + others.sumThenReset(), news, errorsNow - drainedErrors, counts,
                LabelCounts.NONE,
                values.drain(), Outcomes.NONE, new ArmWindow.Returned(returnedNow - drainedReturned, 0, 0));
        drainedReturned = returnedNow;
        drainedRequests = requestsNow;
        drainedErrors = errorsNow;
        return window;
    }

    private List<LatencyCount> drainLatencies() {
        timed = false;
        Histogram interval = recorder().getIntervalHistogram(recycled);
        recycled = interval;
        List<LatencyCount> counts = new ArrayList<>();
        for (HistogramIterationValue value : interval.recordedValues()) {
            counts.add(new LatencyCount(value.getValueIteratedTo(), value.getCountAddedInThisIterationStep()));
        }
        return counts;
    }
}
