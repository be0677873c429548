package io.althing.console.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.http.ProblemException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchTest {
    @Test
    void a_backslash_stays_unless_it_protects_a_comma() {
        Search search = Search.of("/", List.of("tag"), field -> "path=C:\\data, sizes=1\\,2");

        assertThat(search.several("tag", text -> text)).containsExactly("path=C:\\data", "sizes=1,2");
    }

    @Test
    void a_comma_between_digits_is_refused_unless_it_is_marked_as_part_of_the_value() {
        assertThatThrownBy(() -> Search.of("/", List.of("p"), field -> "layers=64,32").several("p", item -> item))
                .isInstanceOfSatisfying(ProblemException.class,
                        e -> assertThat(e.problem().detail()).contains("0.9", "\\,"));
        assertThat(Search.of("/", List.of("p"), field -> "layers=64\\,32,lr<1").<String>several("p", item -> item))
                .containsExactly("layers=64,32", "lr<1");
    }

    @ParameterizedTest
    @CsvSource({"team:risk, false, true", "team!=risk or growth, true, true", "team=risk, true, false",
            "'', false, false"})
    void the_rules_for_conditions_are_told_wherever_a_slip_could_explain_the_list(String text, boolean found,
            boolean told) {
        assertThat(Search.of("/", List.of("tag"), field -> text).needsHint(found)).isEqualTo(told);
    }
}
