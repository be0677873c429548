package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SearchTest {
    @Test
    void a_backslash_stays_unless_it_protects_a_comma() {
        Search search = Search.of("/", List.of("tag"), field -> "path=C:\\data, sizes=1\\,2");

        assertThat(search.several("tag", text -> text)).containsExactly("path=C:\\data", "sizes=1,2");
    }
}
