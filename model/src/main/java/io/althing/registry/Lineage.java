package io.althing.registry;

import io.althing.registry.values.MaxSize;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Where a version came from, and what it needs.
 *
 * @param dataset digest of the training data
 * @param trainer what trained it, with its version
 * @param parent the version it was derived from
 * @param run the training run's identity in the tracker
 * @param code the code's commit
 * @param parameters what the training was set to, such as the learning rate, by name
 * @param datasets digests of further data
 * @param features the feature sets from which its inputs come
 * @param components the versions of other models with which it works
 * @param base makes it a micro-version: the full version that it continues, and to which its rollback returns
 */
public record Lineage(Optional<Sha256> dataset, Optional<String> trainer, Optional<VersionId> parent,
        Optional<String> run, Optional<String> code, SortedMap<String, String> parameters,
        @MaxSize(32) Optional<List<Sha256>> datasets, @MaxSize(32) Optional<List<Dependency>> features,
        @MaxSize(32) Optional<List<Dependency>> components, Optional<VersionId> base) {
    public Lineage {
        parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
        datasets = distinct(datasets);
        features = distinct(features);
        components = distinct(components);
    }

    /** Of a version that needs nothing. */
    public Lineage(Optional<Sha256> dataset, Optional<String> trainer, Optional<VersionId> parent,
            Optional<String> run, Optional<String> code, SortedMap<String, String> parameters) {
        this(dataset, trainer, parent, run, code, parameters, Optional.empty(), Optional.empty(), Optional.empty(),
                Optional.empty());
    }

    private static <T> Optional<List<T>> distinct(Optional<List<T>> items) {
        return items.filter(list -> !list.isEmpty()).map(list -> list.stream().distinct().toList());
    }

    /** A lineage nobody told us. */
    public static Lineage unknown() {
        return new Lineage(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
                Collections.emptySortedMap());
    }

    /** The training data, then the further data. */
    public List<Sha256> allDatasets() {
        return Stream.concat(dataset.stream(), datasets.orElse(List.of()).stream()).distinct().toList();
    }

    public List<Dependency> allFeatures() {
        return features.orElse(List.of());
    }

    public List<Dependency> allComponents() {
        return components.orElse(List.of());
    }
}
