package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.EU;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.RegisteredFiles;
import io.althing.registry.command.Event;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent outlives its nodes, and meets a registry that lacks what it was told after the backup. */
class RestoredRegistryTest {
    private final World world;
    private final FakeLink link;

    RestoredRegistryTest(@TempDir Path directory) {
        world = new World(directory).serving();
        link = world.station(EU).link;
        link.backUp();
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void it_reports_a_rollback_again_that_it_made_after_the_backup() {
        RolloutId rollout = world.rollout(World.V3, EU);
        world.until("the canary runs", () -> world.weight(EU) > 0);
        world.until("it is rolled back", () -> world.weight(EU) == 0);
        world.passes(10_000);
        world.abort(rollout);
        assertThat(world.events(Event.LocalRollbackReported.class)).isEmpty();

        link.restore();

        world.until("the version is quarantined", () -> !world.events(Event.VersionQuarantined.class).isEmpty());
        assertThat(world.events(Event.LocalRollbackReported.class)).hasSize(1);
    }

    @Test
    void it_unloads_a_model_that_the_backup_lacks(@TempDir Path elsewhere) {
        try (World backup = new World(elsewhere)) {
            link.restore(backup.store());
        }

        world.until("nothing is loaded", () -> world.station(EU).host.loaded.isEmpty());
        assertThat(world.station(EU).router.actual(World.DIGITS).stable()).isEmpty();
    }

    @Test
    void it_loads_a_version_again_whose_name_stands_for_other_files() {
        Station eu = world.station(EU);
        RegisteredFiles registered = eu.host.files.put(World.V1,
                new RegisteredFiles(World.DIGITS, World.V1, Sha256.of("files of the lost cluster")));

        link.restore();

        world.until("the registered files are loaded",
                () -> eu.host.files(World.DIGITS, World.V1).equals(Optional.ofNullable(registered)));
        world.until("they are served", () -> world.serves(EU, World.V1));
        assertThat(eu.router.history().reversed().get(1).stable()).isEmpty();
    }

    @Test
    void it_proposes_a_policy_that_was_edited_after_the_backup() {
        world.writePolicy(EU, "eu-west", text -> text.replace("minSampleSize: 100", "minSampleSize: 200"));
        world.passes(10_000);
        assertThat(world.actual()).isEqualTo(1);

        link.restore();

        world.until("the edited policy is active", () -> world.actual() == 2);
    }

    @Test
    void it_votes_on_a_candidate_with_the_number_of_a_lost_one() {
        world.writePolicy(AP, "ap-south", text -> text.replace("minSampleSize: ", "minSampleSize: 1"));
        world.passes(10_000);
        assertThat(world.events(Event.CandidateAssembled.class)).hasSize(2);
        assertThat(world.actual()).isEqualTo(1);

        link.restore();

        world.until("the candidate is active", () -> world.actual() == 2);
    }
}
