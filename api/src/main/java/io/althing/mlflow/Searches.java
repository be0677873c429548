package io.althing.mlflow;

import io.althing.audit.json.Json;
import io.althing.catalog.Prompts;
import io.althing.http.Answer;
import io.althing.registry.Index;
import io.althing.registry.ModelDetails;
import io.althing.registry.RegistryState;
import io.althing.registry.RowSummary;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.VersionDetails;
import io.althing.registry.VersionRef;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.catalog.Model;
import io.althing.registry.values.Hint;
import io.althing.registry.values.ModelName;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The searches of models and of versions. */
final class Searches {
    /** Bytes in one answer, which is made in memory. The 10,000 versions that MLflow's client asks for usually fit. */
    static final long LONGEST = 8 << 20;

    private static final int FEW_MODELS = 1000;
    private static final String RUN = "run_id";
    private static final String SOURCE = "source_path";
    private static final RowSummary<Model, Map.Entry<ModelName, Long>> CREATIONS = new RowSummary<>(Table.MODELS,
            model -> Map.entry(model.name(), model.createdAt().toEpochMilli()), _ -> 160);
    private static final RowSummary<ModelDetails, ModelDetails> DETAILS = new RowSummary<>(Table.MODEL_DETAILS,
            details -> details, details -> 200 + 2 * details.title().map(String::length).orElse(0));

    private final View view;
    private final RegistryState state;
    private final Filter filter;
    private final Ranking ranking;
    private final Predicate<String> names;

    private Searches(View view, Filter filter, Ranking ranking) {
        this.view = view;
        this.state = view.state();
        this.filter = filter;
        this.ranking = ranking;
        this.names = filter.on(Ranking.NAME).map(Clause::onText).reduce(Predicate::and).orElse(any -> true);
    }

    static Future<Answer> models(Exchange exchange) {
        Fields fields = exchange.fields();
        Filter filter = Filter.parse(fields.text("filter").orElse(""), List.of(Ranking.NAME));
        var ranking = new Ranking(fields.texts("order_by"), List.of(Ranking.NAME, Ranking.CREATED, Ranking.UPDATED),
                fields.text("page_token"), fields.pageSize(100, 1000));
        return exchange.search(view -> new Searches(view, filter, ranking).findModels());
    }

    static Future<Answer> versions(Exchange exchange) {
        Fields fields = exchange.fields();
        Filter filter = Filter.parse(fields.text("filter").orElse(""),
                List.of(Ranking.NAME, Clause.NUMBER, RUN, SOURCE));
        List<String> order = fields.texts("order_by");
        var ranking = new Ranking(order.isEmpty() ? List.of(Ranking.UPDATED + " DESC") : order,
                List.of(Ranking.NAME, Clause.NUMBER, Ranking.CREATED, Ranking.UPDATED),
                fields.text("page_token"), fields.pageSize(200_000, 200_000));
        return exchange.search(view -> new Searches(view, filter, ranking).findVersions());
    }

    private Json findModels() {
        BiConsumer<String, ModelName> offer = (name, model) -> {
            if (!ranking.passed(name) && filter.allowsTags(key -> view.tag(model, key))) {
                ranking.offer(
                        new Ranking.Place(name, 0,
                                state.get(Table.MODELS, model.value()).orElseThrow().createdAt().toEpochMilli(),
                                state.get(Table.MODEL_DETAILS, model.value()).orElseThrow().updatedAt().toEpochMilli()),
                        () -> wantedKind(model));
            }
        };
        boolean anyName = filter.only(Ranking.NAME).isEmpty();
        Optional<List<ModelName>> tagged = filter.listedTags().filter(_ -> anyName)
                .flatMap(tag -> Index.taggedModels(state, tag.key(), tag.values().getFirst()).stream()).findFirst();
        if (tagged.isPresent()) {
            tagged.get().forEach(model -> matchingName(model).ifPresent(name -> offer.accept(name, model)));
        } else if (anyName && !ranking.byName() && !fewModels()) {
            offerModelsInOrder();
        } else {
            eachModel(offer);
        }
        return ranking.page("registered_models", place -> view.show(view.model(place.name())), LONGEST);
    }

    /** Sorts the models' sketches, so that only those of the page are read. Details may outlast their model. */
    private void offerModelsInOrder() {
        Map<ModelName, Long> created = new HashMap<>();
        state.sketches(CREATIONS, "", Hint.words("")).forEach(model -> created.put(model.getKey(), model.getValue()));
        var _ = state.sketches(DETAILS, "", Hint.words("")).filter(details -> names.test(details.called()))
                .flatMap(details -> Stream.ofNullable(created.get(details.model()))
                        .map(at -> new Ranking.Place(details.called(), 0, at, details.updatedAt().toEpochMilli())))
                .sorted(ranking.order()).allMatch(place -> ranking.offer(place, () -> {
                    ModelName model = ModelName.of(place.name());
                    return filter.allowsTags(key -> view.tag(model, key)) && wantedKind(model);
                }));
    }

    /** Like {@link #ofKind}, from the tags that showing the model reads anyway. */
    private boolean wantedKind(ModelName model) {
        return view.tag(model, Prompts.MARK).equals(Optional.of("true")) == filter.prompts();
    }

