package io.althing.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.console.policy.PolicyLanguage;
import io.althing.console.policy.PolicyLanguage.Reading;
import io.althing.page.FieldChange;
import io.althing.registry.policy.GlobalPolicy;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The console of an installed node speaks of policies as their files do. */
class ConsolePoliciesTest {
    private final PolicyLanguage language = PolicyLanguage.installed();

    private Reading read(String bakeTime) {
        return language.read("""
                apiVersion: althing.io/v1
                kind: GlobalPolicy
                spec:
                  waves: [[eu-west]]
                  bakeTime: %s
                """.formatted(bakeTime).getBytes(StandardCharsets.UTF_8));
    }

    private GlobalPolicy policy(String bakeTime) {
        return ((Reading.ForAll) read(bakeTime)).policy();
    }

    @Test
    void the_values_that_count_have_the_names_and_units_of_the_files() {
        assertThat(language.values(policy("2h")).lines()).contains("spec.bakeTime: 2h");
        assertThat(language.values(forModels("fraud").policy()).lines())
                .contains("forModels[fraud].spec.analysis.metrics[0].rollbackBeyond.absolute: 2")
                .noneMatch(line -> line.contains("Millis"));
    }

    private Reading.ForRegion forModels(String... names) {
        String head = """
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: eu-west, owner: olga}
                spec:
                  strategy: {allAtOnce: {}}
                  analysis: {metrics: [{name: error_rate, kind: rate, bad: increase, rollbackBeyond: {absolute: 2}}]}
                """;
        return (Reading.ForRegion) language
                .read(Stream.of(names).map(name -> "---\n" + head + "  selector: {models: [" + name + "]}\n")
                        .collect(Collectors.joining("", head, "")).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void the_values_of_a_policy_are_named_by_its_models() {
        assertThat(language.changes(forModels("a").policy(), forModels("a", "b").policy())).isNotEmpty()
                .allMatch(change -> change.field().startsWith("forModels[b]."));
    }

    @Test
    void deleting_a_policy_changes_no_value_of_those_after_it() {
        assertThat(language.changes(forModels("a", "b", "c").policy(), forModels("b", "c").policy()))
                .filteredOn(change -> !change.field().startsWith("forModels[a]."))
                .containsExactly(new FieldChange("forModels", "a; b; c", "b; c"));
        assertThat(language.changes(forModels("a", "b").policy(), forModels("x", "b").policy()))
                .containsExactly(new FieldChange("forModels[0].spec.selector.models", "[a]", "[x]"));
    }

    @Test
    void a_metrics_values_are_named_by_the_metric() {
        assertThat(language.changes(forModels().policy(), forModels("a").policy())).extracting(FieldChange::field)
                .contains("forModels[a].spec.analysis.metrics[error_rate].rollbackBeyond.absolute");
    }

    @Test
    void each_policy_has_its_own_warnings() {
        String doubt = forModels().doubts().getFirst();
        assertThat(forModels("a").doubts()).contains(doubt, "in the policy for a: " + doubt);
        assertThat(forModels("a, b").doubts()).contains("in the policy for a,b: " + doubt);
    }

    @Test
    void a_fault_has_its_line_and_its_field() {
        assertThat(((Reading.Faulty) read("soon")).faults()).singleElement()
                .matches(fault -> fault.line() == 5 && fault.words().startsWith("spec.bakeTime is "));
    }

    @Test
    void changes_are_of_values_and_have_the_names_of_the_file() {
        assertThat(language.changes(policy("60s"), policy("1m"))).isEmpty();
        assertThat(language.changes(policy("60s"), policy("2h")))
                .containsExactly(new FieldChange("spec.bakeTime", "1m", "2h"));
    }
}
