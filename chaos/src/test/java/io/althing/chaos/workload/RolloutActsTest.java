package io.althing.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.client.JsonNodes;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RolloutActsTest {

    private final RolloutActs acts = new RolloutActs("ours");

    private List<Boolean> recorded(String model) {
        return Stream.of(Map.of("type", "rollout-requested", "model", model, "rollout", "r-" + model),
                Map.of("type", "rollback-vote-opened", "rollout", "r-" + model, "rollbackVote", "v-" + model),
                Map.of("type", "rollback-vote-settled", "rollbackVote", "v-" + model),
                Map.of("type", "target-changed", "model", model))
                .map(event -> acts.of("a", 0, "0.0", JsonNodes.tree(event)).isPresent()).toList();
    }

    @Test
    void rollouts_and_votes_of_other_models_are_left_out() {
        assertThat(recorded("ours")).containsOnly(true);
        assertThat(recorded("theirs")).containsOnly(false);
    }

    @Test
    void a_local_rollback_says_whether_the_analysis_failed() {
        var event = Map.of("type", "local-rollback-reported", "rollback", Map.of("harmful", true));

        assertThat(acts.of("a", 0, "0.0", JsonNodes.tree(event)).orElseThrow().fact("harmful")).isEqualTo("true");
    }
}
