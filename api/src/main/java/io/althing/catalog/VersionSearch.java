package io.althing.catalog;

import io.althing.registry.Index;
import io.althing.registry.MetricIndex;
import io.althing.registry.ModelDetails;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.VersionDetails;
import io.althing.registry.VersionRef;
import io.althing.registry.catalog.Model;
import io.althing.registry.values.Hint;
import io.althing.registry.values.ModelName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The versions that meet all conditions.
 *
 * @param model empty for all models
 * @param name a part of the version's name, in any case
 * @param stages its stage in all regions is one of these; none for any
 */
public record VersionSearch(Optional<ModelName> model, Optional<String> name, List<Condition> tags, Set<Stage> stages,
        List<Condition> metrics, List<Condition> parameters, MadeOf madeOf, Period created, Order order) {
    /** If so many versions have a stage, the newest of all probably fill a page sooner. */
    private static final int MANY = 2000;

    public VersionSearch {
        tags = List.copyOf(tags);
        stages = Set.copyOf(stages);
        metrics = List.copyOf(metrics);
        parameters = List.copyOf(parameters);
    }

    /** Every version of a model, or of all models, the newest first. */
    public static VersionSearch of(Optional<ModelName> model) {
        return new VersionSearch(model, Optional.empty(), List.of(), Set.of(), List.of(), List.of(), MadeOf.ANYTHING,
                Period.ALWAYS, Order.NEWEST_FIRST);
    }

    /** What is made from a version, the newest first. Older versions mean another parent, which had the name before. */
    public static VersionSearch childrenOf(ModelVersion parent) {
        return new VersionSearch(Optional.of(parent.model()), Optional.empty(), List.of(), Set.of(), List.of(),
                List.of(), new MadeOf(Optional.of(parent.version()), Optional.empty(), Optional.empty(),
                        Optional.empty()),
                new Period(Optional.of(parent.createdAt()), Optional.empty()), Order.NEWEST_FIRST);
    }

    /**
     * Finds a page. It may read every version, and holds only a page in memory: do not call it on an event loop.
     *
     * @param after {@link Found#next} of the page before
     * @throws IllegalArgumentException unless the order {@linkplain Order#gave gave} that position
     */
    public Found<VersionEntry> page(RegistryState state, Optional<String> after, int size) {
        var entries = new VersionEntries(state);
        return select(state, after, size, entries::of, row -> hasStage(row, entries::of));
    }

    /**
     * The same without the indexes of stages and parents, which know only names as they were stored.
     *
     * @param child decides in place of the condition on the parent
     */
    public Found<VersionEntry> page(RegistryState state, Optional<String> after, int size,
            Function<ModelVersion, VersionEntry> entry, Predicate<ModelVersion> child) {
        return new VersionSearch(model, name, tags, Set.of(), metrics, parameters, madeOf.withAnyParent(), created,
                order)
                .select(state, after, size, entry, child.and(row -> hasStage(row, entry)));
    }

    private boolean hasStage(ModelVersion row, Function<ModelVersion, VersionEntry> entry) {
        return stages.isEmpty() || stages.contains(entry.apply(row).stages().overall());
    }

    private Found<VersionEntry> select(RegistryState state, Optional<String> after, int size,
            Function<ModelVersion, VersionEntry> entry, Predicate<ModelVersion> wanted) {
        var selection = new Selection<ModelVersion>(order, after, size);
        candidates(state, selection, version -> {
            if (matches(version)) {
                selection.offer(position(version),
                        () -> Optional.of(version).filter(row -> hasTags(state, row) && wanted.test(row)));
            }
        });
        return selection.page(entry);
    }

    /** May name a version twice. */
    private void candidates(RegistryState state, Selection<ModelVersion> selection, Consumer<ModelVersion> each) {
        String ofModel = model.map(one -> one + "/").orElse("");
        Consumer<String> keyed = key -> state.get(Table.VERSIONS, key).ifPresent(each);
        Consumer<VersionRef> named = ref -> keyed.accept(ref.key());
        Optional<Stream<VersionRef>> dependents = madeOf.dependents(state, model);
        if (dependents.isPresent()) {
            dependents.get().forEach(named);
        } else if (madeOf.run().isPresent()) {
            TableScan.of(state, Table.VERSIONS_BY_RUN, VersionDetails.ofRun(madeOf.run().get()) + ofModel)
                    .forEach(named);
        } else if (!stages.isEmpty() && !stages.contains(Stage.TRAINING)) {
            var staged = new StageCandidates(state, ofModel);
            List<String> first = staged.keys(stages).limit(MANY).toList();
            if (first.size() < MANY) {
                selection.inOrder(first.stream().flatMap(
                        key -> state.get(Table.VERSIONS, key).map(row -> Map.entry(key, position(row))).stream()))
                        .forEach(keyed);
            } else if (!Index.complete(state) || !listed(state, selection, ofModel, keyed)) {
                staged.keys(stages).forEach(keyed);
            }
        } else if (!Index.complete(state)
                || !listed(state, selection, ofModel, keyed)) {
            var sketched = new SketchCandidates(this, selection, keyed);
            Stream<Optional<String>> models = model.isPresent() || needsAllModels(state)
                    ? Stream.of(model.map(ModelName::value))
                    : models(state, selection).map(Optional::of);
            models.forEach(one -> {
                if (madeOf.equals(MadeOf.ANYTHING)) {
                    sketched.name(state, one);
                } else {
                    state.scan(Table.VERSIONS, one.map(text -> text + "/").orElse(""), Optional.empty(), hint())
                            .map(RegistryState.Row::value).forEach(each);
                }
            });
        }
    }

    Hint hint() {
        return Hint.words(name.orElse("") + " " + madeOf.code().orElse("") + " "
                + madeOf.dataset().orElse("") + " "
                + Stream.concat(metrics.stream(), parameters.stream()).map(Condition::name)
                        .collect(Collectors.joining(" ")));
    }

    /** In an order by name they come in that order, so that a full page spares the rest. */
    private Stream<String> models(RegistryState state, Selection<ModelVersion> selection) {
        List<String> names = TableScan.keys(state, Table.MODELS, "", Optional.empty()).toList();
        boolean byName = order.by() == Order.By.NAME;
        return (order.descending() ? names.reversed() : names).stream()
                .filter(each -> !byName || selection.wants(each + " ", each + " ~"))
                .filter(each -> (byName && created.equals(Period.ALWAYS)) || state.get(Table.MODELS, each)
                        .filter(row -> mayContribute(state, row, selection)).isPresent());
    }

    /** Then one scan is quicker than one for each model. With an index, an order by time is scanned only if few match. */
    private boolean needsAllModels(RegistryState state) {
        boolean anyFits = order.by() == Order.By.NAME && name.isEmpty() && tags.isEmpty() && metrics.isEmpty()
                && parameters.isEmpty() && created.equals(Period.ALWAYS);
        return (!anyFits && madeOf.equals(MadeOf.ANYTHING) && state.keeps(SketchCandidates.sketching(this))) || (created
                .equals(Period.ALWAYS)
                && (order.by() == Order.By.METRIC || (order.by() == Order.By.CREATED && Index.complete(state))));
    }

    /** Whether the index has named all candidates. */
    private boolean listed(RegistryState state, Selection<ModelVersion> selection, String ofModel,
            Consumer<String> each) {
        if (madeOf.parent().isPresent()) {
            Index.children(state, madeOf.parent().get(), ofModel).forEach(each);
            return true;
        }
        var made = Index.madeFrom(state, madeOf.code(), madeOf.wholeDataset());
        if (made.isPresent() && !Index.isSmall(state, model) && selection.filledInAnyOrder(made.get(), created, key -> {
            if (key.startsWith(ofModel)) {
                each.accept(key);
            }
        })) {
            return true;
        }
        for (Condition tag : tags) {
            if (tag.listedValue().isPresent() && !Index.isSmall(state, model)) {
                Index.taggedVersions(state, tag.name(), tag.listedValue().get(), Long.MAX_VALUE).forEach(
                        list -> selection.wanted(list, created).filter(key -> key.startsWith(ofModel)).forEach(each));
                return true;
            }
        }
        boolean sketched = stages.isEmpty() && madeOf.equals(MadeOf.ANYTHING)
                && (model.isPresent() || state.keeps(SketchCandidates.sketching(this)));
        if (Index.METRICS.complete(state) && !Index.isSmall(state, model)
                && new MetricCandidates(new MetricIndex(state), ofModel, metrics, order).named(selection, sketched,
                        each)) {
            return true;
        }
        return selection.filledFrom(state, from -> Index.versions(state, Index.Time.CREATED, model, from), created,
                selection.limited(sketched, each));
    }

    /** The registry's time never goes back, so a model's versions were created between its creation and its last update. */
    private boolean mayContribute(RegistryState state, Model row, Selection<ModelVersion> selection) {

        Instant last = state.get(Table.MODEL_DETAILS, row.name().value()).map(ModelDetails::updatedAt)
                .orElse(Instant.MAX);
        return created.meets(row.createdAt(), last) && (order.by() != Order.By.CREATED
                || selection.wants(Selection.position(row.createdAt()), Selection.position(last) + "~"));
    }

    private boolean matches(ModelVersion version) {
        return created.has(version.createdAt()) && madeOf.matches(version.lineage())
                && name.map(part -> ModelSearch.contains(version.version().value(), part)).orElse(true)
                && Condition.all(metrics, version.metrics())
                && Condition.all(parameters, version.lineage().parameters());
    }

    private boolean hasTags(RegistryState state, ModelVersion version) {
        return tags.isEmpty() || state.get(Table.VERSION_DETAILS, Table.key(version.model(), version.version()))
                .filter(details -> Condition.all(tags, details.tags())).isPresent();
    }

    private String position(ModelVersion version) {
        String byName = version.model() + " " + VersionSketch.sortable(version.version());
        return switch (order.by()) {
            case NAME -> byName;
            case CREATED -> Selection.position(version.createdAt()) + byName;
            case METRIC -> Optional.ofNullable(version.metrics().get(order.metric())).flatMap(Condition::number)
                    .map(MetricIndex::rank).orElse(order.withoutMetric())
                    + Selection.position(version.createdAt()) + byName;
        };
    }
}
