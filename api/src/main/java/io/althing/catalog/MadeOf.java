package io.althing.catalog;

import io.althing.registry.Dependency;
import io.althing.registry.Dependents;
import io.althing.registry.Lineage;
import io.althing.registry.RegistryState;
import io.althing.registry.VersionRef;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a version's {@link Lineage} must name.
 *
 * @param code the beginning of a commit's id
 */
public record MadeOf(Optional<VersionId> parent, Optional<String> run, Optional<Sha256> dataset,
        Optional<String> code, Optional<Dependency> features, Optional<Dependency> component,
        Optional<VersionId> base) {
    public static final MadeOf ANYTHING = new MadeOf(Optional.empty(), Optional.empty(), Optional.empty(),
            Optional.empty());

    /** Whatever the version needs. */
    public MadeOf(Optional<VersionId> parent, Optional<String> run, Optional<Sha256> dataset, Optional<String> code) {
        this(parent, run, dataset, code, Optional.empty(), Optional.empty(), Optional.empty());
    }

    boolean matches(Lineage lineage) {
        return (parent.isEmpty() || parent.equals(lineage.parent())) && (run.isEmpty() || run.equals(lineage.run()))
                && (base.isEmpty() || base.equals(lineage.base()))
                && dataset.map(one -> lineage.allDatasets().contains(one)).orElse(true)
                && features.map(lineage.allFeatures()::contains).orElse(true)
                && component.map(lineage.allComponents()::contains).orElse(true)
                && code.map(start -> lineage.code().filter(commit -> commit.startsWith(start)).isPresent())
                        .orElse(true);
    }

    /** The versions of the model, or of all models, among which all matches are; empty if no index tells. */
    Optional<Stream<VersionRef>> dependents(RegistryState state, Optional<ModelName> model) {
        return model.flatMap(one -> base.map(full -> Dependents.OF_BASE.of(state, Dependency.on(one, full))))
                .or(() -> component.map(one -> Dependents.OF_COMPONENT.of(state, one)))
                .or(() -> features.map(one -> Dependents.OF_FEATURES.of(state, one)))
                .map(all -> all.filter(ref -> model.map(ref.model()::equals).orElse(true)));
    }
}
