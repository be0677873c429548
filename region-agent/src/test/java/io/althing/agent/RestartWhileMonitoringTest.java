package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.DIGITS;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.command.Command;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent restarts while its region has v2 beside v1, or goes from one to the other, and one of them is not loaded. */
class RestartWhileMonitoringTest {
    private static final String HOLDBACK = "strategy: {allAtOnce: {}}\nmonitoring: {holdback: 2, duration: 7d}";

    private final World world;
    private final Station station;

    RestartWhileMonitoringTest(@TempDir Path directory) {
        world = new World(directory);
        station = world.station(AP);
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void everybody_gets_the_monitored_version_until_the_one_before_is_back() {
        rollOut(HOLDBACK);
        world.away.add(V1);
        reboot();
        assertThat(world.serves(AP, V2)).isTrue();
        world.away.clear();
        world.until("the holdback is back", () -> world.weight(AP) == 9_800);
        assertThat(station.router.actual(DIGITS).stable()).contains(V1);
    }

    @Test
    void the_rollout_names_the_cause_and_a_command_that_ends_the_monitoring() {
        RolloutId id = rollOut("strategy: {blueGreen: {keep: 2h}}");
        world.broken.add(V1);
        reboot();
        assertThat(world.serves(AP, V2)).isTrue();
        assertThat(world.read(state -> StepGates.next(state, id, AP, 0)).orElseThrow().detail())
                .contains("cannot serve v1", "althing rollback digits v1 --regions ap-south").doesNotContain("abort");
        world.asks(World.ADMIN, Optional.empty(),
                new Command.RollbackModel(DIGITS, Optional.of(V1), Optional.empty(), List.of(AP), "gone"));
        world.passes(500);
        assertThat(world.state(id)).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void an_ordinary_restart_keeps_the_holdback_throughout() {
        rollOut(HOLDBACK);
        reboot();
        assertThat(world.weight(AP)).isEqualTo(9_800);
        assertThat(station.router.history()).noneMatch(served -> served.stable().equals(Optional.of(V2)));
    }

    @Test
    void a_canary_that_has_steps_left_does_not_get_everybody() {
        rollOut("strategy: {canary: {steps: [{setWeight: 25}, {pause: {}}, {setWeight: 100}]}}");
        world.away.add(V1);
        reboot();
        assertThat(station.router.actual(DIGITS).stable()).isEmpty();
    }

    @Test
    void a_canary_outlasts_a_long_outage_of_the_server_that_has_the_first_version_too() {
        RolloutId id = rollOut("strategy: {canary: {steps: [{setWeight: 25}, {pause: {}}, {setWeight: 100}]}}");
        station.host.loading = Duration.ofSeconds(20);
        world.away.addAll(List.of(V1, V2));
        reboot();
        world.passes(30_000);
        world.away.clear();

        world.until("both are back", () -> world.weight(AP) == 2_500);
        assertThat(world.state(id).active()).isTrue();
    }

    @Test
    void the_version_that_is_replaced_during_the_start_answers_until_the_new_one_is_loaded() {
        world.under("strategy: {allAtOnce: {}}").serving();
        station.host.busy = true;
        reboot();
        world.away.add(V2);
        world.rollout(V2, AP);
        world.passes(1_000);
        station.host.catchUp();
        world.passes(500);
        assertThat(station.router.actual(DIGITS).stable()).contains(V1);

        world.away.clear();
        station.host.busy = false;
        station.host.catchUp();
        world.until("v2 is served", () -> world.serves(AP, V2));
    }

    private RolloutId rollOut(String strategy) {
        world.under(strategy).serving();
        RolloutId id = world.rollout(V2, AP);
        world.until("v2 has users", () -> world.weight(AP) > 0);
        world.passes(500);
        return id;
    }

    private void reboot() {
        station.router.restart(actual -> {});
        station.host.loaded.clear();
        station.restart();
        world.passes(1_000);
    }
}
