package io.althing.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class YamlDocumentTest {

    private static List<PolicyFault> faults(String text) {
        return YamlDocument.parse("policy.yaml", text.getBytes(StandardCharsets.UTF_8)).faults();
    }

    private static String complaint(String metadata, String spec) {
        String text = "apiVersion: althing.io/v1\nkind: RegionPolicy\nmetadata:" + metadata + "\nspec: " + spec + "\n";
        return ((PolicyFile.Result.Faulty) PolicyFile.read("eu.yaml", text.getBytes(StandardCharsets.UTF_8))).text();
    }

    @Test
    void a_value_that_a_comment_cut_off_is_named_as_the_cause() {
        assertThat(complaint(" {region: eu, owner: team #4}", "{}")).contains("the # in line 3 begins a comment");
        assertThat(complaint("\n  region: eu\n  owner: #ml-team", "{}")).contains("the # in line 5 begins a comment");
        assertThat(complaint("\n  region: EU # ours", "{}")).doesNotContain("begins a comment");
    }

    @Test
    void a_value_that_only_looks_right_is_told_to_lose_or_get_quotes() {
        assertThat(complaint(" {region: eu}", "{gates: {approvals: {count: \"1\"}}}")).contains("remove the quotes");
        assertThat(complaint(" {region: eu, owner: 7}", "{}")).contains("put text in quotes");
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

    @Test
    void files_from_Windows_may_be_joined_with_their_byte_order_marks() {
        byte[] joined = "\ufeffkind: a\r\n---\r\n\ufeffkind: b\r\n".getBytes(StandardCharsets.UTF_8);

        assertThat(YamlDocument.parseAll("policy.yaml", joined))
                .extracting(document -> document.tree().path("kind").asText()).containsExactly("a", "b");
    }

    @Test
    void a_control_character_is_named_with_its_line() {
        assertThat(faults("kind: \ud83d\ude00\r\nspec: {}\r\n\u001a")).singleElement().asString()
                .startsWith("policy.yaml:3: ").contains("U+001A");
    }

    @Test
    void a_merge_conflict_is_named() {
        assertThat(faults("spec:\n<<<<<<< HEAD\n  profile: standard\n=======\n  profile: pattern\n>>>>>>> main\n"))
                .singleElement().asString().contains("line 2 begins a merge conflict");
    }
}
