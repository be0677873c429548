package io.althing.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import org.junit.jupiter.api.Test;

class PathsTest {
    @Test
    void a_long_value_in_a_fault_is_cut_between_characters() {
        String rocket = Character.toString(0x1F680);
        assertThat(Paths.show(new TextNode(rocket.repeat(50)))).isEqualTo(rocket.repeat(39) + "…");
    }
}
