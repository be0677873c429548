package io.althing.console.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.console.Overview;
import io.althing.console.layout.PageLayout;
import io.althing.console.rollout.CanaryWords;
import io.althing.console.rollout.Figures;
import io.althing.console.rollout.Journey;
import io.althing.console.rollout.PastRollouts;
import io.althing.registry.Clock;
import io.althing.registry.Town;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The overview and the analyses while only an agent knows how its canary stands. */
class AgentNewsTest {
    private final Town town = Town.serving();
    private final RolloutId id = town.rollout(Town.V2, Town.US);

    AgentNewsTest() {
        town.advance(id, Town.US);
    }

    private List<JsonNode> agent(boolean quorum, int users) throws Exception {
        return agent(quorum, users, Long.MAX_VALUE);
    }

    private List<JsonNode> agent(boolean quorum, int users, long stepMillis) throws Exception {
        return List.of(new ObjectMapper().readTree("""
                {"region": "us-east", "link": {"up": %s}, "serving": [{"model": "digits", "stable": "v1"}],
                 "analyses": [{"model": "digits", "rollout": "%s", "verdict": "inconclusive", "stepStable": 9,
                               "stepCanary": %d, "stepMillis": %d}]}
                """.formatted(quorum, id, users, stepMillis)));
    }

    private Overview overview(List<JsonNode> agents) {
        var layout = new PageLayout("Overview", "", Town.US, Town.OPERATOR, Optional.empty(), true, List.of());
        return Overview.of(town.state(), Optional.empty(), layout, new PastRollouts()).with(agents, List.of());
    }

    @Test
    void a_promotion_that_the_agent_has_missed_does_not_hide_its_rollback() throws Exception {
        town.confirmAll();
        town.promote(id, Town.US);
        Journey journey = Journey.of(town.state(), town.rollout(id), new Clock(Town.NOON, town.agreed()));

        assertThat(Figures.of(agent(false, 9), journey).getFirst().verdict()).isEqualTo("its agent serves only v1 now");
        assertThat(Figures.of(agent(true, 9), journey).getFirst().verdict()).isEqualTo("promoted");
    }

    @Test
    void a_partitioned_agents_rollback_is_shown() throws Exception {
        assertThat(overview(agent(false, 9)).lanes().getLast().serving().getFirst().trouble())
                .endsWith("its agent serves only v1 now");
        assertThat(Figures.of(agent(false, 9), id).getFirst().verdict()).isEqualTo("its agent serves only v1 now");
        assertThat(Figures.of(agent(true, 9), id).getFirst().verdict()).isEqualTo("inconclusive");
    }

    @Test
    void a_region_without_users_needs_a_person() throws Exception {
        assertThat(overview(agent(true, 0)).needs()).singleElement().asString().contains("waits for users in us-east");
        assertThat(overview(agent(true, 9)).needs()).isEmpty();
        assertThat(overview(agent(true, 0, 1000)).needs()).isEmpty();
    }

    @Test
    void labels_of_the_step_before_do_not_hide_a_region_without_users() throws Exception {
        List<JsonNode> agents = agent(true, 9);
        ((ObjectNode) agents.getFirst().path("analyses").get(0)).put("awaitsFirstUser", true);

        assertThat(overview(agents).needs()).singleElement().asString().contains("waits for users in us-east");
    }

    @Test
    void a_silent_agent_is_named_in_place_of_its_analysis() {
        assertThat(Figures.of(List.of(), overview(List.of()).rollouts().getFirst())).singleElement().asString()
                .contains("us-east", "not heard");
    }

    @ParameterizedTest
    @ValueSource(strings = {"continue", "doubtful"})
    void a_region_without_a_holdback_claims_no_comparison(String verdict) throws Exception {
        Town alone = Town.serving(policy -> policy.with(new RegionPolicy.Monitoring(0, 86_400_000)), global -> global);
        RolloutId monitored = alone.live(Town.V2);
        Journey journey = Journey.of(alone.state(), alone.rollout(monitored),
                StepGates.clock(alone.state(), Town.NOON));
        JsonNode agent = new ObjectMapper().readTree("""
                {"region": "us-east", "analyses": [{"rollout": "%s", "verdict": "%s"}]}""".formatted(monitored,
                verdict));

        assertThat(journey.parts().getLast().waits()).contains("no holdback to compare v2 with");
        assertThat(Figures.of(List.of(agent), journey).getFirst().verdict()).isEqualTo("not compared");
        assertThat(CanaryWords.target(alone.state(), alone.target(Town.US))).isEqualTo("v2 (v1 stays loaded)");
    }
}
