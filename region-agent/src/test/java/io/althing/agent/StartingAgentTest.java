package io.althing.agent;

import static io.althing.agent.World.DIGITS;
import static io.althing.agent.World.EU;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.althing.agent.plan.Team;
import io.althing.agent.port.AgentStatus;
import io.althing.registry.rules.RegionView;
import io.althing.serving.route.FenceStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class StartingAgentTest {
    @Test
    void a_new_agents_gateway_expects_a_model_of_the_region_that_it_has_not_loaded(@TempDir Path directory) {
        try (World world = new World(directory)) {
            world.serving();
            world.away.add(World.V1);
            Station second = world.second(EU, new FakeRouter());
            world.passes(1_000);

            assertThat(second.router.actual(DIGITS).stable()).isEmpty();
            assertThat(second.router.expected).containsExactly(DIGITS);
        }
    }

    @Test
    void only_a_quorums_answer_tells_the_gateway_which_models_are_lost(@TempDir Path directory) {
        try (World world = new World(directory)) {
            world.serving();
            Station second = world.second(EU, new FakeRouter());
            second.link.now(FakeLink.Trouble.QUORUM_FAR);
            world.passes(1_000);
            assertThat(second.router.awaited).isEmpty();

            assertThat(world.station(EU).router.awaited).contains(Set.of(DIGITS));
        }
    }

    @Test
    void an_agent_names_a_served_model_that_the_registry_has_lost(@TempDir Path directory) {
        try (World world = new World(directory)) {
            RegionView restored = world.read(state -> RegionView.of(state, EU, 1));
            world.serving();

            assertThat(RouterReadings.astray(restored, world.station(EU).router.actual(DIGITS)))
                    .hasValueSatisfying(trouble -> assertThat(trouble).contains("digits v1", "no rollback reaches it"));
        }
    }

    @Test
    void an_agent_whose_node_does_not_answer_says_once_that_it_loads_no_model(@TempDir Path directory) {
        var lines = new ListAppender<ILoggingEvent>();
        var log = (Logger) LoggerFactory.getLogger(RegistrySession.class);
        lines.start();
        log.addAppender(lines);
        try (World world = new World(directory)) {
            world.station(EU).link.now(FakeLink.Trouble.DOWN);
            world.passes(10_000);
        } finally {
            log.detachAppender(lines);
        }
        assertThat(lines.list).map(ILoggingEvent::getFormattedMessage)
                .filteredOn(line -> line.startsWith("no model is loaded until")).hasSize(1);
    }

    /** An agent that starts with the region's present view on its disk, and hears no node. */
    private static Station withoutNode(World world, FakeRouter router, long index) {
        Station station = world.second(EU, router);
        station.link.kept = Optional.of(world.read(state -> RegionView.of(state, EU, index)));
        station.link.now(FakeLink.Trouble.CUT);
        return station;
    }

    @Test
    void without_any_node_an_agent_serves_the_kept_stable_version_and_no_canary(@TempDir Path directory) {
        try (World world = new World(directory).serving()) {
            world.rollout(World.V2, EU);
            world.until("the canary runs", () -> world.weight(EU) > 0);
            Station alone = withoutNode(world, new FakeRouter(), 1_000);

            world.passes(2_000);
            assertThat(alone.host.loaded).as("the nodes have their time").isEmpty();
            world.passes(2_000);
            assertThat(alone.router.actual(DIGITS).stable()).contains(World.V1);
            assertThat(alone.router.weight(DIGITS)).isZero();
        }
    }

    @Test
    void it_serves_what_it_served_last_if_the_kept_target_does_not_load(@TempDir Path directory) {
        try (World world = new World(directory).serving()) {
            var router = new FakeRouter();
            router.restartWith(new FenceStore.Fence(DIGITS, 1, Optional.of(World.V2)));
            world.away.add(World.V1);
            withoutNode(world, router, 1_000);

            world.until("it serves", () -> router.actual(DIGITS).stable().isPresent());
            assertThat(router.actual(DIGITS).stable()).contains(World.V2);
            assertThat(router.actual(DIGITS).index()).isEqualTo(1);
        }
    }

    @Test
    void any_nodes_view_replaces_the_kept_one(@TempDir Path directory) {
        try (World world = new World(directory).serving()) {
            Station alone = withoutNode(world, new FakeRouter(), Long.MAX_VALUE);
            world.passes(5_000);

            alone.link.now(FakeLink.Trouble.NONE);
            world.rollout(World.V2, EU);

            world.until("it follows the rollout", () -> alone.router.weight(DIGITS) > 0);
            assertThat(alone.router.actual(DIGITS).stable()).contains(World.V1);
        }
    }

    @Test
    void a_leader_that_restarts_during_a_partition_warns_once_and_leads_only_after_it(@TempDir Path directory)
            throws IOException {
        var lines = new ListAppender<ILoggingEvent>();
        var log = (Logger) LoggerFactory.getLogger("io.althing.agent");
        lines.start();
        try (World world = new World(directory)) {
            Station leader = world.station(EU).named();
            world.serving();
            leader.link.now(FakeLink.Trouble.CUT);
            leader.restart();
            log.addAppender(lines);
            world.passes(1_000);
            var shown = leader.agent.status().flatMap(AgentStatus::member).map(AgentStatus.Member::role);
            world.passes(20_000);

            assertThat(lines.list).map(ILoggingEvent::getFormattedMessage)
                    .filteredOn(line -> line.startsWith("no quorum") || line.contains("leads in term")).singleElement()
                    .asString().startsWith("no quorum");
            assertThat(shown).contains(Team.Role.NO_LEASE);

            leader.link.now(FakeLink.Trouble.NONE);
            world.passes(20_000);
            assertThat(lines.list).map(ILoggingEvent::getFormattedMessage)
                    .filteredOn(line -> line.contains("leads in term")).hasSize(1);
        } finally {
            log.detachAppender(lines);
        }
    }
}
