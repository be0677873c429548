package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.US;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.RegionRollout;
import io.althing.registry.Vote;
import io.althing.registry.command.Event;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Votes of a region that has an agent without the rollout's earlier checks. */
class ReplacedAgentVoteTest extends UsersStory {
    private static final String SHORT = steps("{setWeight: 25}, {pause: {duration: 2s}}");

    ReplacedAgentVoteTest(@TempDir Path directory) {
        super(directory);
    }

    /** Another region, which has no users, keeps the rollout running and a vote open. */
    private RolloutId reaches(RegionRollout.Phase phase) {
        world.station(US).traffic.silent.addAll(List.of(V1, V2));
        RolloutId id = world.rollout(V2, AP, US);
        world.until("it is " + phase, () -> world.part(id, AP).phase() == phase);
        return id;
    }

    private Station joins() throws IOException {
        Station late = world.second(AP, new FakeRouter());
        late.users();
        return late.named();
    }

    private List<Vote.Choice> votes() {
        return world.events(Event.VoteCast.class).stream().map(Event.VoteCast::vote)
                .filter(vote -> vote.region().equals(AP)).map(Vote::choice).toList();
    }

    @Test
    void a_failed_analysis_replaces_a_vote_whose_checks_were_lost() throws IOException {
        policy(SHORT, BRISK, ERRORS, "monitoring: {holdback: 50, duration: 1h}");
        RolloutId id = reaches(RegionRollout.Phase.MONITORING);
        world.passes(5_000);
        world.callVote(id);
        world.passes(300);
        world.station(AP).loses(id);
        world.station(AP).restart();
        users.failing = 1;
        world.passes(4_000);
        assertThat(votes()).containsExactly(Vote.Choice.KEEP, Vote.Choice.ROLLBACK);
    }

    @Test
    void a_vote_whose_checks_were_lost_is_withdrawn_when_the_version_fails_without_a_holdback() throws IOException {
        policy(SHORT, BRISK, ERRORS, "monitoring: {duration: 1h}");
        RolloutId id = reaches(RegionRollout.Phase.MONITORING);
        world.passes(5_000);
        world.callVote(id);
        world.passes(300);
        world.station(AP).loses(id);
        world.station(AP).restart();
        users.failing = 1;
        world.passes(3_000);
        assertThat(votes()).containsExactly(Vote.Choice.KEEP, Vote.Choice.ABSTAIN);
        assertThat(world.station(AP).status().analyses().getFirst().state().words()).doesNotContain("both versions");
    }

    @Test
    void the_version_fails_the_users_of_a_standby_that_joined_during_the_monitoring() throws IOException {
        policy(SHORT, BRISK, ERRORS, "monitoring: {duration: 1h}");
        world.station(AP).named();
        RolloutId id = reaches(RegionRollout.Phase.MONITORING);
        joins().users().failing = 1;
        world.passes(3_000);
        world.callVote(id);
        world.passes(300);
        assertThat(votes()).containsExactly(Vote.Choice.ABSTAIN);
    }

    @Test
    void a_standby_without_checks_leaves_the_vote_to_a_leader_that_has_some() throws IOException {
        lateStandbyAndNoLeader();
        world.station(AP).down = false;
        world.passes(500);
        assertThat(votes()).containsExactly(Vote.Choice.KEEP);
    }

    @Test
    void a_standby_without_checks_votes_by_the_counts_of_the_opener_once_it_leads() throws IOException {
        lateStandbyAndNoLeader();
        world.until("it votes", () -> !votes().isEmpty());
        assertThat(votes()).containsExactly(Vote.Choice.ROLLBACK);
    }

    @Test
    void a_standby_before_its_first_check_leaves_the_vote_to_the_leader_in_the_first_step_too() throws IOException {
        policy(steps("{setWeight: 25}, {pause: {duration: 1h}}"), "interval: 5s, minSampleSize: 100, maxDuration: 2h",
                ERRORS);
        namedWithVeto();
        reaches(RegionRollout.Phase.CANARY);
        world.passes(8_000);
        standbyJoinsAndLeaderMissesVote();
        world.station(AP).down = false;
        world.passes(500);
        assertThat(votes()).containsExactly(Vote.Choice.KEEP);
    }

    private void lateStandbyAndNoLeader() throws IOException {
        policy(SHORT, BRISK, ERRORS);
        namedWithVeto();
        reaches(RegionRollout.Phase.PROMOTED);
        standbyJoinsAndLeaderMissesVote();
    }

    private void namedWithVeto() throws IOException {
        world.proposeGlobal(text -> text.replace("deadline: 30s", "deadline: 30s\n    veto: [ap-south]"));
        world.until("the veto is active", () -> world.actual() == 2);
        world.station(AP).named();
    }

    private void standbyJoinsAndLeaderMissesVote() throws IOException {
        joins();
        world.passes(1_000);
        world.station(AP).down = true;
        world.station(US).traffic.silent.clear();
        world.station(US).traffic.failing.add(V2);
        world.until("it rolls back", () -> world.serves(US, V1));
        world.passes(1_000);
    }
}
