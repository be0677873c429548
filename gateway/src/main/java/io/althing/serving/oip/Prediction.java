package io.althing.serving.oip;

import io.althing.registry.artifact.IoSchema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.regex.Pattern;

/**
 * Reads the one prediction out of an answer to one row, as a text that labels are compared with. It stands in the version's first output, or
 * in one named after labels or classes that holds whole numbers or texts: the class itself if that is what the output holds; the place of
 * the largest of several scores, from 0; or the one score. There is none where the caller did not ask for that output, where several rows were
 * asked about, and where a score is not a number.
 */
public final class Prediction {
    /** A fraction as {@link Double#toString} writes it. */
    private static final Pattern SCORE = Pattern.compile("-?\\d+\\.\\d+(E-?\\d+)?");
    private static final double NEAR = 0.001;

    private Prediction() {}

    public static Optional<String> of(List<Tensor> inputs, List<Tensor> outputs, ModelSchema schema) {
        return ofShapes(shapes(inputs), outputs, schema);
    }

    public static List<long[]> shapes(List<Tensor> tensors) {
        List<long[]> shapes = new ArrayList<>(tensors.size());
        tensors.forEach(tensor -> shapes.add(tensor.shape()));
        return shapes;
    }

    /** The prediction where only the shapes of the inputs are known. */
    static Optional<String> ofShapes(List<long[]> inputs, List<Tensor> outputs, ModelSchema schema) {
        return decisive(outputs, schema).filter(tensor -> oneRow(tensor, inputs))
                .flatMap(tensor -> read(tensor, tensor.size()));
    }

    /** The first row of the output that holds the prediction, however many rows were asked about. */
    public static Optional<AnswerSample> sample(List<long[]> inputs, List<Tensor> outputs, ModelSchema schema) {
        return decisive(outputs, schema).map(tensor -> AnswerSample.of(tensor,
                oneRow(tensor, inputs) ? tensor.size() : (int) (tensor.size() / tensor.shape()[0])));
    }

    private static Optional<Tensor> decisive(List<Tensor> outputs, ModelSchema schema) {
        if (schema.outputs().isEmpty() && outputs.size() == 1) {
            return Optional.of(outputs.getFirst()).filter(only -> only.size() > 0);
        }
        List<TensorSpec> known = schema.outputs().isEmpty()
                ? outputs.stream()
                        .map(t -> new TensorSpec(t.name(), t.datatype(), Arrays.stream(t.shape()).boxed().toList()))
                        .toList()
                : schema.outputs();
        String name = known.isEmpty() ? null : decisive(known).name();
        for (Tensor tensor : outputs) {
            if (tensor.name().equals(name)) {
                return tensor.size() > 0 ? Optional.of(tensor) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    private static TensorSpec decisive(List<TensorSpec> outputs) {
        for (int i = 0; i < outputs.size(); i++) {
            TensorSpec spec = outputs.get(i);
            if (IoSchema.isClass(i, spec.name(), spec.datatype(), spec.shape())) {
                return spec;
            }
        }
        return outputs.getFirst();
    }

    /** Whether two predictions say the same: one class, probabilities on one side of the threshold, or other scores that are near each other. */
    public static boolean alike(String one, String other) {
        if (!SCORE.matcher(one).matches() || !SCORE.matcher(other).matches()) {
            return LabelMatch.of(one, other) == LabelMatch.RIGHT || LabelMatch.of(other, one) == LabelMatch.RIGHT;
        }
        double first = Double.parseDouble(one);
        double second = Double.parseDouble(other);
        boolean probabilities = LabelMatch.isProbability(first) && LabelMatch.isProbability(second);
        return probabilities
                ? (first >= LabelMatch.THRESHOLD) == (second >= LabelMatch.THRESHOLD)
                : near(second, first);
    }

    /** A list of several numbers is a row's scores, unless the request has as many rows. */
    private static boolean oneRow(Tensor tensor, List<long[]> inputs) {
        long[] shape = tensor.shape();
        if (tensor.size() <= 1 || shape.length > 1) {
            return tensor.size() == 1 || (shape.length > 1 && shape[0] == 1);
        }
        return inputs.stream().noneMatch(in -> in.length > 0 && in[0] == tensor.size());
    }

    /** Of the row that the first so many values are. */
    static Optional<String> read(Tensor tensor, int length) {
        return switch (tensor) {
            case Tensor.Floats floats when length == 1 -> finite(floats.values()[0], "" + floats.values()[0]);
            case Tensor.Doubles doubles when length == 1 ->
                finite(doubles.values()[0], "" + doubles.values()[0]);
            case Tensor.Floats floats -> largest(length, i -> floats.values()[i]);
            case Tensor.Doubles doubles -> largest(length, i -> doubles.values()[i]);
            case Tensor.Longs longs when length == 1 -> Optional.of("" + longs.at(0));
            case Tensor.Longs longs ->
                IoSchema.quantized(longs.datatype()) ? largest(length, longs::at) : Optional.empty();
            case Tensor.Texts texts -> length == 1 && !texts.values()[0].equals(BinaryTensors.NO_TEXT)
                    ? Optional.of(LabelMatch.brief(texts.values()[0]))
                    : Optional.empty();
        };
    }

    private static Optional<String> finite(double value, String text) {
        return Double.isFinite(value) ? Optional.of(text) : Optional.empty();
    }

    private static Optional<String> largest(int count, IntToDoubleFunction scores) {
        int best = 0;
        for (int i = 0; i < count; i++) {
            double score = scores.applyAsDouble(i);
            if (Double.isNaN(score)) {
                return Optional.empty();
            }
            best = score > scores.applyAsDouble(best) ? i : best;
        }
        return Optional.of("" + best);
    }

    public static boolean near(double number, double wanted) {
        return Double.compare(number, wanted) == 0
                || (Double.isFinite(wanted) && Math.abs(number - wanted) <= NEAR * Math.max(1, Math.abs(wanted)));
    }
}
