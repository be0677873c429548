package io.althing.console.model;

import io.althing.console.layout.Search;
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
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Something that a version is made of, or that is made from it.
 *
 * @param kind such as parent or children
 * @param address of its page, or of the versions that share it
 */
public record Relative(String kind, String words, Optional<String> address) {
    private static final int MOST = 10;

    /** @param named when the version that now has the name of the parent had that name */
    static List<Relative> madeOf(RegistryState state, ModelVersion version, Predicate<Instant> named) {
        Lineage lineage = version.lineage();
        return Stream.of(lineage.parent().stream().map(parent -> parent(state, version, parent, named)),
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
    * @param named when the version had its present name
     */
    static List<Relative> madeFrom(RegistryState state, ModelVersion version, List<String> newest, boolean more,
            Predicate<Instant> named) {
        Dependency itself = Dependency.on(version.model(), version.version());
        boolean indexed = Index.complete(state);
        Stream<VersionRef> children = (indexed
                ? Index.children(state, version.version(), version.model() + "/")
                : newest.stream().map(name -> Table.key(version.model(), name)))
                .flatMap(key -> state.get(Table.VERSIONS, key).stream())
                .filter(other -> isParent(version, other, named))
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

    /** Another version may have taken the parent's name. */
    private static boolean isParent(ModelVersion parent, ModelVersion child, Predicate<Instant> named) {
        return child.lineage().parent().equals(Optional.of(parent.version()))
                && !parent.version().equals(child.version())
                && !parent.createdAt().isAfter(child.createdAt()) && named.test(child.createdAt());
    }

    private static Relative parent(RegistryState state, ModelVersion child, VersionId name, Predicate<Instant> named) {
        var ref = new VersionRef(child.model(), name);
        return state.get(Table.VERSIONS, ref.key()).filter(parent -> isParent(parent, child, named)).isPresent()
                ? version("parent", child, ref)
                : new Relative("parent", name + " (renamed or deleted)", Optional.empty());
    }

    private static Relative version(String kind, ModelVersion of, VersionRef ref) {
        return new Relative(kind, (ref.model().equals(of.model()) ? "" : ref.model() + " ") + ref.version(),
                Optional.of("/console/models/" + ref.model() + "/versions/" + ref.version()));
    }

    private static Relative shared(String kind, String field, String value) {
        return new Relative(kind, value, Optional.of(VersionList.PATH + "?" + field + "=" + Search.encoded(value)));
    }
}
