package io.althing.canary.drift;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * What training showed of one quantity: an input feature, or a model's score. Up to ten cells of about equally many training values,
 * cut just above values that occurred; a value that fills such a cell alone is also parted from those below it. What is smaller or larger
 * than anything training showed has one cell each.
 *
 * @param name
 *            of the quantity
 * @param edges
 *            where the cells meet, ascending; a value equal to an edge belongs to the lower cell
 * @param counts
 *            training values in each cell, lowest first; one more than edges, none negative
 * @param missing
 *            training examples that lacked the value; empty if that is not to be compared
 */
public record ReferenceSketch(String name, List<BigDecimal> edges, List<Long> counts, Optional<Long> missing) {

    private static final int CELLS = 10;
    private static final int FEWEST = 20;
    private static final double LARGEST = 1e60;
    /** Nothing smaller is told apart from zero, so that edges stay short numbers. */
    private static final double SMALLEST = 1e-60;
    private static final double FINEST = 1e-30;
    /** Values that differ by less than this share may be one and the same in an FP32 input. */
    private static final double NOISE = 1e-6;
    /** The share of a value that may be lost if two of its digits are written; only a multiple of ten can have lost more than a half. */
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
        if (missing.orElse(0L) < 0) {
            throw new IllegalArgumentException("sketch " + name + ": missing must not be negative");
        }
    }

    /** A sketch that does not tell how many values were missing. */
    public ReferenceSketch(String name, List<BigDecimal> edges, List<Long> counts) {
        this(name, edges, counts, Optional.empty());
    }

    /** A copy that tells how many values were missing beside those counted. */
    public ReferenceSketch withMissing(long examples) {
        return new ReferenceSketch(name, edges, counts, Optional.of(examples));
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
        int[] tenths = IntStream.rangeClosed(1, CELLS).map(c -> Math.min(sorted.length * c / CELLS, sorted.length - 1))
                .toArray();
        double[] cuts = joined(DoubleStream.of(below(sorted)),
                IntStream.of(tenths).mapToDouble(at -> above(sorted, at)));
        double[] edges = firm(
                joined(DoubleStream.of(cuts), IntStream.of(tenths).boxed()
                        .flatMapToDouble(at -> belowFrequent(sorted, at, cuts).stream())),
                sorted);
        long[] counts = new long[edges.length + 1];
        for (double value : sorted) {
            counts[cell(edges, value)]++;
        }
        return new ReferenceSketch(name, Arrays.stream(edges).mapToObj(BigDecimal::valueOf).toList(),
                LongStream.of(counts).boxed().toList());
    }

    private static double[] joined(DoubleStream some, DoubleStream more) {
        return DoubleStream.concat(some, more).sorted().distinct().toArray();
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
        double value = sorted[next - 1];
        return untied(value + rounding(sorted, next - 1, next < sorted.length ? next : next(sorted, next - 1, -1)),
                value);
    }

    private static double below(double[] sorted) {
        return Math.min(Math.nextDown(sorted[0]),
                untied(sorted[0] - Math.max(SMALLEST, rounding(sorted, 0, next(sorted, 0, 1))), sorted[0]));
    }

    /** An edge that parts a frequent value from the smaller ones in its cell, so far below it that an FP16 input leaves it above. */
    private static OptionalDouble belowFrequent(double[] sorted, int at, double[] cuts) {
        int lower = next(sorted, at, -1);
        if (next(sorted, at, 1) - lower - 1 < sorted.length / CELLS) {
            return OptionalDouble.empty();
        }
        double frequent = sorted[at];
        for (; lower >= 0 && cell(cuts, sorted[lower]) == cell(cuts, frequent); lower = next(sorted, lower, -1)) {
            double edge = untied(sorted[lower + 1] - rounding(sorted, lower + 1, lower), sorted[lower]);
            if (half(edge) < half(frequent) || Double.isInfinite(half(frequent))) {
                return OptionalDouble.of(edge);
            }
        }
        return OptionalDouble.empty();
    }

    /** An edge halfway between two FP16 numbers, as 2023.5 is, moves a little, so that it is rounded to the side of this value. */
    private static double untied(double edge, double side) {
        float moved = Math.nextAfter((float) edge, side);
        return half(moved) == side && half(edge) != side ? moved : edge;
    }

    private static double half(double value) {
        return Float.float16ToFloat(Float.floatToFloat16((float) value));
    }

    /** How far a value may lie from the one in use, if a file holds fewer digits than a request: halfway to its neighbour at most. */
    private static double rounding(double[] sorted, int at, int neighbour) {
        double size = Math.abs(sorted[at]);
        double unit = Math.max(1, size * NOISE);
        double gap = neighbour >= 0 && neighbour < sorted.length
                ? Math.abs(sorted[neighbour] - sorted[at])
                : Math.min(size / 100, unit);
        double lost = size % 10 == 0 ? size * TWO_DIGITS : 0;
        return gap < FINEST ? 0 : Math.min(gap / 2, Math.max(unit / 2, lost));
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
        return (float) edge == value || half(edge) == value;
    }

    double[] edgeValues() {
        return edges.stream().mapToDouble(BigDecimal::doubleValue).toArray();
    }

    /** How many training values there were. */
    public long n() {
        return counts.stream().mapToLong(c -> c).sum();
    }
}
