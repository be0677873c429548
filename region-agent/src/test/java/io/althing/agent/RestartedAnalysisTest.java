package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.EU;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Vote;
import io.althing.registry.command.Event;
import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent's restart changes neither its vote nor the time that its analysis has. */
class RestartedAnalysisTest extends UsersStory {
    RestartedAnalysisTest(@TempDir Path directory) {
        super(directory);
    }

    @Test
    void a_region_that_promoted_still_votes_by_its_own_checks() {
        policy(QUARTER, BRISK, ERRORS);
        world.proposeGlobal(file -> file.replace("quorum: majority", "quorum: majority\n    veto: [ap-south]"));
        world.until("the veto holds", () -> world.actual() == 2);
        world.rollout(V2);
        world.until("the last wave", () -> world.weight(EU) > 0);
        world.station(AP).restart();
        world.station(EU).traffic.failing.add(V2);
        world.passes(6_000);
        assertThat(world.events(Event.VoteCast.class)).map(Event.VoteCast::vote)
                .filteredOn(vote -> vote.region().equals(AP)).extracting(Vote::choice)
                .containsExactly(Vote.Choice.KEEP);
    }

    @Test
    void an_agent_that_was_away_during_a_pause_has_its_time_left() {
        policy(steps("{setWeight: 1}"), BRISK + ", onInconclusive: promote", ERRORS);
        RolloutId id = rollsOutFor(4);
        world.pause(id);
        world.station(AP).down = true;
        world.passes(25_000);
        world.station(AP).down = false;
        world.station(AP).restart();
        world.resume(id);
        world.passes(4_000);
        assertThat(world.weight(AP)).isEqualTo(100);
    }

    @Test
    void a_pause_that_outlasts_the_label_window_still_has_labels_judged() {
        policy(QUARTER, BRISK, ERRORS + ", {name: accuracy, kind: rate, bad: decrease, labelWindow: 7s}");
        world.rollout(World.V3, AP);
        world.passes(6_000);
        world.station(AP).restart();
        world.passes(12_000);
        assertThat(world.serves(AP, World.V1)).isTrue();
    }

    @Test
    void a_pause_goes_on_where_it_was() {
        policy(QUARTER, BRISK, ERRORS);
        rollsOutFor(4);
        world.station(AP).restart();
        world.passes(4_000);
        world.station(AP).restart();
        world.passes(5_000);
        assertThat(world.serves(AP, V2)).isTrue();
    }

    @Test
    void labels_awaited_at_a_restart_prove_a_margin_in_time() {
        policy(steps("{setWeight: 25}"), BRISK + ", onInconclusive: rollback",
                ERRORS + "," + ACCURACY.replace("3s", "11s"));
        rollsOutFor(10);
        world.station(AP).restart();
        world.passes(20_000);
        assertThat(world.serves(AP, V2)).isTrue();
    }

    @Test
    void awaited_labels_count_after_a_second_restart_too() {
        policy(QUARTER, BRISK.replace("20s", "60s"), ERRORS + "," + ACCURACY.replace("3s", "15s"));
        users.regulars = 600;
        world.rollout(World.V3, AP);
        world.passes(12_000);
        users.perTick = 0;
        for (int restarts = 0; restarts < 2; restarts++) {
            world.station(AP).restart();
            world.passes(7_000);
        }
        users.perTick = 40;
        world.passes(25_000);
        assertThat(world.serves(AP, World.V1)).isTrue();
    }
}
