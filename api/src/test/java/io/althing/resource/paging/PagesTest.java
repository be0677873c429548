package io.althing.resource.paging;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PagesTest {
    @Test
    void a_list_goes_on_although_the_last_item_of_its_page_before_has_left_it() {
        var first = new Pages.Wanted(Optional.empty(), 2).byKey(Stream.of("d", "b", "a", "c"), Function.identity());
        var second = new Pages.Wanted(first.next(), 2).byKey(Stream.of("d", "a", "c"), Function.identity());

        assertThat(first.items()).containsExactly("a", "b");
        assertThat(second).isEqualTo(new Pages.Page<>(List.of("c", "d"), Optional.empty()));
    }
}
