package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.Vote;
import io.althing.registry.command.Event;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What held a version up before a restart does so until a check shows that it is over. */
class RestartedHindranceTest extends UsersStory {
    private static final String SHORT = steps("{setWeight: 25}, {pause: {duration: 2s}}");

    RestartedHindranceTest(@TempDir Path directory) {
        super(directory);
    }

    private void passesOnlyOnceTheOverloadEnds(Station agent) {
        agent.users().turnedAway = 0.5;
        rollsOutFor(4);
        agent.restart();
        world.passes(2_000);
        assertThat(world.weight(AP)).isEqualTo(2_500);

        agent.users().turnedAway = 0;
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @Test
    void an_overloaded_standby_holds_the_leader_up() throws IOException {
        policy(SHORT, BRISK, ERRORS);
        passesOnlyOnceTheOverloadEnds(standby());
    }

    @Test
    void an_overloaded_canary_passes_no_step_that_needs_no_users() {
        policy(SHORT, "interval: 1s, minSampleSize: 0, maxDuration: 20s", ERRORS);
        passesOnlyOnceTheOverloadEnds(world.station(AP));
    }

    @Test
    void a_region_does_not_vote_to_keep_a_version_that_failed_its_last_new_users() {
        policy(SHORT, BRISK, ERRORS, "monitoring: {duration: 1h}");
        RolloutId id = world.rollout(V2, AP);
        world.until("it monitors", () -> world.part(id, AP).full());
        users.failing = 1;
        world.passes(2_000);
        users.perTick = 0;
        world.station(AP).restart();
        world.callVote(id);
        world.passes(1_500);
        assertThat(world.events(Event.VoteCast.class)).extracting(cast -> cast.vote().choice())
                .containsExactly(Vote.Choice.ABSTAIN);
    }

    @Test
    void a_region_does_not_vote_to_keep_a_version_by_a_step_that_has_only_labels_of_the_step_before() {
        policy(steps("{setWeight: 25}, {pause: {duration: 10s}}, {setWeight: 50}, {pause: {duration: 10s}}"), BRISK,
                ERRORS + "," + ACCURACY);
        RolloutId id = world.rollout(V2, AP);
        world.until("the second step", () -> world.weight(AP) == 5_000);
        users.perTick = 1;
        world.passes(5_500);
        world.station(AP).restart();
        world.callVote(id);
        world.passes(1_500);

        assertThat(world.events(Event.VoteCast.class)).extracting(cast -> cast.vote().choice())
                .containsExactly(Vote.Choice.ABSTAIN);
    }

    @Test
    void labels_whose_example_is_cut_within_a_character_hold_a_step_up_and_call_a_person() {
        policy(SHORT, BRISK.replace("20s", "8s"), ERRORS + "," + ACCURACY);
        users.labelsOfAnotherKind = true;
        users.otherLabel = "a" + "🐈".repeat(100);
        RolloutId id = rollsOutFor(6);
        world.station(AP).restart();
        world.passes(500);
        assertThat(world.station(AP).status().analyses().getFirst().state().words()).contains("another kind");

        world.passes(6_500);
        assertThat(world.state(id)).isEqualTo(Rollout.State.PAUSED);
    }
}
