package io.althing.console.action;

import static io.althing.registry.Town.DIGITS;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.catalog.VersionEntries;
import io.althing.console.layout.PageLayout;
import io.althing.console.model.ModelPage;
import io.althing.console.rollout.Journey;
import io.althing.console.rollout.Labelled;
import io.althing.console.rollout.RolloutPage;
import io.althing.history.Difference;
import io.althing.history.RolloutRows;
import io.althing.page.Page;
import io.althing.registry.Dependency;
import io.althing.registry.HowTo;
import io.althing.registry.Lineage;
import io.althing.registry.Papers;
import io.althing.registry.Rollout;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What pages and dialogs say while the rollout before still monitors its version or watches its users. */
class PreviewTest {
    private static final PageLayout FRAME = new PageLayout("Rollout", "overview", Town.AP, Town.OPERATOR,
            Optional.empty(), true, List.of());

    private final Town town = Town.serving(policy -> policy.with(new RegionPolicy.Monitoring(200, 86_400_000)),
            global -> global);

    @Test
    void an_approver_compares_with_the_monitored_version_and_learns_that_its_monitoring_ends() {
        town.live(Town.V2);
        RolloutPage page = RolloutPage.of(town.state(), town.requests(Town.V3), FRAME).orElseThrow();
        assertThat(page.difference()).map(Difference::before).contains(Town.V2);
        assertThat(page.effect(page.actions().getFirst())).contains("the monitoring of v2 ends");
    }

    @Test
    void an_approver_sees_the_steps_by_which_the_holdbacks_version_would_return() {
        town.live(Town.V2);
        RolloutPage page = RolloutPage.of(town.state(), town.requests(Town.V1), FRAME).orElseThrow();
        assertThat(page.journey().parts()).allSatisfy(part -> assertThat(part.steps()).hasSizeGreaterThan(1));
        assertThat(page.onAbort()).doesNotContain("will keep");
        assertThat(page.abortLosses()).isEmpty();
    }

    @Test
    void ending_a_request_leaves_its_version_the_rollback_target() {
        Town plain = Town.serving();
        plain.live(Town.V2);
        plain.live(Town.V3);
        RolloutId id = plain.requests(Town.V2);
        plain.does(Town.OPERATOR, new Command.AbortRollout(id, "a slip"));
        assertThat(RollbackButtons.of(plain.state(), DIGITS, FRAME).words()).contains("will serve digits v2");
        assertThat(RolloutPage.of(plain.state(), id, FRAME).orElseThrow().journey().parts())
                .extracting(Journey.Part::phase).containsOnly("not begun");
    }

    @Test
    void the_emergency_rollback_names_its_version_while_a_newer_one_has_no_users() {
        town.live(Town.V2);
        town.rollout(Town.V3);
        assertThat(RollbackButtons.of(town.state(), DIGITS, FRAME).words()).contains("v2 is served. Roll it back");
    }

    @Test
    void a_rollback_of_the_holdbacks_version_says_that_users_get_the_newer_one() {
        town.live(Town.V2);
        assertThat(RollbackButtons.of(town.state(), DIGITS, FRAME).words(Town.V1))
                .contains("will serve digits v2 to everybody.", "A rollback of v2 would now return to v1");
        assertThat(RollbackButtons.of(town.state(), DIGITS, FRAME).words(Town.V2)).doesNotContain("A rollback of v1");
    }

    @Test
    void a_region_that_left_before_its_first_step_was_not_rolled_back() {
        Town plain = Town.serving();
        RolloutId id = plain.rollout(Town.V2);
        plain.advance(id, Town.AP);
        plain.does(Town.OPERATOR, new Command.RollbackModel(DIGITS, Optional.of(Town.V2), Optional.empty(),
                List.of(Town.EU), "not here"));
        assertThat(RolloutPage.of(plain.state(), id, FRAME).orElseThrow().journey().parts())
                .extracting(Journey.Part::phase).containsExactly("canary", "left out", "waiting");

        plain.does(Town.OPERATOR,
                new Command.RollbackModel(DIGITS, Optional.of(Town.V2), Optional.empty(), List.of(), "harm"));
        assertThat(RolloutPage.of(plain.state(), id, FRAME).orElseThrow().journey().parts())
                .extracting(Journey.Part::phase).containsExactly("rolled back", "not begun", "not begun");
    }

