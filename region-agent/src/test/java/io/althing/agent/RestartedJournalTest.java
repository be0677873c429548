package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V2;
import static io.althing.agent.World.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Event;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The registry knows an agent by its journal, and a rollback by its place there. */
class RestartedJournalTest extends UsersStory {
    private final Station first = world.station(AP);

    RestartedJournalTest(@TempDir Path directory) {
        super(directory);
    }

    @Test
    void the_doubt_of_an_agent_that_never_rolled_back_outlasts_its_restart() throws IOException {
        policy(steps("{setWeight: 25}, {pause: {duration: 35s}}"),
                "interval: 30s, minSampleSize: 100, maxDuration: 1h, alpha: {rollback: 0.000000000001}", ERRORS);
        Station standby = standby();
        users.perTick = 2;
        standby.users().perTick = 2;
        standby.users().failing = 0.1;
        rollsOutFor(40);
        assertThat(standby.status().analyses().getFirst().state().words()).contains("looks worse");
        assertThat(world.events(Event.StepPassed.class)).isEmpty();

        standby.restart();
        world.passes(20_000);
        assertThat(world.events(Event.StepPassed.class)).isEmpty();
    }

    @Test
    void a_leader_that_never_rolled_back_keeps_its_lease_over_a_restart() throws IOException {
        policy(QUARTER, BRISK, ERRORS);
        standby();
        int changes = world.events(Event.AgentsChanged.class).size();

        first.restart();
        world.passes(20_000);
        assertThat(world.events(Event.AgentsChanged.class)).hasSize(changes);
    }

    @Test
    void harm_is_reported_although_the_journal_has_lost_a_rollback_that_the_log_has() throws IOException {
        policy(QUARTER, BRISK, ERRORS, "partition: {onPartition: rollback, after: 10s}");
        RolloutId kept = rolledBackAlone(V2);
        byte[] onDisk = Files.readAllBytes(first.journalFile());
        RolloutId lost = rolledBackAlone(V2);
        Files.write(first.journalFile(), onDisk);
        first.restart();
        world.passes(1_000);

        users.failing = 1;
        RolloutId next = rolledBackAlone(V3);
        assertThat(world.events(Event.VersionQuarantined.class)).map(Event.VersionQuarantined::version).contains(V3);
        assertThat(world.events(Event.LocalRollbackReported.class)).map(Event.LocalRollbackReported::rollout)
                .containsExactly(kept, lost, next);
    }

    /** Its rollout ends before the link returns. */
    private RolloutId rolledBackAlone(VersionId version) {
        RolloutId id = world.rollout(version, AP);
        world.until("the canary runs", () -> world.weight(AP) > 0);
        first.link.now(FakeLink.Trouble.CUT);
        world.until("it is rolled back alone", () -> world.weight(AP) == 0);
        world.abort(id);
        first.link.now(FakeLink.Trouble.NONE);
        world.passes(10_000);
        return id;
    }
}
