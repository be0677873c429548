package io.althing.registry;

import io.althing.registry.values.ModelName;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The ways in which a version needs something. Each has a part of {@link Table#DEPENDENTS}. */
public enum Dependents {
    OF_FEATURES, OF_COMPONENT, OF_BASE;

    /** The versions that need it in this way, by name. */
    public Stream<VersionRef> of(RegistryState state, Dependency needed) {
        return TableScan.of(state, Table.DEPENDENTS, prefix(needed));
    }

    /** The versions that need any version of the model in this way. */
    public Stream<VersionRef> of(RegistryState state, ModelName needed) {
        return TableScan.of(state, Table.DEPENDENTS, Table.key(name(), needed) + ":");
    }

    /** The keys under which the index has the version. */
    public static Stream<String> keys(ModelVersion version) {
        Lineage lineage = version.lineage();
        List<String> prefixes = new ArrayList<>();
        lineage.allFeatures().forEach(needed -> prefixes.add(OF_FEATURES.prefix(needed)));
        lineage.allComponents().forEach(needed -> prefixes.add(OF_COMPONENT.prefix(needed)));
        lineage.base().ifPresent(base -> prefixes.add(OF_BASE.prefix(Dependency.on(version.model(), base))));
        return prefixes.stream().map(prefix -> prefix + Table.key(version.model(), version.version()));
    }

    private String prefix(Dependency needed) {
        return Table.key(name(), needed) + "/";
    }
}
