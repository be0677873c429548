package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.althing.console.layout.PageLayout;
import io.althing.console.policy.PoliciesPage;
import io.althing.console.policy.StoredPolicies;
import io.althing.page.Page;
import io.althing.registry.Papers;
import io.althing.registry.RegionEvidence;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.Town;
import io.althing.registry.Vote;
import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OverviewTest extends OverviewSetUp {
    @Test
    void a_region_that_may_still_serve_what_was_rolled_back_needs_a_person() {
        town.live(Town.V2);
        assertThat(needs()).isEmpty();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirm(Town.EU);
        cannotServeV1(Town.AP);
        assertThat(needs()).containsExactly(
                "ap-south cannot serve digits v1: the file is damaged; it may still serve v2",
                "us-east has not confirmed yet that it rolled digits v2 back");
    }

    @Test
    void a_rollback_that_escalated_because_the_next_rollout_began_needs_a_person_while_that_one_runs() {
        RolloutId first = town.rollout(Town.V2);
        town.advance(first, Town.AP);
        town.confirmAll();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirmAll();
        RolloutId next = town.rollout(Town.V3);
        assertThat(needs()).containsExactly("digits v2: rollout " + next + " began before recovery was reported");
        town.advance(next, Town.AP);
        town.does(Town.OPERATOR, new Command.AbortRollout(next, "not now"));
        assertThat(needs()).noneMatch(need -> need.startsWith("digits v2"));
    }

    @Test
    void users_who_did_not_recover_need_a_person_until_the_next_rollout_begins_not_until_it_is_requested() {
        RolloutId first = town.rollout(Town.V2);
        town.advance(first, Town.AP);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirmAll();
        town.does(Town.agent(Town.AP), new Command.ReportRecovery(first, Town.AP, false, "", Town.signed(Town.AP)));
        String escalated = needs().getFirst();
        assertThat(escalated).startsWith("digits v2: users did not recover in ap-south");

        var next = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(next, Town.DIGITS, Town.V3, List.of(), "nightly"));
        assertThat(needs()).containsExactly("digits v3 waits for approval", escalated);
        town.does(Town.OPERATOR, new Command.AbortRollout(next, "not now"));
        assertThat(needs()).containsExactly(escalated);
        town.does(Town.OPERATOR,
                new Command.RequestRollout(new RolloutId(town.ulid()), Town.DIGITS, Town.V3, List.of(), "again"));
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V3)));
        town.confirmAll();
        assertThat(needs()).containsExactly(escalated);
        town.rollout(Town.V3);
        assertThat(needs()).isEmpty();
    }

    @Test
    void a_region_whose_policy_file_does_not_count_says_why() throws IOException {
        var layout = new PageLayout("Overview", "", Town.AP, Town.OPERATOR, Optional.empty(), true, List.of());
        JsonNode agent = JsonMapper.builder().build().readTree("""
                {"region": "eu-west", "link": {"up": true}, "policyFaults": ["p.yaml: too large", "another"]}""");
        assertThat(Overview.of(town.state(), Optional.empty(), layout, past).with(List.of(agent), List.of()).lanes())
                .extracting(Overview.Lane::health)
                .contains("its policy file does not count: p.yaml: too large (and 1 more)");
        String fault = "the policy file on the disk of eu-west does not count: p.yaml";
        assertThat(Overview.of(town.state(), Optional.empty(), layout, past).with(List.of(agent), List.of()).needs())
                .anyMatch(need -> need.words().startsWith(fault));
        assertThat(Page.of("console/policies.jte",
                PoliciesPage.of(town.state(), new StoredPolicies(), layout).with(List.of(agent)))).contains(fault);
    }

    /** A minor metric of v3 fails in ap-south, and the others keep the version. */
    private RolloutId leavesInSteps() {
        town.live(Town.V2);
        RolloutId id = town.rollout(Town.V3);
        town.advance(id, Town.AP);
        town.confirmAll();
        var vote = new RollbackVoteId(town.ulid());
        Command.OpenRollbackVote failed = Papers.failedAnalysis(town, vote, id, Town.AP);
        town.does(Town.agent(Town.AP), new Command.OpenRollbackVote(vote, id, Town.AP, failed.evidence(),
                failed.basis(), true, failed.checkCounts(), failed.journal(), failed.signature()));
        List.of(Town.US, Town.EU).forEach(region -> town.does(Town.agent(region),
                Papers.vote(vote, region, Vote.Choice.KEEP, RegionEvidence.none())));
        return id;
    }

    @Test
    void a_pause_in_which_no_time_passes_does_not_hide_a_region_that_is_to_leave_a_version_in_steps() {
        town.does(Town.OPERATOR, new Command.PauseRollout(leavesInSteps(), "let me look"));
        assertThat(needs()).contains("ap-south has not confirmed yet that it rolled digits v3 back");
    }

    @Test
    void a_region_that_was_to_leave_a_version_in_steps_needs_a_person_once_their_time_is_over() {
        leavesInSteps();
        assertThat(needs()).isEmpty();
        town.passes(31_000);
        assertThat(needs()).containsExactly("ap-south has not confirmed yet that it rolled digits v3 back");
    }

    @Test
    void leaving_one_version_in_steps_does_not_hide_the_rollback_of_another() {
        leavesInSteps();
        town.confirmAll();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.AP));
        assertThat(needs()).containsExactly("ap-south has not confirmed yet that it rolled digits v2 back");
    }

    @Test
    void a_region_that_had_nowhere_else_to_go_needs_a_person() {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.EU), "a law"));
        town.confirmAll();
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirmAll();
        assertThat(needs()).singleElement().asString().startsWith("eu-west serves digits v2, which is quarantined");

        town.does(Town.OPERATOR, new Command.RequestRollout(new RolloutId("01JAAAAAAAAAAAAAAAAAAAAZZZ"), Town.DIGITS,
                Town.V2, List.of(), "it was not the model").evenIfQuarantined());
        assertThat(needs()).as("while a new request waits for approval")
                .anyMatch(need -> need.startsWith("eu-west serves digits v2, which is quarantined"));
    }

    @Test
    void a_region_that_never_confirmed_a_rollback_of_its_own_needs_a_person() {
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.EU));
        assertThat(needs()).containsExactly("eu-west has not confirmed yet that it rolled digits v2 back");
        town.confirmAll();
        assertThat(needs()).isEmpty();
    }

    @Test
    void a_region_that_never_confirmed_that_it_stopped_serving_needs_a_person() {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.EU), "a law"));
        assertThat(needs()).containsExactly("eu-west has not confirmed yet that it stopped serving digits v1");
    }

    @Test
    void a_region_that_never_confirmed_an_abort_needs_a_person_also_when_the_next_rollout_began() {
        RolloutId aborted = town.rollout(Town.V2);
        town.advance(aborted, Town.AP);
        town.confirmAll();
        town.does(Town.OPERATOR, new Command.AbortRollout(aborted, "wrong prices"));
        town.rollout(Town.V3);
        assertThat(needs()).containsExactly("ap-south has not confirmed yet that it rolled digits v2 back");
    }

    @Test
    void a_region_that_never_confirmed_an_abort_needs_a_person_also_when_the_next_version_comes_in_one_step() {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "begin again"));
        town.confirmAll();
        RolloutId aborted = town.rollout(Town.V2, Town.AP);
        town.advance(aborted, Town.AP);
        town.does(Town.OPERATOR, new Command.AbortRollout(aborted, "wrong prices"));
        town.advance(town.rollout(Town.V3, Town.AP), Town.AP);
        assertThat(needs()).containsExactly("ap-south has not confirmed yet that it rolled digits v2 back");
        town.confirmAll();
        assertThat(needs()).isEmpty();
    }

    @Test
    void a_region_that_never_confirmed_a_rollback_during_a_rollout_needs_a_person() {
        RolloutId running = town.rollout(Town.V2);
        town.advance(running, Town.AP);
        town.confirmAll();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        assertThat(town.rollout(running).state()).isEqualTo(Rollout.State.ROLLING_BACK);
        assertThat(needs()).containsExactly("ap-south has not confirmed yet that it rolled digits v2 back");
    }

    @Test
    void a_version_that_merely_gives_way_to_the_next_needs_nobody() {
        for (VersionId version : List.of(Town.V2, Town.V1)) {
            RolloutId id = town.rollout(version);
            while (town.part(id, Town.AP).open()) {
                town.confirmAll();
                if (town.part(id, Town.AP).phase() == RegionRollout.Phase.CANARY) {
                    town.passes(2_000);
                    town.passed(id, Town.AP, true);
                }
                town.advance(id, Town.AP);
                assertThat(needs()).isEmpty();
            }
            town.promote(id, Town.US);
            town.passes(1_000);
            town.confirmAll();
            town.promote(id, Town.EU);
        }
    }

    @Test
    void a_region_that_keeps_an_aborted_version_needs_a_person() {
        town.live(Town.V2);
        RolloutId id = town.rollout(Town.V3);
        town.promote(id, Town.AP);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V1)));
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.AP));
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.AbortRollout(id, "harm"));
        town.confirmAll();
        assertThat(needs()).singleElement().asString()
                .startsWith("ap-south serves digits v3, which was rolled back or aborted");
    }

    @Test
    void a_region_that_a_vote_leaves_with_nothing_needs_a_person_at_once() {
        votedDownWhereEuWestHasNoOtherVersion(Town.AP, Town.EU);
        assertThat(needs()).singleElement().asString().startsWith("eu-west serves nothing of digits");
    }

    @Test
    void a_region_outside_the_rollout_that_keeps_its_version_needs_a_person_before_the_rollout_ends() {
        votedDownWhereEuWestHasNoOtherVersion(Town.AP);
        assertThat(needs()).singleElement().asString().startsWith("eu-west serves digits v2, which is quarantined");
    }

    @Test
    void a_region_that_keeps_a_version_after_a_rollback_in_some_regions_needs_a_person_until_it_has_another() {
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V1), Town.AP));
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.AP, Town.US));
        town.confirmAll();
        RolloutId next = town.rollout(Town.V3, Town.AP);
        town.advance(next, Town.AP);
        town.confirmAll();
        assertThat(needs()).singleElement().asString().startsWith("ap-south serves digits v2, which was rolled back");
        town.promote(next, Town.AP);
        assertThat(needs()).isEmpty();
    }

    @Test
    void a_region_that_keeps_a_version_needs_a_person_while_its_rollout_goes_on_elsewhere() {
        RolloutId id = town.rollout(Town.V2);
        town.promote(id, Town.AP);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V1), Town.AP));
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.AP, Town.US));
        assertThat(needs()).singleElement().asString().startsWith("ap-south serves digits v2, which was rolled back");
    }

    @Test
    void a_region_that_never_confirmed_its_canary_needs_a_person_also_when_the_next_rollout_began() {
        RolloutId aborted = town.rollout(Town.V2);
        town.advance(aborted, Town.AP);
        town.does(Town.OPERATOR, new Command.AbortRollout(aborted, "wrong prices"));
        town.rollout(Town.V3);
        assertThat(needs()).containsExactly("ap-south has not confirmed yet that it rolled digits v2 back");
        town.confirmAll();
        assertThat(needs()).isEmpty();
    }

    @Test
    void a_region_that_keeps_an_aborted_version_needs_a_person_also_when_the_next_rollout_began() {
        RolloutId aborted = town.rollout(Town.V2);
        town.promote(aborted, Town.AP);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V1), Town.AP));
        town.does(Town.OPERATOR, new Command.AbortRollout(aborted, "wrong prices"));
        town.rollout(Town.V3, Town.EU);
        assertThat(needs()).singleElement().asString().startsWith("ap-south serves digits v2, which was rolled back");
    }

    @Test
    void a_region_that_a_vote_left_with_nothing_needs_a_person_until_it_serves_again() {
        votedDownWhereEuWestHasNoOtherVersion(Town.AP, Town.EU);
        town.promote(town.rollout(Town.V3, Town.US), Town.US);
        assertThat(needs()).singleElement().asString().startsWith("eu-west serves nothing of digits");
        town.promote(town.rollout(Town.V3, Town.EU), Town.EU);
        assertThat(needs()).isEmpty();
    }

    @Test
    void a_quarantined_version_beside_the_canary_of_another_needs_a_person() {
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V1), Town.AP));
        town.advance(town.rollout(Town.V3, Town.AP), Town.AP);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirmAll();
        assertThat(needs()).singleElement().asString().startsWith("ap-south serves digits v2, which is quarantined");
    }

    @Test
    void a_region_that_never_confirmed_the_rollback_of_its_holdback_needs_a_person() {
        town = Town.serving(policy -> policy.with(new RegionPolicy.Monitoring(200, 60_000)), global -> global);
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V1), Town.AP));
        assertThat(needs()).containsExactly("ap-south has not confirmed yet that it rolled digits v1 back");
    }

    private void votedDownWhereEuWestHasNoOtherVersion(Region... scope) {
        town.promote(town.rollout(Town.V2, Town.EU), Town.EU);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V1), Town.EU));
        RolloutId rollout = town.rollout(Town.V2, scope);
        town.advance(rollout, Town.AP);
        var vote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, vote, rollout, Town.AP));
        if (scope.length > 1) {
            town.does(Town.agent(Town.EU), Papers.vote(vote, Town.EU, Vote.Choice.ROLLBACK, Papers.evidence(1, 4.7)));
        }
        town.confirmAll();
    }

    @Test
    void users_who_do_not_recover_in_one_region_need_a_person_though_the_rollout_goes_on() {
        RolloutId rollout = town.rollout(Town.V2);
        town.advance(rollout, Town.AP);
        town.advance(rollout, Town.US);
        town.confirmAll();
        var vote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, vote, rollout, Town.AP));
        for (var other : List.of(Town.EU, Town.US)) {
            town.does(Town.agent(other), Papers.vote(vote, other, Vote.Choice.KEEP, RegionEvidence.none()));
        }
        town.confirmAll();
        town.does(Town.agent(Town.AP),
                new Command.ReportRecovery(rollout, Town.AP, false, "errors stay", Town.signed(Town.AP)));
        assertThat(needs()).singleElement().asString().startsWith("digits v2: users did not recover in ap-south");
    }

    @Test
    void a_region_that_went_further_back_than_the_rollback_said_needs_a_person_until_a_rollout_reaches_it() {
        town.live(Town.V2);
        town.live(Town.V3);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V3)));
        town.cannotServe(Town.AP, Town.V2, "the router is stuck");
        town.confirmAll();
        assertThat(needs()).containsExactly("ap-south went back to digits v1, because it could not serve v2: the router"
                + " is stuck. Once that is mended: althing rollout start digits v2 --regions ap-south");
        town.advance(town.rollout(Town.V2, Town.AP), Town.AP);
        assertThat(needs()).isEmpty();
    }

    @Test
    void a_pause_that_only_a_person_ends_needs_a_person() {
        List<RegionPolicy.Step> steps = List.of(new RegionPolicy.Step.SetWeight(1_000),
                new RegionPolicy.Step.Pause(Optional.empty()), new RegionPolicy.Step.SetWeight(10_000));
        town = Town.serving(p -> p.withSteps(steps), global -> global);
        RolloutId id = town.rollout(Town.V2);
        assertThat(needs()).isEmpty();
        town.advance(id, Town.AP);
        assertThat(needs()).singleElement().asString().contains("the step is not confirmed yet in ap-south");
        town.confirmAll();
        assertThat(needs()).singleElement().asString().contains("the analysis still lacks evidence in ap-south");
        town.passed(id, Town.AP, true);
        assertThat(needs()).containsExactly("digits v2 waits in ap-south until a person ends the pause");
    }

    private List<String> health(JsonNode... agents) {
        var layout = new PageLayout("Overview", "", Town.AP, Town.OPERATOR, Optional.empty(), true, List.of());
        return Overview.of(town.state(), Optional.empty(), layout, past).with(List.of(agents), List.of()).lanes()
                .stream()
                .map(Overview.Lane::health).toList();
    }

    @Test
    void regions_do_not_look_well_once_the_last_agent_is_silent() {
        assertThat(health()).containsOnly("its agent was not heard of late");
    }

    @Test
    void a_region_on_hold_still_shows_what_its_agent_says_is_wrong() throws IOException {
        town.does(Town.OPERATOR, new Command.HoldRegion(Town.EU, "maintenance"));
        assertThat(health(new JsonMapper().readTree("""
                {"region": "eu-west", "link": {"up": true}, "troubles": ["the router serves v3"]}""")))
                .contains("on hold; the router serves v3");
    }
}
