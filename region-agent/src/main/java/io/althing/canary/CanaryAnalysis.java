package io.althing.canary;

import io.althing.canary.bet.EProcess;
import io.althing.canary.metric.ArmCounts;
import io.althing.canary.metric.CanarySettings;
import io.althing.canary.metric.MetricKind;
import io.althing.canary.metric.MetricSettings;
import io.althing.registry.evidence.EvidenceCombination;
import io.althing.registry.evidence.LogWealth;
import io.althing.serving.evidence.Arm;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Judges one canary in one region. Feed it counts or single observations, close a check whenever convenient, read the
 * verdict. However often one looks, a harmless canary is rolled back with probability at most {@code alpha.rollback} and
 * one harmful beyond its margins promoted with probability at most {@code alpha.promote}.
 *
 * <p>
 * Counts must be of independent units: what routing randomises. Not thread-safe; no clock, so times are arguments.
 */
public final class CanaryAnalysis {

    private static final int FORMAT = 11;
    private static final int FIRST_FORMAT = 4;

    private final CanarySettings settings;
    private final Map<String, MetricProcess> metrics = new LinkedHashMap<>();
    private final SampleRatio ratio = new SampleRatio();
    private long checks;
    private int step;
    private int weight;
    private boolean arrivalsTold;
    private boolean shifting;
    private Optional<Instant> startedAt = Optional.empty();
    private LogWealth peak = LogWealth.ONE;
    private VerdictRule.Waiver waived = new VerdictRule.Waiver(Set.of(), false);
    private Set<String> sizing = Set.of();

    /** Nothing seen yet. */
    public CanaryAnalysis(CanarySettings settings) {
        this.settings = settings;
        for (MetricSettings metric : settings.metrics()) {
            metrics.put(metric.name(), new MetricProcess(metric, settings.tuning()));
        }
    }

    /** What it judges by. */
    public CanarySettings settings() {
        return settings;
    }

    /**
     * Tells what stable showed before the rollout. Improves the first checks; proves nothing by itself.
     *
     * @throws IllegalArgumentException if there is no such metric or the counts are off its grid
     */
    public void history(String metric, ArmCounts stable) {
        process(metric).history(stable);
    }

    /** Starts a step. Observations of a check not yet closed are dropped: close it first. */
    public void beginStep(StepStart start) {
        startedAt = startedAt.or(() -> Optional.of(start.at()));
        long ahead = start.step() == step ? 0 : EProcess.atNewStep(checks);
        step = start.step();
        weight = start.weight();
        ratio.newStep(start.routed() / (double) StepStart.FULL);
        metrics.values().forEach(metric -> metric.newStep(ahead));
    }

    /**
     * Declares the share of the canary within a step; so far it was not known, or another.
     *
     * @param share as {@link StepStart#weight}
     */
    public void declare(int share) {
        if (weight != share) {
            weight = share;
            metrics.values().forEach(MetricProcess::newShare);
        }
    }

    /**
     * Tells that arrivals are routed by another share within a step.
     *
     * @param share as {@link StepStart#routed}
     */
    public void route(int share) {
        ratio.newShare(share / (double) StepStart.FULL);
    }

    /**
     * Counts units that came in an earlier step, too, and prove nothing new: they count for the size of this step, and for
     * nothing else.
     */
    public void returned(Arm arm, String metric, long units) {
        process(metric).addReturned(arm, units);
    }

    /**
     * Counts units routed to an arm, for the check of the sample ratio. If this is never called, the observations of the
     * metric with the most of them are taken.
     */
    public void arrivals(Arm arm, long units) {
        arrivalsTold = true;
        ratio.arrive(arm == Arm.CANARY ? units : 0, arm == Arm.STABLE ? units : 0);
    }

    /**
     * Counts a batch of a rate.
     *
     * @param bad how many of the {@code n} were harmful: errors, or wrong answers for an accuracy
     * @throws IllegalArgumentException if there is no such rate or not 0 ≤ bad ≤ n
     */
    public void record(Arm arm, String metric, long bad, long n) {
        if (bad < 0 || bad > n) {
            throw new IllegalArgumentException(
                    "metric " + metric + ": bad must lie between 0 and n, was " + bad + " of " + n);
        }
        rate(metric).addRate(arm, bad, n);
    }

    /**
     * Counts one value.
     *
     * @param value in the metric's own sense: 1 for an error, 1 for a right answer of an accuracy, milliseconds for latency
     */
    public void record(Arm arm, String metric, double value) {
        process(metric).add(arm, value);
    }

    /**
     * A counter of one rate that shows the evidence after every request.
     *
     * @throws IllegalArgumentException if there is no such rate
     */
    public RateCounter counter(String metric) {
        return new RateCounter(rate(metric), () -> weight / (double) StepStart.FULL);
    }

