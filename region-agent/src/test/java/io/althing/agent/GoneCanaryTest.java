package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.DIGITS;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static io.althing.agent.World.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.command.Command;
import io.althing.registry.values.RolloutId;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.RouteTarget;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Somebody takes the canary off at a router of their own. */
class GoneCanaryTest {
    private final World world;

    GoneCanaryTest(@TempDir Path directory) {
        world = new World(directory);
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void the_end_of_a_monitoring_does_not_bring_it_back_but_a_restart_does() {
        RolloutId id = switchedBack();
        world.station(AP).router.hangs(Set.of(DIGITS), () -> {});
        world.passes(6_000);
        world.station(AP).router.hangs(Set.of(), () -> {});
        world.passes(1_000);
        assertThat(world.serves(AP, V1)).isTrue();
        assertThat(world.state(id)).isEqualTo(Rollout.State.MONITORING);
        assertThat(world.station(AP).status().troubles()).anyMatch(trouble -> trouble.contains("gives nobody"));

        world.station(AP).restart();
        world.until("v2 is live", () -> world.state(id) == Rollout.State.SUCCEEDED);
    }

    @Test
    void a_rollback_of_the_version_before_still_moves_the_users() {
        switchedBack();
        world.asks(World.ADMIN, Optional.empty(),
                new Command.RollbackModel(DIGITS, Optional.of(V1), Optional.empty(), List.of(AP), "harm"));
        world.passes(1_000);
        assertThat(world.serves(AP, V2)).isTrue();
    }

    @Test
    void no_later_step_brings_it_back() {
        world.under("strategy: {canary: {steps: [{setWeight: 25}, {pause: {}}, {setWeight: 100}]}}").serving();
        RolloutId id = world.rollout(V2, AP);
        world.until("a person decides", () -> world.part(id, AP).promotable());
        takenOff();
        world.promote(id);
        world.passes(1_000);
        assertThat(world.serves(AP, V1)).isTrue();
    }

    @Test
    void a_step_with_users_does_not_pass_on_the_copies_of_a_router_that_fell_back_to_the_mirror_step() {
        world.under("strategy: {canary: {steps: [{mirror: 25}, {setWeight: 25}, {pause: {duration: 15s}},"
                + " {setWeight: 100}]}}").serving();
        FakeRouter router = world.station(AP).router;
        RolloutId id = world.rollout(V2, AP);
        world.until("copies", () -> world.weight(AP) > 0);
        var copies = new RouteTarget(DIGITS, 0, Optional.of(V1), router.actual(DIGITS).canary());
        world.until("users", () -> router.actual(DIGITS).canary().orElseThrow().live() > 0);
        router.restart(actual -> {});
        router.apply(copies);
        world.passes(20_000);
        assertThat(router.actual(DIGITS).canary()).isEqualTo(copies.canary());
        assertThat(world.station(AP).status().troubles()).singleElement().asString().contains("gives nobody digits v2");

        world.station(AP).restart();
        world.until("v2 is live", () -> world.state(id) == Rollout.State.SUCCEEDED);
    }

    @Test
    void a_version_that_leaves_in_steps_gets_no_further_share() {
        world.writePolicy(AP, "ap-south", file -> file.replace(", critical: true", "")
                .replaceFirst("interval: \\S+", "interval: 12s").replaceAll("\\{duration: \\w+}", "{}")
                .replace("rollback:\n", "rollback:\n    minor: {gradual: [9, 8, 0]}\n"));
        world.serving();
        world.rollout(V3, AP);
        world.until("on its way out", () -> world.weight(AP) == 900);
        takenOff();
        world.passes(2_000);
        assertThat(world.serves(AP, V1)).isTrue();
        assertThat(world.station(AP).status().troubles()).isEmpty();
    }

    @Test
    void a_router_that_ceases_to_say_what_it_serves_is_named_until_it_answers() {
        world.under("strategy: {allAtOnce: {}}").serving();
        world.station(AP).router.hangs(Set.of(DIGITS), () -> {});
        world.passes(11_000);
        assertThat(world.station(AP).status().troubles()).singleElement().asString()
                .startsWith("the router does not say what it serves of digits");

        world.station(AP).router.hangs(Set.of(), () -> {});
        world.passes(6_000);
        assertThat(world.station(AP).status().troubles()).isEmpty();
    }

    @Test
    void a_canary_is_still_judged_if_the_last_reading_before_a_partition_showed_older_settings() {
        world.writePolicy(AP, "ap-south",
                file -> file.replace("after: 5s", "after: 1h").replaceAll("\\{duration: \\w+}", "{}"));
        Station station = world.serving().station(AP);
        world.rollout(V2, AP);
        world.until("the canary runs", () -> world.weight(AP) > 0);
        ActualWeights placed = station.router.actual(DIGITS);
        station.router.apply(new RouteTarget(DIGITS, placed.index(), Optional.empty(), Optional.empty()));
        world.passes(6_000);
        station.link.now(FakeLink.Trouble.DOWN);
        station.router.apply(new RouteTarget(DIGITS, placed.index(), placed.stable(), placed.canary()));
        station.accuracy.put(V2, 0.1);

        world.until("the canary is rolled back", () -> world.weight(AP) == 0);
    }

    private RolloutId switchedBack() {
        world.under("strategy: {blueGreen: {keep: 12s}}").serving();
        RolloutId id = world.rollout(V2, AP);
        world.until("all traffic", () -> world.weight(AP) == 10_000);
        takenOff();
        return id;
    }

    private void takenOff() {
        world.station(AP).router.apply(new RouteTarget(DIGITS, 0, Optional.of(V1), Optional.empty()));
        world.passes(11_000);
    }
}
