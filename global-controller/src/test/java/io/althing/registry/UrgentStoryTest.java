package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static io.althing.registry.Town.ADMIN;
import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.APPROVER;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.REGIONS;
import static io.althing.registry.Town.US;
import static io.althing.registry.Town.V1;
import static io.althing.registry.Town.V2;
import static io.althing.registry.Town.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Window;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.ToldWaits;
import io.althing.registry.values.Actor;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A fix gets all users at once, if somebody says why and others approve; a quarantined version only if somebody says that, too. */
public class UrgentStoryTest {
    private Town town = Town.serving();

    /** A full promotion that is rejected, and one that is approved. */
    public static Town told() {
        var story = new UrgentStoryTest();
        RolloutId id = story.town.rollout(V2, AP);
        story.promotes(id, OPERATOR);
        story.answers(id, APPROVER, Command.ApprovalMeaning.REJECT);
        story.promotes(id, OPERATOR);
        story.approves(id, APPROVER);
        return story.town;
    }

    @Test
    void an_urgent_rollout_waits_for_its_approvals_and_then_passes_steps_waves_requires_windows_and_monitoring() {
        var night = new Window(Window.Kind.DENY, "0 0 * * *", 3_600_000, "UTC", "night", List.of());
        town.agrees(Papers.regionPolicy(EU).with(new RegionPolicy.Monitoring(200, 86_400_000))
                .with(new RegionPolicy.Gates(1, 60_000, List.of(), Actor.Role.APPROVER, List.of(AP), Optional.empty(),
                        List.of(night))));
        RolloutId id = requests(request(V2).urgently());
        assertThat(town.waits(id, EU)).isEqualTo("approval");
        assertThat(town.rollout(id).urgency()).get().extracting(Urgency::requestedBy, Urgency::reason)
                .containsExactly("olga", "a fix");
        approves(id, APPROVER);
        takesAllUsers(id, List.of(EU, US, AP));
    }

    @Test
    void it_may_begin_in_a_region_that_requires_another() {
        town.agrees(Papers.regionPolicy(EU).with(new RegionPolicy.Gates(1, 60_000, List.of(AP))));
        RolloutId id = requests(request(V2, EU).urgently());
        approves(id, APPROVER);
        takesAllUsers(id, List.of(EU));
    }

    @Test
    void it_needs_no_room_among_the_running_rollouts() {
        var other = new ModelName("other");
        Command.RegisterVersion like = Town.version(V1);
        town.does(OPERATOR, new Command.CreateModel(other, "", "olga"));
        town.does(OPERATOR, new Command.RegisterVersion(other, V1, "", like.artifacts(), like.ioSchema(),
                like.lineage(), like.metrics()));
        List.of(AP, EU).forEach(r -> town.does(Town.node(r), new Command.ConfirmArtifacts(other, V1, r)));
        RolloutId running = requests(new Command.RequestRollout(new RolloutId(town.ulid()), other, V1, List.of(), ""));
        approves(running, APPROVER);
        town.advance(running, AP);
        assertThat(rule(town.refused(OPERATOR, request(V2)))).isEqualTo("too-many-rollouts");
        RolloutId id = requests(request(V2).urgently());
        approves(id, APPROVER);
        takesAllUsers(id, REGIONS);
    }

    @Test
    void both_ways_need_a_reason() {
        assertThat(town.refused(OPERATOR,
                new Command.RequestRollout(new RolloutId(town.ulid()), DIGITS, V2, List.of(), " ").urgently()))
                .isInstanceOf(Rejection.InvalidField.class);
        RolloutId id = town.rollout(V2);
        assertThat(refused(id, OPERATOR, new Command.PromoteFully(id, "", false)))
                .isInstanceOf(Rejection.InvalidField.class);
    }

