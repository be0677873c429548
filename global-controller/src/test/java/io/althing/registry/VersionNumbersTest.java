package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.CatalogCommand;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VersionNumbersTest {
    /** It has the numbers 1 to 3. */
    private final Town town = Town.serving();

    private List<Long> numbers(String... names) {
        return Stream.of(names).map(VersionId::new).map(name -> {
            town.does(Town.OPERATOR, Town.version(name));
            return town.state().get(Table.VERSION_DETAILS, Table.key(Town.DIGITS, name)).orElseThrow().number();
        }).toList();
    }

    @Test
    void commit_ids_and_dates_get_the_next_number() {
        assertThat(numbers("4f2a9c1", "8123456", "1234567", "20270108")).containsExactly(4L, 5L, 6L, 7L);
    }

    @Test
    void a_name_that_continues_the_count_is_the_number_and_a_lower_one_is_not() {
        assertThat(numbers("4", "17", "9", "19")).containsExactly(4L, 17L, 18L, 19L);
    }

    @Test
    void the_newest_version_gets_its_number_again_after_its_deletion() {
        Town fresh = Town.withModel();
        var name = new VersionId("7");
        fresh.does(Town.OPERATOR, Town.version(name));
        fresh.does(Town.OPERATOR, new CatalogCommand.DeleteVersion(Town.DIGITS, name, ""));
        fresh.does(Town.OPERATOR, Town.version(name));

        assertThat(VersionDetails.numbered(fresh.state(), Town.DIGITS, 7)).map(VersionDetails::version).contains(name);
    }
}
