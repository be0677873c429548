package io.althing.canary;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * What training showed of one quantity: an input feature, or a model's score. Ten cells of about equally many training values,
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
        double rounding = rounding(sorted);
        double[] edges = DoubleStream
                .concat(DoubleStream.of(Math.min(Math.nextDown(sorted[0]), sorted[0] - Math.max(SMALLEST, rounding))),
                        IntStream.rangeClosed(1, CELLS)
                                .mapToDouble(c -> sorted[Math.min(sorted.length * c / CELLS, sorted.length - 1)])
                                .map(value -> value + rounding))
                .sorted().distinct().toArray();
        long[] counts = new long[edges.length + 1];
        for (double value : sorted) {
            counts[cell(edges, value)]++;
        }
        return new ReferenceSketch(name, Arrays.stream(edges).mapToObj(BigDecimal::valueOf).toList(),
                LongStream.of(counts).boxed().toList());
    }

    /** How far the values may lie from those in use, if a file holds fewer digits than a request: halfway to the next at most. */
    private static double rounding(double[] sorted) {
        double least = IntStream.range(1, sorted.length).mapToDouble(i -> sorted[i] - sorted[i - 1])
                .filter(gap -> gap > 0).min().orElse(Math.abs(sorted[0]) / 100);
        return least < FINEST ? 0 : Math.min(1, least) / 2;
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
