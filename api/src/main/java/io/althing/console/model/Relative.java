package io.althing.console.model;

import io.althing.console.layout.Search;
import io.althing.history.Names;
import io.althing.registry.Dependency;
import io.althing.registry.Dependents;
import io.althing.registry.Index;
import io.althing.registry.Lineage;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.VersionRef;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Something that a version is made of, or that is made from it.
 *
 * @param kind such as parent or children
 * @param address of its page, or of the versions that share it
 */
public record Relative(String kind, String words, Optional<String> address) {
    private static final int MOST = 10;

    static List<Relative> madeOf(RegistryState state, ModelVersion version, Names names) {
        Lineage lineage = version.lineage();
        return Stream.of(parent(state, version, names).stream(),
                lineage.base().stream().map(base -> version("base", version, new VersionRef(version.model(), base))),
                lineage.allComponents().stream().sorted().map(part -> version("components", version, part.ref())),
                lineage.allFeatures().stream().sorted().map(set -> shared("feature sets", "features", set.value())),
                Stream.concat(lineage.dataset().stream().map(Sha256::value),
                        lineage.allDatasets().stream().map(Sha256::value).sorted())
                        .distinct().map(data -> shared("datasets", "dataset", data)),
                lineage.code().stream().map(code -> shared("code", "code", code)),
                lineage.run().stream().map(run -> shared("run", "run", run)),
                lineage.trainer().stream().map(trainer -> new Relative("trainer", trainer, Optional.empty())))
                .flatMap(each -> each).toList();
    }

    /**
     * Until the index is complete, children are looked for among a few versions.
     *
     * @param newest the model's newest versions, and {@code more} whether it has others
    */
    static List<Relative> madeFrom(RegistryState state, ModelVersion version, List<String> newest, boolean more,
            Names names) {
        Dependency itself = Dependency.on(version.model(), version.version());
        boolean indexed = Index.complete(state);
        Stream<VersionRef> children = (indexed
                ? names.all(version).stream().flatMap(name -> Index.children(state, name, version.model() + "/"))
                : newest.stream().map(name -> Table.key(version.model(), name)))
                .flatMap(key -> state.get(Table.VERSIONS, key).stream())
                .filter(other -> names.isParent(version, other))
                .map(child -> new VersionRef(child.model(), child.version()));
        String ofModel = "model=" + version.model();
        return Stream.of(
                some("children", version, children, ofModel + "&parent=" + version.version(),
                        !indexed && more && !newest.contains(version.version().value())),
                some("micro-versions", version, Dependents.OF_BASE.of(state, itself),
                        ofModel + "&base=" + version.version(), false),
                some("component of", version, Dependents.OF_COMPONENT.of(state, itself), "component=" + itself, false))
                .flatMap(each -> each).toList();
    }

    private static Stream<Relative> some(String kind, ModelVersion of, Stream<VersionRef> found, String query,
            boolean incomplete) {
        List<VersionRef> first = found.limit(MOST + 1).toList();
        return Stream.concat(first.stream().limit(MOST).map(ref -> version(kind, of, ref)),
                Stream.of(new Relative(kind, "Search for all", Optional.of(VersionList.PATH + "?" + query)))
                        .filter(link -> incomplete || first.size() > MOST));
    }

    private static Optional<Relative> parent(RegistryState state, ModelVersion child, Names names) {
        Function<VersionId, Optional<ModelVersion>> find = name -> state.get(Table.VERSIONS,
                Table.key(child.model(), name));
        return names.parentWords(child, find).map(words -> new Relative("parent", words, names.parent(child, find)
                .map(parent -> "/console/models/" + parent.model() + "/versions/" + parent.version())));
    }

    private static Relative version(String kind, ModelVersion of, VersionRef ref) {
        return new Relative(kind, (ref.model().equals(of.model()) ? "" : ref.model() + " ") + ref.version(),
                Optional.of("/console/models/" + ref.model() + "/versions/" + ref.version()));
    }

    private static Relative shared(String kind, String field, String value) {
        return new Relative(kind, value, Optional.of(VersionList.PATH + "?" + field + "=" + Search.encoded(value)));
    }
}
