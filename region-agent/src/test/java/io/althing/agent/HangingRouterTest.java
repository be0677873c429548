package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.DIGITS;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A named agent's router gives no answer about the model alpha, and works for digits. */
class HangingRouterTest {
    private static final ModelName ALPHA = new ModelName("alpha");

    private final World world;

    HangingRouterTest(@TempDir Path directory) throws IOException {
        world = new World(directory);
        world.under("strategy: {allAtOnce: {}}").serving();
        world.station(AP).named();
        world.register(ALPHA);
        RolloutId id = world.rollout(V2, AP);
        world.until("v2 is live", () -> world.state(id) == Rollout.State.SUCCEEDED);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void rollsBackWhile(Runnable hanging) {
        world.station(AP).router.hangs(Set.of(ALPHA), hanging);
        world.rollout(ALPHA, V1, AP);
        world.passes(300);
        assertThat(world.asks(World.ADMIN, Optional.empty(),
                new Command.RollbackModel(DIGITS, Optional.of(V2), Optional.empty(), List.of(), "harm"))).isTrue();
    }

    @Test
    void a_rollback_is_carried_out_however_long_the_agent_waits_for_other_models() {
        rollsBackWhile(() -> world.sleeps(Duration.ofSeconds(11)));
        world.passes(100);
        assertThat(world.serves(AP, V1)).isTrue();
    }

    @Test
    void a_rollback_comes_before_the_next_try_for_the_model_that_hangs() {
        var rolledBack = new ArrayList<Boolean>();
        rollsBackWhile(() -> rolledBack.add(world.serves(AP, V1)));
        rolledBack.clear();
        world.passes(100);
        assertThat(rolledBack).endsWith(true);
    }
}
