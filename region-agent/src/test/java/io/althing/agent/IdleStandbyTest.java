package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V1;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.command.Command;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent without users does not know whether its region had any. */
class IdleStandbyTest extends UsersStory {
    IdleStandbyTest(@TempDir Path directory) {
        super(directory);
    }

    @Test
    void it_reports_no_recovery_of_users_who_stay_away_from_the_leader() throws IOException {
        policy(QUARTER, BRISK, ERRORS);
        standby().users().perTick = 0;
        RolloutId id = rollsOutFor(5);
        users.failing = 0.5;
        world.until("back", () -> world.serves(AP, V1));
        users.perTick = 0;
        world.passes(15_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.ROLLED_BACK);
    }

    @Test
    void nor_of_those_of_a_leader_that_fell_silent_during_the_canary() throws IOException {
        policy(QUARTER, BRISK, ERRORS);
        standby().users().perTick = 0;
        RolloutId id = rollsOutFor(5);
        world.station(AP).down = true;
        world.passes(20_000);
        world.asks(World.ADMIN, Optional.empty(),
                new Command.RollbackModel(World.DIGITS, Optional.of(World.V2), Optional.empty(), List.of(), "harm"));
        world.passes(30_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.ROLLED_BACK);
    }

    private RolloutId rolledBackWithoutUsers() throws IOException {
        policy(QUARTER, BRISK, ERRORS);
        standby().users().perTick = 0;
        users.perTick = 0;
        RolloutId id = rollsOutFor(5);
        world.asks(World.ADMIN, Optional.empty(),
                new Command.RollbackModel(World.DIGITS, Optional.of(World.V2), Optional.empty(), List.of(), "harm"));
        return id;
    }

    @Test
    void a_region_whose_agents_all_had_no_users_recovers() throws IOException {
        RolloutId id = rolledBackWithoutUsers();
        world.passes(15_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.RECOVERED);
    }

    @Test
    void a_region_without_users_recovers_although_its_leader_stops() throws IOException {
        RolloutId id = rolledBackWithoutUsers();
        world.passes(2_000);
        world.station(AP).down = true;
        world.passes(30_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.RECOVERED);
    }
}