    private Optional<String> matchingName(ModelName model) {
        return Optional.of(view.name(model)).filter(names);
    }

    private boolean ofKind(ModelName model) {
        return Prompts.is(state, model) == filter.prompts();
    }

    /** The models whose names match, as far as they can contribute to the page. */
    private void eachModel(BiConsumer<String, ModelName> each) {

        Consumer<String> named = name -> state.get(Table.MODELS_BY_TITLE, name).filter(ref -> names.test(name))
                .ifPresent(ref -> each.accept(name, ref.model()));
        filter.only(Ranking.NAME).ifPresentOrElse(listed -> listed.forEach(named), () -> {
            String prefix = prefix();
            Optional<String> last = ranking.after().map(Ranking.Place::name)
                    .filter(name -> ranking.byName() && name.startsWith(prefix));
            last.ifPresent(named);
            TableScan.keys(state, Table.MODELS_BY_TITLE, prefix, last)
                    .takeWhile(name -> !(ranking.full() && ranking.byName()))
                    .filter(names).forEach(name -> each.accept(name, ModelName.of(name)));
        });
    }

    private Json findVersions() {
        Optional<List<String>> runs = filter.only(RUN).filter(ids -> !ids.contains(""));
        if (runs.isPresent()) {
            runs.get().forEach(run -> TableScan.of(state, Table.VERSIONS_BY_RUN, VersionDetails.ofRun(run))
                    .map(VersionRef::key).forEach(this::offerListed));
        } else if (!Index.complete(state) || !listed()) {
            eachModel(this::versionsOf);
        }
        return ranking.page("model_versions", place -> view.show(view.version(place.name(), place.number())), LONGEST);
    }

    /** Whether the index has named all candidates. */
    private boolean listed() {
        return filter.only(Ranking.NAME)
                .map(given -> given.stream().flatMap(name -> state.get(Table.MODELS_BY_TITLE, name).stream())
                        .allMatch(ref -> listed(Optional.of(ref.model()))))
                .orElseGet(() -> listed(Optional.empty()));
    }

    private boolean listed(Optional<ModelName> model) {
        Optional<Clause> tag = filter.listedTags().findFirst().filter(any -> !Index.isSmall(state, model));
        if (tag.isPresent()) {
            String prefix = model.map(one -> one + "/").orElse("");
            Index.taggedVersions(state, tag.get().key(), tag.get().values().getFirst(),
                    ranking.newest(Index.Time.UPDATED))
                    .forEach(list -> ranking.wanted(list).filter(key -> key.startsWith(prefix))
                            .forEach(this::offerListed));
            return true;
        }
        return ranking.newestFirst().filter(time -> model.isPresent() || !fewModels())
                .map(time -> Index.fills(ranking.size(),
                        ranking.wanted(Index.versions(state, time, model, ranking.newest(time))), this::offerListed))
                .orElse(false);
    }

    private boolean fewModels() {
        return !prefix().isEmpty()
                && state.keys(Table.MODELS_BY_TITLE, prefix(), Optional.empty(), FEW_MODELS).size() < FEW_MODELS;
    }

    /** What every matching name begins with. */
    private String prefix() {
        return filter.on(Ranking.NAME).map(Clause::prefix).max(Comparator.comparingInt(String::length)).orElse("");
    }

    private void offerListed(String key) {
        VersionDetails version = state.get(Table.VERSION_DETAILS, key).orElseThrow();
        matchingName(version.model()).filter(name -> ofKind(version.model())).ifPresent(name -> offer(name, version));
    }

    private void versionsOf(String name, ModelName model) {
        if (!ofKind(model)) {
            return;
        }
        if (!ranking.byNumber()) {
            scan(Table.VERSION_DETAILS, model + "/", Optional.empty(), row -> {
                offer(name, row.value());
                return true;
            });
            return;
        }
        for (DeclaredStage stage : DeclaredStage.values()) {
            String prefix = VersionDetails.ofStage(model, stage);
            scan(Table.VERSIONS_BY_STAGE, prefix,
                    ranking.after().filter(last -> last.name().equals(name))
                            .map(last -> prefix + Table.ordinal(Long.MAX_VALUE - last.number())),
                    row -> offer(name, details(row.value())));
        }
    }

    private VersionDetails details(VersionRef ref) {
        return state.get(Table.VERSION_DETAILS, ref.key()).orElseThrow();
    }

    private boolean offer(String name, VersionDetails version) {
        return ranking.offer(
                new Ranking.Place(name, version.number(), version.createdAt().toEpochMilli(),
                        version.updatedAt().toEpochMilli()),
                () -> filter.on(Clause.NUMBER).allMatch(clause -> clause.matches(version.number()))
                        && filter.allows(RUN, () -> version.run().orElse(""))
                        && filter.allows(SOURCE, () -> view.source(version))
                        && filter.allowsTags(key -> view.tag(version, key)));
    }

    /** Reads rows until the reader returns false. */
    private <T> void scan(Table<T> table, String prefix, Optional<String> after,
            Predicate<RegistryState.Row<T>> reader) {
        TableScan.rows(state, table, prefix, after).takeWhile(reader).forEach(read -> {});
    }
}
