package io.althing.canary.drift;

import io.althing.canary.metric.Logs;
import io.althing.registry.evidence.LogWealth;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.math3.special.Gamma;

/**
 * Bets that what a version meets in use is not what it met in training: a multinomial bet over the cells of a {@link ReferenceSketch},
 * with a mixture of Dirichlet laws around the training shares as the alternative.
 *
 * <p>
 * The null is that training and live values are exchangeable. If they are seldom equal, a live value falls between any two
 * neighbours among the training values and the earlier live ones with the same probability, so the cells fill like Pólya's urn with
 * the training counts as its first balls. The urn's law, not the training shares, is bet against; so a small training set only costs
 * power. Whether a value is missing is bet on in the same way, where the sketch tells. Evidence may be read after every value. Values must be of independent units. Not thread-safe.
 */
public final class ReferenceDrift {
    private static final double[] CONCENTRATIONS = {30, 100, 300, 1_000, 3_000, 10_000};
    private static final double[] TIMES_OUTSIDE = {1, 10, 100, 1_000};
    private static final double[] OUTSIDE_WEIGHTS = {0.7, 0.1, 0.1, 0.1};
    private static final double MISSING_CONCENTRATION = 300;
    private static final double[] MISSING_WEIGHTS = {0.9, 0.05, 0.05};

    private final ReferenceSketch reference;
    private final double[] edges;
    private final double[] urn;
    private final double[] shares;
    private final long[] live;
    private long n;
    private long missing;
    private LogWealth peak = LogWealth.ONE;

    /**
     * How far live values have moved, for people; no verdict hangs on it, for both are large by chance in small samples.
     *
     * @param psi
     *            the population stability index: 0 for equal shares
     * @param ks
     *            the largest distance of the distribution functions at an edge, 0 to 1
     */
    public record Distance(double psi, double ks) {}

    /** Nothing seen yet. */
    public ReferenceDrift(ReferenceSketch reference) {
        this.reference = reference;
        this.edges = reference.edgeValues();
        this.live = new long[edges.length + 1];
        this.urn = gaps(reference.counts());
        this.shares = new double[live.length];
        double balls = Arrays.stream(urn).sum();
        for (int i = 0; i < live.length; i++) {
            shares[i] = Math.max(urn[i] / balls, 0.5 / balls);
        }
    }

    /** How many of the gaps around training values lie in each cell: one above each value in it, and one below all. No cell has none. */
    private static double[] gaps(List<Long> counts) {
        double[] gaps = counts.stream().mapToDouble(Long::doubleValue).toArray();
        gaps[gaps.length - 1]++;
        for (int first = 0; counts.get(0) == 0 && gaps[0] == 0; first++) {
            if (gaps[first + 1] > 0) {
                gaps[0] = 1;
                gaps[first + 1] = Math.max(1, gaps[first + 1] - 1);
            }
        }
        return Arrays.stream(gaps).map(some -> Math.max(1, some)).toArray();
    }

    /** What it compares with. */
    public ReferenceSketch reference() {
        return reference;
    }

    /**
     * Counts one value.
     *
     * @throws IllegalArgumentException
     *             if it is not a number
     */
    public void observe(double value) {
        if (Double.isNaN(value)) {
            throw new IllegalArgumentException("quantity " + reference.name() + ": a value is not a number");
        }
        live[ReferenceSketch.cell(edges, value)]++;
        n++;
    }

    /** Counts so many units that lacked the value. */
    public void missed(long units) {
        missing += units;
    }

    /** How many units lacked the value. {@link #save} leaves it out. */
    public long missing() {
        return missing;
    }

    /** The evidence of drift so far. Without drift it ever reaches E with probability at most 1/E. */
    public LogWealth evidence() {
        LogWealth now = current();
        peak = now.atLeast(peak) ? now : peak;
        return now;
    }

    /** The largest evidence that was read. */
    public LogWealth peak() {
        return peak;
    }

