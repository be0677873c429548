package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SlowRollbackStoryTest extends EmergencySetUp {
    private static final long CHECK = 600_000;

    /** A version that fails by a minor metric leaves by 50 and 25 %, a check of ten minutes each. */
    private static Town patient() {
        return Town.serving(p -> new RegionPolicy(p.region(), p.owner(), p.strategy(), p.steps(),
                new RegionPolicy.Analysis(CHECK, 100, 60_000, new BigDecimal("0.01"), new BigDecimal("0.05"),
                        RegionPolicy.OnInconclusive.PAUSE, RegionPolicy.OnNoData.WAIT, p.analysis().metrics()),
                p.gates(), new RegionPolicy.Rollback(2_000, List.of(5_000, 2_500, 0)), p.partition(), p.accepts()),
                g -> g);
    }

    private static RolloutId leavesSlowly(Town town) {
        RolloutId id = town.rollout(Town.V2);
        town.promote(id, Town.AP);
        town.advance(id, Town.US);
        town.confirm(Town.US);
        var vote = new RollbackVoteId(town.ulid());
        Command.OpenRollbackVote failed = Papers.failedAnalysis(town, vote, id, Town.AP);
        town.does(Town.agent(Town.AP), new Command.OpenRollbackVote(vote, id, Town.AP, failed.evidence(),
                "latency rose", true, failed.checkCounts(), failed.journal(), failed.signature()));
        assertThat(town.part(id, Town.AP).gradual()).isTrue();
        return id;
    }

    @Test
    void a_version_that_leaves_in_steps_leaves_at_once_when_a_person_says_so() {
        Town slow = patient();
        RolloutId id = leavesSlowly(slow);
        takesBack(slow, Town.V2, Town.AP);
        assertThat(slow.part(id, Town.AP).gradual()).isFalse();
        assertThat(slow.part(id, Town.AP).recovery()).isEqualTo(RegionRollout.Recovery.WATCHING);

        Town other = patient();
        RolloutId aborted = leavesSlowly(other);
        abort(other, aborted);
        assertThat(other.part(aborted, Town.AP).gradual()).isFalse();
    }

    @Test
    void nobody_is_alarmed_while_a_version_leaves_in_the_steps_of_its_policy() {
        Town slow = patient();
        RolloutId id = leavesSlowly(slow);
        slow.does(Town.agent(Town.EU), Papers.vote(slow.rollout(id).rollbackVote().orElseThrow(), Town.EU,
                Vote.Choice.ROLLBACK, RegionEvidence.none()));
        slow.confirm(Town.EU);
        slow.passes(2 * CHECK + GlobalPolicy.REGION_LOST_AFTER - 500);
        assertThat(slow.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
        slow.passes(500);
        assertThat(slow.rollout(id).state()).isEqualTo(Rollout.State.ESCALATED);
    }

    @Test
    void a_rollback_that_a_tick_decides_is_waited_for_though_an_older_wait_ends_in_the_same_tick() {
        Town quiet = Town.serving(
                p -> p.with(new RegionPolicy.Monitoring(200, 86_400_000)),
                g -> Papers.voting(g, GlobalPolicy.AbortScope.FLEET, GlobalPolicy.OnSilence.ROLLBACK,
                        Optional.empty()));
        RolloutId id = quiet.rollout(Town.V2, Town.AP, Town.US);
        quiet.promote(id, Town.AP);
        while (quiet.part(id, Town.US).open()) {
            if (quiet.part(id, Town.US).phase() == RegionRollout.Phase.CANARY) {
                quiet.confirm(Town.US);
                quiet.passes(2_000);
                quiet.passed(id, Town.US, true);
            }
            quiet.advance(id, Town.US);
        }
        long due = quiet.state().all(Table.DEADLINES, "").getFirst().due();
        quiet.passes(due - quiet.agreed() - 30_000 - 250);
        quiet.does(Town.agent(Town.AP), Papers.failedAnalysis(quiet, new RollbackVoteId(quiet.ulid()), id, Town.AP));
        quiet.passes(29_950);
        quiet.passes(500);
        assertThat(quiet.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
    }

    @Test
    void a_region_that_a_tick_sends_back_alone_is_not_given_up_in_the_same_tick() {
        Town quiet = Town.serving(p -> p,
                g -> Papers.voting(g, GlobalPolicy.AbortScope.REGION, GlobalPolicy.OnSilence.ROLLBACK,
                        Optional.empty()));
        RolloutId id = quiet.rollout(Town.V2);
        quiet.promote(id, Town.AP);
        quiet.promote(id, Town.US);
        quiet.passes(2_000);
        while (quiet.part(id, Town.EU).open()) {
            if (quiet.part(id, Town.EU).phase() == RegionRollout.Phase.CANARY) {
                quiet.confirm(Town.EU);
                quiet.passes(2_000);
                quiet.passed(id, Town.EU, true);
            }
            quiet.advance(id, Town.EU);
        }
        long due = quiet.state().all(Table.DEADLINES, "").getFirst().due();
        quiet.passes(due - quiet.agreed() - 30_000 - 250);
        quiet.does(Town.OPERATOR, new Command.CallRollbackVote(id, "complaints"));
        quiet.does(Town.agent(Town.AP), Papers.vote(quiet.rollout(id).rollbackVote().orElseThrow(), Town.AP,
                Vote.Choice.KEEP, Papers.evidence(1, -1)));
        quiet.passes(29_950);
        quiet.passes(500);
        assertThat(quiet.target(Town.US).stable()).contains(Town.V1);
        assertThat(quiet.rollout(id).state()).isEqualTo(Rollout.State.RUNNING);
    }

    @Test
    void a_region_that_was_told_something_new_gets_all_of_the_time_to_report_it() {
        town.live(Town.V2);
        RolloutId id = town.rollout(Town.V3);
        town.promote(id, Town.AP);
        takesBack(town, Town.V3);
        town.passes(GlobalPolicy.REGION_LOST_AFTER - 500);
        cannotServe(town, Town.AP, Town.V2);
        town.passes(GlobalPolicy.REGION_LOST_AFTER - 500);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
        town.confirm(Town.AP);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLED_BACK);
    }

    @Test
    void regions_that_are_on_their_way_back_to_the_old_version_in_steps_get_it_at_once() {
        town.live(Town.V2);
        RolloutId old = town.rollout(Town.V1);
        town.advance(old, Town.AP);
        town.confirmAll();
        takesBack(town, Town.V2);
        serves(Town.V1, Town.AP, Town.EU, Town.US);
    }
}
