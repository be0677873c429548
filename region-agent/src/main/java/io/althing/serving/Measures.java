package io.althing.serving;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * What a request says beyond how it went.
 *
 * @param values business metrics known at once, by name
 * @param sight what the model was shown and how it scored it, where one row of numbers was asked about or an observation has a prediction
 */
public record Measures(Map<String, Double> values, Optional<Sight> sight) {
    /** Nothing. */
    public static final Measures NONE = new Measures(Map.of(), Optional.empty());
    /** Longer rows are not looked at. */
    public static final int MOST_FEATURES = 256;

    /** Takes a copy of the map. */
    public Measures {
        values = Map.copyOf(values);
    }

    /**
     * One row of input and its score.
     *
     * @param input the input's name
     * @param features its numbers, not to be changed
     * @param score the largest number of the first output, if that holds fractions
     */
    public record Sight(String input, double[] features, OptionalDouble score) {
        /** Of a request of which only the prediction is known. */
        static final Sight UNSEEN = new Sight("", new double[0], OptionalDouble.empty());
    }

    static Optional<Sight> sight(List<Tensor> inputs, List<Tensor> outputs, ModelSchema schema) {
        return first(inputs, schema.inputs()).flatMap(first -> sight(first, first(outputs, schema.outputs())));
    }

    /** The first by the model's order, since callers may choose another; by theirs if no name is a declared one, which an upstream may allow. */
    private static Optional<Tensor> first(List<Tensor> tensors, List<TensorSpec> declared) {
        for (Tensor tensor : tensors) {
            if (!declared.isEmpty() && tensor.name().equals(declared.getFirst().name())) {
                return Optional.of(tensor);
            }
        }
        return tensors.stream().findFirst().filter(first -> declared.stream()
                .noneMatch(spec -> tensors.stream().anyMatch(tensor -> tensor.name().equals(spec.name()))));
    }

    private static Optional<Sight> sight(Tensor first, Optional<Tensor> output) {
        if (first.size() > MOST_FEATURES || first.size() == 0) {
            return Optional.empty();
        }
        if (first instanceof Tensor.Texts || (first.shape().length > 1 && first.shape()[0] != 1)) {
            return Optional.empty();
        }
        double[] features = new double[first.size()];
        for (int i = 0; i < features.length; i++) {
            features[i] = number(first, i);
        }
        return Optional.of(new Sight(first.name(), features,
                output.map(Measures::score).orElseGet(OptionalDouble::empty)));
    }

    private static OptionalDouble score(Tensor output) {
        double largest = Double.NEGATIVE_INFINITY;
        for (int i = 0; !(output instanceof Tensor.Longs) && i < output.size(); i++) {
            double value = number(output, i);
            largest = Double.isFinite(value) ? Math.max(largest, value) : largest;
        }
        return Double.isFinite(largest) ? OptionalDouble.of(largest) : OptionalDouble.empty();
    }

    private static double number(Tensor tensor, int at) {
        return switch (tensor) {
            case Tensor.Floats floats -> floats.values()[at];
            case Tensor.Doubles doubles -> doubles.values()[at];
            case Tensor.Longs whole -> (double) whole.at(at);
            case Tensor.Texts texts -> Double.NaN;
        };
    }
}
