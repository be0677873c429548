package io.althing.agent;

import static io.althing.agent.World.AP;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.serving.route.ActualWeights;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What holds up a step holds up a bandit, however good the canary looks by its metric. */
class HinderedBanditTest extends UsersStory {
    HinderedBanditTest(@TempDir Path directory) {
        super(directory);
    }

    @Test
    void a_router_that_knows_only_whole_percents_can_follow() {
        policy("bandit: {metric: accuracy, duration: 5m}", "interval: 1s, maxDuration: 10m", ACCURACY);
        rollsOutFor(10);
        assertThat(world.station(AP).router.history()).extracting(ActualWeights::canaryWeight)
                .anyMatch(weight -> weight > 5_000).allMatch(weight -> weight % 100 == 0);
    }

    @Test
    void an_overloaded_canary_gets_no_more_traffic_until_it_has_room_also_after_a_restart() {
        policy("bandit: {metric: accuracy, duration: 5m}", "interval: 1s, maxDuration: 10m", ACCURACY);
        users.turnedAway = 0.4;
        rollsOutFor(10);
        assertThat(world.weight(AP)).isBetween(500, 5_000);
        world.station(AP).restart();
        world.passes(3_000);
        assertThat(world.weight(AP)).isBetween(500, 5_000);

        users.turnedAway = 0;
        world.until("more traffic", () -> world.weight(AP) > 5_000);
    }

    @Test
    void the_new_version_gets_no_more_traffic_until_a_closed_window_opens() {
        policy("bandit: {metric: accuracy, duration: 5m}", "interval: 1s, maxDuration: 10m", ACCURACY,
                "gates: {windows: [{kind: deny, schedule: \"1 12 * * *\", duration: 1m}]}");
        world.sleeps(Duration.ofSeconds(56));
        rollsOutFor(12);
        assertThat(world.weight(AP)).isBetween(500, 5_000);

        world.sleeps(Duration.ofSeconds(52));
        world.until("more traffic", () -> world.weight(AP) > 5_000);
    }
}
