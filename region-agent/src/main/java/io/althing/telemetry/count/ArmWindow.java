package io.althing.telemetry.count;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * What one arm showed in one stretch of time.
 *
 * @param arrivals units routed to the arm, as whoever splits the traffic counted them; for the check of the sample ratio
 * @param requests requests answered or failed that count: in a rollout, the first of each unit in the step; mistakes of callers do not count
 * @param errors how many of them the version failed, even if stable answered in its place
 * @param latencies how long they took, ascending; {@link QuickFailures} are not among them
 * @param labels the requests whose label window ended in this stretch
 * @param values business metrics, of requests that had any: at once if they came with the request, else when its label window ended
 * @param outcomes business metrics that came until the label window ended, and how many requests might have had one
 * @param returned units who came in an earlier step, too, and prove nothing new in this one; they are in none of the others
 * @param refusedLabels units among the unlabelled who did send labels, for requests to which their version gave no prediction
 * @param visits who came after a rollback, and who of them found no room; nobody in a rollout's windows
 */
public record ArmWindow(long arrivals, long requests, long errors, List<LatencyCount> latencies, LabelCounts labels,
        List<Measured> values, Outcomes outcomes, Returned returned, long refusedLabels, Visits.Count visits) {
    public static final ArmWindow EMPTY = new ArmWindow(0, 0, List.of(), LabelCounts.NONE);

    /**
     * Requests that took about equally long.
     *
     * @param micros microseconds, exact to three digits
     * @param count how many, above 0
     */
    public record LatencyCount(long micros, long count) {}

    /**
     * Units that a step counts, and the evidence does not.
     *
     * @param requests their first requests in the step
     * @param labelled how many of those whose window ended had a label
     * @param entered how many had their window end
     */
    public record Returned(long requests, long labelled, long entered) {
        public static final Returned NONE = new Returned(0, 0, 0);

        Returned plus(Returned other) {
            return new Returned(requests + other.requests, labelled + other.labelled, entered + other.entered);
        }
    }

    public ArmWindow {
        latencies = List.copyOf(latencies);
        values = List.copyOf(values);
    }

    /** A window without visits. */
    public ArmWindow(long arrivals, long requests, long errors, List<LatencyCount> latencies, LabelCounts labels,
            List<Measured> values, Outcomes outcomes, Returned returned, long refusedLabels) {
        this(arrivals, requests, errors, latencies, labels, values, outcomes, returned, refusedLabels,
                Visits.Count.NONE);
    }

    public ArmWindow with(Visits.Count came) {
        return new ArmWindow(arrivals, requests, errors, latencies, labels, values, outcomes, returned, refusedLabels,
                came);
    }

    /** A window in which no label was refused. */
    public ArmWindow(long arrivals, long requests, long errors, List<LatencyCount> latencies, LabelCounts labels,
            List<Measured> values, Outcomes outcomes, Returned returned) {
        this(arrivals, requests, errors, latencies, labels, values, outcomes, returned, 0);
    }

    /** A window in which nobody came back. */
    public ArmWindow(long arrivals, long requests, long errors, List<LatencyCount> latencies, LabelCounts labels,
            List<Measured> values, Outcomes outcomes) {
        this(arrivals, requests, errors, latencies, labels, values, outcomes, Returned.NONE);
    }

    /** A window in which every request arrived by itself. */
    public ArmWindow(long requests, long errors, List<LatencyCount> latencies, LabelCounts labels,
            List<Measured> values, Outcomes outcomes) {
        this(requests, requests, errors, latencies, labels, values, outcomes);
    }

    /** A window without business metrics. */
    public ArmWindow(long requests, long errors, List<LatencyCount> latencies, LabelCounts labels) {
        this(requests, errors, latencies, labels, List.of(), Outcomes.NONE);
    }

    /** A window with nothing but these values. */
    public static ArmWindow of(List<Measured> values) {
        return new ArmWindow(0, 0, List.of(), LabelCounts.NONE, values, Outcomes.NONE);
    }

    /** A copy with the requests, errors and latencies of the other window, and the values of both. */
    public ArmWindow measured(ArmWindow by) {
        return new ArmWindow(arrivals, by.requests, by.errors, by.latencies, labels, ValueTally.sum(values, by.values),
                outcomes,
                new Returned(0, returned.labelled(), returned.entered()), refusedLabels, visits);
    }

    /** How many of the units of {@link #outcomes} their version answered. */
    long answered() {
        return Math.min(labels.entered(), outcomes.entered());
    }

    ArmWindow withoutOutcomes() {
        return new ArmWindow(arrivals, requests, errors, latencies, labels, values, Outcomes.NONE,
                returned.plus(new Returned(0, 0, outcomes.entered())), refusedLabels, visits);
    }

    public ArmWindow plus(ArmWindow other) {
        TreeMap<Long, Long> counts = new TreeMap<>();
        latencies.forEach(latency -> counts.merge(latency.micros(), latency.count(), Long::sum));
        other.latencies.forEach(latency -> counts.merge(latency.micros(), latency.count(), Long::sum));
        List<LatencyCount> merged = new ArrayList<>();
        counts.forEach((micros, count) -> merged.add(new LatencyCount(micros, count)));
        return new ArmWindow(arrivals + other.arrivals, requests + other.requests, errors + other.errors, merged,
                labels.plus(other.labels),
                ValueTally.sum(values, other.values), outcomes.plus(other.outcomes), returned.plus(other.returned),
                refusedLabels + other.refusedLabels, visits.plus(other.visits));
    }
}
