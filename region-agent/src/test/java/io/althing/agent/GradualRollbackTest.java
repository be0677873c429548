package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.CanaryShare;
import io.althing.registry.Rollout;
import io.althing.registry.values.RolloutId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmOverride;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GradualRollbackTest {
    @Test
    void a_version_on_its_way_out_never_gets_more_traffic_than_it_had(@TempDir Path directory) {
        try (World world = new World(directory)) {
            world.minor().under("strategy: {canary: {steps: [{setWeight: 30}, {pause: {duration: 60s}}, "
                    + "{setWeight: 100}]}}\nrollback: {minor: {gradual: [70, 10, 0]}}").serving();
            world.rollout(V3);
            world.until("at 30 %", () -> world.weight(AP) == 3_000);
            world.until("back", () -> world.serves(AP, V1));
            List<Integer> shares = world.station(AP).router.history().stream().map(ActualWeights::canary)
                    .flatMap(Optional::stream).map(CanaryShare::weightBasisPoints).distinct().toList();
            assertThat(shares).containsExactly(3_000, 1_000);
        }
    }

    @Test
    void a_version_on_its_way_out_is_gone_at_once_when_a_person_aborts_its_rollout(@TempDir Path directory) {
        try (World world = new World(directory)) {
            world.minor().under("strategy: {canary: {steps: [{setWeight: 30}, {pause: {duration: 60s}}, "
                    + "{setWeight: 100}]}}\nrollback: {minor: {gradual: [20, 10, 0]}}").serving();
            RolloutId id = world.rollout(V3);
            world.until("on its way out", () -> world.weight(AP) == 2_000);
            world.until("known", () -> world.part(id, AP).gradual());
            world.abort(id);
            world.until("back", () -> world.serves(AP, V1));
            assertThat(world.station(AP).router.history().stream().map(ActualWeights::canary)
                    .flatMap(Optional::stream).map(CanaryShare::weightBasisPoints)).doesNotContain(1_000);
        }
    }

    @Test
    void a_version_on_its_way_out_leaves_in_time_though_the_clock_was_set_back(@TempDir Path directory) {
        try (World world = new World(directory)) {
            world.minor().under("strategy: {canary: {steps: [{setWeight: 30}, {pause: {duration: 60s}}, "
                    + "{setWeight: 100}]}}\nrollback: {minor: {gradual: [20, 10, 0]}}").serving();
            world.rollout(V3);
            world.until("on its way out", () -> world.weight(AP) == 2_000);
            world.setBack(Duration.ofDays(1));
            world.until("back", () -> world.serves(AP, V1));
        }
    }

    @Test
    void a_version_on_its_way_out_is_gone_at_once_when_a_critical_metric_fails_too(@TempDir Path directory) {
        try (World world = new World(directory)) {
            world.writePolicy(AP, "ap-south", file -> file.replace("share: 0.7, critical: true", "share: 0.7")
                    .replace("rollback:\n", "rollback:\n    minor: {gradual: [9, 8, 7, 6, 5, 4, 3, 0]}\n"));
            world.serving();
            world.rollout(V3, AP);
            world.until("on its way out", () -> world.weight(AP) == 900);
            world.station(AP).traffic.failing.add(V3);
            world.until("back", () -> world.serves(AP, V1));

            assertThat(world.station(AP).router.history().stream().map(ActualWeights::canaryWeight)).contains(900)
                    .doesNotContain(300);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_partition_ends_the_way_out_at_once(boolean sentBackByOthers, @TempDir Path directory) {
        try (World world = new World(directory)) {
            String shares = IntStream.range(0, 20).mapToObj(less -> String.valueOf(19 - less))
                    .collect(Collectors.joining(", "));
            world.minor().under("strategy: {canary: {steps: [{setWeight: 50}, {pause: {duration: 60s}}, "
                    + "{setWeight: 100}]}}\nrollback: {minor: {gradual: [" + shares + "]}}").serving();
            if (sentBackByOthers) {
                world.station(AP).accuracy.put(V3, 0.97);
            }
            RolloutId id = world.rollout(V3);
            world.until("on its way out", () -> world.part(id, AP).gradual() && world.weight(AP) == 1_700);
            world.station(AP).link.now(FakeLink.Trouble.CUT);
            world.until("back", () -> world.serves(AP, V1));

            assertThat(world.station(AP).router.history().stream().map(ActualWeights::canaryWeight)).contains(1_600)
                    .doesNotContain(100);
        }
    }

    @Test
    void a_region_that_others_send_back_in_steps_takes_each_of_them(@TempDir Path directory) {
        try (World world = new World(directory)) {
            world.minor().under("strategy: {canary: {steps: [{setWeight: 50}, {pause: {duration: 60s}}, "
                    + "{setWeight: 100}]}}\nrollback: {minor: {gradual: [40, 39, 38, 37, 36, 35, 34, 33, 32, 31, 30, 0]}}")
                    .serving();
            world.station(AP).accuracy.put(V3, 0.97);
            world.rollout(V3);
            world.until("at 50 %", () -> world.weight(AP) == 5_000);
            world.until("back", () -> world.serves(AP, V1));

            assertThat(world.station(AP).router.history().stream().map(ActualWeights::canaryWeight)).contains(4_000,
                    3_500, 3_000);
        }
    }

    @Test
    void callers_who_asked_for_the_stable_version_never_get_one_on_its_way_out(@TempDir Path directory) {
        try (World world = new World(directory)) {
            world.minor().under("""
                    strategy: {canary: {steps: [{setWeight: 30}, {pause: {duration: 60s}}, {setWeight: 100}]}}
                    overrides: [{header: x-arm, value: new, arm: canary}, {header: x-arm, value: old, arm: stable}]
                    rollback: {minor: {gradual: [25, 20, 15, 10, 0]}}""").serving();
            FakeRouter router = world.station(AP).router;
            RolloutId id = world.rollout(V3, AP);
            world.until("on its way out", () -> world.part(id, AP).gradual() && world.weight(AP) == 1_500);
            assertThat(router.testers).containsExactly(new ArmOverride("x-arm", "old", Arm.STABLE));
            world.until("back", () -> world.serves(AP, V1));
            world.passes(200);
            assertThat(router.testers).isEmpty();
        }
    }

    private static Station onItsWayOut(World world) {
        world.minor().under("strategy: {canary: {steps: [{setWeight: 30}, {pause: {duration: 60s}}, "
                + "{setWeight: 100}]}}\nrollback: {minor: {gradual: [25, 20, 15, 10, 5, 0]}}").serving();
        RolloutId id = world.rollout(V3, AP);
        world.until("on its way out", () -> world.part(id, AP).gradual() && world.weight(AP) == 2_000);
        world.passes(200);
        return world.station(AP);
    }

    @Test
    void a_version_on_its_way_out_is_unloaded_only_after_its_last_share(@TempDir Path directory) {
        try (World world = new World(directory)) {
            Station station = onItsWayOut(world);
            assertThat(station.host.loaded).contains(V3);
            world.until("back", () -> world.serves(AP, V1));
            world.passes(200);
            assertThat(station.host.loaded).containsExactly(V1);
        }
    }

    @Test
    void a_version_on_its_way_out_leaves_while_the_node_is_down_even_after_a_restart_beside_a_router(
            @TempDir Path directory) {
        try (World world = new World(directory)) {
            Station station = onItsWayOut(world);
            station.restart();
            world.passes(100);
            station.link.now(FakeLink.Trouble.DOWN);
            world.passes(4_000);
            assertThat(world.serves(AP, V1)).isTrue();
        }
    }

    @Test
    void an_agent_that_returns_after_the_region_has_confirmed_drops_the_version_at_once(@TempDir Path directory)
            throws IOException {
        try (World world = new World(directory)) {
            world.minor().under("strategy: {canary: {steps: [{setWeight: 30}, {pause: {duration: 60s}}, "
                    + "{setWeight: 100}]}}\nrollback: {minor: {gradual: [20, 10, 0]}}").serving();
            world.station(AP).named();
            Station standby = world.second(AP, new FakeRouter()).named();
            RolloutId id = world.rollout(V3, AP);
            world.until("at 30 %", () -> standby.router.weight(World.DIGITS) == 3_000);
            standby.down = true;
            world.until("confirmed", () -> world.state(id) == Rollout.State.ROLLED_BACK);
            standby.down = false;
            world.passes(100);
            assertThat(standby.router.weight(World.DIGITS)).isZero();
        }
    }
}
