package io.althing.console;

import io.althing.registry.InterfaceChange;
import io.althing.registry.IoSchema;
import io.althing.registry.ModelName;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import java.util.List;
import java.util.Optional;

/**
 * What speaks against the inputs and outputs of a version that is about to be registered.
 *
 * @param warning empty if nothing does
 */
record SchemaCheck(String warning) {
    static SchemaCheck of(RegistryState state, ModelName model, IoSchema typed) {
        return new SchemaCheck(RegisterPage.present(state, model)
                .flatMap(served -> new InterfaceChange(served.ioSchema(), typed).summary()
                        .map(breaks -> "A rollout is refused where " + served.version() + " is served: " + breaks + ".")
                        .stream())
                .findFirst()
                .or(() -> RegisterPage.predecessor(state, model).flatMap(before -> forCallers(before, model, typed)))
                .orElse(""));
    }

    private static Optional<String> forCallers(ModelVersion before, ModelName model, IoSchema typed) {
        String name = RegisterPage.name(before, model);
        List<IoSchema.Tensor> outputs = before.ioSchema().outputs();
        return new InterfaceChange(before.ioSchema(), typed).summary()
                .map(breaks -> "Callers of " + name + " may fail: " + breaks + ".")
                .or(() -> typed.outputs().stream().filter(outputs::contains).toList().equals(outputs)
                        ? Optional.empty()
                        : Optional.of("Its outputs come in another order than those of " + name
                                + ". A rollout does not refuse that, and callers who read by position would get wrong values."));
    }
}
