package io.althing.foresight;

import com.amazon.randomcutforest.RandomCutForest;
import io.althing.canary.CheckCounts;
import io.althing.canary.MetricCounts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How unusual a check is among the earlier checks of its rollout: a random cut forest over the canary-minus-stable differences of all metrics
 * in the last four checks, each in units of the check's own error. It learns a check only after scoring it. Differences, because what hits
 * both arms alike is no anomaly of the canary. For display: a rank among earlier checks is no evidence of harm. Not thread-safe.
 */
public final class CheckForest {
    private static final int SHINGLE = 4;
    private static final int TREES = 50;
    private static final int FEWEST = 16;

    private final long seed;
    private final Deque<float[]> window = new ArrayDeque<>();
    private final List<Double> scores = new ArrayList<>();
    private final Map<String, Usual> usual = new HashMap<>();
    private List<RandomCutForest> forest = List.of();

    /** A metric's difference in the checks so far. Without taking it off, a steady one would seem to jump whenever the canary gets more users. */
    private static final class Usual {
        private double sum;
        private double weights;

        /** Takes in a check, and gives its distance from those before in units of its own error. */
        double surprise(MetricCounts counts) {
            double canary = counts.canary().n();
            double stable = counts.stable().n();
            if (canary == 0 || stable == 0) {
                return 0;
            }
            double error = Features.error(counts.canary(), counts.stable());
            double difference = Features.difference(counts.canary(), counts.stable()) * error;
            double expected = weights == 0 ? difference : sum / weights;
            double weight = canary * stable / (canary + stable);
            sum += weight * difference;
            weights += weight;
            return (difference - expected) / error;
        }
    }

    /**
     * Where the newest check stands.
     *
     * @param score about 1 for a usual check, more for others
     * @param share of the scored checks that were at least as unusual, itself included
     * @param checks how many were scored
     */
    public record Rank(double score, double share, int checks) {}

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
            return new Rank(0, 1, 0);
        }
        float[] point = joined();
        if (forest.isEmpty()) {
            forest = List.of(RandomCutForest.builder().dimensions(point.length).numberOfTrees(TREES).randomSeed(seed)
                    .outputAfter(FEWEST).parallelExecutionEnabled(false).build());
        }
        RandomCutForest trees = forest.get(0);
        Rank rank = trees.isOutputReady() ? rank(trees.getAnomalyScore(point)) : new Rank(0, 1, 0);
        trees.update(point);
        return rank;
    }

    private Rank rank(double score) {
        scores.add(score);
        long higher = scores.stream().filter(s -> s >= score).count();
        return new Rank(score, higher / (double) scores.size(), scores.size());
    }

    private float[] differences(List<MetricCounts> metrics) {
        float[] differences = new float[metrics.size()];
        for (int m = 0; m < differences.length; m++) {
            differences[m] = (float) usual.computeIfAbsent(metrics.get(m).metric(), name -> new Usual())
                    .surprise(metrics.get(m));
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