    @Test
    void a_region_may_forbid_both_and_the_refusal_names_the_way_out() {
        town.agrees(Papers.regionPolicy(EU)
                .with(new RegionPolicy.Safeguards(3_600_000, RegionPolicy.OnAlarm.ALERT, false)));
        assertCause(town.refused(OPERATOR, request(V2).urgently())).has(RolloutRefusal.URGENCY_FORBIDDEN, "eu-west")
                .has(RolloutRefusal.FIX_OTHERS_FIRST, "ap-south,us-east");
        RolloutId id = town.rollout(V2);
        assertCause(refused(id, OPERATOR, full(id))).has(Cause.WayOut.class, "digits", "v2", "eu-west", "not strands",
                "not stop");
        town.does(OPERATOR, town.rollback(Optional.of(V2), EU));
        promotes(id, OPERATOR);
        approves(id, APPROVER);
        List.of(AP, US).forEach(region -> town.advance(id, region));
        assertThat(REGIONS).map(region -> town.target(region).stable().orElseThrow()).containsExactly(V2, V1, V2);
    }

    @Test
    void a_freeze_refuses_it_rather_than_let_it_begin_at_the_freezes_end() {
        RolloutId id = requests(request(V2).urgently());
        var freeze = new FreezeId(town.ulid());
        town.does(OPERATOR, new FreezeRollouts(freeze, Town.NOON, List.of(EU), List.of(), "a sale"));

        assertCause(refused(id, APPROVER, new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, "")))
                .is(Wait.Frozen.class, DIGITS, freeze);
        town.does(OPERATOR, new Command.AbortRollout(id, ""));
        assertCause(town.refused(OPERATOR, request(V2).urgently())).is(Wait.Frozen.class, DIGITS, freeze);
        RolloutId ordinary = town.rollout(V2);
        assertCause(refused(ordinary, OPERATOR, full(ordinary))).is(Wait.Frozen.class, DIGITS, freeze);
    }

    @Test
    void a_running_rollout_of_the_model_is_named_with_the_way_past_it() {
        RolloutId id = town.rollout(V2);
        assertCause(town.refused(OPERATOR, request(V2).urgently())).has(RolloutRefusal.PROMOTE_INSTEAD, id);
        assertCause(town.refused(OPERATOR, request(V3).urgently())).has(RolloutRefusal.IN_FLIGHT, id);
    }

    @Test
    void a_full_promotion_needs_the_approvals_once_more_and_ends_a_pause() {
        town = Town.serving(2);
        RolloutId id = town.rollout(V2);
        town.advance(id, AP);
        town.does(OPERATOR, new Command.PauseRollout(id, "wait"));
        promotes(id, ADMIN);
        var approve = new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, "");
        assertThat(refused(id, ADMIN, approve)).isInstanceOf(Rejection.NotPermitted.class);
        approves(id, APPROVER);
        assertThat(rule(refused(id, APPROVER, approve))).isEqualTo("approved-before");
        assertThat(town.rollout(id).urgent()).isFalse();
        assertThat(ToldWaits.of(town.state(), id, EU, Clock.start()).orElseThrow().detail())
                .contains("full promotion waits for 1 approval by approvers other than adam: althing rollout approve");
        approves(id, Town.person("abel", Actor.Role.APPROVER));
        takesAllUsers(id, List.of(EU, AP, US));
    }

    @Test
    void an_approval_of_an_earlier_request_ends_no_later_pause() {
        town = Town.serving(1);
        RolloutId id = town.rollout(V2);
        town.advance(id, AP);
        promotes(id, OPERATOR);
        town.does(OPERATOR, new Command.PauseRollout(id, "its answers look wrong"));

        refused(id, APPROVER, new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, ""));
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.PAUSED);
        promotes(id, OPERATOR);
        approves(id, APPROVER);
        takesAllUsers(id, List.of(EU, AP, US));
    }

    @Test
    void without_approvals_in_the_policy_it_takes_effect_at_once_and_ends_a_holdback() {
        town = Town.serving(p -> Papers.approvedBy(0, p).with(new RegionPolicy.Monitoring(200, 86_400_000)), g -> g);
        RolloutId id = town.rollout(V2);
        town.promote(id, AP);
        promotes(id, OPERATOR);
        assertThat(town.target(AP).stable()).contains(V2);
        town.confirm(AP);
        takesAllUsers(id, List.of(EU, US));
    }

    @Test
    void after_its_rejection_the_rollout_goes_on_in_its_steps() {
        RolloutId id = town.rollout(V2);
        promotes(id, OPERATOR);
        answers(id, APPROVER, Command.ApprovalMeaning.REJECT);
        town.advance(id, AP);
        assertThat(town.target(AP).canary().orElseThrow().weightBasisPoints()).isEqualTo(1_000);
        assertThat(town.rollout(id).urgency()).isEmpty();
    }

    @Test
    void no_approval_promotes_a_version_on_which_the_regions_vote() {
        RolloutId id = town.rollout(V2);
        town.advance(id, AP);
        promotes(id, OPERATOR);
        town.does(Town.agent(AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), id, AP));
        assertThat(rule(refused(id, APPROVER, new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, ""))))
                .isEqualTo("open-rollback-vote");
    }

    @Test
    void no_reason_and_no_urgency_overrides_a_quarantine() {
        town.live(V2);
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        town.confirmAll();
        for (Command.RequestRollout request : List.of(request(V2), request(V2).urgently(),
                new Command.RequestRollout(new RolloutId(town.ulid()), DIGITS, V2, List.of(), "")
                        .evenIfQuarantined())) {
            assertCause(town.refused(OPERATOR, request)).has(RolloutRefusal.VERSION_QUARANTINED);
        }
        RolloutId id = requests(request(V2).evenIfQuarantined());
        assertThat(((Event.RolloutRequested) town.last().getFirst()).despiteQuarantine()).get().asString()
                .contains("harm");
        approves(id, APPROVER);
        assertThat(rule(refused(id, OPERATOR, full(id)))).isEqualTo("quarantined");
        town.doesAt(OPERATOR, town.rollout(id).revision(), new Command.PromoteFully(id, "a fix", true));
    }

    private void takesAllUsers(RolloutId id, List<Region> regions) {
        for (Region region : regions) {
            assertThat(town.waits(id, region)).isEqualTo("nothing");
            town.advance(id, region);
            assertThat(town.target(region).stable()).contains(V2);
            assertThat(town.target(region).canary()).isEmpty();
        }
        regions.forEach(town::confirm);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED);
    }

    private Command.RequestRollout request(VersionId version, Region... regions) {
        return new Command.RequestRollout(new RolloutId(town.ulid()), DIGITS, version, List.of(regions), "a fix");
    }

    private RolloutId requests(Command.RequestRollout request) {
        town.does(OPERATOR, request);
        return request.rollout();
    }

    private static Command full(RolloutId id) {
        return new Command.PromoteFully(id, "a fix", false);
    }

    private void promotes(RolloutId id, Actor who) {
        town.doesAt(who, town.rollout(id).revision(), full(id));
    }

    private void approves(RolloutId id, Actor who) {
        answers(id, who, Command.ApprovalMeaning.APPROVE);
    }

    private void answers(RolloutId id, Actor who, Command.ApprovalMeaning meaning) {
        town.doesAt(who, town.rollout(id).revision(), new Command.ApproveRollout(id, meaning, "seen"));
    }

    private Rejection refused(RolloutId id, Actor who, Command command) {
        Outcome outcome = town.asks(who, Optional.of(town.rollout(id).revision()), command);
        assertThat(outcome).isInstanceOf(Outcome.Rejected.class);
        return ((Outcome.Rejected) outcome).rejection();
    }

    private static String rule(Rejection rejection) {
        assertThat(rejection).isInstanceOf(Rejection.NotNow.class);
        return ((Rejection.NotNow) rejection).rule();
    }
}
