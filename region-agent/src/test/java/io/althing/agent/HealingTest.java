package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Event;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HealingTest {
    @Test
    void rollbacks_made_alone_enter_the_log_once_and_in_order_though_the_link_breaks_again_while_it_heals(
            @TempDir Path directory) {
        try (World world = new World(directory).serving()) {
            Station ap = world.station(World.AP);
            var rollouts = new ArrayList<RolloutId>();
            for (VersionId version : List.of(World.V2, World.V3)) {
                RolloutId id = world.rollout(version, World.AP);
                rollouts.add(id);
                world.until("the canary runs", () -> world.weight(World.AP) > 0);
                ap.link.now(FakeLink.Trouble.CUT);
                world.until("it is rolled back alone", () -> world.weight(World.AP) == 0);
                world.abort(id);
                ap.link.now(FakeLink.Trouble.ANSWERS_LOST);
                world.until("the log has it",
                        () -> world.events(Event.LocalRollbackReported.class).size() >= rollouts.size());
                ap.link.now(FakeLink.Trouble.CUT);
                ap.restart();
                world.passes(2_000);
                ap.link.now(FakeLink.Trouble.NONE);
                world.passes(10_000);
            }
            assertThat(world.events(Event.LocalRollbackReported.class)).map(Event.LocalRollbackReported::rollout)
                    .isEqualTo(rollouts);
            assertThat(world.events(Event.VersionQuarantined.class)).map(Event.VersionQuarantined::version)
                    .containsExactly(World.V3);
        }
    }

    @Test
    void the_report_of_a_failed_analysis_lets_the_other_regions_roll_back_first_but_waits_for_no_silent_one(
            @TempDir Path directory) {
        try (World world = new World(directory).serving()) {
            world.station(World.US).accuracy.put(World.V3, 0.9);
            RolloutId id = world.rollout(World.V3);
            world.until("both serve the canary", () -> world.weight(World.AP) > 0 && world.weight(World.US) > 0);
            world.station(World.US).link.now(FakeLink.Trouble.CUT);
            world.until("a vote opens", () -> world.rollout(id).rollbackVote().isPresent());
            world.passes(500);
            assertThat(world.events(Event.LocalRollbackReported.class)).isEmpty();

            world.passes(1_000);
            assertThat(world.events(Event.LocalRollbackReported.class)).map(Event.LocalRollbackReported::region)
                    .containsExactly(World.AP);
        }
    }
}
