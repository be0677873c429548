package io.althing.earlywarning;

import com.amazon.randomcutforest.RandomCutForest;
import io.althing.canary.CheckCounts;
import io.althing.canary.MetricCounts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * How unusual a check is among the earlier checks of its rollout: a random cut forest over the canary-minus-stable differences of all metrics
 * in the last four checks, each in units of the check's own error. It learns a check only after scoring it. Differences, because what hits
 * both arms alike is no anomaly of the canary. For display: a rank among earlier checks is no evidence of harm. Not thread-safe.
 */
public final class CheckForest {
    private static final int SHINGLE = 4;
    private static final int TREES = 50;
    private static final int FEWEST = 16;
    private static final float PARTS = 1_024;

    private final long seed;
    private final Deque<float[]> window = new ArrayDeque<>();
    private final List<Double> scores = new ArrayList<>();
    private final Map<String, UsualDifference> usual = new HashMap<>();
    private List<RandomCutForest> forest = List.of();

    /**
     * Where the newest check stands.
     *
     * @param score about 1 for a usual check, more for others
     * @param share of the scored checks that were at least as unusual, itself included
     * @param checks how many were scored
     * @param deviations the farthest that a metric was from its usual difference in the checks that the score is of, in standard deviations
     * @param index the check's own number, which also counts the checks that the forest has not seen
     */
    public record Rank(double score, double share, int checks, double deviations, long index) {
        /** Before there are enough checks. */
        public static final Rank NONE = new Rank(0, 1, 0, 0, 0);
    }

    /**
     * Nothing seen.
     *
     * @param seed of the forest
     */
    public CheckForest(long seed) {
        this.seed = seed;
    }

    /** Takes in a check; ranks it once there are enough. */
    public Rank check(CheckCounts check) {
        window.addLast(differences(check.metrics()));
        if (window.size() > SHINGLE) {
            window.removeFirst();
        }
        if (window.size() < SHINGLE || check.metrics().isEmpty()) {
            return Rank.NONE;
        }
        float[] point = joined();
        if (forest.isEmpty()) {
            forest = List.of(RandomCutForest.builder().dimensions(point.length).numberOfTrees(TREES).randomSeed(seed)
                    .outputAfter(FEWEST).parallelExecutionEnabled(false).build());
        }
        RandomCutForest trees = forest.get(0);
        double deviations = IntStream.range(0, point.length).mapToDouble(i -> Math.abs(point[i])).max().orElse(0);
        Rank rank = trees.isOutputReady() ? rank(trees.getAnomalyScore(point), deviations, check.index()) : Rank.NONE;
        if (deviations <= UsualDifference.OUTLIER) {
            trees.update(point);
        }
        return rank;
    }

    private Rank rank(double score, double deviations, long index) {
        scores.add(score);
        long higher = scores.stream().filter(s -> s >= score).count();
        return new Rank(score, higher / (double) scores.size(), scores.size(), deviations, index);
    }

    private float[] differences(List<MetricCounts> metrics) {
        float[] differences = new float[metrics.size()];
        for (int m = 0; m < differences.length; m++) {
            double surprise = usual.computeIfAbsent(metrics.get(m).metric(), name -> new UsualDifference())
                    .surprise(metrics.get(m));
            // the forest throws on points that differ only in the sign of a zero
            differences[m] = Math.round(surprise * PARTS) / PARTS;
        }
        return differences;
    }

    private float[] joined() {
        int size = window.stream().mapToInt(part -> part.length).sum();
        float[] point = new float[size];
        int at = 0;
        for (float[] part : window) {
            System.arraycopy(part, 0, point, at, part.length);
            at += part.length;
        }
        return point;
    }
}