    @Test
    void the_quarantine_of_an_older_version_says_what_changes_and_whose_way_back_it_is() {
        Town plain = Town.serving();
        RolloutId older = plain.live(Town.V2);
        plain.live(Town.V3);
        assertThat(RolloutPage.of(plain.state(), older, FRAME).orElseThrow().recall().orElseThrow()
                .quarantineWords(Town.V2))
                .contains("no region changes what it serves", "A rollback of v3 would now return to v2");
    }

    @Test
    void a_rollback_of_the_stable_version_says_that_the_canarys_rollout_ends() {
        Town plain = Town.serving();
        plain.live(Town.V2);
        plain.advance(plain.rollout(Town.V3), Town.AP);

        assertThat(RollbackButtons.of(plain.state(), DIGITS, FRAME).words(Town.V2))
                .contains("The rollout of digits v3 ends")
                .doesNotContain("A rollback of v3");
    }

    @Test
    void a_rollout_that_is_rolling_back_offers_no_way_to_end_its_escalation() {
        RolloutId id = town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));

        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
        assertThat(RolloutPage.of(town.state(), id, FRAME).orElseThrow().actions()).isEmpty();
    }

    @Test
    void an_abort_names_the_region_that_keeps_the_version_and_the_quarantine_of_the_one_before() {
        Town plain = Town.serving();
        RolloutId id = plain.rollout(Town.V2);
        plain.promote(id, Town.US);
        plain.confirmAll();
        plain.advance(id, Town.AP);
        plain.does(Town.OPERATOR, plain.rollback(Optional.of(Town.V1)));
        assertThat(RolloutPage.of(plain.state(), id, FRAME).orElseThrow().abortLosses()).contains("us-east=v2");
        assertThat(RolloutPage.of(plain.state(), id, FRAME).orElseThrow().onAbort()).contains("us-east will keep v2",
                "ap-south will serve digits v1 (quarantined:");
    }

    @Test
    void the_rollback_of_an_only_version_advises_a_stop() {
        assertThat(RollbackButtons.of(town.state(), DIGITS, FRAME).words()).contains("model stop")
                .doesNotContain("\"Roll back\"");
    }

    @Test
    void the_watch_after_a_rollback_is_shown_and_the_next_rollout_is_warned_of_it() {
        RolloutId id = town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirmAll();
        RolloutPage page = RolloutPage.of(town.state(), id, FRAME).orElseThrow();
        assertThat(page.journey().parts()).allMatch(part -> part.waits().endsWith("watches whether its users recover"));
        assertThat(page.reach()).isEqualTo(RolloutPage.Reach.GONE);
        assertThat(RegionChoice.of(town.state(), DIGITS, FRAME).ends()).contains("recover from v2",
                "may alert a person");
    }

    @Test
    void an_operator_of_one_region_also_learns_that_a_rollback_takes_the_way_back() {
        town.live(Town.V2);
        var local = new Actor("ben", Town.OPERATOR.kind(), Optional.empty(), Town.OPERATOR.roles(), "token",
                Optional.empty(), Optional.of(new Actor.Limits(List.of(), List.of(Town.US))));

        assertThat(
                new Preview(town.state(), local).wayBack(DIGITS, List.of(Town.V1, Town.V2), Town.V1, List.of(Town.US)))
                .contains("A rollback of v2 would now return to v1");
    }

    @Test
    void dialogs_name_the_served_models_that_would_lose_a_component() {
        Town plain = Town.serving(0);
        plain.live(Town.V2);
        var ranker = new ModelName("ranker");
        Command.RegisterVersion usual = Town.version(Town.V1);
        plain.does(Town.OPERATOR, new Command.CreateModel(ranker, "", "olga"));
        plain.does(Town.OPERATOR, new Command.RegisterVersion(ranker, Town.V1, "", usual.artifacts(), usual.ioSchema(),
                new Lineage(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
                        new TreeMap<>(), Optional.empty(), Optional.empty(),
                        Optional.of(List.of(Dependency.on(DIGITS, Town.V2))), Optional.empty()),
                new TreeMap<>()));
        Town.REGIONS.forEach(
                region -> plain.does(Town.node(region), new Command.ConfirmArtifacts(ranker, Town.V1, region)));
        var id = new RolloutId(plain.ulid());
        plain.does(Town.OPERATOR, new Command.RequestRollout(id, ranker, Town.V1, List.of(Town.AP), ""));
        assertThat(ModelPage.of(plain.state(), ranker, FRAME).orElseThrow().open()).map(Labelled::rollout)
                .containsExactly(plain.rollout(id));
        plain.advance(id, Town.AP);
        var preview = new Preview(plain.state(), Town.OPERATOR);

        assertThat(List.of(preview.stop(DIGITS, List.of()).words(),
                preview.rollback(DIGITS, Optional.of(Town.V2), List.of()).words(),
                preview.nextRollout(DIGITS, Town.REGIONS)))
                .allSatisfy(words -> assertThat(words).contains("the served model ranker"));
        assertThat(preview.stop(DIGITS, List.of(Town.EU)).words() + preview.nextRollout(DIGITS, List.of(Town.EU)))
                .doesNotContain("ranker");
    }

    @Test
    void a_region_can_be_taken_out_before_it_begins_and_those_that_leave_with_one_are_named() {
        Town waves = Town.serving(policy -> policy.region().equals(Town.EU)
                ? policy.with(new RegionPolicy.Gates(1, 60_000, List.of(Town.AP)))
                : policy, global -> global);
        RolloutId id = waves.rollout(Town.V2);
        waves.advance(id, Town.AP);
        List<RegionButton> exits = RolloutPage.of(waves.state(), id, FRAME).orElseThrow().exits();

        assertThat(exits).extracting(RegionButton::name).containsExactly("Take ap-south out", "Take eu-west out",
                "Take us-east out");
        assertThat(exits.get(0).words()).contains("eu-west leaves the rollout too");
        assertThat(exits.get(1).words()).contains("eu-west leaves the rollout.", "no region changes what it serves")
                .doesNotContain("the rollout too");
        assertThat(exits.get(1).body()).isEqualTo("{\"version\":\"v2\",\"regions\":[\"eu-west\"]}");
    }

    @Test
    void taking_a_region_out_of_a_paused_rollout_names_those_that_leave_at_its_resumption() {
        Town waves = Town.serving(policy -> policy.region().equals(Town.EU)
                ? policy.with(new RegionPolicy.Gates(1, 60_000, List.of(Town.AP)))
                : policy, global -> global);
        RolloutId id = waves.rollout(Town.V2);
        waves.advance(id, Town.AP);
        waves.does(Town.OPERATOR, new Command.PauseRollout(id, "a look"));
        assertThat(RolloutPage.of(waves.state(), id, FRAME).orElseThrow().exits().getFirst().words())
                .contains("When the rollout is resumed, eu-west will leave it.");

        waves.does(Town.OPERATOR, new Command.RollbackModel(DIGITS, Optional.of(Town.V2), Optional.empty(),
                List.of(Town.AP), "not here"));
        RolloutPage page = RolloutPage.of(waves.state(), id, FRAME).orElseThrow();
        assertThat(page.effect(page.actions().getFirst())).contains("eu-west will leave it");
    }

    @Test
    void a_region_that_had_the_version_is_not_rolled_back_by_the_abort_of_a_wider_rollout() {
        Town plain = Town.serving();
        plain.live(Town.V2);
        plain.does(Town.OPERATOR,
                new Command.RollbackModel(DIGITS, Optional.of(Town.V2), Optional.empty(), List.of(Town.EU), "not yet"));
        ModelPage model = ModelPage.of(plain.state(), DIGITS, FRAME).orElseThrow();
        assertThat(model.trial(new VersionEntries(plain.state()).of(plain.stored(Town.V2))))
                .contains("v2 is already rolled out in ap-south, us-east");

        RolloutId id = plain.rollout(Town.V2);
        plain.advance(id, Town.AP);
        assertThat(RolloutPage.of(plain.state(), id, FRAME).orElseThrow().exits()).extracting(RegionButton::name)
                .containsExactly("Take eu-west out");

        plain.does(Town.OPERATOR, new Command.AbortRollout(id, "a slip"));
        assertThat(RolloutPage.of(plain.state(), id, FRAME).orElseThrow().journey().parts().getFirst().phase())
                .isEqualTo("had it before");
    }

    @Test
    void a_region_can_be_taken_out_of_a_request() {
        assertThat(RolloutPage.of(town.state(), town.requests(Town.V2), FRAME).orElseThrow().exits()).hasSize(3)
                .allSatisfy(exit -> assertThat(exit.words()).doesNotContain("refused", "ends"));
    }

    @Test
    void but_not_one_that_monitors_the_same_version() {
        town.promote(town.rollout(Town.V2, Town.AP), Town.AP);
        assertThat(RolloutPage.of(town.state(), town.requests(Town.V2), FRAME).orElseThrow().exits())
                .extracting(RegionButton::name).containsExactly("Take eu-west out", "Take us-east out");
    }

    @Test
    void a_quarantine_on_the_models_page_says_whose_way_back_the_version_is() {
        Town plain = Town.serving();
        plain.live(Town.V2);
        plain.does(Town.OPERATOR,
                new Command.RollbackModel(DIGITS, Optional.of(Town.V2), Optional.empty(), List.of(Town.AP),
                        "not here"));
        plain.confirmAll();
        plain.live(Town.V3);
        ModelPage page = ModelPage.of(plain.state(), DIGITS, FRAME).orElseThrow().with(plain.state(),
                List.of(new VersionEntries(plain.state()).of(plain.stored(Town.V2))), false);

        assertThat(page.recall().quarantineWords(Town.V2)).contains("A rollback of v3 would now return to v2");
    }

    @Test
    void an_ended_request_is_compared_with_the_version_that_its_approver_saw() {
        town.live(Town.V2);
        RolloutId id = town.requests(Town.V3);
        town.does(Town.OPERATOR, new Command.AbortRollout(id, "a slip"));

        assertThat(Difference.of(town.state(), town.rollout(id))).map(Difference::before).contains(Town.V2);
    }

    @Test
    void a_rollback_that_lacks_the_files_of_the_version_before_says_how_to_restore_them() {
        Town plain = Town.serving();
        plain.live(Town.V2);
        Town.REGIONS
                .forEach(region -> plain.agrees(Papers.regionPolicy(region).with(new RegionPolicy.Retention(1, 0))));
        plain.does(Town.OPERATOR,
                new Command.RollbackModel(DIGITS, Optional.of(Town.V1), Optional.empty(), List.of(), "a doubt"));
        plain.at(Town.NOON);
        plain.does(Town.node(Town.AP), new Command.ForgetArtifacts(DIGITS, Town.V1, Town.AP));
        plain.doesAt(Town.OPERATOR, plain.stored(Town.V1).revision(),
                new Command.LiftQuarantine(DIGITS, Town.V1, "good"));

        assertThat(RollbackButtons.of(plain.state(), DIGITS, FRAME).words(Town.V2)).contains("the files of v1",
                "althing artifact put");
    }

    @Test
    void a_rollouts_page_names_the_person_for_whom_a_service_approved_it() {
        RolloutId id = town.requests(Town.V2);
        var service = new Actor("chatops", Actor.Kind.SERVICE, Optional.empty(), List.of(Actor.Role.APPROVER), "token",
                Optional.of("bob"));
        town.doesAt(service, town.rollout(id).revision(),
                new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, ""));

        assertThat(Page.of("console/rollout.jte", RolloutPage.of(town.state(), id, FRAME).orElseThrow()))
                .contains("Approved by bob by chatops");
    }

    @Test
    void a_rollback_of_a_canary_says_that_it_is_also_the_way_back() {
        Town plain = Town.serving();
        plain.live(Town.V2);
        plain.advance(plain.rollout(Town.V1, Town.AP), Town.AP);

        assertThat(RollbackButtons.of(plain.state(), DIGITS, FRAME).words(Town.V1))
                .contains("A rollback of v2 would now return to v1");
    }

    @Test
    void taking_the_first_wave_out_of_a_request_ends_it_and_says_so() {
        Town plain = Town.serving(1);
        RolloutId id = plain.requests(Town.V2, Town.US, Town.EU);

        assertThat(new Preview(plain.state(), Town.OPERATOR).rollback(DIGITS, Optional.of(Town.V2), List.of(Town.US))
                .words())
                .contains("eu-west leaves the rollout too", "The rollout of digits v2 ends");
        plain.does(Town.OPERATOR, plain.rollback(Optional.of(Town.V2), Town.US));
        assertThat(plain.rollout(id).state()).isEqualTo(Rollout.State.ABORTED);
    }

    @Test
    void a_request_for_the_holdbacks_version_does_not_look_fulfilled() {
        town.live(Town.V2);
        RolloutId id = town.requests(Town.V1);
        assertThat(RolloutRows.of(town.state(), id).orElseThrow().hadBefore()).isEmpty();
        town.does(Town.OPERATOR, new Command.AbortRollout(id, "a slip"));
        assertThat(RolloutRows.of(town.state(), id).orElseThrow().hadBefore()).isEmpty();
    }

    @Test
    void an_emergency_rollback_that_moves_nobody_offers_the_served_versions() {
        town.advance(town.rollout(Town.V2), Town.AP);
        town.confirmAll();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirmAll();
        town.requests(Town.V2);
        assertThat(RollbackButtons.of(town.state(), DIGITS, FRAME).words()).contains("no region changes",
                "press \"Roll back\" beside");
    }

    @Test
    void a_version_that_gets_only_copies_is_offered_beside_the_stop() {
        town.agrees(Papers.regionPolicy(Town.AP).withSteps(List.of(new RegionPolicy.Step.Mirror(5_000),
                new RegionPolicy.Step.Pause(Optional.of(2_000L)), new RegionPolicy.Step.SetWeight(10_000))));
        town.advance(town.rollout(Town.V2), Town.AP);
        town.confirmAll();
        assertThat(HowTo.withButtons(() -> RollbackButtons.of(town.state(), DIGITS, FRAME).words()))
                .contains("Stop serving", "canary v2, press \"Roll back\" beside").doesNotContain("althing");
    }

    @Test
    void a_second_responder_hears_of_the_first_rollback_and_not_of_the_canary_that_it_ended() {
        town.live(Town.V2);
        town.advance(town.rollout(Town.V3), Town.AP);
        town.confirmAll();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirmAll();
        assertThat(town.refused(Town.OPERATOR, town.rollback(Optional.empty())).detail()).contains("v2 was rolled back")
                .doesNotContain("quarantine");
    }

    @Test
    void the_page_of_a_waiting_rollout_names_what_is_served() {
        assertThat(Page.of("console/rollout.jte",
                RolloutPage.of(town.state(), town.requests(Town.V2), FRAME).orElseThrow()))
                .contains("what is served (v1), open the model", "what is served (v1), open <a");
    }

    @Test
    void the_last_pause_warns_that_all_users_follow_unasked_while_proof_is_lacking() {
        town.agrees(Papers.regionPolicy(Town.AP).withSteps(List.of(new RegionPolicy.Step.SetWeight(1_000),
                new RegionPolicy.Step.Pause(Optional.empty()), new RegionPolicy.Step.SetWeight(10_000))));
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.confirmAll();
        town.passed(id, Town.AP, false);
        assertThat(Page.of("console/rollout.jte", RolloutPage.of(town.state(), id, FRAME).orElseThrow()))
                .contains("ap-south will go on unasked");
    }
}
