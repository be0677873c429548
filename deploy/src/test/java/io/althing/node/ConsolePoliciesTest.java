package io.althing.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.console.PolicyLanguage;
import io.althing.console.PolicyLanguage.Reading;
import io.althing.page.FieldChange;
import io.althing.registry.GlobalPolicy;
import java.nio.charset.StandardCharsets;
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
