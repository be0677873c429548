package io.althing.console.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.console.Overview;
import io.althing.console.action.RollbackButtons;
import io.althing.console.layout.PageLayout;
import io.althing.console.model.ModelPage;
import io.althing.registry.Papers;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Window;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Actor;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The console has the buttons that the reader's token allows. */
class RolloutPageTest {
    private static final PageLayout FRAME = new PageLayout("Rollout", "overview", Town.AP, Town.OPERATOR,
            Optional.empty(), true,
            List.of());

    private static List<String> buttons(Actor.Role wanted, Actor reader) {
        Town town = Town.serving(1);
        town.agrees(Papers.regionPolicy(Town.AP).with(new RegionPolicy.Gates(1, 70_000, List.of(), wanted, List.of(),
                Optional.empty(), List.of())));
        var rollout = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(rollout, Town.DIGITS, Town.V2, List.of(), "better"));
        return buttons(town, rollout, reader);
    }

    private static List<String> buttons(Town town, RolloutId rollout, Actor reader) {
        var layout = new PageLayout("Rollout", "overview", Town.AP, reader, Optional.empty(), true, List.of());
        return RolloutPage.of(town.state(), rollout, layout).orElseThrow().actions().stream()
                .filter(RolloutPage.Action::allowed).map(RolloutPage.Action::name).toList();
    }

    @Test
    void where_only_admins_may_approve_they_have_the_button_and_approvers_do_not() {
        assertThat(buttons(Actor.Role.ADMIN, Town.ADMIN)).contains("Approve", "Reject");
        assertThat(buttons(Actor.Role.ADMIN, Town.APPROVER)).containsExactly("Reject");
    }

    @Test
    void where_approvers_may_approve_they_have_the_button_and_operators_do_not() {
        assertThat(buttons(Actor.Role.APPROVER, Town.APPROVER)).containsExactly("Approve", "Reject");
        assertThat(buttons(Actor.Role.APPROVER, Town.OPERATOR)).containsExactly("Abort");
    }

    @Test
    void a_pause_is_told_once_and_only_of_regions_that_wait_for_it() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.PauseRollout(id, "INC-7"));
        assertThat(waits(town, id)).filteredOn("paused, like ap-south"::equals).hasSize(2);

        town.does(Town.OPERATOR, new Command.RollbackModel(Town.DIGITS, Optional.of(Town.V2), Optional.empty(),
                List.of(Town.EU, Town.US), "INC-7"));
        assertThat(waits(town, id)).noneMatch(words -> words.startsWith("paused, like"));
    }

    private static List<String> waits(Town town, RolloutId id) {
        Journey journey = Journey.of(town.state(), town.rollout(id), StepGates.clock(town.state(), Town.NOON));
        return journey.parts().stream().map(journey::waits).toList();
    }

    @Test
    void the_dialog_of_a_rollback_says_that_it_hurries_one_in_steps() {
        Town town = Town.serving(p -> new RegionPolicy(p.region(), p.owner(), p.strategy(), p.steps(), p.analysis(),
                p.gates(), new RegionPolicy.Rollback(2_000, List.of(500, 0)), p.partition(), p.accepts()), g -> g);
        RolloutId id = town.rollout(Town.V2, Town.AP);
        town.advance(id, Town.AP);
        town.confirmAll();
        var vote = new RollbackVoteId(town.ulid());
        Command.OpenRollbackVote failed = Papers.failedAnalysis(town, vote, id, Town.AP);
        town.does(Town.agent(Town.AP), new Command.OpenRollbackVote(vote, id, Town.AP, failed.evidence(),
                "latency rose", true, failed.checkCounts(), failed.journal(), failed.signature()));

        assertThat(RollbackButtons.of(town.state(), Town.DIGITS, FRAME).words(Town.V2))
                .contains("ap-south will finish its rollback at once").doesNotContain("no region changes");
    }

    @Test
    void the_dialog_of_an_abort_says_what_regions_will_serve() {
        Town town = Town.serving();
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.AP, Town.EU), "unused"));
        town.confirmAll();
        RolloutId id = town.rollout(Town.V2);
        town.promote(id, Town.US);
        town.advance(id, Town.AP);
        RolloutPage page = RolloutPage.of(town.state(), id, FRAME).orElseThrow();

        assertThat(page.effect(page.actions().getLast())).isEqualTo(
                "ap-south will serve no version of digits any more. us-east will serve digits v1 to everybody.");
    }

    @Test
    void a_region_that_keeps_the_version_from_an_earlier_rollout_says_so() {
        Town town = Town.serving(1);
        town.promote(town.rollout(Town.V2, Town.AP), Town.AP);
        town.confirmAll();
        RolloutId wider = town.requests(Town.V2);
        town.does(Town.OPERATOR, new Command.AbortRollout(wider, "not yet"));

        assertThat(inAp(town, wider).waits()).startsWith("serves v2 now; ");
    }

    @Test
    void the_dialog_of_a_rollback_says_what_regions_will_serve() {
        Town town = Town.serving();
        assertThat(RollbackButtons.of(town.state(), Town.DIGITS, FRAME).words(Town.V1))
                .contains("would be refused: no region has served another");
        town.live(Town.V2);
        assertThat(RollbackButtons.of(town.state(), Town.DIGITS, FRAME).words())
                .startsWith("v2 is served. Roll it back to v1?")
                .endsWith("As of now: ap-south, eu-west, us-east will serve digits v1 to everybody.");
    }

    @Test
    void only_an_inconclusive_rollout_can_be_resumed_without_evidence() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.does(Town.OPERATOR, new Command.PauseRollout(id, "lunch"));
        assertThat(buttons(town, id, Town.OPERATOR)).containsExactly("Resume", "Promote in full", "Abort");

        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, ""));
        town.does(Town.agent(Town.AP),
                new Command.ReportFinding(id, Town.AP, Finding.INCONCLUSIVE, "few users", Town.signed(Town.AP)));
        assertThat(buttons(town, id, Town.OPERATOR)).containsExactly("Resume", "Resume without evidence",
                "Promote in full", "Abort");
    }

    @Test
    void whoever_requested_a_rollout_has_no_button_to_approve_it() {
        var requester = new Actor(Town.OPERATOR.id(), Actor.Kind.PERSON, Optional.empty(), List.of(Actor.Role.APPROVER),
                "token", Optional.empty(), Optional.empty());
        assertThat(buttons(Actor.Role.APPROVER, requester)).containsExactly("Reject");
    }

    @Test
    void whoever_is_to_approve_a_version_that_was_rolled_back_is_told() {
        Town town = Town.serving();
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirmAll();
        RolloutId again = town.requests(Town.V2, Town.EU);
        var approver = new PageLayout("Rollout", "", Town.AP, Town.APPROVER, Optional.empty(), true, List.of());
        RolloutPage page = RolloutPage.of(town.state(), again, approver).orElseThrow();
        assertThat(List.of(page.journey().parts().getFirst().waits(), page.effect(page.actions().getFirst())))
                .allSatisfy(said -> assertThat(said).startsWith("v2 is quarantined (rolled back: harm (by olga))"));
    }

    @Test
    void whoever_has_approved_a_rollout_has_no_button_to_approve_it_again() {
        Town town = Town.serving(2);
        var rollout = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(rollout, Town.DIGITS, Town.V2, List.of(), "better"));
        town.doesAt(Town.APPROVER, town.rollout(rollout).revision(),
                new Command.ApproveRollout(rollout, Command.ApprovalMeaning.APPROVE, "go"));
        assertThat(buttons(town, rollout, Town.APPROVER)).containsExactly("Reject");
        assertThat(buttons(town, rollout, Town.person("ben", Actor.Role.APPROVER))).contains("Approve");
    }

    @Test
    void a_full_promotion_is_shown_to_those_who_may_approve_it() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        town.doesAt(Town.ADMIN, town.rollout(id).revision(), new Command.PromoteFully(id, "a fix", false));

        assertThat(buttons(town, id, Town.APPROVER)).containsExactly("Approve full promotion", "Reject full promotion");
        assertThat(buttons(town, id, Town.ADMIN)).doesNotContain("Approve full promotion", "Promote in full");
    }

    private static List<String> promotions(Town town, RolloutId rollout) {
        return RolloutPage.of(town.state(), rollout, FRAME).orElseThrow().actions().stream()
                .filter(action -> action.path().endsWith("/promote") && !action.body().contains("full"))
                .map(action -> action.name() + " [" + action.field() + "]").toList();
    }

    private static Town withPausesAndInEu(List<Window> windows) {
        List<RegionPolicy.Step> steps = List.of(new RegionPolicy.Step.SetWeight(1_000),
                new RegionPolicy.Step.Pause(Optional.empty()), new RegionPolicy.Step.SetWeight(10_000));
        Town town = Town.serving(p -> p.withSteps(steps), global -> global);
        town.agrees(Papers.regionPolicy(Town.EU).with(new RegionPolicy.Gates(0, 70_000, List.of(), Actor.Role.APPROVER,
                List.of(), Optional.empty(), windows)));
        return town;
    }

    @Test
    void only_a_button_that_names_a_closed_window_sends_the_reason_that_opens_it() {
        Town town = withPausesAndInEu(
                List.of(new Window(Window.Kind.DENY, "0 0 * * *", 86_400_000, "UTC", "freeze", List.of())));
        RolloutId rollout = town.rollout(Town.V2);
        assertThat(promotions(town, rollout)).containsExactly("Go on outside the windows of eu-west [reason]");
        town.advance(rollout, Town.AP);
        assertThat(promotions(town, rollout)).containsExactly("End pauses []",
                "End pauses and go on outside the windows of eu-west [reason]");
    }

    @Test
    void the_button_that_opens_a_window_promises_no_end_of_a_pause_that_is_not_due() {
        Town town = Town.serving(
                p -> p.withSteps(List.of(new RegionPolicy.Step.SetWeight(1_000),
                        new RegionPolicy.Step.Pause(Optional.of(50_000L)),
                        new RegionPolicy.Step.Pause(Optional.empty()), new RegionPolicy.Step.SetWeight(10_000))),
                global -> global);
        town.agrees(Papers.regionPolicy(Town.EU).with(new RegionPolicy.Gates(0, 70_000, List.of(), Actor.Role.APPROVER,
                List.of(), Optional.empty(),
                List.of(new Window(Window.Kind.DENY, "0 0 * * *", 86_400_000, "UTC", "freeze", List.of())))));
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        Promotion promotion = Promotion.of(town.state(), town.state().get(Table.ROLLOUTS, id.value()).orElseThrow(),
                StepGates.clock(town.state(), Town.NOON));

        assertThat(promotion.actions("/promote", true)).filteredOn(promotion::opensWindows).singleElement()
                .satisfies(button -> {
                    assertThat(button.name()).isEqualTo("Go on outside the windows of eu-west");
                    assertThat(promotion.effect(button)).contains("ap-south will still wait for a person");
                });
    }

    @Test
    void a_freeze_does_not_hide_that_a_step_needs_a_person() {
        Town town = withPausesAndInEu(List.of());
        town.advance(town.rollout(Town.V2), Town.AP);
        town.confirmAll();
        town.at(Instant.now());
        town.does(Town.OPERATOR, new FreezeRollouts(new FreezeId(town.ulid()), Instant.now().plusSeconds(86_400),
                List.of(), List.of(), "weekend"));

        assertThat(Overview.of(town.state(), Optional.empty(), FRAME, new PastRollouts()).needs().toString())
                .contains("waits in ap-south until a person");
    }

    @Test
    void no_button_opens_the_window_of_a_region_that_serves_the_version_already() {
        Town town = Town.serving(policy -> policy, global -> global);
        town.promote(town.rollout(Town.V2, Town.EU), Town.EU);
        town.agrees(Papers.regionPolicy(Town.EU).with(new RegionPolicy.Gates(0, 70_000, List.of(), Actor.Role.APPROVER,
                List.of(), Optional.empty(),
                List.of(new Window(Window.Kind.DENY, "0 0 * * *", 86_400_000, "UTC", "freeze", List.of())))));

        assertThat(promotions(town, town.rollout(Town.V2))).noneMatch(button -> button.contains("windows"));
    }

    @Test
    void without_windows_a_person_may_say_why_pauses_end() {
        Town town = withPausesAndInEu(List.of());
        RolloutId rollout = town.rollout(Town.V2);
        assertThat(promotions(town, rollout)).isEmpty();
        town.advance(rollout, Town.AP);
        assertThat(promotions(town, rollout)).containsExactly("End pauses [reason]");
    }

    private static Actor limited(String models, Region... regions) {
        return new Actor("ben", Actor.Kind.PERSON, Optional.empty(), List.of(Actor.Role.OPERATOR, Actor.Role.APPROVER),
                "token", Optional.empty(), Optional.of(new Actor.Limits(List.of(models), List.of(regions))));
    }

    @Test
    void a_token_for_other_models_or_fewer_regions_has_no_buttons() {
        assertThat(buttons(Actor.Role.APPROVER, limited("dig*"))).containsExactly("Approve", "Reject", "Abort");
        assertThat(buttons(Actor.Role.APPROVER, limited("fraud-*"))).isEmpty();
        assertThat(buttons(Actor.Role.APPROVER, limited("digits", Town.EU))).isEmpty();
    }

    private static List<String> notes(Town town, RolloutId rollout) {
        return RolloutPage.of(town.state(), rollout, FRAME).orElseThrow().journey().parts().stream()
                .map(Journey.Part::waits).toList();
    }

    @Test
    void a_rollout_that_succeeded_tells_which_regions_have_left_its_version_since() {
        Town town = Town.serving();
        RolloutId rollout = town.live(Town.V2);
        assertThat(notes(town, rollout)).containsOnly("");
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.AP, Town.EU));
        town.confirm(Town.AP);
        assertThat(notes(town, rollout)).containsExactly("serves v1 now",
                "is to serve v1 now; not confirmed yet, may still serve v2", "");
    }

    @Test
    void a_rollout_that_succeeded_tells_where_the_next_version_has_users() {
        Town town = Town.serving();
        RolloutId rollout = town.live(Town.V2);
        town.advance(town.rollout(Town.V3), Town.AP);
        assertThat(notes(town, rollout)).containsOnly("");
        town.confirm(Town.AP);
        assertThat(notes(town, rollout)).containsExactly("v3 has 10 % of the users now", "", "");
    }

    @Test
    void a_rollout_that_succeeded_tells_where_its_version_is_only_a_canary_again() {
        Town town = Town.serving();
        RolloutId rollout = town.live(Town.V2);
        town.live(Town.V3);
        town.advance(town.rollout(Town.V2, Town.AP), Town.AP);
        town.confirm(Town.AP);
        assertThat(notes(town, rollout)).containsExactly("v2 has 10 % of the users now", "serves v3 now",
                "serves v3 now");
    }

    @Test
    void a_rollout_that_succeeded_calls_no_later_target_served_before_its_region_confirms_it() {
        Town town = Town.serving();
        RolloutId rollout = town.live(Town.V2);
        town.live(Town.V3);
        town.advance(town.rollout(Town.V1, Town.AP), Town.AP);
        assertThat(inAp(town, rollout).waits()).isEqualTo("is to serve v3 and v1 at 10 % now; not confirmed yet");
        town.confirm(Town.AP);
        assertThat(inAp(town, rollout).waits()).isEqualTo("serves v3 and v1 at 10 % now");
    }

    private static String twoVersionsLater(RegionPolicy.Step first) {
        Town town = withFirstStepInAp(first);
        RolloutId rollout = town.live(Town.V2);
        town.live(Town.V3);
        town.advance(town.rollout(Town.V1, Town.AP), Town.AP);
        town.confirm(Town.AP);
        return inAp(town, rollout).waits();
    }

    @Test
    void a_rollout_that_succeeded_gives_neither_copies_nor_a_ceiling_as_a_later_canarys_share() {
        assertThat(twoVersionsLater(new RegionPolicy.Step.Mirror(5_000)))
                .isEqualTo("serves v3 and v1 at copies of 50 % now");
        assertThat(twoVersionsLater(new RegionPolicy.Step.Explore(500, 9_500, "accuracy")))
                .isEqualTo("serves v3 and v1 at 5 % to 95 % now");
    }

    @Test
    void a_region_with_nothing_to_compare_shows_only_the_step_that_it_takes() {
        Town town = Town.serving();
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.AP), "moves"));
        town.confirmAll();
        RolloutId rollout = town.rollout(Town.V2, Town.AP);
        assertThat(inAp(town, rollout).steps()).containsExactly(new Journey.Step("100 %", "next", ""));
        town.advance(rollout, Town.AP);
        assertThat(inAp(town, rollout).steps()).containsExactly(new Journey.Step("100 %", "done", ""));
    }

    @Test
    void no_region_waits_in_a_request_that_was_never_approved() {
        Town town = Town.serving(1);
        var rollout = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(rollout, Town.DIGITS, Town.V2, List.of(), "better"));
        assertThat(inAp(town, rollout).phase()).isEqualTo("waiting");
        town.passes(Papers.regionPolicy(Town.AP).gates().approvalDeadlineMillis() + 1_000);
        assertThat(town.rollout(rollout).state().ended()).isTrue();
        assertThat(inAp(town, rollout).phase()).isEqualTo("not begun");
    }

    @Test
    void a_step_is_marked_until_its_region_confirms_it() {
        Town town = Town.serving();
        RolloutId rollout = town.rollout(Town.V2);
        town.advance(rollout, Town.AP);
        assertThat(inAp(town, rollout).waits()).startsWith("not confirmed yet; ");
        town.passes(10_000);
        assertThat(inAp(town, rollout).waits()).containsOnlyOnce("confirmed");
        town.confirm(Town.AP);
        assertThat(inAp(town, rollout).waits()).doesNotContain("confirmed");
    }

    private static Town withFirstStepInAp(RegionPolicy.Step first) {
        Town town = Town.serving();
        town.agrees(Papers.regionPolicy(Town.AP).withSteps(List.of(first,
                new RegionPolicy.Step.Pause(Optional.of(2_000L)), new RegionPolicy.Step.SetWeight(10_000))));
        return town;
    }

    private static Journey.Part inAp(Town town, RolloutId rollout) {
        return RolloutPage.of(town.state(), rollout, FRAME).orElseThrow().journey().parts().getFirst();
    }

    @Test
    void pages_give_a_bandits_range_since_the_registry_does_not_know_its_share() {
        Town town = withFirstStepInAp(new RegionPolicy.Step.Explore(500, 9_500, "accuracy"));
        RolloutId before = town.live(Town.V2);
        RolloutId rollout = town.rollout(Town.V3);
        town.advance(rollout, Town.AP);
        town.confirm(Town.AP);
        assertThat(inAp(town, before).waits()).isEqualTo("v3 has 5 % to 95 % of the users now");
        assertThat(inAp(town, rollout).share()).isZero();
        assertThat(Overview.of(town.state(), Optional.empty(), FRAME, new PastRollouts()).lanes().getFirst().serving())
                .extracting(Overview.Serving::canary).containsExactly("v3 · 5 % to 95 %");
        assertThat(ModelPage.of(town.state(), Town.DIGITS, FRAME).orElseThrow().where(Town.V3))
                .containsExactly("ap-south (5 % to 95 %)");

        town.promote(rollout, Town.AP);
        assertThat(inAp(town, rollout).share()).isEqualTo(10_000);
    }

    @Test
    void copies_of_requests_are_no_share_of_a_regions_users() {
        Town town = withFirstStepInAp(new RegionPolicy.Step.Mirror(5_000));
        RolloutId rollout = town.rollout(Town.V2);
        town.advance(rollout, Town.AP);
        assertThat(inAp(town, rollout).share()).isZero();
    }
}
