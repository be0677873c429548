package io.althing.registry.rules.rollout;

import io.althing.registry.CanaryShare;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.artifact.InterfaceChange;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.command.Event;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps {@link ServingTarget#additions}. They outlive their versions, since callers go on naming them after a rollback. */
final class Additions {
    /** Of inputs, and of outputs; the oldest are forgotten. */
    private static final int MOST = 1000;

    private Additions() {}

    static Optional<IoSchema> after(RegistryState state, ServingTarget before, Event.TargetChanged change) {
        if (change.stable().isEmpty()) {
            return Optional.empty();
        }
        List<IoSchema> schemas = Stream.of(before.stable(), change.stable(), change.canary().map(CanaryShare::version))
                .flatMap(Optional::stream).distinct()
                .flatMap(version -> state.get(Table.VERSIONS, Table.key(change.model(), version)).stream())
                .map(ModelVersion::ioSchema).distinct().toList();
        Stream<IoSchema> added = schemas.stream()
                .flatMap(from -> schemas.stream().filter(to -> !to.equals(from))
                        .map(to -> new InterfaceChange(from, to)))
                .filter(step -> step.breaks().isEmpty()).map(InterfaceChange::added);
        return Stream.concat(before.additions().stream(), added)
                .reduce((old, more) -> new IoSchema(joined(old.inputs(), more.inputs()),
                        joined(old.outputs(), more.outputs())))
                .filter(all -> !all.equals(IoSchema.EMPTY));
    }

    private static List<IoSchema.Tensor> joined(List<IoSchema.Tensor> old, List<IoSchema.Tensor> more) {
        return Stream.concat(more.stream(), old.stream()).distinct().limit(Math.max(MOST, more.size())).toList();
    }
}
