package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.DIGITS;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.Segment;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegionSegmentsTest {
    private static final ModelName PRO = Segment.modelOf(DIGITS, "pro");

    private static Station withSegment(World world) {
        world.under("strategy: {allAtOnce: {}}\nmonitoring: {holdback: 20, duration: 10m}").serving();
        world.register(PRO);
        world.does(World.ADMIN, new CatalogCommand.CreateSegment(DIGITS, "pro", "plan", List.of("pro")));
        RolloutId first = world.rollout(PRO, V3, AP);
        world.until("the segment is served", () -> world.state(first) == Rollout.State.SUCCEEDED);
        return world.station(AP);
    }

    @Test
    void an_agent_that_restarts_without_a_quorum_routes_segments_and_says_if_its_router_cannot(
            @TempDir Path directory) {
        try (World world = new World(directory)) {
            Station station = withSegment(world);
            station.link.now(FakeLink.Trouble.CUT);
            station.router.segments = List.of();
            station.restart();
            world.passes(2_000);
            assertThat(station.router.segments).extracting(Segment::servedBy).containsExactly(PRO);
            assertThat(station.status().troubles())
                    .anyMatch(trouble -> trouble.contains("digits.pro no users: your own router"));
        }
    }

    @Test
    void files_that_fail_in_a_partitioned_region_leave_its_segment_at_once(@TempDir Path directory) {
        try (World world = new World(directory)) {
            Station station = withSegment(world);
            RolloutId failing = world.rollout(V3, AP);
            world.until("monitoring", () -> world.state(failing) == Rollout.State.MONITORING);
            station.link.now(FakeLink.Trouble.CUT);
            assertThat(station.router.segments).hasSize(1);
            world.until("ap-south rolls back by itself", () -> world.serves(AP, V1));
            assertThat(station.router.segments).isEmpty();
            station.link.now(FakeLink.Trouble.NONE);
            world.until("the registry rolls the segment back", () -> station.router.actual(PRO).stable().isEmpty());
        }
    }
}