    private MetricProcess rate(String metric) {
        MetricProcess process = process(metric);
        if (!(process.settings().kind() instanceof MetricKind.Rate)) {
            throw new IllegalArgumentException("metric " + metric + " is not a rate; observe its values instead");
        }
        return process;
    }

    /**
     * Counts equal values of a quantile, mean or distribution.
     *
     * @param count how many, at least 0
     */
    public void record(Arm arm, String metric, double value, long count) {
        if (count < 0) {
            throw new IllegalArgumentException("metric " + metric + ": count must be at least 0, was " + count);
        }
        process(metric).add(arm, value, count);
    }

    /**
     * Counts labels that were waited for elsewhere, so that uneven labelling is noticed.
     *
     * @param labelled how many of the {@code entered} units had their label in time
     */
    public void labels(Arm arm, String metric, long labelled, long entered) {
        if (labelled < 0 || labelled > entered) {
            throw new IllegalArgumentException("metric " + metric + ": labelled must lie between 0 and entered, was "
                    + labelled + " of " + entered);
        }
        process(metric).labelGuard().count(arm, labelled, entered);
    }

    /** Counts what another region, or a recording, saw. */
    public void record(MetricCounts counts) {
        MetricProcess process = process(counts.metric());
        process.add(Arm.CANARY, counts.canary());
        process.add(Arm.STABLE, counts.stable());
    }

    /** Closes the check and says what all evidence so far means. */
    public Check closeCheck(Instant time) {
        return closeCheck(time, checks + 1);
    }

    /** @param index of the check, beyond the next if it is several that were joined */
    Check closeCheck(Instant time, long index) {
        startedAt = startedAt.or(() -> Optional.of(time));
        long joined = Math.max(1, index - checks);
        checks += joined;
        boolean silent = metrics.values().stream().noneMatch(m -> m.settings().gating() && m.seen(Arm.CANARY));
        if (!arrivalsTold) {
            countObservations();
        }
        boolean down = metrics.containsKey(SharedOutage.ERRORS) && process(SharedOutage.ERRORS).noteOutage();
        List<MetricCounts> counts = new ArrayList<>();
        metrics.forEach((name, m) -> counts
                .add(m.close(weight / (double) StepStart.FULL, joined, down && sizing.contains(name))));
        Optional<Boolean> shifted = shifting ? Optional.of(true) : Optional.empty();
        return judged(new CheckCounts(checks, step, weight, counts, shifted), time, silent);
    }

    /** The last closed check once more, as after {@link #restore}, from its counts and its time; nothing is counted or bet. */
    public Check again(CheckCounts counts, Instant time) {
        return judged(counts, time, false);
    }

    private Check judged(CheckCounts counts, Instant time, boolean silent) {
        Evidence evidence = evidence();
        Check.Totals totals = totals();
        var recent = new ArrayList<>(counts.metrics());
        metrics.values().forEach(metric -> recent.add(metric.ofStep()));
        Verdict verdict = new VerdictRule(settings, evidence, totals, recent)
                .verdict(new VerdictRule.Circumstances(ratio, MetricDoubts.unevenLabels(metrics.values()), lasted(time),
                        silent, waived));
        return new Check(time, counts, totals, verdict, evidence);
    }

    /** From now on these metrics need not be shown to be within their margins, and nothing is promised of them; with {@code size}, a step needs no number of units. Not part of a snapshot. */
    public void waive(List<String> names, boolean size) {
        waived = new VerdictRule.Waiver(new TreeSet<>(names), size);
    }

    /** These metrics are of the requests themselves: if there are any, only they tell how many units a step had. Not part of a snapshot. */
    public void sizeBy(List<String> names) {
        sizing = Set.copyOf(names);
    }

    /** Why means say nothing about safety: too much of one lay below 0, and was counted as 0. */
    public Optional<String> cutAtZero() {
        return MetricDoubts.cutAtZero(metrics.values());
    }

    /** Why quantiles say nothing about safety: one lies outside the range in which values are told apart. */
    public Optional<String> offGrid() {
        return MetricDoubts.offGrid(metrics.values());
    }

    /** The metric's source only guesses at values above this: nothing proves safety while the canary lies there. Not part of a snapshot. */
    public void ceiling(String metric, double value) {
        process(metric).ceiling(value);
    }

    /** What each metric showed in the step's closed checks. */
    public List<MetricCounts> ofStep() {
        return metrics.values().stream().map(MetricProcess::ofStep).toList();
    }

