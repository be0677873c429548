package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.EU;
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

/** The leader does not vote to keep a version while another agent has doubts. */
class DoubtingStandbyVoteTest extends UsersStory {
    private static final String SHORT = steps("{setWeight: 25}, {pause: {duration: 2s}}");

    DoubtingStandbyVoteTest(@TempDir Path directory) {
        super(directory);
    }

    /** Another region, which has no users, keeps the rollout running. */
    private RolloutId monitored() {
        world.station(EU).traffic.silent.addAll(List.of(V1, V2));
        RolloutId id = world.rollout(V2, AP, EU);
        world.until("it monitors", () -> world.part(id, AP).full());
        return id;
    }

    private List<Vote.Choice> votes(RolloutId id, long millis) {
        world.callVote(id);
        world.passes(millis);
        return world.events(Event.VoteCast.class).stream().map(Event.VoteCast::vote)
                .filter(vote -> vote.region().equals(AP)).map(Vote::choice).toList();
    }

    @Test
    void a_vote_outlasts_the_time_of_the_monitoring() throws IOException {
        policy(SHORT, BRISK, ERRORS, "monitoring: {duration: 3s}");
        Users ofStandby = standby().users();
        RolloutId id = monitored();
        ofStandby.failing = 1;
        world.passes(2_000);
        assertThat(votes(id, 2_000)).containsOnly(Vote.Choice.ABSTAIN);
    }

    @Test
    void the_region_has_promoted_the_version() throws IOException {
        // failures beyond the margin would keep the monitoring from ending
        policy(SHORT, BRISK, "{name: error_rate, kind: rate, bad: increase, promoteWithin: {absolute: 0.4}}",
                "monitoring: {duration: 3s}");
        Station standby = standby();
        RolloutId id = monitored();
        standby.users().failing = 0.3;
        world.until("promoted", () -> world.part(id, AP).phase() == RegionRollout.Phase.PROMOTED);
        world.passes(500);
        standby.restart();
        world.passes(500);
        assertThat(votes(id, 500)).containsOnly(Vote.Choice.ABSTAIN);
    }

    @Test
    void the_policy_would_let_a_step_pass_in_spite_of_them() throws IOException {
        policy(SHORT,
                "interval: 1s, minSampleSize: 100, maxDuration: 4s, alpha: {rollback: 0.000001}, onInconclusive: promote",
                ERRORS + ", {name: accuracy, kind: rate, bad: decrease, labelWindow: 1s}",
                "monitoring: {holdback: 50, duration: 1h}");
        Station standby = standby();
        RolloutId id = monitored();
        world.passes(4_000);
        standby.accuracy.put(V2, 0.85);
        world.until("it has doubts",
                () -> standby.status().analyses().getFirst().state().words().contains("looks worse"));
        world.passes(200);
        assertThat(votes(id, 300)).isNotEmpty().doesNotContain(Vote.Choice.KEEP);
    }

    @Test
    void the_standby_has_enough_evidence_against_an_slo_to_vote_for_rollback() throws IOException {
        assertThat(votes(missesSlo(), 300)).contains(Vote.Choice.ROLLBACK).doesNotContain(Vote.Choice.KEEP);
    }

    @Test
    void the_evidence_suffices_by_the_rules_of_the_rollout_and_not_by_later_ones() throws IOException {
        RolloutId id = missesSlo();
        world.proposeGlobal(text -> text.replace("alphaVote: 0.1", "alphaVote: 0.000001"));
        world.until("they are active", () -> world.actual() == 2);
        world.passes(200);
        assertThat(votes(id, 300)).contains(Vote.Choice.ROLLBACK).doesNotContain(Vote.Choice.KEEP);
    }

    private RolloutId missesSlo() throws IOException {
        policy(SHORT, BRISK + ", alpha: {rollback: 0.000001}",
                "{name: error_rate, kind: rate, bad: increase, slo: 0.01, promoteWithin: {absolute: 0.05}}",
                "monitoring: {duration: 1h}");
        Station standby = standby();
        RolloutId id = monitored();
        standby.users().failing = 0.03;
        world.until("it has evidence",
                () -> standby.status().analyses().getFirst().state().evidence().rollback().toDouble() > Math.log(10));
        world.passes(200);
        return id;
    }
}
