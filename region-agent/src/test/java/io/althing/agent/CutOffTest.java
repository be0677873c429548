package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.DIGITS;
import static io.althing.agent.World.EU;
import static io.althing.agent.World.US;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static io.althing.agent.World.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.journal.JournalAct;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.RolloutId;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.FenceStore;
import io.althing.serving.route.RouteTarget;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CutOffTest {
    @Test
    void a_version_that_failed_in_a_region_cut_off_never_returns_there_though_the_next_rollout_began_meanwhile(
            @TempDir Path directory) {
        try (World world = new World(directory)) {
            world.under("strategy: {allAtOnce: {}}\nmonitoring: {holdback: 20, duration: 10m}").serving();
            RolloutId failing = world.rollout(V3, AP);
            world.until("monitoring", () -> world.state(failing) == Rollout.State.MONITORING);
            world.station(AP).link.now(FakeLink.Trouble.CUT);
            world.until("ap-south goes back by itself", () -> world.serves(AP, V1));
            int before = world.station(AP).router.history().size();
            world.rollout(V2, US, EU);
            assertThat(world.state(failing)).isEqualTo(Rollout.State.SUCCEEDED);
            world.station(AP).link.now(FakeLink.Trouble.NONE);
            world.passes(10_000);

            List<ActualWeights> after = world.station(AP).router.history();
            assertThat(after.subList(before, after.size())).extracting(ActualWeights::stable)
                    .doesNotContain(Optional.of(V3));
            assertThat(world.read(s -> s.get(Table.VERSIONS, Table.key(DIGITS, V3))).orElseThrow().quarantine())
                    .isPresent();
            assertThat(world.station(AP).status().journal().waiting()).isZero();
        }
    }

    @Test
    void a_version_that_could_not_be_compared_stays_away_though_a_person_promoted_it_meanwhile(
            @TempDir Path directory) {
        try (World world = new World(directory)) {
            world.under("strategy: {canary: {steps: [{setWeight: 25}, {pause: {}}, {setWeight: 100}]}}").serving();
            RolloutId rollout = world.rollout(V2, AP);
            world.until("v2 may get all traffic", () -> world.part(rollout, AP).promotable());
            Station station = world.station(AP);
            station.link.now(FakeLink.Trouble.CUT);
            station.journal.append(new JournalAct.WentBack(DIGITS, rollout, V2, JournalAct.Cause.BROKEN_COMPARISON,
                    "the shares differ", Optional.empty()));
            station.restart();
            world.promote(rollout);
            world.until("promoted", () -> world.part(rollout, AP).full() && world.serves(AP, V1));
            station.link.now(FakeLink.Trouble.NONE);
            world.passes(3_000);

            assertThat(station.router.history()).extracting(ActualWeights::stable).doesNotContain(Optional.of(V2));
            assertThat(world.state(rollout)).isEqualTo(Rollout.State.ROLLED_BACK);
            assertThat(world.rollout(rollout).why()).contains("the shares differ");
            assertThat(station.status().journal().waiting()).isZero();
        }
    }

    @Test
    void a_region_that_dropped_its_canary_while_cut_off_follows_a_rollback_of_the_holdback(@TempDir Path directory) {
        try (World world = new World(directory)) {
            world.under("strategy: {canary: {steps: [{setWeight: 25}, {pause: {}}, {setWeight: 100}]}}\n"
                    + "monitoring: {holdback: 20, duration: 20s}").serving();
            RolloutId before = world.rollout(V2, AP);
            world.until("v2 is stable", () -> {
                promote(world, before);
                return world.state(before) == Rollout.State.SUCCEEDED;
            });
            world.station(AP).accuracy.put(V3, 0.99);
            RolloutId rollout = world.rollout(V3, AP);
            world.until("v3 may get all traffic", () -> world.part(rollout, AP).promotable());
            world.station(AP).link.now(FakeLink.Trouble.CUT);
            promote(world, rollout);
            world.until("monitoring", () -> world.part(rollout, AP).full());
            world.pause(rollout);
            world.until("ap-south drops the canary", () -> world.serves(AP, V2));
            world.asks(World.ADMIN, Optional.empty(),
                    new Command.RollbackModel(DIGITS, Optional.of(V2), Optional.empty(), List.of(), "harm"));
            world.station(AP).link.now(FakeLink.Trouble.NONE);
            world.passes(10_000);

            assertThat(world.serves(AP, V1)).isTrue();
            assertThat(world.station(AP).status().journal().waiting()).isZero();
        }
    }

    private static void promote(World world, RolloutId rollout) {
        world.asks(World.ADMIN, Optional.of(world.rollout(rollout).revision()),
                new Command.PromoteRollout(rollout, "go"));
    }

    @Test
    void a_target_that_is_older_than_the_fence_is_not_held_against_its_version(@TempDir Path directory) {
        try (World world = new World(directory)) {
            Station station = world.serving().station(AP);
            station.link.now(FakeLink.Trouble.CUT);
            station.router.apply(new RouteTarget(DIGITS, 1_000, Optional.empty(), Optional.empty()));
            station.restart();
            world.passes(1_000);
            assertThat(station.status().troubles()).isEmpty();

            station.link.now(FakeLink.Trouble.NONE);
            world.passes(3_000);
            assertThat(station.status().troubles()).containsExactly("digits v1 cannot be served here: too old");
        }
    }

    @Test
    void a_region_whose_node_lost_a_rollback_serves_what_it_served_last(@TempDir Path directory) {
        try (World world = new World(directory)) {
            Station station = world.under("strategy: {allAtOnce: {}}").serving().station(AP);
            restartsBehind(world,
                    new Command.RollbackModel(DIGITS, Optional.of(V2), Optional.empty(), List.of(), "harm"));
            assertThat(world.serves(AP, V1)).isTrue();

            station.link.now(FakeLink.Trouble.NONE);
            world.rollout(V3, AP);
            world.until("the next version", () -> world.serves(AP, V3));
        }
    }

    @Test
    void a_region_whose_node_lost_a_stop_leaves_its_router_alone(@TempDir Path directory) {
        try (World world = new World(directory)) {
            world.under("strategy: {allAtOnce: {}}").serving();
            assertThat(restartsBehind(world, new Command.StopServing(DIGITS, List.of(), "a law"))).isEmpty();
        }
    }

    /** v2 serves until the command; then agent and node restart, the node without the command. What the router was told since. */
    private static List<ActualWeights> restartsBehind(World world, Command command) {
        Station station = world.station(AP);
        RolloutId id = world.rollout(V2, AP);
        world.until("v2 is live", () -> world.state(id) == Rollout.State.SUCCEEDED);
        RegionView old = world.read(state -> RegionView.of(state, AP, world.store().status().appliedIndex()));
        world.asks(World.ADMIN, Optional.empty(), command);
        world.until("v2 is gone", () -> !world.serves(AP, V2));
        ActualWeights last = station.router.actual(DIGITS);
        int before = station.router.history().size();
        station.link.behind(old);
        station.router.restartWith(new FenceStore.Fence(DIGITS, last.index(), last.stable()));
        station.restart();
        world.passes(1_000);
        return station.router.history().stream().skip(before).toList();
    }
}
