package io.althing.console.model;

import io.althing.history.Difference;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Segment;
import io.althing.registry.Sentences;
import io.althing.registry.Table;
import io.althing.registry.artifact.InterfaceChange;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.rules.catalog.Segments;
import io.althing.registry.values.ModelName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What speaks against the inputs and outputs of a version that is about to be registered.
 *
 * @param warning empty if nothing does
 */
public record SchemaCheck(String warning) {
    public static SchemaCheck of(RegistryState state, ModelName model, IoSchema typed) {
        ModelName main = Segment.mainModel(state, model);
        boolean segment = !main.equals(model);
        List<ModelVersion> present = RegisterPage.present(state, model).toList();
        List<ModelVersion> others = (segment ? RegisterPage.present(state, main) : RegisterPage.stopped(state, model))
                .toList();
        Optional<String> misfit = Stream.of(
                present.stream()
                        .flatMap(served -> breaks(served, typed).map(how -> refused(served.version().value(), how))),
                segment
                        ? besideMain(state, main, typed)
                        : others.stream().flatMap(last -> breaks(last, typed)
                                .map(how -> "Callers of " + last.version() + " may fail: " + how + ".")),
                changedAdditions(state, model, typed)).flatMap(warnings -> warnings).findFirst();
        Optional<String> order = Stream.concat(others.stream(), present.stream())
                .filter(before -> reordered(before.ioSchema(), typed)).findFirst()
                .map(before -> "Its outputs come in another order than those of " + before.model() + " "
                        + before.version()
                        + ". A rollout does not refuse that, and callers who read by position would get wrong values.");
        return new SchemaCheck(
                String.join(" ", Stream.of(typed.mistake().map(mistake -> "The " + mistake + "."), misfit, order)
                        .flatMap(Optional::stream).toList()));
    }

    private static Stream<String> breaks(ModelVersion before, IoSchema typed) {
        return new InterfaceChange(before.ioSchema(), typed).summary().stream();
    }

    private static String refused(String served, String why) {
        return "A rollout is refused where " + served + " is served: " + why + ".";
    }

    private static Stream<String> besideMain(RegistryState state, ModelName main, IoSchema typed) {
        return state.all(Table.TARGETS, main + "/").stream()
                .flatMap(target -> target.stable().flatMap(stable -> state.get(Table.VERSIONS, Table.key(main, stable)))
                        .flatMap(served -> Segments
                                .difference(served.ioSchema(), typed, target.additions().orElse(IoSchema.EMPTY))
                                .map(how -> refused(main + " " + served.version(), Sentences.of(how))))
                        .stream());
    }

    /** Callers go on sending an input of a version that was rolled back, unless the stable version has it in another form. */
    private static Stream<String> changedAdditions(RegistryState state, ModelName model, IoSchema typed) {
        return state.all(Table.TARGETS, model + "/").stream().flatMap(target -> {
            List<String> served = Difference.toBeReplaced(state, target)
                    .flatMap(version -> state.get(Table.VERSIONS, Table.key(model, version)))
                    .map(version -> names(version.ioSchema().inputs())).orElse(List.of());
            return target.additions().orElse(IoSchema.EMPTY).inputs().stream()
                    .filter(old -> !served.contains(old.name()));
        }).filter(old -> typed.inputs().stream().anyMatch(input -> input.name().equals(old.name())
                && !(input.datatype().equals(old.datatype()) && input.shape().equals(old.shape()))))
                .map(old -> "Callers may still send input '" + old.name() + "' as " + old.datatype() + old.shape()
                        + ", and would fail; give it another name.");
    }

    private static boolean reordered(IoSchema before, IoSchema typed) {
        List<String> old = names(before.outputs());
        List<String> now = names(typed.outputs());
        return !old.stream().filter(now::contains).toList().equals(now.stream().filter(old::contains).toList());
    }

    private static List<String> names(List<IoSchema.Tensor> tensors) {
        return tensors.stream().map(IoSchema.Tensor::name).distinct().toList();
    }
}
