package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.US;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.link.RegistryAnswer;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegionRollout;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** For a while the registry refuses what an agent says, as when the region's key is not the one that the agent has. */
class RefusedOnceTest {
    @Test
    void harm_that_was_refused_for_a_wrong_key_is_shown_as_trouble_and_told_again_until_the_key_fits(
            @TempDir Path directory) {
        harmUnderAWrongKey(directory, false);
    }

    @Test
    void a_restart_of_the_agent_meanwhile_changes_nothing(@TempDir Path directory) {
        harmUnderAWrongKey(directory, true);
    }

    @Test
    void a_policy_file_that_the_registry_refused_is_at_fault_whenever_it_lies_there(@TempDir Path directory) {
        try (World world = new World(directory)) {
            world.serving();
            Station station = world.station(AP);
            station.link.toProposals = Optional.of(new RegistryAnswer.Rejected<>("invalid-field", "too large"));
            for (int time = 0; time < 2; time++) {
                world.writePolicy(AP, AP.value(), text -> text + "# more\n");
                world.until("the refusal is shown", () -> !station.status().policyFaults().isEmpty());
                assertThat(station.status().policyFaults()).singleElement().asString()
                        .endsWith(": the registry refused (invalid-field): too large");
                world.writePolicy(AP, AP.value());
                world.until("the former file is back", () -> station.status().policyFaults().isEmpty());
            }
        }
    }

    private static void harmUnderAWrongKey(Path directory, boolean restarts) {
        try (World world = new World(directory)) {
            world.serving();
            RolloutId id = world.rollout(V3, AP);
            world.until("a canary", () -> world.weight(AP) == 1_000);
            world.passes(500);
            RegionRecord good = world.read(s -> s.get(Table.REGIONS, AP.value())).orElseThrow();
            world.keys(AP, world.read(s -> s.get(Table.REGIONS, US.value())).orElseThrow().publicKeys());
            world.until("ap-south goes back", () -> world.serves(AP, V1));
            world.passes(5_000);
            assertThat(world.station(AP).status().troubles()).anySatisfy(trouble -> assertThat(trouble)
                    .contains("not signed with the key registered for region ap-south"));
            if (restarts) {
                world.station(AP).restart();
            }

            world.keys(AP, good.publicKeys());
            world.passes(15_000);
            assertThat(world.events(Event.RollbackVoteOpened.class)).hasSize(1);
            assertThat(world.part(id, AP).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
            assertThat(world.station(AP).status().journal().waiting()).isZero();
            assertThat(world.station(AP).status().troubles()).isEmpty();
        }
    }
}
