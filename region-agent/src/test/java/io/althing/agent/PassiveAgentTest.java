package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All users come to the standby. Prometheus gives the leader their requests, but not their labels. */
class PassiveAgentTest extends UsersStory {
    private final ScrapedGateways prometheus = new ScrapedGateways();
    private final Station active;

    PassiveAgentTest(@TempDir Path directory) throws IOException {
        super(directory);
        policy(QUARTER, BRISK + ", onInconclusive: rollback", ERRORS + ", " + ACCURACY);
        active = standby();
        users.perTick = 0;
        for (Station agent : List.of(world.station(AP), active)) {
            agent.users().prometheus = Optional.of(prometheus);
            agent.restart();
        }
    }

    @AfterEach
    void stop() {
        prometheus.close();
    }

    @Test
    void the_leader_hands_over_to_the_agent_that_can_prove_the_version() {
        RolloutId id = rollsOutFor(25);
        assertThat(world.state(id)).as(world.rollout(id).why()).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void it_reports_no_recovery_of_users_whose_answers_are_still_wrong() {
        RolloutId id = rollsOutFor(6);
        active.accuracy.put(V1, 0.5);
        active.accuracy.put(V2, 0.5);
        world.asks(World.ADMIN, Optional.empty(),
                new Command.RollbackModel(World.DIGITS, Optional.of(V2), Optional.empty(), List.of(), "harm"));
        world.passes(10_000);
        assertThat(world.state(id)).as("%s", world.events(Event.RegionRecovery.class))
                .isEqualTo(Rollout.State.ESCALATED);
    }
}
