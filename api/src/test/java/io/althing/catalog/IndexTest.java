package io.althing.catalog;

import static io.althing.registry.Town.DIGITS;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.Codecs;
import io.althing.registry.Index;
import io.althing.registry.Lineage;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.RegistryState.Row;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.TagText;
import io.althing.registry.Town;
import io.althing.registry.artifact.Origin;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.Registry;
import io.althing.registry.rules.standing.Retention;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.store.Applier;
import io.althing.store.LogRecord;
import io.althing.store.kv.KeyValue;
import io.althing.store.kv.MemoryKeyValue;
import io.althing.store.kv.WriteSet;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A registry from before the index, which is changed while it is indexed and afterwards. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IndexTest {
    private static final int VERSIONS = 1100;

    private final Codecs codecs = Codecs.create();
    private final MemoryKeyValue values = new MemoryKeyValue();
    private final Registry registry = new Registry((key, statement, signature) -> true);
    private Applier applier = new Applier(values, registry, codecs);
    private final RegistryState state = applier.state(values);

    /** Counts the rows that are read, with the index or as if there were none. */
    private final class Reading implements RegistryState {
        private final boolean indexed;
        private int rows;
        private int versions;

        Reading(boolean indexed) {
            this.indexed = indexed;
        }

        @Override
        public <T> Optional<T> get(Table<T> table, String key) {
            rows++;
            versions += table.equals(Table.VERSIONS) ? 1 : 0;
            return state.get(table, key).filter(row -> indexed || !table.equals(Table.INDEX_PROGRESS));
        }

        @Override
        public <T> List<Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit) {
            List<Row<T>> found = state.range(table, prefix, after, limit);
            rows += found.size();
            versions += table.equals(Table.VERSIONS) ? found.size() : 0;
            return found;
        }
    }

    /** Leaves the rows as a release without the index stored them. */
    private void forgetTheIndex() {
        var gone = new WriteSet();
        byte[] rows = "sindex".getBytes(StandardCharsets.UTF_8);
        values.range(rows, KeyValue.endOfPrefix(rows), Integer.MAX_VALUE).forEach(row -> gone.delete(row.key()));
        values.write(gone);
        applier = new Applier(values, registry, codecs);
    }

    @BeforeAll
    void upgrade() {
        does(Town.node(Town.AP), new Command.FormCluster(Town.genesis()));
        does(Town.OPERATOR, new Command.CreateModel(DIGITS, "", "olga"));
        IntStream.rangeClosed(1, VERSIONS).forEach(number -> add(DIGITS, number));
        forgetTheIndex();
        assertThat(state.all(Table.INDEX, "")).isEmpty();
        for (int i = 1; i <= 60; i++) {
            does(Town.OPERATOR, new CatalogCommand.DeleteVersion(DIGITS, version(i * 17), ""));
            assertThat(Index.complete(state)).isEqualTo(i > 1);
            does(Town.OPERATOR, new CatalogCommand.EditVersion(DIGITS, version(i * 17 + 1), Optional.of("new"), tags(0),
                    List.of()));
            does(Town.ADMIN, new CatalogCommand.Backdate(DIGITS, Optional.of(version(i * 17 + 2)),
                    Town.NOON.plusMillis(i * 5L), Town.NOON));
            does(Town.OPERATOR,
                    new CatalogCommand.DeclareStage(DIGITS, version(i * 17 + 3), DeclaredStage.STAGING, i == 20));
            does(Town.OPERATOR, new CatalogCommand.RenameVersion(DIGITS, version(i * 17 + 3), new VersionId("a" + i)));
            var model = new ModelName("m" + i);
            does(Town.OPERATOR, new CatalogCommand.AddModel(model, Optional.empty(), "", "olga", tags(i)));
            add(model, i);
            does(Town.OPERATOR, i % 3 == 0
                    ? new CatalogCommand.DeleteModel(model, "")
                    : new CatalogCommand.RenameModel(model, new ModelName("n" + i), Optional.empty()));
        }
        for (Region region : List.of(Town.AP, Town.EU)) {
            does(Town.node(region), new Command.ConfirmArtifacts(DIGITS, version(1), region));
        }
        does(Town.node(Town.AP), new Command.ConfirmArtifacts(DIGITS, version(2), Town.AP));
        does(Town.OPERATOR,
                new Command.RequestRollout(new RolloutId(Town.formed().ulid()), DIGITS, version(1), List.of(), ""));
    }

    private static VersionId version(int number) {
        return new VersionId(Integer.toString(number));
    }

    private static List<TagText> tags(int number) {
        return List.of(new TagText("set", " a/" + number % 7));
    }

    private void add(ModelName model, int number) {
        Command.RegisterVersion usual = Town.version(Town.V1);
        var lineage = new Lineage(Optional.of(Sha256.of("data" + number % 20)), Optional.empty(),
                Optional.of(version(1)).filter(first -> number % 500 == 0),
                Optional.empty(), Optional.of(number % 15 + "abcdef"), new TreeMap<>(Map.of("rate",
                        List.of("1e-3", "0.001", "0.0010000000001", "auto", "-0", "1e99", " auto").get(number % 7))));
        does(Town.OPERATOR,
                new CatalogCommand.AddVersion(model, Optional.empty(), "", usual.artifacts(), usual.ioSchema(), lineage,
                        metrics(number), Origin.NONE, tags(number)));
    }

    private static SortedMap<String, String> metrics(int number) {
        SortedMap<String, String> metrics = new TreeMap<>(
                Map.of("gain", (number * 37 % 1000 - 500) + "e-3", "fold", "" + number % 5));
        if (number % 10 == 0) {
            metrics.put("rows", Long.toString((1L << 60) + number));
            metrics.put("gain/rare", number % 100 == 0 ? "NaN" : "0." + number);
        }
        IntStream.range(0, number % 150 == 0 ? 30 : 0).forEach(label -> metrics.put("f1_" + label, "1"));
        return metrics;
    }

    private static VersionSearch byMetrics(String model, String conditions, String order) {
        return new VersionSearch(Optional.of(model).filter(name -> !name.isEmpty()).map(ModelName::new),
                Optional.empty(), List.of(), Set.of(),
                Stream.of(conditions.split(" ")).filter(text -> !text.isEmpty()).map(Condition::onMetric).toList(),
                List.of(), MadeOf.ANYTHING, Period.ALWAYS, Order.of(order));
    }

    /** Three entries share a millisecond. */
    private void does(Actor actor, Command command) {
        long index = applier.appliedIndex() + 1;
        var entry = new LogRecord(index, Town.NOON.plusMillis(index / 3),
                codecs.proposals().encode(proposal(actor, command)));
        assertThat(applier.apply(List.of(entry)).getFirst().orElseThrow().receipt().rejection()).isEmpty();
    }

    private Proposal proposal(Actor actor, Command command) {
        return new Proposal("request-" + applier.appliedIndex(), actor, new NodeId("node-a"), Optional.empty(),
                command);
    }

    private <T> T sameFromFewRows(int most, Function<RegistryState, T> query) {
        var indexed = new Reading(true);
        var plain = new Reading(false);
        T answer = query.apply(indexed);
        assertThat(answer).isEqualTo(query.apply(plain));
        assertThat(indexed.rows).isLessThan(most);
        assertThat(plain.rows).isGreaterThan(indexed.rows);
        return answer;
    }

    private void pagesAreTheSame(int most, BiFunction<RegistryState, Optional<String>, Found<?>> search) {
        assertThat(Stream.<Found<?>>iterate(sameFromFewRows(most, rows -> search.apply(rows, Optional.empty())),
                page -> page.next().isPresent(),
                page -> sameFromFewRows(most, rows -> search.apply(rows, page.next())))).isNotEmpty();
    }

    @Test
    void the_index_has_exactly_what_follows_from_the_rows() {
        assertThat(TableScan.rows(state, Table.INDEX, "", Optional.empty()).map(RegistryState.Row::key).toList())
                .isEqualTo(Index.PARTS.stream().flatMap(part -> part.sources().stream()
                        .flatMap(table -> TableScan.rows(state, table, "", Optional.empty()))
                        .flatMap(row -> part.places().apply(row.value()).stream().map(place -> place + row.key())))
                        .sorted()
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"'', '', newest, 0", "digits, '', newest, 100", "'', '', oldest, 0", "digits, '', oldest, 100",
            "'', set=a/0, newest, 0", "digits, set=a/0, name, 100"})
    void a_page_of_versions_is_the_same_as_without_the_index_and_reads_a_part_of_them(String model, String tag,
            String order, int since) {
        var search = new VersionSearch(Optional.of(model).filter(name -> !name.isEmpty()).map(ModelName::new),
                Optional.empty(),
                tag.isEmpty() ? List.of() : List.of(Condition.onTag(tag)), Set.of(), List.of(), List.of(),
                MadeOf.ANYTHING,
                new Period(Optional.of(Town.NOON.plusMillis(since)), Optional.of(Town.NOON.plusMillis(450))),
                Order.of(order));

        pagesAreTheSame(VERSIONS, (rows, after) -> search.page(rows, after, 70));
    }

    @ParameterizedTest
    @CsvSource({", 7abc, , newest", "digits, 11abcde, , oldest", ", , data2, name", "digits, , data2, newest"})
    void versions_of_a_commit_or_a_dataset_are_found_without_reading_the_others(String model, String code, String data,
            String order) {
        var search = new VersionSearch(Optional.ofNullable(model).map(ModelName::new), Optional.empty(), List.of(),
                Set.of(), List.of(), List.of(),
                new MadeOf(Optional.empty(), Optional.empty(),
                        Optional.ofNullable(data).map(Sha256::of).map(Sha256::value),
                        Optional.ofNullable(code)),
                Period.ALWAYS, Order.of(order));
        pagesAreTheSame(VERSIONS / 4, (rows, after) -> search.page(rows, after, 20));
    }

    @ParameterizedTest
    @CsvSource({"'', '', metric:gain", "digits, '', metric:gain:asc", "'', '', metric:fold",
            "'', '', metric:gain/rare:asc", "digits, gain>=0.4, newest",
            "'', gain>-0.05 gain<=0.05, name", "'', fold=2.0, metric:gain", "'', gain/rare!=0.1, oldest",
            "'', f1_7, newest", "'', rows>1152921504606847476, metric:rows:asc", "'', gain>=-0.2 gain<0.1, metric:gain",
            "'', gain>-0.2 gain<=0.1, metric:gain:asc",
            "'', missing, newest"})
    void a_search_by_metrics_begins_with_few_rows_and_has_the_same_pages_as_without_the_index(String model,
            String conditions, String order) {
        VersionSearch search = byMetrics(model, conditions, order);
        var first = new Reading(true);
        search.page(first, Optional.empty(), 5);
        assertThat(first.versions).isLessThan(VERSIONS / 4);
        Optional<String> after = Optional.empty();
        do {
            Found<VersionEntry> page = search.page(state, after, 190);
            assertThat(page).isEqualTo(search.page(new Reading(false), after, 190));
            after = page.next();
        } while (after.isPresent());
    }

    @ParameterizedTest
    @CsvSource({"'', '', rate=0.001, ''", "digits, A1, rate, ''", "'', '', rate=auto, set", "'', 7, rate>0.001, ''",
            "'', '', rate=0, ''",
            "'', '', rate!=auto, ''", "digits, '', rate>=1e98, ''", "'', '', '', set!=a/0", "'', '', '', set<3",
            "'', zz, '', ''"})
    void sketches_lose_no_match_in_any_order(String model, String name, String parameter, String tag) {
        List<Condition> parameters = parameter.isEmpty() ? List.of() : List.of(Condition.onParameter(parameter));
        List<Condition> tags = tag.isEmpty() ? List.of() : List.of(Condition.onTag(tag));
        List<ModelVersion> matches = state.all(Table.VERSIONS, model).stream().filter(row -> ModelSearch
                .contains(row.version().value(), name)
                && Condition.all(parameters, row.lineage().parameters())
                && Condition.all(tags,
                        state.get(Table.VERSION_DETAILS, Table.key(row.model(), row.version())).orElseThrow().tags()))
                .toList();

        for (String order : List.of("newest", "oldest", "name", "name:desc", "metric:rows", "metric:gain:asc")) {
            var search = new VersionSearch(Optional.of(model).filter(one -> !one.isEmpty()).map(ModelName::new),
                    Optional.of(name), tags, Set.of(), List.of(), parameters, MadeOf.ANYTHING, Period.ALWAYS,
                    Order.of(order));
            List<ModelVersion> found = new ArrayList<>();
            Optional<String> next = Optional.empty();
            do {
                Optional<String> after = next;
                Found<VersionEntry> page = applier.view(rows -> search.page(rows, after, 1 + matches.size() / 4))
                        .value();
                page.items().forEach(entry -> found.add(entry.version()));
                next = page.next();
            } while (next.isPresent());
            found.sort(Comparator.comparing(row -> Table.key(row.model(), row.version())));
            assertThat(found).as(order).isEqualTo(matches);
        }
    }

    @Test
    void staged_versions_are_found_without_reading_the_others() {
        var search = new VersionSearch(Optional.empty(), Optional.empty(), List.of(), Set.of(Stage.STAGED), List.of(),
                List.of(), MadeOf.ANYTHING, Period.ALWAYS, Order.NEWEST_FIRST);
        assertThat(sameFromFewRows(VERSIONS, rows -> search.page(rows, Optional.empty(), 50)).items()).hasSize(41);
    }

    @Test
    void models_are_listed_by_time_and_by_tag() {
        var tagged = new ModelSearch(Optional.empty(), Optional.empty(), List.of(Condition.onTag("set=a/1")),
                Period.ALWAYS, Order.of("oldest"));

        pagesAreTheSame(40, (rows, after) -> ModelSearch.ALL.page(rows, after, 2));
        pagesAreTheSame(40, (rows, after) -> tagged.page(rows, after, 2));
    }

    @Test
    void children_and_versions_that_await_a_majority_are_found_without_reading_the_others() {
        var children = VersionSearch.childrenOf(state.get(Table.VERSIONS, "digits/1").orElseThrow());

        assertThat(sameFromFewRows(30, rows -> children.page(rows, Optional.empty(), 10)).items()).hasSize(2);
        assertThat(this.<Long>sameFromFewRows(30, rows -> Index.Versions.HELD_BUT_NOT_READY.of(rows, "").count()))
                .isEqualTo(1);
    }

    @Test
    void a_models_rollouts_are_the_same_as_without_the_index() {
        assertThat(Index.rollouts(new Reading(true), DIGITS)).hasSize(1)
                .containsExactlyElementsOf(Index.rollouts(new Reading(false), DIGITS).toList());
        assertThat(Index.rollouts(state, new ModelName("digit"))).isEmpty();
    }

    @Test
    void retention_reads_only_the_versions_that_it_keeps() {
        List<ModelVersion> all = state.all(Table.VERSIONS, "digits/");
        var rule = Optional.of(new RegionPolicy.Retention(4, 0));

        assertThat(this.<List<ModelVersion>>sameFromFewRows(100, rows -> all.stream()
                .filter(Retention.forgets(rows, rule, DIGITS, Town.NOON.plusSeconds(9)).negate()).toList()))
                .as("the newest, the requested and the last staged one").hasSize(4 + 1 + 1);
    }

    @Test
    void an_emergency_rollback_does_not_read_the_versions_of_its_model() {
        Proposal rollback = proposal(Town.OPERATOR, Town.formed().rollback(Optional.empty()));
        var at = new Applied(applier.appliedIndex() + 1, Town.NOON.plusSeconds(9), Town.NOON.plusSeconds(9));

        assertThat(this.<Outcome>sameFromFewRows(VERSIONS / 2, rows -> registry.decide(rows, rollback, at)))
                .isInstanceOf(Outcome.Accepted.class);
    }
}
