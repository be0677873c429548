package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.plan.AnalysisState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two agents of a region that do not see the same, or cannot serve the same. */
class UnequalAgentsTest {
    private final World world;
    private final Station leader;

    UnequalAgentsTest(@TempDir Path dir) {
        world = new World(dir);
        leader = world.station(World.AP);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private Station standby(UnaryOperator<String> policy) throws IOException {
        world.writePolicy(World.AP, "ap-south", policy);
        return standby();
    }

    private Station standby() throws IOException {
        world.serving();
        leader.named();
        Station standby = world.second(World.AP, new FakeRouter()).named();
        world.passes(3_000);
        return standby;
    }

    private boolean faulty() {
        return world.read(state -> state.all(Table.TARGETS, "")).stream().anyMatch(t -> t.fault().isPresent());
    }

    private void restartsWithoutItsModel(Station agent) {
        world.broken.addAll(List.of(World.V1, World.V2));
        agent.router.restart(actual -> {});
        agent.restart();
        world.until("the fault is known", this::faulty);
        world.passes(1_000);
    }

    private Rollout.State end(RolloutId id) {
        world.until("the rollout stops",
                () -> !List.of(Rollout.State.RUNNING, Rollout.State.MONITORING).contains(world.state(id)));
        return world.state(id);
    }

    @Test
    void a_fault_ends_when_the_standby_serves_again() throws IOException {
        Station standby = standby();
        RolloutId id = world.rollout(World.V2, World.AP);
        assertThat(end(id)).isEqualTo(Rollout.State.SUCCEEDED);
        restartsWithoutItsModel(standby);
        world.broken.clear();
        world.until("the fault is gone", () -> !faulty());
    }

    @Test
    void a_fault_ends_when_the_leader_that_had_it_is_stopped() throws IOException {
        standby();
        restartsWithoutItsModel(leader);
        leader.down = true;
        world.until("the fault is gone", () -> !faulty());
    }

    @Test
    void a_leader_whose_users_move_to_the_standby_hands_over() throws IOException {
        standby(text -> text.replace("maxDuration: 2m", "maxDuration: 40s\n    onNoData: rollback"));
        RolloutId id = world.rollout(World.V2, World.AP);
        world.until("the second step", () -> world.weight(World.AP) == 2_500);
        leader.traffic.silent.addAll(List.of(World.V1, World.V2));
        assertThat(end(id)).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void monitoring_ends_although_the_labels_of_the_standby_say_nothing() throws IOException {
        world.under("strategy: {allAtOnce: {}}\nmonitoring: {holdback: 20, duration: 10s}");
        Station standby = standby();
        standby.accuracy.replaceAll((version, right) -> 0.0);
        assertThat(end(world.rollout(World.V2, World.AP))).isEqualTo(Rollout.State.SUCCEEDED);
    }

    private Station doubtingStandby() throws IOException {
        Station standby = standby(text -> text.replace("maxDuration: 2m", "maxDuration: 20s")
                .replace("duration: 2s", "duration: 19s").replace("rollback: 0.01", "rollback: 0.0001")
                .replace("{absolute: 0.1}", "{absolute: 0.05}").replaceFirst("(?s) +- .setWeight: 25.*?3s..\n", ""));
        standby.accuracy.put(World.V2, 0.89);
        return standby;
    }

    private void doubts(Station agent) {
        world.until("it has doubts", () -> agent.status().analyses().stream()
                .anyMatch(analysis -> analysis.state().result() == AnalysisState.AnalysisResult.DOUBTFUL
                        && analysis.state().waiting().doubtful()));
    }

    @Test
    void doubts_of_the_standby_ask_a_person_when_time_is_up() throws IOException {
        Station standby = doubtingStandby();
        RolloutId id = world.rollout(World.V2, World.AP);
        doubts(standby);
        assertThat(end(id)).isEqualTo(Rollout.State.PAUSED);
        world.resumeWithoutEvidence(id);
        assertThat(end(id)).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void doubts_outlast_a_check_without_users() throws IOException {
        Station standby = doubtingStandby();
        RolloutId id = world.rollout(World.V2, World.AP);
        doubts(standby);
        standby.traffic.silent.addAll(List.of(World.V1, World.V2));
        assertThat(end(id)).isEqualTo(Rollout.State.PAUSED);
    }
}
