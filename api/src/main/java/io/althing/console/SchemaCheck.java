package io.althing.console;

import io.althing.registry.InterfaceChange;
import io.althing.registry.IoSchema;
import io.althing.registry.ModelName;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Segment;
import io.althing.registry.Table;
import io.althing.registry.rules.Segments;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What speaks against the inputs and outputs of a version that is about to be registered.
 *
 * @param warning empty if nothing does
 */
record SchemaCheck(String warning) {
    static SchemaCheck of(RegistryState state, ModelName model, IoSchema typed) {
        List<ModelVersion> present = RegisterPage.present(state, model).toList();
        boolean segment = !Segment.mainModel(state, model).equals(model);
        return new SchemaCheck(Stream.of(
                segment ? besideMain(state, Segment.mainModel(state, model), typed) : Stream.<String>empty(),
                present.stream().flatMap(served -> new InterfaceChange(served.ioSchema(), typed).summary()
                        .map(breaks -> refused(served.version().value(), breaks)).stream()),
                Stream.concat(present.stream(), segment ? Stream.empty() : RegisterPage.stopped(state, model))
                        .flatMap(before -> forCallers(before, typed).stream()),
                changedAdditions(state, model, typed)).flatMap(warnings -> warnings).findFirst().orElse(""));
    }

    private static String refused(String served, String why) {
        return "A rollout is refused where " + served + " is served: " + why + ".";
    }

    private static Stream<String> besideMain(RegistryState state, ModelName main, IoSchema typed) {
        return state.all(Table.TARGETS, main + "/").stream()
                .flatMap(target -> target.stable().flatMap(stable -> state.get(Table.VERSIONS, Table.key(main, stable)))
                        .flatMap(served -> Segments
                                .difference(served.ioSchema(), typed, target.additions().orElse(IoSchema.EMPTY))
                                .map(how -> refused(main + " " + served.version(), how)))
                        .stream());
    }

    /** Callers go on sending an input of a version that was rolled back. */
    private static Stream<String> changedAdditions(RegistryState state, ModelName model, IoSchema typed) {
        return state.all(Table.TARGETS, model + "/").stream().flatMap(target -> target.additions().stream())
                .flatMap(added -> added.inputs().stream())
                .filter(old -> typed.inputs().stream().anyMatch(input -> input.name().equals(old.name())
                        && !(input.datatype().equals(old.datatype()) && input.shape().equals(old.shape()))))
                .map(old -> "Callers may still send input '" + old.name() + "' as " + old.datatype() + old.shape()
                        + ", and would fail; give it another name.");
    }

    private static Optional<String> forCallers(ModelVersion before, IoSchema typed) {
        String name = before.version().value();
        List<IoSchema.Tensor> outputs = before.ioSchema().outputs();
        return new InterfaceChange(before.ioSchema(), typed).summary()
                .map(breaks -> "Callers of " + name + " may fail: " + breaks + ".")
                .or(() -> typed.outputs().stream().filter(outputs::contains).toList().equals(outputs)
                        ? Optional.empty()
                        : Optional.of("Its outputs come in another order than those of " + name
                                + ". A rollout does not refuse that, and callers who read by position would get wrong values."));
    }
}
