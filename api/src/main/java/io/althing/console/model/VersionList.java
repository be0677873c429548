package io.althing.console.model;

import io.althing.catalog.Condition;
import io.althing.catalog.Found;
import io.althing.catalog.MadeOf;
import io.althing.catalog.Order;
import io.althing.catalog.Stage;
import io.althing.catalog.VersionEntry;
import io.althing.catalog.VersionSearch;
import io.althing.console.layout.PageLayout;
import io.althing.console.layout.Search;
import io.althing.console.layout.Total;
import io.althing.history.Names;
import io.althing.history.RenamedVersions;
import io.althing.http.ProblemException;
import io.althing.http.Problems;
import io.althing.registry.Dependency;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The versions of one model or of all.
 *
 * @param next the address of the next page
 * @param fault what is wrong with the search; empty if nothing is
 * @param total empty unless it is asked for
 */
public record VersionList(PageLayout layout, Search search, List<VersionEntry> versions, Optional<String> next,
        String fault, Optional<Total> total) {
    public static final String PATH = "/console/versions";
    private static final List<String> LINEAGE = List.of("parent", "base", "run", "dataset", "code", "features",
            "component");
    public static final List<String> FIELDS = Stream.concat(LINEAGE.stream(),
            Stream.of("model", "name", "tag", "stage", "metric", "parameter", "since", "until", "sort")).toList();
    private static final int PAGE = 50;
    private static final int METRICS = 256;

    public VersionList {
        versions = List.copyOf(versions);
    }

    public static VersionList of(RegistryState state, Search search, PageLayout layout,
            Function<ModelName, Names> names) {
        try {
            VersionSearch query = query(search);
            query.model().filter(model -> state.get(Table.MODELS, model.value()).isEmpty()).ifPresent(model -> {
                throw Problems.missing("model '" + search.text("model") + "'; give its whole name, or none")
                        .asException();
            });
            Found<VersionEntry> found = RenamedVersions.page(state, query, names, search.position(query.order()), PAGE);
            return new VersionList(layout, search, found.items(), found.next().map(search::next), "",
                    Optional.of(search).filter(Search::counted)
                            .map(_ -> Set.of("model", "sort").containsAll(search.wanted().keySet())
                                    ? Total.of(TableScan.keys(state, Table.VERSIONS,
                                            query.model().map(model -> model + "/").orElse(""), Optional.empty()))
                                    : Total.found(most -> RenamedVersions.page(state, query, names, Optional.empty(),
                                            most))));
        } catch (ProblemException wrong) {
            return new VersionList(layout, search, List.of(), Optional.empty(), wrong.problem().detail(),
                    Optional.empty());
        }
    }

    private static VersionSearch query(Search search) {
        return new VersionSearch(search.get("model", ModelName::of), search.get("name"),
                search.several("tag", Condition::onTag), Set.copyOf(search.several("stage", Stage::of)),
                search.several("metric", Condition::onMetric), search.several("parameter", Condition::onParameter),
                new MadeOf(search.get("parent", VersionId::new), search.get("run"),
                        search.get("dataset", MadeOf::digest),
                        search.get("code"), search.get("features", Dependency::new),
                        search.get("component", Dependency::new),
                        search.get("base", VersionId::new)),
                search.days(), search.get("sort", Order::of).orElse(Order.NEWEST_FIRST));
    }

    /** The choices of the filter by stage. */
    public List<String> stages() {
        return Stream.of(Stage.values()).map(Stage::toString).toList();
    }

    public boolean asksForLineage() {
        return LINEAGE.stream().anyMatch(search.wanted()::containsKey);
    }

    /** The metrics by which the form offers to order: of those on this page, as many as one version may have. */
    public List<String> metrics() {
        return versions.stream().flatMap(entry -> entry.version().metrics().keySet().stream()).distinct().limit(METRICS)
                .sorted()
                .toList();
    }
}
