package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.client.JsonNodes;
import java.util.List;
import org.junit.jupiter.api.Test;

class LongWaitsTest {
    private final LongWaits waits = new LongWaits();

    private List<String> told(int step, String rule, String detail) {
        ObjectNode whole = JsonNodes.object();
        whole.putArray("parts").addObject().put("region", "eu").put("step", step);
        whole.putObject("waits").putObject("eu").put("rule", rule).put("detail", detail);
        return waits.begun(whole);
    }

    @Test
    void a_wait_for_users_is_told_once_if_it_lasts() {
        assertThat(told(0, "evidence", "waits for enough samples")).isEmpty();
        assertThat(told(2, "evidence", "waits for enough samples")).isEmpty();
        assertThat(told(2, "evidence", "waits for enough samples")).containsExactly("waits for enough samples");
        assertThat(told(2, "evidence", "waits for enough samples")).isEmpty();
    }

    @Test
    void a_second_wait_of_the_same_kind_is_told_and_a_countdown_is_not() {
        assertThat(told(0, "person", "waits")).hasSize(1);
        assertThat(told(2, "person", "waits")).hasSize(1);
        assertThat(told(2, "frozen", "until 2030-01-01")).hasSize(1);
        assertThat(told(2, "frozen", "until 2030-01-08")).hasSize(1);
        assertThat(told(2, "failing", "for 20 s more")).hasSize(1);
        assertThat(told(2, "failing", "for 10 s more")).isEmpty();
    }
}
