package io.althing.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Code decides by types, so that any sentence may be reworded. These searches find the usual ways to break that, not all. */
class SentencesTest {
    private static final String SENTENCE = "\\b(why|detail|brief|basis|problem|sentence|quarantine|advice|waits)\\(\\)";

    private static List<String> mainFilesWith(String expression) {
        Pattern pattern = Pattern.compile(expression);
        return Repository.sources("main").stream().filter(file -> file.toString().matches(".*\\.(java|jte)"))
                .filter(file -> pattern.matcher(Repository.text(file)).find())
                .map(file -> file.getFileName().toString()).toList();
    }

    @Test
    void no_code_searches_or_cuts_a_sentence() {
        assertThat(mainFilesWith(
                SENTENCE + "\\s*\\.(startsWith|endsWith|contains|indexOf|matches|replace\\w*|split|substring)\\("))
                .isEmpty();
    }

    @Test
    void no_rule_makes_a_cause_of_its_own_words() {
        assertThat(mainFilesWith("new (Cause\\.)?Text\\(\\s*\"[^\"]")).isSubsetOf("WebhookMessages.java");
    }
}
