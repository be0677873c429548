package io.althing.chaos.mixed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.chaos.drill.Outcome;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MixedDrillTest {
    @Test
    void an_edit_whose_place_is_not_there_once_is_refused() throws Exception {
        Edits edits = Edits.parse("a remark\n@@ A.java\n-one\n+two\n+three\n");
        assertThat(edits.files()).containsExactly("A.java");
        assertThat(edits.edited("A.java", "zero\none\n")).isEqualTo("zero\ntwo\nthree\n");
        assertThatThrownBy(() -> edits.edited("A.java", "zero\n")).hasMessageContaining("A.java");
        assertThatThrownBy(() -> edits.edited("A.java", "one\none\n")).hasMessageContaining("once");
    }

    @Test
    void the_edits_of_the_next_build_fit_the_sources_of_this_one(@TempDir Path scratch) throws Exception {
        assertThat(NextBuild.make(Path.of(".."), scratch)).isNotEmptyFile();
    }

    @Test
    @Tag("long")
    void a_new_command_waits_for_every_node_and_halts_the_one_that_does_not_know_it(@TempDir Path home)
            throws Exception {
        Outcome outcome = new MixedDrill(10).run(home);
        assertThat(outcome.held()).as(String.join("; ", outcome.findings())).isTrue();
    }
}