    private LogWealth current() {
        double lacking = reference.missing().map(this::lacking).orElse(0.0);
        if (live.length == 1 || n == 0) {
            return LogWealth.of(lacking);
        }
        int from = reference.counts().getFirst() == 0 ? 1 : 0;
        int to = live.length - (reference.counts().getLast() == 0 ? 1 : 0);
        return LogWealth.of(inside(from, to) + outside(from, to) + lacking);
    }

    /** ln of the evidence that too many values are missing. Too few prove nothing: a model may refuse such requests. */
    private double lacking(long inTraining) {
        double[] balls = {reference.n(), inTraining + 1.0};
        if (missing * balls[0] <= n * balls[1]) {
            return StrictMath.log(MISSING_WEIGHTS[0]);
        }
        long[] counts = {n, missing};
        double fewer = Math.min(1, MISSING_CONCENTRATION / (balls[0] + balls[1]));
        double[] alternatives = {logProbability(balls, counts), logProbability(new double[]{1, 1}, counts),
                logProbability(new double[]{fewer * balls[0], fewer * balls[1]}, counts)};
        return Logs.mix(MISSING_WEIGHTS, alternatives) - alternatives[0];
    }

    /** ln of the evidence in how the values within training's range are spread. No alternative is narrower than the null: a close fit is no drift. */
    private double inside(int from, int to) {
        long[] counts = Arrays.copyOfRange(live, from, to);
        double balls = Arrays.stream(urn).sum();
        double[] alternatives = Arrays.stream(CONCENTRATIONS).map(most -> Math.min(most, balls))
                .map(concentration -> logProbability(
                        Arrays.stream(shares, from, to).map(share -> concentration * share).toArray(), counts))
                .toArray();
        double[] weights = new double[CONCENTRATIONS.length];
        Arrays.fill(weights, 1.0 / weights.length);
        return Logs.mix(weights, alternatives) - logProbability(Arrays.copyOfRange(urn, from, to), counts);
    }

    /** ln of the evidence that too many values lie beyond training's range. Too few prove nothing: a category never does. */
    private double outside(int from, int to) {
        long within = Arrays.stream(live, from, to).sum();
        double balls = Arrays.stream(urn, from, to).sum();
        double beyond = Arrays.stream(urn).sum() - balls;
        long[] counts = {within, n - within};
        double[] alternatives = Arrays.stream(TIMES_OUTSIDE)
                .map(times -> logProbability(new double[]{balls / times, beyond}, counts)).toArray();
        return Logs.mix(OUTSIDE_WEIGHTS, alternatives) - logProbability(new double[]{balls, beyond}, counts);
    }

    /** ln of the probability that an urn of these balls yields these counts, in their order. */
    private static double logProbability(double[] balls, long[] counts) {
        double all = Arrays.stream(balls).sum();
        double log = Gamma.logGamma(all) - Gamma.logGamma(all + Arrays.stream(counts).sum());
        for (int i = 0; i < balls.length; i++) {
            log += counts[i] == 0 ? 0 : Gamma.logGamma(balls[i] + counts[i]) - Gamma.logGamma(balls[i]);
        }
        return log;
    }

    /** How far live values have moved. */
    public Distance distance() {
        double psi = 0;
        double ks = 0;
        double ahead = 0;
        for (int i = 0; i < live.length; i++) {
            double share = (live[i] + 0.5) / (n + 0.5 * live.length);
            psi += (share - shares[i]) * Math.log(share / shares[i]);
            ahead += (n == 0 ? shares[i] : live[i] / (double) n) - shares[i];
            ks = Math.max(ks, Math.abs(ahead));
        }
        return new Distance(psi, ks);
    }

    /** The state: a count per cell. */
    public void save(DataOutput out) throws IOException {
        for (long count : live) {
            out.writeLong(count);
        }
        out.writeLong(peak.nanoNats());
    }

    /** Goes on from a state saved under the same reference. */
    public void load(DataInput in) throws IOException {
        n = 0;
        for (int i = 0; i < live.length; i++) {
            live[i] = in.readLong();
            n += live[i];
        }
        peak = new LogWealth(in.readLong());
    }
}
