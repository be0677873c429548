package io.althing.catalog;

import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Town;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchTest {
    private final Town town = Town.formed();

    @BeforeEach
    void create() {
        town.does(OPERATOR, new Command.CreateModel(DIGITS, "", "olga"));
    }

    private void add(String name, Map<String, String> metrics) {
        add(DIGITS, name, metrics);
    }

    private void add(ModelName model, String name, Map<String, String> metrics) {
        town.at(Town.NOON.plusSeconds(town.asked().size()));
        Command.RegisterVersion usual = Town.version(new VersionId(name));
        town.does(OPERATOR, new Command.RegisterVersion(model, usual.version(), "", usual.artifacts(),
                usual.ioSchema(), usual.lineage(), new TreeMap<>(metrics)));
    }

    private Found<VersionEntry> page(String order, Optional<String> after, int size) {
        return new VersionSearch(Optional.empty(), Optional.empty(), List.of(), Set.of(), List.of(), List.of(),
                MadeOf.ANYTHING, Period.ALWAYS, Order.of(order)).page(town.state(), after, size);
    }

    private List<String> all(String order, Optional<String> after, int size) {
        Found<VersionEntry> page = page(order, after, size);
        List<String> names = new ArrayList<>(page.items().stream().map(it -> it.version().version().value()).toList());
        if (page.next().isPresent()) {
            assertThat(names).hasSize(size);
            names.addAll(all(order, page.next(), size));
        }
        return names;
    }

    @ParameterizedTest
    @CsvSource({"newest, v1 v2 v9 v10 v3", "oldest, v3 v10 v9 v2 v1", "name, v1 v2 v3 v9 v10",
            "name:desc, v10 v9 v3 v2 v1", "metric:gain, v10 v9 v1 v3 v2", "metric:gain:asc, v3 v1 v9 v10 v2"})
    void every_order_is_the_same_in_pages_of_any_size(String order, String expected) {
        for (String each : List.of("v3=-2", "v10=10", "v9=9.5", "v2=", "v1=-0.5")) {
            String[] parts = each.split("=", -1);
            add(parts[0], parts[1].isEmpty() ? Map.of() : Map.of("gain", parts[1]));
        }
        IntStream.of(1, 2, 5).forEach(
                size -> assertThat(String.join(" ", all(order, Optional.empty(), size))).isEqualTo(expected));
    }

    @ParameterizedTest
    @CsvSource({"newest, 6 5 4 3 2 1", "oldest, 1 2 3 4 5 6", "name, 2 6 1 4 3 5", "name:desc, 5 3 4 1 6 2"})
    void no_model_is_passed_over_that_has_a_version_for_the_page(String order, String expected) {
        List<ModelName> models = Stream.of("a-b", "a", "b", "a-b", "b", "a").map(ModelName::new).toList();
        for (int i = 0; i < models.size(); i++) {
            if (models.indexOf(models.get(i)) == i) {
                town.does(OPERATOR, new Command.CreateModel(models.get(i), "", "olga"));
            }
            add(models.get(i), Integer.toString(i + 1), Map.of());
        }
        assertThat(String.join(" ", all(order, Optional.empty(), 1))).isEqualTo(expected);
    }

    @Test
    void paging_loses_and_repeats_nothing_among_equal_metrics_although_the_last_item_is_deleted() {
        IntStream.rangeClosed(1, 300).forEach(number -> add("v" + number, Map.of("gain", "1")));
        Found<VersionEntry> first = page("metric:gain", Optional.empty(), 100);
        town.does(OPERATOR, new CatalogCommand.DeleteVersion(DIGITS, first.items().getLast().version().version(), ""));

        assertThat(all("metric:gain", first.next(), 100))
                .isEqualTo(IntStream.range(0, 200).mapToObj(back -> "v" + (200 - back)).toList());
    }

    @ParameterizedTest
    @CsvSource({"rate=1e-3, true", "rate!=0.0010, false", "rate<0.001, false", "rate<=0.001, true", "rate>0, true",
            "rate >= 1, false", "rate, true", "solver=adam, true", "solver>1, false", "depth!=3, false"})
    void a_condition_compares_numbers_by_value_and_never_holds_for_what_is_missing(String condition, boolean holds) {
        assertThat(Condition.all(List.of(Condition.onParameter(condition)), Map.of("rate", "0.001", "solver", "adam")))
                .isEqualTo(holds);
    }

    @Test
    void tags_are_equal_only_as_text() {
        assertThat(Condition.all(List.of(Condition.onTag("python=3.1")), Map.of("python", "3.10"))).isFalse();
    }
}
