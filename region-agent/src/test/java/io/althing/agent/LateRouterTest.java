package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.DIGITS;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static io.althing.agent.World.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Table;
import io.althing.registry.values.RolloutId;
import io.althing.serving.route.ActualWeights;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A router of the user's own does not answer targets in time, and says what it serves. */
class LateRouterTest {
    private static final String STEPS = "strategy: {canary: {steps: [{setWeight: 30}, {pause: {}}, {setWeight: 100}]}}";
    private static final long READING = 6_000;

    private final World world;
    private final Station station;

    LateRouterTest(@TempDir Path directory) {
        world = new World(directory);
        station = world.station(AP);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private RolloutId canary() {
        RolloutId id = world.rollout(V2, AP);
        world.until("the canary is confirmed", () -> world.weight(AP) > 0 && confirmed());
        return id;
    }

    private boolean confirmed() {
        return world.read(state -> state.get(Table.TARGETS, Table.key(DIGITS, AP))).orElseThrow().confirmed();
    }

    @Test
    void an_abort_is_confirmed_once_the_router_shows_it() {
        world.under(STEPS).serving();
        RolloutId id = canary();
        station.router.answersLate(true, true);
        world.abort(id);
        world.passes(2 * READING);
        assertThat(confirmed()).isTrue();
        assertThat(station.status().troubles()).isEmpty();
    }

    @Test
    void an_abort_that_the_router_has_not_carried_out_is_not_confirmed_and_stays_a_trouble() {
        world.under(STEPS).serving();
        RolloutId id = canary();
        station.router.breaks(true);
        world.abort(id);
        world.passes(2 * READING);
        assertThat(confirmed()).isFalse();
        assertThat(station.status().troubles()).singleElement().asString().startsWith("moving the traffic");
    }

    @Test
    void a_version_that_leaves_in_steps_does_not_stay_at_the_first() {
        world.minor().under(STEPS + "\nrollback: {minor: {gradual: [20, 10, 0]}}").serving();
        world.rollout(V3, AP);
        world.until("the canary runs", () -> world.weight(AP) > 0);
        station.router.answersLate(true, true);
        world.until("on its way out", () -> world.weight(AP) == 2_000);
        world.passes(4 * READING);
        assertThat(station.router.history().stream().map(ActualWeights::canaryWeight).distinct())
                .containsExactly(0, 3_000, 2_000, 1_000);
        assertThat(world.serves(AP, V1)).isTrue();
    }

    @Test
    void a_canary_that_follows_an_unanswered_abort_is_not_taken_off_again_and_again() {
        world.under(STEPS).serving();
        station.accuracy.put(V3, 0.97);
        RolloutId id = canary();
        station.router.lags();
        world.abort(id);
        world.rollout(V3, AP);
        world.passes(4 * READING);
        assertThat(world.weight(AP)).isEqualTo(3_000);
        assertThat(confirmed()).isTrue();
    }

    @Test
    void an_unanswered_canary_that_follows_an_unanswered_abort_leaves_at_its_own_abort() {
        world.under(STEPS).serving();
        station.accuracy.put(V3, 0.97);
        RolloutId id = canary();
        station.router.lags();
        world.abort(id);
        RolloutId next = world.rollout(V3, AP);
        world.until("v3 stays", () -> station.router.history().reversed().stream().limit(3)
                .allMatch(served -> served.canary().filter(share -> share.rollout().equals(next)).isPresent()));
        world.abort(next);
        world.passes(300);
        assertThat(world.serves(AP, V1)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_move_that_the_router_shows_is_no_trouble_any_more(boolean named) throws IOException {
        world.under(STEPS).serving();
        if (named) {
            station.named();
        }
        world.passes(1_000);
        station.router.answersLate(true, true);
        canary();
        world.passes(READING);
        assertThat(station.status().troubles()).isEmpty();
    }

    @Test
    void a_regions_own_rollback_is_a_trouble_only_until_the_router_takes_it() {
        world.under(STEPS).serving();
        world.rollout(V3, AP);
        world.until("the canary runs", () -> world.weight(AP) > 0);
        station.router.breaks(true);
        world.until("the analysis fails", () -> !station.journal.entries().isEmpty());
        world.passes(1_000);
        assertThat(station.status().troubles()).anyMatch(trouble -> trouble.contains("the router is broken"));
        station.router.breaks(false);
        world.passes(1_000);
        assertThat(world.serves(AP, V1)).isTrue();
        assertThat(station.status().troubles()).isEmpty();
    }
}
