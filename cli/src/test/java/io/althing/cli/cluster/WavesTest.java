package io.althing.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.registry.values.Region;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WavesTest {
    private static final Region NEW = new Region("c");

    @Test
    void a_region_joins_a_wave_once_and_the_comments_around_stay() {
        String text = "# ours\nspec:\n  waves: # order\n  - [a]\n  - - b\n  # wait\n  bakeTime: 1s\n";
        String joined = Waves.with(text, NEW, 2);
        assertThat(joined).isEqualTo(text.replace("- - b", "- [b, c]"));
        assertThat(Waves.with(joined, NEW, 1)).isEqualTo(joined);
    }

    @Test
    void a_region_joins_the_waves_of_json_that_is_indented_with_tabs() {
        assertThat(Waves.with("{\n\t\"spec\": {\n\t\t\"waves\": [[\"a\"]]\n\t}\n}", NEW, 2))
                .isEqualTo("{\n\t\"spec\": {\n\t\t\"waves\": [[a], [c]]\n\t}\n}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"veto: [c]", "votes: {c: 2}", "quorum: {votes: 3}", "untrustedRegions: 1"})
    void a_region_is_not_removed_while_the_rules_of_votes_need_it(String rule) {
        String text = """
                apiVersion: althing.io/v1
                kind: GlobalPolicy
                metadata: {}
                spec: {waves: [[a, b, c]], rollbackVote: {%s}}
                """;
        Waves.requireDispensable(text.formatted("veto: [a]"), NEW);
        assertThatThrownBy(() -> Waves.requireDispensable(text.formatted(rule), NEW))
                .hasMessageContainingAll("spec.rollbackVote", "althing policy propose");
    }

    @Test
    void a_wave_comes_and_goes_with_its_only_region() {
        String text = "spec: {waves: [[a, b]], bakeTime: 1s}";
        assertThat(Waves.with(text, NEW, 2)).contains("[[a, b], [c]]");
        assertThat(Waves.without(Waves.with(text, NEW, 2), NEW)).isEqualTo(text);
    }

    @Test
    void a_region_that_is_named_like_a_truth_value_stays_a_name() {
        assertThat(Waves.with("spec: {waves: [['true']]}", NEW, 2)).isEqualTo("spec: {waves: [[\"true\"], [c]]}");
    }
}
