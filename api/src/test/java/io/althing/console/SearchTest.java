package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.http.ProblemException;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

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

    @Test
    void conditions_that_are_written_as_for_mlflow_get_a_hint() {
        Predicate<String> hinted = text -> Search.of("/", List.of("tag"), field -> text).needsHint(false);
        assertThat(List.of("team='risk'", "team=risk and tier=1", "tier=>1", "tags.team=risk", "team=risk tier>1",
                "auc≥0.9", "data=\\\\nas", "layers=64, 32", "a=1 & b=2", "team:risk", "lr:1e-3",
                "team=risk, epochs: 2"))
                .allMatch(hinted);
        assertThat(List.of("team=risk, tier>=1", "team=search and ads", "image=python:3", "layers=64\\, 32",
                "ml:team=risk"))
                .noneMatch(hinted);
    }

    @Test
    void a_list_with_matches_gets_the_hint_only_for_an_exclusion_that_excludes_nothing() {
        Predicate<String> hinted = text -> Search.of("/", List.of("tag"), field -> text).needsHint(true);
        assertThat(List.of("team!='risk'", "team!=risk and tier=1", "team!=‘risk’", "team!=risk or growth",
                "team!==risk", "team!=a|b")).allMatch(hinted);
        assertThat(List.of("team!=risk", "ndcg:10", "team!=risk, ns:x", "lr!=1e-3, tier>=1", "team!=Größe 2"))
                .noneMatch(hinted);
    }
}
