package io.althing.store.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.RegistryState;
import io.althing.registry.RowSummary;
import io.althing.registry.Table;
import io.althing.registry.TagText;
import io.althing.registry.Town;
import io.althing.registry.catalog.Tag;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.values.Hint;
import io.althing.registry.values.ModelName;
import io.althing.store.Twins;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A view shows the state at its index, however often the same was read before or after it. */
class ReadCacheTest {
    private static final RowSummary<Tag, String> VALUES = new RowSummary<>(Table.TAGS, Tag::value, String::length);

    private final Twins town = new Twins();
    private final SplittableRandom random = new SplittableRandom(7);

    ReadCacheTest() {
        Town.formed().asked().forEach(town::apply);
        town.asks(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
    }

    private static List<?> read(RegistryState state) {
        return List.of(state.get(Table.TAGS, "digits/0"), state.all(Table.TAGS, "digits/"),
                state.keys(Table.TAGS, "digits/", Optional.empty(), 2),
                state.range(Table.TAGS, "digits/", Optional.of("digits/0"), 2),
                state.keys(Table.INDEX, "", Optional.empty(), 9), state.all(Table.TAGS, "dig"),
                state.sketches(VALUES, "", Hint.words("")).toList());
    }

    private void write() {
        String key = Integer.toString(random.nextInt(3));
        town.does(Town.OPERATOR, random.nextBoolean() && town.state().get(Table.TAGS, "digits/" + key).isPresent()
                ? new Command.DeleteTag(Town.DIGITS, key)
                : new Command.SetTag(Town.DIGITS, key, Integer.toString(random.nextInt())));
    }

    /** Keeps a view open over writes and over newer views. */
    private void look(int depth) {
        List<?> expected = read(town.state());
        long index = town.one().appliedIndex();
        assertThat(town.one().view(state -> {
            for (int i = 0; i < 6; i++) {
                if (random.nextInt(3) == 0) {
                    write();
                } else if (depth > 0) {
                    look(depth - 1);
                }
                assertThat(read(state)).isEqualTo(expected);
            }
            return true;
        }).index()).isEqualTo(index);
    }

    @Test
    void old_and_new_views_never_see_each_others_rows() {
        look(3);
    }

    @Test
    void a_repeated_read_outlasts_writes_to_other_tables_and_other_models() {
        write();
        List<?> third = Stream.generate(() -> town.one().view(ReadCacheTest::read).value()).limit(3).toList().getLast();
        create("other");
        town.does(Town.OPERATOR, new Command.SetTag(new ModelName("other"), "0", "new"));
        assertThat(town.one().view(ReadCacheTest::read).value().get(2)).isSameAs(third.get(2));
    }

    @Test
    void after_a_write_only_its_neighbours_are_sketched_again() {
        IntStream.range(0, 600).forEach(number -> create("m" + number));
        var made = new AtomicInteger();
        var names = new RowSummary<>(Table.MODELS, model -> {
            made.incrementAndGet();
            return model.name().value();
        }, String::length);
        Function<String, List<String>> under = prefix -> town.one()
                .view(state -> state.sketches(names, prefix, Hint.words("")).toList()).value();
        assertThat(under.apply("m3")).contains("m3", "m399");
        assertThat(under.apply("")).hasSize(601);

        for (String name : List.of("a", "m3a", "m2z", "z")) {
            made.set(0);
            create(name);

            assertThat(under.apply("")).isEqualTo(town.state().keys(Table.MODELS, "", Optional.empty(), 999));
            assertThat(made).hasValueLessThan(256);
        }
        var stored = (StoredState) town.one().state(town.one().store());
        var tiny = new SketchCache(1);
        assertThat(tiny.sketches(stored, 1, names, "m3", Hint.words(""))).contains("m399");
        assertThat(tiny.sketches(stored, 1, names, "", Hint.words(""))).as("with its memory used up")
                .isEqualTo(under.apply(""));
        assertThat(tiny.keeps(names)).isFalse();
    }

    @Test
    void a_new_tag_is_sketched_although_its_key_sorts_otherwise_in_java_than_in_the_store() {
        Function<String, List<String>> under = prefix -> town.one()
                .view(state -> state.sketches(VALUES, prefix, Hint.words("")).toList()).value();
        assertThat(under.apply("digits/ｱ")).isEmpty();

        town.does(Town.OPERATOR, new CatalogCommand.EditModel(Town.DIGITS, Optional.empty(), Optional.empty(),
                List.of(new TagText("𠮷", "new")), List.of()));

        assertThat(under.apply("")).containsExactly("new");
    }

    private void create(String model) {
        town.does(Town.OPERATOR, new Command.CreateModel(new ModelName(model), "", "olga"));
    }

    @Test
    void nearly_all_of_what_a_large_page_reads_in_turn_is_admitted_at_the_third_time() {
        var repeats = new Repeats();
        List<Long> keys = random.longs(3000).boxed().toList();
        List<Long> admitted = Stream.generate(() -> keys.stream().filter(repeats::again).count()).limit(3).toList();

        assertThat(admitted).startsWith(0L, 0L);
        assertThat(admitted.getLast()).isGreaterThan(2900);
    }
}
