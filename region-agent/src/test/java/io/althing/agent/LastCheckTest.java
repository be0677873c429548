package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V2;
import static io.althing.agent.World.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Event;
import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A region whose analysis fails rolls back, also by the check that it takes just before everybody would get the version. */
class LastCheckTest extends UsersStory {
    LastCheckTest(@TempDir Path directory) {
        super(directory);
    }

    private void harmIsFoundWithin(int seconds) {
        users.failing = 0.5;
        world.passes(seconds * 1_000L);
        assertThat(world.station(AP).router.history()).noneMatch(actual -> actual.stable().equals(Optional.of(V2)));
        assertThat(world.events(Event.VersionQuarantined.class)).isNotEmpty();
    }

    private void monitoredFor(String duration) {
        policy(steps("{setWeight: 25}"), "interval: 5s", ERRORS,
                "monitoring: {holdback: 20, duration: " + duration + "}");
        world.rollout(V2, AP);
        world.until("monitored", () -> world.weight(AP) == 8_000);
        world.passes(5_500);
    }

    @Test
    void harm_just_before_the_promotion_is_rolled_back() {
        policy(steps("{setWeight: 25}, {pause: {duration: 19s}}"), "interval: 5s", ERRORS);
        rollsOutFor(16);
        harmIsFoundWithin(8);
    }

    @Test
    void prometheus_is_still_asked_while_the_router_takes_no_new_weight() {
        try (var server = new ScrapedGateways()) {
            users.prometheus = Optional.of(server);
            world.station(AP).restart();
            policy(steps("{setWeight: 25}, {pause: {duration: 3s}}"), BRISK, ERRORS);
            RolloutId id = rollsOutFor(2);
            world.station(AP).router.breaks(true);
            world.until("the last step is ordered", () -> world.part(id, AP).step() > 0);
            world.passes(500);
            long before = world.station(AP).status().analyses().getFirst().state().stepCanary();

            world.passes(2_000);
            assertThat(world.station(AP).status().analyses().getFirst().state().stepCanary()).isGreaterThan(before);
        }
    }

    @Test
    void harm_just_before_the_monitoring_ends_is_rolled_back() {
        monitoredFor("9s");
        harmIsFoundWithin(8);
    }

    @Test
    void harm_just_before_the_next_rollout_ends_the_monitoring_is_rolled_back() {
        monitoredFor("1h");
        users.failing = 0.5;
        world.passes(3_000);
        world.rollout(V3, AP);
        harmIsFoundWithin(2);
    }
}
