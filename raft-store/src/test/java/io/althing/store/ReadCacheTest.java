package io.althing.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Command;
import io.althing.registry.ModelName;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.Town;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A view shows the state at its index, however often the same was read before or after it. */
class ReadCacheTest {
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
                state.keys(Table.INDEX, "", Optional.empty(), 9));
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
    void a_repeated_read_outlasts_writes_to_other_tables() {
        write();
        List<?> third = Stream.generate(() -> town.one().view(ReadCacheTest::read).value()).limit(3).toList().getLast();
        town.does(Town.OPERATOR, new Command.CreateModel(new ModelName("other"), "", "olga"));
        assertThat(town.one().view(ReadCacheTest::read).value().get(2)).isSameAs(third.get(2));
    }
}
