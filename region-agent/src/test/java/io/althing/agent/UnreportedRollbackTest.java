package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.region.RegionAgents;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A region has passed its last step when one of its agents rolls back during a vote and dies. The vote keeps the version. */
class UnreportedRollbackTest {
    private static final String PERSON = "strategy: {canary: {steps: [{setWeight: 25}, {pause: {}}, {setWeight: 100}]}}";
    private static final String MONITORED = """
            strategy: {canary: {steps: [{setWeight: 25}, {setWeight: 100}]}}
            monitoring: {holdback: 10, duration: 60s}""";

    private final World world;

    UnreportedRollbackTest(@TempDir Path dir) {
        world = new World(dir);
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void the_region_does_not_promote_before_that_agent_counts_as_silent() throws IOException {
        RolloutId id = kept(PERSON);
        world.promote(id);
        leaves(id);
    }

    @Test
    void the_agent_is_forgotten_only_once_the_region_has_left_the_rollout() throws IOException {
        RolloutId id = kept(PERSON);
        world.promote(id);
        var forget = new Command.ForgetAgent(World.AP, "b");
        assertThat(world.asks(World.ADMIN, Optional.empty(), forget)).isFalse();
        leaves(id);
        assertThat(world.asks(World.ADMIN, Optional.empty(), forget)).isTrue();
    }

    @Test
    void the_agent_is_replaced_only_once_the_region_has_left_the_rollout() throws IOException {
        RolloutId id = kept(PERSON);
        world.promote(id);
        world.station(World.AP).link.now(FakeLink.Trouble.DISTANCE);
        world.another(World.AP, "c", new FakeRouter()).named("b").link.now(FakeLink.Trouble.DISTANCE);
        leaves(id);
        assertThat(world.read(state -> state.get(Table.AGENTS, World.AP.value())).orElseThrow().members()).hasSize(2)
                .noneMatch(RegionAgents.Member::silent);
    }

    @Test
    void the_next_rollout_does_not_end_the_monitoring() throws IOException {
        RolloutId id = kept(MONITORED);
        assertThat(world.asks(World.ADMIN, Optional.empty(), new Command.RequestRollout(
                new RolloutId("01J" + "9".repeat(23)), World.DIGITS, World.V3, List.of(), ""))).isFalse();
        leaves(id);
    }

    private RolloutId kept(String strategy) throws IOException {
        world.under(strategy).serving().proposeGlobal(text -> text.replace("[ap-south, us-east]\n    - [eu-west]",
                "[ap-south, us-east, eu-west]") + "    untrustedRegions: 1\n");
        world.until("policy set 2", () -> world.actual() == 2);
        world.station(World.AP).named();
        world.passes(1_000);
        Station b = world.second(World.AP, new FakeRouter()).named();
        RolloutId id = world.rollout(World.V2);
        world.until("the step is passed", () -> strategy.equals(PERSON)
                ? world.part(id, World.AP).promotable()
                : world.state(id) == Rollout.State.MONITORING);

        world.station(World.EU).down = true;
        world.station(World.US).down = true;
        world.callVote(id);
        b.traffic.failing.add(World.V2);
        world.until("b rolls back", () -> b.router.weight(World.DIGITS) == 0);
        world.passes(2_000);
        b.down = true;
        world.station(World.EU).down = false;
        world.station(World.US).down = false;
        world.passes(4_000);
        return id;
    }

    private void leaves(RolloutId id) {
        world.passes(20_000);
        assertThat(world.station(World.AP).router.history())
                .noneMatch(actual -> actual.stable().equals(Optional.of(World.V2)));
        assertThat(world.part(id, World.AP).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
        assertThat(world.state(id)).isEqualTo(Rollout.State.PAUSED);
    }
}
