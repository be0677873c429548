package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.port.AgentStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class AgentMetersTest {
    @Test
    void a_canary_near_its_bound_is_not_hidden_by_a_model_with_a_higher_bound() {
        var near = new AgentStatus.Point(1, 4.4, 4.6, 0);
        var far = new AgentStatus.Point(1, 5, 13.8, 0);

        assertThat(AgentMeters.nearestToBound(List.of(List.of(far), List.of(), List.of(near)))).contains(near);
    }
}
