package io.althing.catalog;

import io.althing.registry.Dependency;
import io.althing.registry.Dependents;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.VersionDetails;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.rules.catalog.Segments;
import io.althing.registry.values.ModelName;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Adds the rest to rows of versions, and reads a model's {@link Service} once for those that follow each other. For one thread and one state. */
public final class VersionEntries {
    private final RegistryState state;
    private final Map<ModelName, Service> last = new HashMap<>();

    public VersionEntries(RegistryState state) {
        this.state = state;
    }

    public VersionEntry of(ModelVersion version) {
        if (!last.containsKey(version.model())) {
            last.clear();
        }
        Service service = last.computeIfAbsent(version.model(), model -> Service.of(state, model));
        Optional<VersionDetails> details = state.get(Table.VERSION_DETAILS,
                Table.key(version.model(), version.version()));
        Dependency itself = Dependency.on(version.model(), version.version());
        Optional<String> quarantine = Segments.quarantine(state, version);
        return new VersionEntry(version, details,
                service.stages(version, quarantine, details.map(VersionDetails::stage).orElse(DeclaredStage.NONE)),
                Stream.of(Dependents.OF_BASE, Dependents.OF_COMPONENT)
                        .anyMatch(way -> way.of(state, itself).findAny().isPresent()),
                quarantine);
    }
}
