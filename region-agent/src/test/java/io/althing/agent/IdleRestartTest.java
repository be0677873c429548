package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prometheus counts nothing after a restart in a region without users, and nothing is amiss. */
class IdleRestartTest extends UsersStory {
    private final ScrapedGateways prometheus = new ScrapedGateways();

    IdleRestartTest(@TempDir Path directory) {
        super(directory);
        policy(steps("{setWeight: 25}, {pause: {}}, {setWeight: 50}"),
                "interval: 1s, minSampleSize: 100, maxDuration: 8s, onInconclusive: rollback", ERRORS);
    }

    @AfterEach
    void stop() {
        prometheus.close();
    }

    private RolloutId restartsInAnEmptyStep(Station agent) {
        agent.users().prometheus = Optional.of(prometheus);
        agent.restart();
        RolloutId id = rollsOutFor(5);
        users.perTick = 0;
        agent.users().perTick = 0;
        world.passes(2_000);
        world.promote(id);
        world.passes(2_000);
        agent.restart();
        world.passes(10_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.RUNNING);
        return id;
    }

    @Test
    void the_region_goes_on_waiting_for_users() {
        restartsInAnEmptyStep(world.station(AP));
        assertThat(world.weight(AP)).isEqualTo(5_000);
    }

    @Test
    void users_whom_prometheus_does_not_count_end_the_wait() {
        RolloutId id = restartsInAnEmptyStep(world.station(AP));
        prometheus.down = true;
        users.perTick = 40;
        world.passes(3_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.RUNNING);
        world.passes(6_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.ROLLED_BACK);
    }

    @Test
    void a_standby_that_stays_without_users_does_not_hold_the_leader_for_ever() throws IOException {
        RolloutId id = restartsInAnEmptyStep(standby());
        users.perTick = 400;
        world.passes(3_000);
        assertThat(world.serves(AP, V2)).as(world.rollout(id).why()).isTrue();
    }
}
