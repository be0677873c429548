package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.DIGITS;
import static io.althing.agent.World.EU;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static io.althing.agent.World.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.port.AgentStatus;
import io.althing.registry.ModelVersion;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A version that begins to fail in ap-south once it has all users there. */
class ProbationTest extends UsersStory {
    private static final String AT_ONCE = "allAtOnce: {}";
    private static final String CANARY = "canary: {steps: [{setWeight: 50}, {pause: {duration: 2s}}, {setWeight: 100}]}";

    ProbationTest(@TempDir Path directory) {
        super(directory);
        world.station(AP).router.fallsBack = true;
        users.fallback = true;
        users.perTick = 10;
    }

    private RolloutId succeeds(String strategy, String... more) {
        policy(strategy, BRISK, ERRORS, more);
        RolloutId id = world.rollout(V2);
        world.until("succeeded", () -> world.state(id) == Rollout.State.SUCCEEDED);
        return id;
    }

    private List<AgentStatus.Probationer> shown() {
        world.passes(300);
        return world.station(AP).status().probations();
    }

    private void allGoBack() {
        world.until("all are back", () -> World.REGIONS.stream().allMatch(region -> world.serves(region, V1)));
        assertThat(quarantine()).isPresent();
    }

    private Optional<String> quarantine() {
        return world.read(state -> state.get(Table.VERSIONS, Table.key(DIGITS, V2))).flatMap(ModelVersion::quarantine);
    }

    @ParameterizedTest
    @ValueSource(strings = {AT_ONCE, CANARY, "blueGreen: {keep: 2s}"})
    void harm_in_one_region_takes_the_version_out_of_all_after_its_rollout_has_ended(String strategy) {
        RolloutId id = succeeds(strategy);
        users.regulars = 100;
        users.failing = 0.4;

        allGoBack();

        assertThat(world.part(id, AP).why()).contains("v2 failed its probation: v1 answered");
        world.until("recovered", () -> world.state(id) == Rollout.State.RECOVERED);
        assertThat(shown()).isEmpty();
    }

    @Test
    void a_later_request_that_reached_nobody_takes_no_vote_away() {
        RolloutId id = succeeds(AT_ONCE);
        world.abort(world.rollout(World.V3));
        world.passes(2_000);
        users.regulars = 100;
        users.failing = 0.4;

        allGoBack();

        world.until("recovered", () -> world.state(id) == Rollout.State.RECOVERED);
    }

    @Test
    void regions_whose_canary_was_well_follow_while_the_rollout_runs() {
        policy("canary: {steps: [{setWeight: 50}, {pause: {duration: 2s}}, {setWeight: 100}]}", BRISK, ERRORS,
                "monitoring: {holdback: 0, duration: 10m}");
        RolloutId id = world.rollout(V2);
        world.until("monitored", () -> world.state(id) == Rollout.State.MONITORING);
        users.regulars = 100;
        world.passes(3_000);
        users.failing = 0.4;

        allGoBack();

        assertThat(world.part(id, AP).why()).contains("failed its probation");
    }

    @Test
    void a_region_without_a_quorum_goes_back_alone_and_tells_the_others_even_after_the_probation() {
        succeeds(AT_ONCE, "probation: {duration: 30s}");
        world.station(AP).link.now(FakeLink.Trouble.CUT);
        users.failing = 1;
        world.passes(15_000);
        assertThat(world.serves(AP, V1)).isTrue();

        world.station(AP).restart();
        world.passes(20_000);
        assertThat(world.serves(AP, V1)).isTrue();
        assertThat(world.serves(EU, V2)).isTrue();

        world.station(AP).link.now(FakeLink.Trouble.NONE);
        allGoBack();
    }

    @Test
    void restarts_of_the_agent_lose_no_evidence() {
        succeeds(AT_ONCE);
        users.failing = 1;
        for (int i = 0; i < 5; i++) {
            world.station(AP).restart();
            world.passes(4_000);
        }
        assertThat(world.serves(AP, V1)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.5, 1})
    void an_outage_of_both_versions_rolls_nothing_back(double share) {
        RolloutId id = succeeds(AT_ONCE);
        users.outage = share;
        world.passes(40_000);
        assertThat(world.serves(AP, V2)).isTrue();
        assertThat(world.state(id)).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void it_is_shown_until_its_time_is_over() {
        succeeds(AT_ONCE, "probation: {duration: 5s}");
        assertThat(shown()).singleElement().extracting(AgentStatus.Probationer::previous).isEqualTo(V1);
        assertThat(StatusPage.json(world.station(AP).status())).contains("\"probations\":[{\"model\":\"digits\"");

        world.passes(5_000);
        assertThat(shown()).isEmpty();
        assertThat(world.station(AP).router.probation).isEmpty();
    }

    @Test
    void a_duration_of_0_turns_it_off() {
        succeeds(AT_ONCE, "probation: {duration: 0s}");
        assertThat(shown()).isEmpty();
    }

    private void rollBack(Command.RollbackModel command) {
        world.does(World.ADMIN, command);
        world.passes(1_000);
    }

    @Test
    void the_target_of_a_rollback_has_none() {
        succeeds(AT_ONCE);
        RolloutId next = world.rollout(V3);
        world.until("succeeded", () -> world.state(next) == Rollout.State.SUCCEEDED);
        rollBack(new Command.RollbackModel(DIGITS, Optional.of(V3), Optional.empty(), List.of(), "bad"));
        assertThat(world.serves(AP, V2)).isTrue();
        assertThat(shown()).isEmpty();
    }

    @Test
    void it_never_falls_back_to_a_quarantined_version() {
        succeeds(AT_ONCE);
        RolloutId next = world.rollout(V3);
        world.until("succeeded", () -> world.state(next) == Rollout.State.SUCCEEDED);
        rollBack(new Command.RollbackModel(DIGITS, Optional.of(V2), Optional.empty(), List.of(), "bad"));
        assertThat(shown()).singleElement().extracting(AgentStatus.Probationer::previous).isEqualTo(V1);

        rollBack(new Command.RollbackModel(DIGITS, Optional.of(V1), Optional.empty(), List.of(), "bad"));
        assertThat(shown()).isEmpty();
    }

    @Test
    void it_outlasts_the_next_rollout_and_then_quarantines_without_a_vote() {
        succeeds(CANARY);
        RolloutId next = world.rollout(V3, AP);
        world.until("a canary", () -> world.weight(AP) > 0);
        world.abort(next);
        users.failing = 1;

        world.until("back", () -> world.serves(AP, V1) && quarantine().isPresent());

        assertThat(quarantine()).get().asString().contains("failed its probation");
    }
}
