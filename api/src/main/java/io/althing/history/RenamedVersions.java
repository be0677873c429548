package io.althing.history;

import io.althing.catalog.Found;
import io.althing.catalog.VersionEntries;
import io.althing.catalog.VersionEntry;
import io.althing.catalog.VersionSearch;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.values.ModelName;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** A model's versions with the stages and the children that they got under former names. For one thread and one state. */
public final class RenamedVersions {
    private final RegistryState state;
    private final Names names;
    private final VersionEntries present;
    private final VersionEntries former;

    public RenamedVersions(RegistryState state, Names names) {
        this.state = state;
        this.names = names;
        this.present = new VersionEntries(state);
        this.former = new VersionEntries(state);
    }

    /** The entry with the stages that the version reached under a former name, unless it has reached any under its present one. */
    public VersionEntry entry(ModelVersion version) {
        VersionEntry entry = present.of(version);
        return names.renames().isEmpty() || !entry.stages().regions().isEmpty()
                ? entry
                : names.former(version).stream()
                        .map(name -> version.named(name.model(), name.version().orElseThrow(), version.revision()))
                        .map(then -> former.of(then).stages()).filter(stages -> !stages.regions().isEmpty()).findFirst()
                        .map(stages -> new VersionEntry(version, entry.details(), stages, entry.hasDependents(),
                                entry.quarantine()))
                        .orElse(entry);
    }

    /** As {@link VersionSearch#page}. A search of one model follows its renames. */
    public static Found<VersionEntry> page(RegistryState state, VersionSearch search, Function<ModelName, Names> names,
            Optional<String> after, int size) {
        return search.model().map(names).filter(known -> !known.renames().isEmpty())
                .map(known -> new RenamedVersions(state, known))
                .map(own -> search.page(state, after, size, own::entry, own.hasParentOf(search)))
                .orElseGet(() -> search.page(state, after, size));
    }

    /** A name that no version has any more is compared with the lineage as it was registered. */
    private Predicate<ModelVersion> hasParentOf(VersionSearch search) {
        return search.madeOf().parent()
                .map(name -> state.get(Table.VERSIONS, Table.key(names.model(), name))
                        .<Predicate<ModelVersion>>map(parent -> child -> names.isParent(parent, child))
                        .orElse(child -> child.lineage().parent().equals(Optional.of(name))))
                .orElse(_ -> true);
    }
}
