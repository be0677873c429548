package io.althing.registry;

import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.APPROVER;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.V2;
import static io.althing.registry.Town.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What going back in some regions means for the others, and for rollouts that wait. */
class RegionalRollbackStoryTest {
    private Town town = Town.serving(RegionalRollbackStoryTest::requiring, g -> g);

    @Test
    void a_region_does_not_begin_once_the_one_that_it_requires_has_rolled_back_an_earlier_rollout() {
        for (boolean approvedFirst : new boolean[]{false, true}) {
            town = Town.serving(RegionalRollbackStoryTest::requiring, g -> g);
            town.promote(town.rollout(V2, AP), AP);
            RolloutId next = town.requests(V2, EU);
            if (approvedFirst) {
                approve(next);
            }
            town.does(OPERATOR, town.rollback(Optional.of(V2), AP));
            if (!approvedFirst) {
                approve(next);
            }
            assertThat(town.part(next, EU).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
            assertThat(town.rollout(next).why()).contains("requires that ap-south serves v2");
        }
    }

    @Test
    void a_region_does_not_begin_once_the_monitoring_of_the_one_that_it_requires_was_aborted() {
        town = Town.serving(p -> monitoring(requiring(p)), g -> g);
        RolloutId first = town.rollout(V2, AP);
        town.promote(first, AP);
        RolloutId next = town.requests(V2, EU);
        town.does(OPERATOR, new Command.AbortRollout(first, "doubts"));
        approve(next);
        assertThat(town.part(next, EU).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
    }

    @Test
    void a_region_begins_though_the_one_that_it_requires_has_gone_on_to_a_newer_version() {
        town = Town.serving(p -> monitoring(requiring(p)), g -> g);
        town.promote(town.rollout(V2, AP), AP);
        town.promote(town.rollout(V3, AP), AP);
        town.advance(town.rollout(V2, EU), EU);
        assertThat(town.target(EU).names(V2)).isTrue();
    }

    @Test
    void a_resume_does_not_make_a_version_whose_analysis_failed_the_way_back() {
        town = Town.serving();
        town.live(V2);
        town.live(V3);
        RolloutId retry = town.rollout(V2);
        town.advance(retry, AP);
        town.does(Town.agent(AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), retry, AP));
        town.passes(31_000);
        town.doesAt(OPERATOR, town.rollout(retry).revision(), new Command.ResumeRollout(retry, "go on"));

        town.does(OPERATOR, town.rollback(Optional.of(V3)));
        assertThat(town.target(EU).words()).isEqualTo("v1");
    }

    @Test
    void a_region_that_is_ahead_of_the_latest_rollout_is_not_said_to_have_rolled_its_version_back() {
        town = Town.serving();
        town.promote(town.rollout(V2, EU), EU);
        town.promote(town.rollout(V3, EU), EU);
        town.promote(town.rollout(V2, AP), AP);
        assertThat(town.refused(OPERATOR, town.rollback(Optional.empty(), EU)).detail())
                .contains("in eu-west get v3", "v2, to which a rollback in eu-west may return",
                        "VERSION --regions eu-west");

        town.does(OPERATOR, town.rollback(Optional.of(V2), EU));
        assertThat(town.refused(OPERATOR, town.rollback(Optional.empty(), EU)).detail())
                .contains("v2 is already rolled back in eu-west");
    }

    @Test
    void a_rollback_in_a_region_that_waits_for_the_newest_version_asks_which_is_meant() {
        town.live(V2);
        town.advance(town.rollout(V3), AP);
        assertThat(town.refused(OPERATOR, town.rollback(Optional.empty(), EU)).detail())
                .contains("in eu-west get v2; v3 has not reached them", "VERSION --regions eu-west");

        town.does(OPERATOR, town.rollback(Optional.empty(), AP, EU));
        assertThat(town.target(AP).words()).isEqualTo("v2");
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, false"})
    void after_a_later_stop_a_canary_may_still_be_served_only_if_its_rollback_was_not_confirmed(boolean confirmed,
            boolean recovered) {
        town = Town.serving();
        RolloutId id = town.rollout(V2);
        town.advance(id, AP);
        town.does(OPERATOR, town.rollback(Optional.of(V2), AP));
        if (confirmed) {
            town.confirmAll();
        }
        if (recovered) {
            town.does(Town.agent(AP), new Command.ReportRecovery(id, AP, true, "as before", Town.signed(AP)));
        }
        town.does(OPERATOR, new Command.StopServing(DIGITS, List.of(AP), "a law"));

        assertThat(Targets.lingering(town.state(), town.target(AP)))
                .isEqualTo(confirmed ? List.of(Town.V1) : List.of(Town.V1, V2));
    }

    @Test
    void a_rollout_whose_only_users_have_recovered_ends_with_the_rollback_in_the_regions_that_wait() {
        town = Town.serving();
        RolloutId id = town.rollout(V2);
        town.advance(id, AP);
        town.does(OPERATOR, town.rollback(Optional.of(V2), AP));
        town.confirmAll();
        town.does(Town.agent(AP), new Command.ReportRecovery(id, AP, true, "as before", Town.signed(AP)));
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.RECOVERED);
    }

    @Test
    void a_monitored_version_is_the_way_back_from_one_that_replaced_it_at_once() {
        town = Town.serving(RegionalRollbackStoryTest::monitoring, g -> g);
        town.promote(town.rollout(V2, AP), AP);
        RegionPolicy p = Papers.regionPolicy(AP);
        town.agrees(new RegionPolicy(AP, p.owner(), p.strategy(), List.of(new RegionPolicy.Step.SetWeight(10_000)),
                p.analysis(), p.gates(), p.rollback(), p.partition(), p.accepts()));
        town.promote(town.rollout(V3, AP), AP);

        town.does(OPERATOR, town.rollback(Optional.of(V3)));
        assertThat(town.target(AP).words()).isEqualTo("v2");
    }

    @Test
    void a_hold_that_ends_a_rollout_before_its_approval_leaves_the_version_a_way_back() {
        town.promote(town.rollout(V2, AP), AP);
        town.promote(town.rollout(V3, AP), AP);
        town.requests(V2, AP);
        town.does(OPERATOR, new Command.HoldRegion(AP, "new machines"));

        town.does(OPERATOR, town.rollback(Optional.of(V3)));
        assertThat(town.target(AP).words()).isEqualTo("v2");
    }

    private static RegionPolicy requiring(RegionPolicy policy) {
        return policy.region().equals(EU) ? policy.with(new RegionPolicy.Gates(1, 60_000, List.of(AP))) : policy;
    }

    private static RegionPolicy monitoring(RegionPolicy policy) {
        return policy.with(new RegionPolicy.Monitoring(200, 86_400_000));
    }

    private void approve(RolloutId id) {
        town.doesAt(APPROVER, town.rollout(id).revision(),
                new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, ""));
    }

    @Test
    void an_approval_ends_no_monitoring_for_a_rollout_that_cannot_begin() {
        town = Town.serving(p -> monitoring(requiring(p)), g -> g);
        RolloutId first = town.rollout(V2, AP, Town.US);
        List.of(AP, Town.US).forEach(region -> town.promote(first, region));
        RolloutId next = town.requests(V2, EU);
        town.does(OPERATOR, town.rollback(Optional.of(V2), AP));

        assertThat(Town.told(town.asks(Town.APPROVER, Optional.of(town.rollout(next).revision()),
                new Command.ApproveRollout(next, Command.ApprovalMeaning.APPROVE, ""))))
                .contains("no region of this rollout can begin", "requires that ap-south");
        assertThat(town.rollout(first).state()).isEqualTo(Rollout.State.MONITORING);
    }
}
