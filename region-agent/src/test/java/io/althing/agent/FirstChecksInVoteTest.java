package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.EU;
import static io.althing.agent.World.US;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Vote;
import io.althing.registry.command.Event;
import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A region with a veto has abstained for lack of checks, and takes its first while the vote is open. */
class FirstChecksInVoteTest extends UsersStory {
    FirstChecksInVoteTest(@TempDir Path directory) {
        super(directory);
    }

    private void abstainsAndAnotherRegionFindsHarm(int usersPerTick) {
        policy(steps("{setWeight: 25}, {pause: {duration: 1h}}"), "interval: 2s, minSampleSize: 1000, maxDuration: 2h",
                ERRORS);
        world.proposeGlobal(text -> text.replace("deadline: 30s", "deadline: 30s\n    veto: [ap-south]"));
        world.until("it is active", () -> world.actual() == 2);
        users.perTick = usersPerTick;
        world.station(US).traffic.silent.addAll(List.of(V1, V2));
        world.station(EU).traffic.silent.addAll(List.of(V1, V2));
        RolloutId id = world.rollout(V2, AP, US, EU);
        world.passes(500);
        world.callVote(id);
        world.passes(2_500);
        world.station(US).traffic.silent.clear();
        world.station(US).traffic.failing.add(V2);
        world.until("it rolls back", () -> world.serves(US, V1));
        world.passes(500);
    }

    private List<Vote.Choice> votes() {
        return world.events(Event.VoteCast.class).stream().map(Event.VoteCast::vote)
                .filter(vote -> vote.region().equals(AP)).map(Vote::choice).toList();
    }

    @Test
    void a_rollback_waits_until_its_checks_show_harm_or_safety() {
        abstainsAndAnotherRegionFindsHarm(2);
        assertThat(world.serves(AP, V1)).isFalse();
        users.perTick = 200;
        world.until("it votes to keep", () -> votes().contains(Vote.Choice.KEEP));
    }

    @Test
    void checks_that_counted_nobody_hold_no_rollback_up() {
        abstainsAndAnotherRegionFindsHarm(0);
        assertThat(world.serves(AP, V1)).isTrue();
    }
}