    /** Whether the canary's share may be another in each check from now on, as under a bandit. Not part of a snapshot. */
    public void shifting(boolean share) {
        shifting = share;
        metrics.values().forEach(m -> m.shifting(share));
    }

    /** Thompson sampling: the probability that the canary is the better version by a rate, compared within each check. */
    public double better(String metric) {
        return metrics.containsKey(metric) ? process(metric).better() : 0.5;
    }

    /** The clock was set forward by so much since the last call with a time. */
    public void clockSet(Duration forward) {
        startedAt = startedAt.map(from -> from.plus(forward));
    }

    /** How long it had taken by then. */
    public Duration lasted(Instant time) {
        return startedAt.map(from -> Duration.between(from, time)).orElse(Duration.ZERO);
    }

    private void countObservations() {
        long canary = 0;
        long stable = 0;
        for (MetricProcess metric : metrics.values()) {
            if (metric.open(Arm.CANARY) + metric.open(Arm.STABLE) > canary + stable) {
                canary = metric.open(Arm.CANARY);
                stable = metric.open(Arm.STABLE);
            }
        }
        ratio.arrive(canary, stable);
    }

    /** The evidence as of the last closed check. */
    public Evidence evidence() {
        List<MetricEvidence> all = metrics.values().stream().map(MetricProcess::evidence).toList();
        List<LogWealth> gating = new ArrayList<>();
        List<Long> shares = new ArrayList<>();
        List<MetricEvidence> deciding = all.stream().filter(metric -> process(metric.metric()).settings().gating())
                .toList();
        for (MetricEvidence metric : deciding) {
            gating.add(metric.rollback().mixture());
            shares.add(share(metric).movePointRight(9).longValue());
        }
        LogWealth rollback = EvidenceCombination.weighted(gating, shares);
        boolean highest = rollback.atLeast(peak);
        peak = highest ? rollback : peak;
        return new Evidence(checks, all, rollback, peak, deciding.stream()
                .max(Comparator.comparingDouble(metric -> StrictMath.log(share(metric).doubleValue())
                        + (highest ? metric.rollback().mixture() : metric.peak().rollback()).toDouble()))
                .map(MetricEvidence::metric));
    }

    private BigDecimal share(MetricEvidence metric) {
        return process(metric.metric()).settings().standing().share();
    }

    private Check.Totals totals() {
        long canary = 0;
        long stable = 0;
        for (MetricProcess metric : metrics.values()) {
            if (sizing.isEmpty() ? metric.settings().gating() : sizing.contains(metric.settings().name())) {
                canary = Math.max(canary, metric.step(Arm.CANARY));
                stable = Math.max(stable, metric.step(Arm.STABLE));
            }
        }
        return new Check.Totals(metrics.values().stream().map(MetricProcess::cumulative).toList(), canary, stable);
    }

    private MetricProcess process(String metric) {
        MetricProcess process = metrics.get(metric);
        if (process == null) {
            throw new IllegalArgumentException("no metric " + metric + " in this analysis; it has " + metrics.keySet());
        }
        return process;
    }

    /** The whole state. Restoring it and going on gives the same bits as never having stopped. */
    public byte[] snapshot() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(FORMAT);
            out.writeLong(checks);
            out.writeInt(step);
            out.writeInt(weight);
            out.writeLong(arrivalsTold ? 1 : 0);
            Times.write(startedAt, out);
            out.writeLong(peak.nanoNats());
            ratio.save(out);
            for (MetricProcess metric : metrics.values()) {
                metric.save(out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /**
     * Continues from a snapshot taken under the same settings.
     *
     * @throws IllegalArgumentException if the bytes are not such a snapshot
     */
    public static CanaryAnalysis restore(CanarySettings settings, byte[] snapshot) {
        CanaryAnalysis analysis = new CanaryAnalysis(settings);
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(snapshot))) {
            int format = in.readByte();
            if (format != FIRST_FORMAT && format != FORMAT) {
                throw new IllegalArgumentException("snapshot of the canary analysis has an unknown format");
            }
            analysis.load(in, format == FIRST_FORMAT);
            if (in.read() >= 0) {
                throw new IllegalArgumentException("snapshot of the canary analysis does not fit its settings");
            }
        } catch (IOException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("snapshot of the canary analysis does not fit its settings", e);
        }
        return analysis;
    }

    private void load(DataInputStream in, boolean first) throws IOException {
        checks = in.readLong();
        step = in.readInt();
        weight = in.readInt();
        arrivalsTold = in.readLong() != 0;
        startedAt = Times.readOptional(in);
        peak = new LogWealth(in.readLong());
        ratio.load(in, !first);
        for (MetricProcess metric : metrics.values()) {
            metric.load(in, first);
        }
    }
}
