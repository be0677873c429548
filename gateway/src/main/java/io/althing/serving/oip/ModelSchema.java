package io.althing.serving.oip;

import io.althing.registry.artifact.InterfaceChange;
import io.althing.registry.artifact.IoSchema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** What a model reads and writes: its named tensors. */
public record ModelSchema(List<TensorSpec> inputs, List<TensorSpec> outputs) {
    /** Nobody said. */
    public static final ModelSchema UNKNOWN = new ModelSchema(List.of(), List.of());

    public ModelSchema {
        inputs = List.copyOf(inputs);
        outputs = List.copyOf(outputs);
    }

    /** What a version was registered with. */
    public static ModelSchema of(IoSchema registered) {
        return new ModelSchema(specs(registered.inputs()), specs(registered.outputs()));
    }

    private static List<TensorSpec> specs(List<IoSchema.Tensor> tensors) {
        return tensors.stream().map(tensor -> new TensorSpec(tensor.name(), tensor.datatype(), tensor.shape(),
                tensor.isOptional(), tensor.fill())).toList();
    }

    /** With those inputs optional that were declared so. They come last, so that versions are compared by the same first input. */
    public ModelSchema withOptionalOf(ModelSchema declared) {
        return new ModelSchema(inputs.stream()
                .map(own -> named(own.name(), declared.inputs).filter(TensorSpec::optional)
                        .map(told -> optional(own, told)).orElse(own))
                .sorted(Comparator.comparing(TensorSpec::optional)).toList(), outputs);
    }

    private static TensorSpec optional(TensorSpec own, TensorSpec told) {
        List<Long> shape = IntStream.range(0, own.shape().size())
                .mapToObj(i -> (i > 0 && own.shape().get(i) == -1 ? told : own).shape().get(i)).toList();
        return new TensorSpec(own.name(), own.datatype(), shape, true, told.fill());
    }

    private IoSchema outputsOnly() {
        return new IoSchema(List.of(), outputs.stream()
                .map(output -> new IoSchema.Tensor(output.name(), output.datatype(), output.shape())).toList());
    }

    /**
     * Why a canary cannot stand in for this, the stable version: every request that stable answers the canary must answer
     * with the same outputs. It may add outputs and optional inputs.
     * The order of tensors does not matter, and the canary may leave open a length of an input that stable fixes,
     * and fix one of an output that stable leaves open. Where one of them does not tell what it reads, or writes, there is nothing to compare.
     *
     * @return one sentence a fault, in the order inputs then outputs; empty if the two are compatible
     */
    public List<String> faultsOf(ModelSchema candidate) {
        List<String> faults = new ArrayList<>();
        compare("input", inputs, candidate.inputs, faults);
        compare("output", outputs, candidate.outputs, faults);
        new InterfaceChange(outputsOnly(), candidate.outputsOnly()).displacement()
                .ifPresent(reason -> faults.add(reason.sentence()));
        return List.copyOf(faults);
    }

    /**
     * Where a version was registered with other tensors than it has. Names count, not the order; a length that either leaves open is no
     * difference.
     *
     * @param declared what the registry says; nothing is compared where that is empty
     * @return one clause a difference, in the order inputs then outputs
     */
    public List<String> differencesFrom(ModelSchema declared) {
        List<String> differences = new ArrayList<>();
        differences("input", inputs, declared.inputs, differences);
        differences("output", outputs, declared.outputs, differences);
        if (!declared.inputs.isEmpty()) {
            inputs.stream().filter(input -> named(input.name(), declared.inputs).isEmpty())
                    .forEach(input -> differences
                            .add("the model also needs input " + input + ", which is not declared"));
        }
        return List.copyOf(differences);
    }

    private static void differences(String side, List<TensorSpec> real, List<TensorSpec> declared,
            List<String> differences) {
        for (TensorSpec wanted : real.isEmpty() ? List.<TensorSpec>of() : declared) {
            Optional<TensorSpec> found = named(wanted.name(), real);
            if (found.isEmpty()) {
                differences.add("it declares " + side + " '" + wanted.name() + "', and the model has " + real);
            } else if (!alike(found.get(), wanted)) {
                differences.add("it declares " + side + " " + wanted + ", and the model has " + found.get());
            }
        }
    }

    private static boolean alike(TensorSpec one, TensorSpec other) {
        // earlier builds registered unsigned outputs as signed
        boolean alike = signed(one).equals(signed(other)) && one.shape().size() == other.shape().size();
        for (int i = 0; alike && i < one.shape().size(); i++) {
            long length = one.shape().get(i);
            long wanted = other.shape().get(i);
            alike = length == wanted || length == -1 || wanted == -1;
        }
        return alike;
    }

    private static void compare(String side, List<TensorSpec> stable, List<TensorSpec> candidate,
            List<String> faults) {
        if (stable.isEmpty() || candidate.isEmpty()) {
            return;
        }
        for (TensorSpec expected : stable) {
            Optional<TensorSpec> found = named(expected.name(), candidate);
            if (found.isEmpty()) {
                faults.add(side + " '" + expected.name() + "' is missing from the candidate");
            } else if (!fits(side, expected, found.get())) {
                faults.add(side + " '" + expected.name() + "' is " + expected + " in stable but " + found.get()
                        + " in the candidate");
            }
        }
        for (TensorSpec extra : candidate) {
            if (side.equals("input") && !extra.optional() && named(extra.name(), stable).isEmpty()) {
                faults.add(side + " '" + extra.name() + "' is in the candidate only");
            }
        }
    }

    private static boolean fits(String side, TensorSpec stable, TensorSpec candidate) {
        if (!stable.datatype().equals(candidate.datatype()) || stable.shape().size() != candidate.shape().size()) {
            return false;
        }
        for (int i = 0; i < stable.shape().size(); i++) {
            boolean mayVary = (side.equals("input") ? candidate : stable).shape().get(i) == -1;
            if (!mayVary && !stable.shape().get(i).equals(candidate.shape().get(i))) {
                return false;
            }
        }
        return true;
    }

    public static Optional<TensorSpec> named(String name, List<TensorSpec> tensors) {
        return tensors.stream().filter(tensor -> tensor.name().equals(name)).findFirst();
    }

    private static String signed(TensorSpec tensor) {
        return tensor.datatype().replaceFirst("^U(?=INT(16|32|64))", "");
    }
}
