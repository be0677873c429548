package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Vote;
import io.althing.registry.command.Event;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a region's steps have proven stays proven while it monitors the version. */
class VoteWhileMonitoringTest extends UsersStory {
    VoteWhileMonitoringTest(@TempDir Path directory) {
        super(directory);
    }

    private Vote.Choice vote(boolean restart) {
        RolloutId id = world.rollout(V2, AP);
        world.until("it monitors", () -> world.part(id, AP).full());
        world.passes(3_000);
        if (restart) {
            world.station(AP).restart();
        }
        world.callVote(id);
        world.passes(500);
        return world.events(Event.VoteCast.class).getLast().vote().choice();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_region_votes_to_keep_however_few_users_the_holdback_has(int holdback) {
        policy(QUARTER, BRISK, ERRORS, "monitoring: {holdback: " + holdback + ", duration: 1h}");
        assertThat(vote(holdback == 0)).isEqualTo(Vote.Choice.KEEP);
    }

    @Test
    void a_region_that_compared_nothing_abstains() {
        policy("blueGreen: {keep: 1h}", BRISK, ERRORS);
        assertThat(vote(false)).isEqualTo(Vote.Choice.ABSTAIN);
    }

    @ParameterizedTest
    @CsvSource({"1, 0, ABSTAIN", "1, 2000, KEEP", "0.02, 0, KEEP"})
    void a_region_does_not_vote_to_keep_a_version_while_it_fails_many_users(double failing, long wellSince,
            Vote.Choice expected) {
        policy(QUARTER, BRISK, ERRORS, "monitoring: {duration: 1h}");
        RolloutId id = world.rollout(V2, AP);
        world.until("it monitors", () -> world.part(id, AP).full());
        users.failing = failing;
        world.passes(3_000);
        users.failing = 0;
        world.passes(wellSince);
        world.callVote(id);
        world.passes(500);
        assertThat(world.events(Event.VoteCast.class).getFirst().vote().choice()).isEqualTo(expected);
    }

    @Test
    void the_leader_does_not_vote_to_keep_a_version_while_it_fails_the_users_of_a_standby() throws IOException {
        policy(steps("{setWeight: 25}, {pause: {duration: 2s}}"), BRISK, ERRORS, "monitoring: {duration: 1h}");
        Users ofStandby = standby().users();
        RolloutId id = world.rollout(V2, AP);
        world.until("it monitors", () -> world.part(id, AP).full());
        ofStandby.failing = 1;
        world.passes(2_000);
        world.callVote(id);
        ofStandby.failing = 0;
        world.passes(2_500);
        assertThat(world.events(Event.VoteCast.class)).extracting(cast -> cast.vote().choice())
                .containsExactly(Vote.Choice.ABSTAIN, Vote.Choice.KEEP);
    }
}
