package io.althing.console.rollout;

import io.althing.catalog.Condition;
import io.althing.catalog.Found;
import io.althing.catalog.ModelEntry;
import io.althing.catalog.ModelSearch;
import io.althing.catalog.Order;
import io.althing.console.layout.PageLayout;
import io.althing.console.layout.Search;
import io.althing.console.layout.Total;
import io.althing.http.ProblemException;
import io.althing.registry.ModelDetails;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.RowSummary;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.catalog.Model;
import io.althing.registry.values.Hint;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All models, served or not.
 *
 * @param regions the choices of the filter
 * @param next the address of the next page
 * @param fault what is wrong with the search; empty if nothing is
 * @param total empty unless it is asked for
 */
public record ModelList(PageLayout layout, Search search, List<String> regions, List<Line> lines,
        Optional<String> next, String fault, Optional<Total> total) {
    public static final List<String> FIELDS = List.of("q", "owner", "region", "tag", "since", "until", "sort");
    private static final int PAGE = 50;

    public ModelList {
        regions = List.copyOf(regions);
        lines = List.copyOf(lines);
    }

    /** A region's target, and its versions in words. */
    public record Serving(ServingTarget target, String words) {}

    /**
     * @param served the targets that name a version or may still be served
     * @param quarantined the version that was rolled out last, if it has been quarantined since
     */
    public record Line(ModelEntry entry, List<Serving> served, Optional<Labelled> latest,
            Optional<VersionId> quarantined) {
        public Line {
            served = List.copyOf(served);
        }

        public Model model() {
            return entry.model();
        }
    }

    public static ModelList of(RegistryState state, Search search, PageLayout layout) {
        try {
            Found<ModelEntry> found = find(state, search, search.from(), PAGE);
            return new ModelList(layout, search, regions(state),
                    found.items().stream().map(entry -> line(state, entry)).toList(),
                    found.next().map(search::next), "",
                    Optional.of(search).filter(Search::counted)
                            .map(_ -> Set.of("sort").containsAll(search.wanted().keySet())
                                    ? Total.of(TableScan.keys(state, Table.MODELS, "", Optional.empty()))
                                    : Total.found(most -> find(state, search, Optional.empty(), most))));
        } catch (ProblemException wrong) {
            return new ModelList(layout, search, regions(state), List.of(), Optional.empty(), wrong.problem().detail(),
                    Optional.empty());
        }
    }

    /** An address without an order may also begin after a model's name. */
    private static Found<ModelEntry> find(RegistryState state, Search search, Optional<String> start, int size) {
        Order order = search.get("sort", Order::ofModels).orElse(Order.of("name"));
        Optional<String> name = start.filter(from -> search.get("sort").isEmpty() && !order.gave(from));
        var fitting = new SomeModels(state, ModelSearch.hint(search.text("q") + " " + search.text("owner")),
                search.get("region").map(region -> servedIn(state, region)),
                model -> model.name().value().compareTo(name.orElse("")) > 0 && fits(state, model, search));
        return new ModelSearch(Optional.empty(), Optional.empty(), search.several("tag", Condition::onTag),
                search.days(), order)
                .page(fitting, name.isPresent() || start.isEmpty() ? Optional.empty() : search.position(order), size);
    }

    private static NavigableSet<String> servedIn(RegistryState state, String region) {
        return state.all(Table.TARGETS, "").stream()
                .filter(target -> target.region().value().equals(region) && serves(target))
                .map(target -> target.model().value()).collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * The state without the other models, so that pages are full also by conditions that {@link ModelSearch} lacks.
     *
     * @param among if present, no other models are read
     */
    private record SomeModels(RegistryState whole, Hint hint, Optional<NavigableSet<String>> among,
            Predicate<Model> wanted) implements RegistryState {
        @Override
        public <T> Optional<T> get(Table<T> table, String key) {
            return table.equals(Table.MODELS) && among.filter(names -> !names.contains(key)).isPresent()
                    ? Optional.empty()
                    : whole.get(table, key).filter(this::shows);
        }

        @Override
        public <T> List<RegistryState.Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit) {
            return table.equals(Table.MODELS)
                    ? models(table, prefix, after).filter(row -> shows(row.value())).limit(limit)
                            .toList()
                    : whole.range(table, prefix, after, limit);
        }

        @Override
        public <T, S> Stream<S> sketches(RowSummary<T, S> sketching, String prefix, Hint given) {
            if (!sketching.table().equals(Table.MODELS)) {
                return whole.sketches(sketching, prefix, given);
            }
            return among.isPresent()
                    ? RegistryState.super.sketches(sketching, prefix, given)
                    : whole.sketches(sketching, prefix, hint).filter(this::shows);
        }

        @Override
        public List<String> keys(Table<?> table, String prefix, Optional<String> after, int limit) {
            return table.equals(Table.MODELS)
                    ? RegistryState.super.keys(table, prefix, after, limit)
                    : whole.keys(table, prefix, after, limit);
        }

        private <T> Stream<RegistryState.Row<T>> models(Table<T> table, String prefix, Optional<String> after) {
            return among
                    .map(names -> names.tailSet(after.orElse(""), false).stream()
                            .filter(name -> name.startsWith(prefix))
                            .flatMap(name -> whole.get(table, name).map(row -> new RegistryState.Row<>(name, row))
                                    .stream()))
                    .orElseGet(() -> whole.scan(table, prefix, after, hint));
        }

        private boolean shows(Object row) {
            return !(row instanceof Model model) || wanted.test(model);
        }
    }

    private static boolean fits(RegistryState state, Model model, Search search) {
        String name = model.name().value();
        return search.finds("owner", model.owner())
                && (search.finds("q", name, model.description())
                        || ModelDetails.titleOf(state, model.name())
                                .filter(title -> search.finds("q", name, title, model.description())).isPresent());
    }

    private static boolean serves(ServingTarget target) {
        return target.stable().isPresent() || target.canary().isPresent() || !target.lingering().isEmpty();
    }

    /** A copy in which each model has its newest request as its latest rollout. Blocks. */
    public ModelList with(LatestRequests requests) {
        return new ModelList(layout, search, regions,
                lines.stream()
                        .map(line -> new Line(line.entry(), line.served(), line.latest().map(requests::after),
                                line.quarantined()))
                        .toList(),
                next, fault, total);
    }

    public static List<String> regions(RegistryState state) {
        return state.all(Table.REGIONS, "").stream().map(region -> region.region().value()).toList();
    }

    private static Line line(RegistryState state, ModelEntry entry) {
        String name = entry.model().name().value();
        Optional<Rollout> last = state.get(Table.ACTIVE_ROLLOUTS, name).or(() -> state.get(Table.LATEST_ROLLOUTS, name))
                .flatMap(latest -> state.get(Table.ROLLOUTS, latest.rollout().value()))
                .filter(rollout -> RolloutList.belongs(rollout, entry.model()));
        return new Line(entry, state.all(Table.TARGETS, name + "/").stream().filter(ModelList::serves)
                .map(target -> new Serving(target, CanaryWords.target(state, target))).toList(),
                last.map(rollout -> Labelled.of(state, rollout)),
                last.filter(rollout -> RolloutList.quarantine(state, rollout).isPresent()).map(Rollout::version));
    }
}
