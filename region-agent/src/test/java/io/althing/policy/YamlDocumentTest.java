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
}
