package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.US;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** People erase an agent's data once its status says that nothing waits. Here the registry refuses the region's key for a while. */
class WaitingReportTest {
    private final World world;
    private final Station station;
    private final List<String> own;
    private final RolloutId rollout;

    WaitingReportTest(@TempDir Path directory) {
        world = new World(directory).serving();
        station = world.station(AP);
        own = keys(AP);
        rollout = world.rollout(V3, AP);
        world.until("the canary runs", () -> world.weight(AP) > 0);
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void harm_in_a_rollout_that_has_ended_waits_until_the_log_has_it() {
        station.link.now(FakeLink.Trouble.CUT);
        world.until("it is rolled back", () -> world.serves(AP, V1));
        world.abort(rollout);
        world.keys(AP, keys(US));

        station.link.now(FakeLink.Trouble.NONE);

        waitsUntilReported();
    }

    @Test
    void harm_that_only_the_lost_cluster_heard_of_waits_again_after_a_restore() {
        station.link.backUp();
        world.until("it is rolled back", () -> world.serves(AP, V1));
        world.passes(10_000);
        world.abort(rollout);
        world.keys(AP, keys(US));

        station.link.restore();

        waitsUntilReported();
    }

    private void waitsUntilReported() {
        world.passes(10_000);
        assertThat(world.events(Event.VersionQuarantined.class)).isEmpty();
        assertThat(station.status().link().up()).isTrue();
        assertThat(station.status().journal().waiting()).isEqualTo(1);
        assertThat(station.status().journal().oldestWaitingMillis()).isPositive();

        world.keys(AP, own);

        world.until("nothing waits", () -> station.status().journal().waiting() == 0);
        assertThat(world.events(Event.LocalRollbackReported.class)).hasSize(1);
        assertThat(world.events(Event.VersionQuarantined.class)).hasSize(1);
    }

    private List<String> keys(Region region) {
        return world.read(state -> state.get(Table.REGIONS, region.value())).orElseThrow().publicKeys();
    }
}
