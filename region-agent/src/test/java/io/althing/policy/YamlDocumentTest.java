package io.althing.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class YamlDocumentTest {

    private static List<PolicyFault> faults(String text) {
        return YamlDocument.parse("policy.yaml", text.getBytes(StandardCharsets.UTF_8)).faults();
    }

    @Test
    void separators_with_nothing_between_them_are_no_documents() throws Exception {
        assertThat(faults("---\n# a template\n---\nkind: Rollout\n---\n")).isEmpty();
        assertThat(faults("---\n")).isNotEmpty();
    }

    @Test
    void a_field_with_brackets_in_its_name_or_half_a_character_is_a_fault_with_its_line() {
        for (String field : List.of("overrides[]: [{header: a}]", "Fixes [ML-12]: the drift", "a[: 1",
                "a[99999999999]: 1",
                "overrides: [{header: x-a, value: \"\\ud800\", arm: canary}]")) {
            String text = "apiVersion: althing.io/v1\nkind: RegionPolicy\nmetadata: {region: eu}\nspec:\n  " + field;
            assertThat(PolicyFile.read("eu.yaml", text.getBytes(StandardCharsets.UTF_8))).isInstanceOfSatisfying(
                    PolicyFile.Result.Faulty.class, faulty -> assertThat(faulty.text()).startsWith("eu.yaml:5: spec."));
        }
    }
}
