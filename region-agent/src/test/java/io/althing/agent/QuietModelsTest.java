package io.althing.agent;

import static io.althing.agent.World.ADMIN;
import static io.althing.agent.World.DIGITS;
import static io.althing.agent.World.EU;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.serving.route.RouterCapabilities;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A model whose rollout is over costs its agent nothing, and is not forgotten. */
class QuietModelsTest {
    private static final ModelName OTHER = new ModelName("other");

    private final World world;
    private final Station eu;

    QuietModelsTest(@TempDir Path directory) {
        world = new World(directory).under("strategy: {allAtOnce: {}}");
        eu = world.station(EU);
        eu.router.capabilities = new RouterCapabilities("gateway", 1, RouterCapabilities.Stickiness.BY_UNIT,
                RouterCapabilities.Observation.BUILT_IN);
        world.serving().register(OTHER);
        succeeds(world.rollout(V2));
        eu.router.planned.clear();
    }

    private void succeeds(RolloutId rollout) {
        world.until("the rollout has succeeded", () -> world.state(rollout) == Rollout.State.SUCCEEDED);
        world.passes(3_000);
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void it_is_not_planned_for_while_another_rolls_out_and_is_rolled_back_at_once() {
        succeeds(world.rollout(OTHER, V1));
        assertThat(eu.router.planned).containsExactly(OTHER);
        assertThat(eu.router.expected).containsExactlyInAnyOrder(DIGITS, OTHER);
        assertThat(eu.status().serving()).hasSize(2);

        world.does(ADMIN, new Command.RollbackModel(DIGITS, Optional.of(V2), Optional.empty(), List.of(), "harm"));
        eu.tick();

        assertThat(world.serves(EU, V1)).isTrue();
    }

    @Test
    void an_agent_at_rest_notices_within_two_seconds_that_the_quorum_is_lost() {
        world.passes(20_000);
        assertThat(eu.router.planned).isEmpty();

        eu.link.now(FakeLink.Trouble.CUT);
        world.passes(2_100);

        assertThat(eu.status().link().up()).isFalse();
    }
}
