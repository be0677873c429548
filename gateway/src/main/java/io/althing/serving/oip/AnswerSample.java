package io.althing.serving.oip;

import io.althing.registry.policy.Agreement;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * What is kept of an answer to compare versions by: the first row of the output that holds the {@link Prediction}, bounded in size. The arrays
 * are not to be changed.
 *
 * @param prediction that row's class or score
 * @param length how many values the row has
 * @param values all of them, or evenly spaced ones of a long row; of texts their hashes
 * @param vector the beginning of the row's last dimension; empty unless the row has several fractions
 */
public record AnswerSample(Kind kind, Optional<String> prediction, int length, float[] values, float[] vector) {
    private static final int MOST_VALUES = 1_024;
    private static final int LONGEST_VECTOR = 256;
    /** Fewer numbers in a list are taken for the scores of classes. */
    private static final int SHORTEST_EMBEDDING = 64;
    private static final Pattern SCORES = Pattern.compile("logit|score|prob", Pattern.CASE_INSENSITIVE);
    private static final double ROUNDING = 0.01;
    private static final double USUAL_TOLERANCE = 0.1;
    private static final double USUAL_COSINE = 0.95;

    /** What a row holds. */
    public enum Kind {
        /** Whole numbers or texts. */
        CLASSES,
        /** One fraction, or one for each class. */
        SCORES,
        /** Fractions of which the direction matters, not the largest. */
        EMBEDDING
    }

    /** @param length of the first row, at least 1 */
    static AnswerSample of(Tensor output, int length) {
        IntToDoubleFunction at = switch (output) {
            case Tensor.Floats floats -> i -> floats.values()[i];
            case Tensor.Doubles doubles -> i -> doubles.values()[i];
            case Tensor.Longs longs -> longs::at;
            case Tensor.Texts texts -> i -> texts.values()[i].hashCode();
        };
        boolean fractions = output instanceof Tensor.Floats || output instanceof Tensor.Doubles;
        long[] shape = output.shape();
        int width = fractions && length > 1 ? (int) Math.min(shape[shape.length - 1], LONGEST_VECTOR) : 0;
        boolean embedding = width > 0 && (length >= SHORTEST_EMBEDDING || shape.length > 2)
                && !SCORES.matcher(output.name()).find() && !probabilities(at, length);
        return new AnswerSample(embedding ? Kind.EMBEDDING : fractions ? Kind.SCORES : Kind.CLASSES,
                Prediction.read(output, length), length, spaced(at, length, Math.min(length, MOST_VALUES)),
                spaced(at, width, width));
    }

    private static boolean probabilities(IntToDoubleFunction at, int length) {
        return IntStream.range(0, length).allMatch(i -> at.applyAsDouble(i) >= 0)
                && Math.abs(IntStream.range(0, length).mapToDouble(at).sum() - 1) <= ROUNDING;
    }

    private static float[] spaced(IntToDoubleFunction at, int length, int count) {
        float[] some = new float[count];
        for (int i = 0; i < count; i++) {
            // a fixed stride could meet the same column of every line
            long from = (long) i * length / count;
            long to = (long) (i + 1) * length / count;
            some[i] = (float) at.applyAsDouble((int) (from + i % (to - from)));
        }
        return some;
    }

    /** Whether the canary's answer to the same request says the same as this one, the stable version's. */
    public boolean agrees(AnswerSample canary, Agreement rule) {
        double tolerance = rule.tolerance().map(BigDecimal::doubleValue).orElse(USUAL_TOLERANCE);
        if (vector.length > 0 && (kind == Kind.EMBEDDING || rule.cosine().isPresent())) {
            return length == canary.length && (Arrays.equals(values, canary.values)
                    || cosine(canary) >= rule.cosine().map(BigDecimal::doubleValue).orElse(USUAL_COSINE));
        }
        if (kind == Kind.SCORES && length == canary.length
                && (rule.tolerance().isPresent() || (length == 1 && !(probability() && canary.probability())))) {
            return IntStream.range(0, values.length).allMatch(i -> Float.compare(values[i], canary.values[i]) == 0
                    || Math.abs(values[i] - canary.values[i]) <= tolerance * Math.max(1, Math.abs(values[i])));
        }
        return prediction.flatMap(own -> canary.prediction.map(other -> Prediction.alike(own, other)))
                .orElseGet(() -> Arrays.equals(values, canary.values));
    }

    private boolean probability() {
        return LabelMatch.isProbability(values[0]);
    }

    private double cosine(AnswerSample other) {
        return dot(values, other.values) / Math.sqrt(dot(values, values) * dot(other.values, other.values));
    }

    private static double dot(float[] one, float[] other) {
        return IntStream.range(0, one.length).mapToDouble(i -> (double) one[i] * other[i]).sum();
    }
}
