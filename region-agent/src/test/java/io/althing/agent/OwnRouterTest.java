package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.DIGITS;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.port.Observations;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.values.RolloutId;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.RouteTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A router that changes without the agent. */
class OwnRouterTest {
    private final World world;
    private final FakeRouter router;
    private final RolloutId rollout;

    OwnRouterTest(@TempDir Path directory) {
        world = new World(directory);
        world.under("strategy: {canary: {steps: [{setWeight: 25}, {pause: {}}, {setWeight: 100}]}}").serving();
        router = world.station(AP).router;
        rollout = world.rollout(V2, AP);
        world.until("the canary runs", () -> world.weight(AP) > 0);
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void an_aborted_version_that_the_router_serves_again_is_gone_within_seconds() {
        ActualWeights before = router.actual(DIGITS);
        world.abort(rollout);
        world.until("back", () -> world.serves(AP, V1));
        for (RouteTarget old : new RouteTarget[]{new RouteTarget(DIGITS, 0, before.stable(), before.canary()),
                new RouteTarget(DIGITS, 0, Optional.of(V2), Optional.empty())}) {
            router.restart(actual -> {});
            router.apply(old);
            world.passes(12_000);
            assertThat(world.serves(AP, V1)).isTrue();
        }
    }

    @Test
    void people_are_told_if_it_serves_an_aborted_version_again_and_takes_no_target() {
        ActualWeights before = router.actual(DIGITS);
        world.abort(rollout);
        world.until("back", () -> world.serves(AP, V1) && target().confirmed());
        router.restart(actual -> {});
        router.apply(new RouteTarget(DIGITS, 0, before.stable(), before.canary()));
        router.breaks(true);
        world.passes(12_000);
        assertThat(world.station(AP).status().troubles())
                .contains("the router serves digits v2, although the region has confirmed v1");
        for (int seconds = 0; seconds < 120; seconds += 10) {
            world.sleeps(Duration.ofSeconds(10));
            world.passes(200);
        }
        assertThat(target().fault().orElseThrow().why()).contains("the router serves digits v2");

        router.breaks(false);
        world.passes(1_000);
        assertThat(world.serves(AP, V1)).isTrue();
        assertThat(target().fault()).isEmpty();
        assertThat(world.station(AP).status().troubles()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void people_are_told_each_time_that_it_goes_back_to_an_aborted_version(boolean named) throws IOException {
        if (named) {
            world.station(AP).named();
        }
        world.abort(rollout);
        world.until("back", () -> world.serves(AP, V1) && target().confirmed());
        for (int time = 1; time <= 2; time++) {
            router.restart(actual -> {});
            router.apply(new RouteTarget(DIGITS, 0, Optional.of(V2), Optional.empty()));
            router.breaks(true);
            world.passes(12_000);
            for (int seconds = 0; seconds < 120; seconds += 10) {
                world.sleeps(Duration.ofSeconds(10));
                world.passes(200);
            }
            assertThat(target().fault()).as("time %d", time).isPresent();

            router.breaks(false);
            world.until("the fault is over", () -> target().fault().isEmpty());
        }
    }

    @Test
    void the_status_says_why_it_refuses_to_stop_a_model() {
        world.abort(rollout);
        world.until("back", () -> world.serves(AP, V1));
        router.sticks(true);
        world.asks(World.ADMIN, Optional.empty(), new Command.StopServing(DIGITS, List.of(AP), "harm"));
        world.passes(1_000);
        assertThat(world.station(AP).status().troubles()).singleElement().asString().contains("digits", "it is stuck");

        router.sticks(false);
        world.passes(1_000);
        assertThat(target().confirmed()).isTrue();
        assertThat(world.station(AP).status().troubles()).isEmpty();
    }

    private ServingTarget target() {
        return world.read(state -> state.get(Table.TARGETS, Table.key(DIGITS, AP))).orElseThrow();
    }

    @Test
    void a_weight_that_somebody_else_set_is_repaired_and_shown() {
        world.station(AP).traffic.counting = Observations.Counting.REQUESTS;
        world.station(AP).restart();
        world.passes(2_000);
        ActualWeights before = router.actual(DIGITS);
        router.apply(
                new RouteTarget(DIGITS, before.index(), before.stable(), before.canary().map(own -> own.at(5000))));
        world.passes(12_000);

        assertThat(router.weight(DIGITS)).isEqualTo(2500);
        assertThat(world.station(AP).status().splits().getFirst().state().repairs()).singleElement().asString()
                .contains("v1 and v2 at 50");
    }

    @Test
    void a_canary_that_somebody_else_took_from_the_router_is_not_put_back() {
        router.apply(new RouteTarget(DIGITS, 0, Optional.of(V1), Optional.empty()));
        world.passes(12_000);
        assertThat(world.serves(AP, V1)).isTrue();
        assertThat(world.station(AP).status().troubles()).singleElement().asString().contains("gives nobody digits v2");
    }

    @Test
    void the_canary_of_an_aborted_rollout_does_not_pass_for_that_of_the_next() {
        ActualWeights before = router.actual(DIGITS);
        world.abort(rollout);
        world.until("back", () -> world.serves(AP, V1));
        RolloutId again = world.rollout(V2, AP);
        world.until("the next canary runs", () -> world.weight(AP) > 0);
        router.restart(actual -> {});
        router.apply(new RouteTarget(DIGITS, 0, before.stable(), before.canary()));
        world.passes(12_000);
        assertThat(router.actual(DIGITS).canary().orElseThrow().rollout()).isEqualTo(again);
    }

    @Test
    void the_status_forgets_that_it_did_not_answer_when_the_agent_started() {
        router.hangs(Set.of(DIGITS), () -> {});
        world.station(AP).restart();
        world.passes(20_000);
        assertThat(world.station(AP).status().troubles()).anyMatch(trouble -> trouble.startsWith("learning"));

        router.hangs(Set.of(), () -> {});
        world.passes(20_000);
        assertThat(world.station(AP).status().troubles()).isEmpty();
    }
}
