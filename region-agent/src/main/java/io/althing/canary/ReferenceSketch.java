package io.althing.canary;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * What training showed of one quantity: an input feature, or a model's score. Up to ten cells of about equally many training values,
 * cut just above values that occurred, and one cell each for what is smaller or larger than anything training showed.
 *
 * @param name
 *            of the quantity
 * @param edges
 *            where the cells meet, ascending; a value equal to an edge belongs to the lower cell
 * @param counts
 *            training values in each cell, lowest first; one more than edges, none negative
 */
public record ReferenceSketch(String name, List<BigDecimal> edges, List<Long> counts) {

    private static final int CELLS = 10;
    private static final int FEWEST = 20;
    private static final double LARGEST = 1e60;
    /** Nothing smaller is told apart from zero, so that edges stay short numbers. */
    private static final double SMALLEST = 1e-60;
    private static final double FINEST = 1e-30;
    /** Values that differ by less than this share may be one and the same in an FP32 input. */
    private static final double NOISE = 1e-6;
    /** The share of a value that may be lost if two of its digits are written. */
    private static final double TWO_DIGITS = 0.05;

    /**
     * @throws IllegalArgumentException
     *             if edges do not ascend or the counts do not fit them; the message names the sketch and the field
     */
    public ReferenceSketch {
        edges = List.copyOf(edges);
        counts = List.copyOf(counts);
        for (int i = 1; i < edges.size(); i++) {
            if (edges.get(i).compareTo(edges.get(i - 1)) <= 0) {
                throw new IllegalArgumentException("sketch " + name + ": edges must ascend, got " + edges);
            }
        }
        if (counts.size() != edges.size() + 1 || counts.stream().anyMatch(c -> c < 0)
                || counts.stream().mapToLong(c -> c).sum() == 0) {
            throw new IllegalArgumentException("sketch " + name + ": needs one count more than edges, none negative, "
                    + "not all zero; got " + counts + " for " + edges.size() + " edges");
        }
    }

    /**
     * Sketches training values.
     *
     * @throws IllegalArgumentException
     *             if there are fewer than twenty or one is not finite
     */
    public static ReferenceSketch of(String name, double[] values) {
        double[] sorted = Arrays.stream(values).map(v -> Math.abs(v) < SMALLEST ? 0 : v).toArray();
        Arrays.sort(sorted);
        if (sorted.length < FEWEST || !Arrays.stream(sorted).allMatch(v -> Math.abs(v) <= LARGEST)) {
            throw new IllegalArgumentException("sketch " + name + ": needs finite training values, none beyond "
                    + LARGEST + ", at least " + FEWEST);
        }
        double[] cuts = DoubleStream
                .concat(DoubleStream.of(below(sorted)),
                        IntStream.rangeClosed(1, CELLS)
                                .mapToDouble(
                                        c -> above(sorted, Math.min(sorted.length * c / CELLS, sorted.length - 1))))
                .sorted().distinct().toArray();
        double[] edges = firm(cuts, sorted);
        long[] counts = new long[edges.length + 1];
        for (double value : sorted) {
            counts[cell(edges, value)]++;
        }
        return new ReferenceSketch(name, Arrays.stream(edges).mapToObj(BigDecimal::valueOf).toList(),
                LongStream.of(counts).boxed().toList());
    }

    /** Without the inner edges across which rounding moves more values than chance does, as it does probabilities near 1. */
    private static double[] firm(double[] edges, double[] values) {
        long[] crossing = new long[edges.length];
        for (double value : values) {
            int exact = cell(edges, value);
            int rounded = cell(edges, (float) value);
            if (exact != rounded || (exact < edges.length && value > edges[exact])) {
                crossing[Math.min(exact, rounded)]++;
            }
        }
        double chance = Math.sqrt((double) values.length / CELLS);
        double[] kept = IntStream.range(0, edges.length)
                .filter(i -> i == 0 || i == edges.length - 1 || crossing[i] <= chance).mapToDouble(i -> edges[i])
                .toArray();
        return kept.length == edges.length ? edges : firm(kept, values);
    }

    private static double above(double[] sorted, int at) {
        int next = next(sorted, at, 1);
        return sorted[next - 1] + rounding(sorted, next - 1, next < sorted.length ? next : next(sorted, next - 1, -1));
    }

    private static double below(double[] sorted) {
        return Math.min(Math.nextDown(sorted[0]),
                sorted[0] - Math.max(SMALLEST, rounding(sorted, 0, next(sorted, 0, 1))));
    }

    /** How far a value may lie from the one in use, if a file holds fewer digits than a request: halfway to its neighbour at most. */
    private static double rounding(double[] sorted, int at, int neighbour) {
        double size = Math.abs(sorted[at]);
        double gap = neighbour >= 0 && neighbour < sorted.length
                ? Math.abs(sorted[neighbour] - sorted[at])
                : size / 100;
        return gap < FINEST ? 0 : Math.min(gap / 2, Math.max(0.5, size * TWO_DIGITS));
    }

    /** The place of the nearest value in this direction that differs by more than noise; beyond the array if there is none. */
    private static int next(double[] sorted, int from, int direction) {
        double noise = Math.max(FINEST, Math.abs(sorted[from]) * NOISE);
        int at = from;
        while (at >= 0 && at < sorted.length && Math.abs(sorted[at] - sorted[from]) <= noise) {
            at += direction;
        }
        return at;
    }

    /** The cell of a value. */
    public int cell(double value) {
        return cell(edgeValues(), value);
    }

    static int cell(double[] edges, double value) {
        int at = Arrays.binarySearch(edges, value);
        if (at >= 0) {
            return at;
        }
        // an FP32 or FP16 input rounds 0.1 to just beside the edge 0.1; the first edge lies just below the smallest training value
        int cell = -at - 1;
        if (cell == 0) {
            return edges.length > 0 && rounded(edges[0], value) ? 1 : 0;
        }
        return cell > 1 && rounded(edges[cell - 1], value) ? cell - 1 : cell;
    }

    private static boolean rounded(double edge, double value) {
        return (float) edge == value || Float.float16ToFloat(Float.floatToFloat16((float) edge)) == value;
    }

    double[] edgeValues() {
        return edges.stream().mapToDouble(BigDecimal::doubleValue).toArray();
    }

    /** How many training values there were. */
    public long n() {
        return counts.stream().mapToLong(c -> c).sum();
    }
}
