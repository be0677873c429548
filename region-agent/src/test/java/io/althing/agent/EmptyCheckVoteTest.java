package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.EU;
import static io.althing.agent.World.US;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Vote;
import io.althing.registry.command.Event;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A region has voted for rollback by the opener's counts, and takes its first check while the vote is open. */
class EmptyCheckVoteTest extends UsersStory {
    EmptyCheckVoteTest(@TempDir Path directory) {
        super(directory);
    }

    /** A third region, whose agent is down, keeps the vote open. */
    private void votesBeforeItsFirstCheck() {
        policy(steps("{setWeight: 25}, {pause: {duration: 1h}}"), "interval: 2s, minSampleSize: 100, maxDuration: 2h",
                ERRORS);
        world.proposeGlobal(text -> text.replace("deadline: 30s", "deadline: 5s\n    abortScope: region"));
        world.until("it is active", () -> world.actual() == 2);
        users.perTick = 0;
        world.station(US).traffic.failing.add(V2);
        world.station(EU).down = true;
        world.station(AP).down = true;
        world.rollout(V2, AP, US, EU);
        world.passes(1_000);
        world.station(AP).down = false;
        world.until("it votes", () -> !votes().isEmpty());
    }

    private List<Vote.Choice> votes() {
        return world.events(Event.VoteCast.class).stream().map(Event.VoteCast::vote)
                .filter(vote -> vote.region().equals(AP)).map(Vote::choice).toList();
    }

    @Test
    void a_check_that_counted_nobody_leaves_the_vote_for_rollback() {
        votesBeforeItsFirstCheck();
        world.passes(6_000);
        assertThat(votes()).containsExactly(Vote.Choice.ROLLBACK);
        assertThat(world.serves(AP, V1)).isTrue();
    }

    @Test
    void a_check_of_its_own_users_replaces_it() {
        votesBeforeItsFirstCheck();
        users.perTick = 40;
        world.passes(3_000);
        assertThat(votes()).startsWith(Vote.Choice.ROLLBACK).endsWith(Vote.Choice.KEEP);
    }
}
