package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Command;
import io.althing.registry.FeatureLevel;
import io.althing.registry.RegionRollout;
import io.althing.registry.RolloutId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent rolls back during a vote, so only its roll call tells of that, and then leaves the list of agents, as it can below level 19. */
class GoneAgentTest {
    private final World world;
    private final Station a;
    private final RolloutId id;

    GoneAgentTest(@TempDir Path dir) throws IOException {
        world = new World(dir, FeatureLevel.AGENT_ROLLBACK - 1);
        world.serving().proposeGlobal(text -> text + "    untrustedRegions: 1\n");
        world.until("policy set 2", () -> world.actual() == 2);
        a = world.station(World.AP).named();
        id = world.rollout(World.V2);
        world.until("the canary runs", () -> world.weight(World.AP) > 0);
        world.station(World.EU).down = true;
        world.station(World.US).down = true;
        world.callVote(id);
        a.traffic.failing.add(World.V2);
        world.until("a rolls back", () -> world.weight(World.AP) == 0);
        world.passes(1_000);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void leavesTheRollout(Station next) {
        world.passes(15_000);
        assertThat(next.router.history()).isNotEmpty().allMatch(actual -> actual.canary().isEmpty());
        assertThat(world.part(id, World.AP).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
        assertThat(world.rollout(id).why()).contains("agent a rolled the canary back");
    }

    @Test
    void its_rollback_holds_when_it_is_replaced_under_its_name() throws IOException {
        a.down = true;
        leavesTheRollout(world.second(World.AP, new FakeRouter()).named("a"));
    }

    @Test
    void its_rollback_holds_when_it_is_forgotten() throws IOException {
        Station b = world.second(World.AP, new FakeRouter()).named();
        world.passes(3_000);
        assertThat(world.part(id, World.AP).phase()).isEqualTo(RegionRollout.Phase.CANARY);
        a.down = true;
        assertThat(world.asks(World.ADMIN, Optional.empty(), new Command.ForgetAgent(World.AP, "a"))).isTrue();
        leavesTheRollout(b);
    }

    @Test
    void its_rollback_holds_when_only_a_standby_remembers_it() throws IOException {
        Station b = world.second(World.AP, new FakeRouter()).named();
        world.passes(1_000);
        Station c = world.another(World.AP, "c", new FakeRouter()).named();
        world.passes(2_000);
        a.down = true;
        assertThat(world.asks(World.ADMIN, Optional.empty(), new Command.ForgetAgent(World.AP, "a"))).isTrue();
        b.restart();
        leavesTheRollout(c);
    }
}
