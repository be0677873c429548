package io.althing.console.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.console.Overview;
import io.althing.console.action.RegionChoice;
import io.althing.console.layout.PageLayout;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.RolloutId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What dialogs say before a button gives a version to all users without a result of its analysis. */
class UnjudgedStepTest {
    private static final PageLayout FRAME = new PageLayout("Rollout", "overview", Town.AP, Town.APPROVER,
            Optional.empty(), true, List.of());

    private final Town town = Town.serving(policy -> policy.withSteps(List.of(new RegionPolicy.Step.SetWeight(1_000),
            new RegionPolicy.Step.Pause(Optional.empty()), new RegionPolicy.Step.SetWeight(10_000))), global -> global);

    private String dialog(RolloutId id, String button) {
        RolloutPage page = RolloutPage.of(town.state(), id, FRAME).orElseThrow();
        return page.effect(
                page.actions().stream().filter(action -> action.name().equals(button)).findFirst().orElseThrow());
    }

    @Test
    void whoever_ends_a_pause_after_a_waiver_is_told_of_it() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.confirmAll();
        town.does(Town.agent(Town.AP),
                new Command.ReportFinding(id, Town.AP, Finding.INCONCLUSIVE, "few", Town.signed(Town.AP)));
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.ResumeWithoutEvidence(id, "we know"));

        assertThat(dialog(id, "End pauses")).contains("ap-south will need no evidence")
                .doesNotContain("enough evidence");
        assertThat(Overview.of(town.state(), Optional.empty(), FRAME, new PastRollouts()).needs().toString())
                .contains("ap-south may go on without evidence");

        town.does(Town.OPERATOR, new Command.PauseRollout(id, "lunch"));
        assertThat(dialog(id, "Resume")).contains("ap-south may already go on without evidence");

        town.at(Instant.now());
        town.does(Town.OPERATOR, new FreezeRollouts(new FreezeId(town.ulid()), Instant.now().plusSeconds(3_600),
                List.of(), List.of(), "weekend"));
        assertThat(
                Overview.of(town.state(), Optional.empty(), FRAME, new PastRollouts()).freezes().getFirst().waivers())
                .contains("ap-south may then get digits v2 without evidence");
    }

    @Test
    void an_approver_is_told_where_there_will_be_no_canary() {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.EU), "harm"));
        town.confirmAll();

        assertThat(dialog(town.requests(Town.V2), "Approve"))
                .contains("not served in eu-west, so all its users there get v2")
                .doesNotContain("the policy has no canary");
    }

    @Test
    void requester_and_approver_are_told_of_a_policy_without_a_canary() {
        Town hasty = Town.serving(policy -> policy.region().equals(Town.EU)
                ? policy.withSteps(List.of(new RegionPolicy.Step.SetWeight(10_000)))
                : policy, global -> global);
        String warning = "In eu-west, the policy has no canary";
        assertThat(RegionChoice.of(hasty.state(), Town.DIGITS, FRAME).ends()).contains(warning);

        RolloutId id = hasty.requests(Town.V2);
        assertThat(RolloutPage.of(hasty.state(), id, FRAME).orElseThrow().onStart()).contains(warning);
    }
}
