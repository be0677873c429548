package io.althing.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.AuditEntryCodec;
import io.althing.registry.Papers;
import io.althing.registry.RegionEvidence;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.Town;
import io.althing.registry.Vote;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.Applied;
import io.althing.registry.values.Actor;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PostmortemTest {
    private final Town town = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 86_400_000)), g -> g);
    private final List<LogEntry> story = new ArrayList<>();
    private Instant now = Town.NOON;

    private void recordAs(Actor actor) {
        Sha256 none = Sha256.of("");
        Town.WITNESS.set((command, events) -> story.add(new LogEntry(story.size(), new AuditEntryCodec.Entry(
                new Applied(story.size(), now, now), "", actor, "", events, List.of(), none, none))));
    }

    @AfterEach
    void recordNoMore() {
        Town.WITNESS.remove();
    }

    private Postmortem postmortem(RolloutId rollout, List<LogEntry> before) {
        return Postmortem.of(RolloutRows.of(town.state(), rollout).orElseThrow(), story, List.of(), before, Town.NOON);
    }

    private Optional<String> decidedBy(RolloutId rollout) {
        return postmortem(rollout, List.of()).decidedBy();
    }

    @Test
    void a_rollout_does_not_tell_of_other_regions_whose_monitoring_it_has_ended() {
        town.live(Town.V2);
        recordAs(Town.CONTROLLER);
        RolloutId next = town.rollout(Town.V3, Town.EU);
        Sha256 none = Sha256.of("");
        var begun = new LogEntry(99, new AuditEntryCodec.Entry(new Applied(town.target(Town.AP).index(), now, now), "",
                Town.CONTROLLER, "", town.last(), List.of(), none, none));
        assertThat(town.target(Town.AP).confirmed()).isFalse();
        town.confirmAll();

        assertThat(Story.of(town.rollout(next), List.of(begun), story).stream()
                .flatMap(entry -> entry.events(Event.ActualReported.class)).map(Event.ActualReported::region))
                .containsExactly(Town.EU);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void copies_of_requests_are_not_told_as_a_share_of_users(boolean passed) {
        RegionPolicy p = Papers.regionPolicy(Town.AP);
        var steps = new ArrayList<>(p.steps());
        steps.addAll(0, List.of(new RegionPolicy.Step.Mirror(5_000), new RegionPolicy.Step.Pause(Optional.of(2_000L))));
        town.agrees(new RegionPolicy(Town.AP, p.owner(), p.strategy(), steps, p.analysis(), p.gates(), p.rollback(),
                p.partition(), p.accepts()));
        recordAs(Town.CONTROLLER);
        RolloutId rollout = town.rollout(Town.V2);
        town.advance(rollout, Town.AP);
        town.confirmAll();
        if (passed) {
            town.passes(2_000);
            town.passed(rollout, Town.AP, true);
            town.advance(rollout, Town.AP);
        }
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), rollout, Town.AP));
        assertThat(postmortem(rollout, List.of()).suggestions()).noneMatch(told -> told.fact().contains("50 %"));
    }

    @ParameterizedTest
    @CsvSource({"false, 2000, 0", "true, 2000, 1", "true, 90000, 0"})
    void a_longer_stay_is_advised_only_if_the_later_share_was_confirmed_and_the_step_before_did_not_wait(
            boolean confirmed, long millis, int advice) {
        recordAs(Town.CONTROLLER);
        RolloutId rollout = town.rollout(Town.V2);
        town.advance(rollout, Town.AP);
        town.confirmAll();
        town.passes(2_000);
        now = now.plusMillis(millis);
        town.passed(rollout, Town.AP, true);
        town.advance(rollout, Town.AP);
        if (confirmed) {
            town.confirmAll();
        }
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), rollout, Town.AP));
        assertThat(postmortem(rollout, List.of()).suggestions())
                .filteredOn(told -> told.fact().contains("found harm only at 25 %")).hasSize(advice);
    }

    @Test
    void a_version_whose_rollout_ended_for_the_harm_of_another_has_not_failed_before() {
        town.live(Town.V2);
        town.advance(town.rollout(Town.V3), Town.AP);
        recordAs(Town.OPERATOR);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        List<LogEntry> before = List.copyOf(story);
        town.confirmAll();
        story.clear();
        RolloutId again = town.rollout(Town.V3);
        town.advance(again, Town.AP);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V3)));
        assertThat(postmortem(again, before).suggestions()).noneMatch(told -> told.fact().contains("failed before"));
    }

    @Test
    void a_rollback_of_the_version_before_is_not_told_with_a_region_that_had_left_it() {
        town.agrees(Papers.regionPolicy(Town.AP, RegionPolicy.Strategy.ALL_AT_ONCE));
        recordAs(Town.OPERATOR);
        RolloutId rollout = town.rollout(Town.V2);
        town.promote(rollout, Town.AP);
        town.advance(rollout, Town.US);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V1)));
        assertThat(Postmortem.of(RolloutRows.of(town.state(), rollout).orElseThrow(),
                Story.of(town.rollout(rollout), story, List.of()), List.of(), List.of(), Town.NOON).summary())
                .filteredOn(line -> line.contains("rolled v1 back")).singleElement().asString()
                .contains("us-east").doesNotContain("ap-south");
    }

    @Test
    void an_aborted_request_names_the_region_that_monitors_its_version() {
        town.promote(town.rollout(Town.V2, Town.AP), Town.AP);
        recordAs(Town.OPERATOR);
        RolloutId request = town.requests(Town.V2);
        town.does(Town.OPERATOR, new Command.AbortRollout(request, "a slip"));
        assertThat(postmortem(request, List.of()).summary()).anyMatch(line -> line.contains("those in ap-south"));
    }

    @Test
    void a_rollback_in_one_region_is_told_with_that_region() {
        RolloutId rollout = town.live(Town.V2);
        recordAs(Town.OPERATOR);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.EU));
        assertThat(postmortem(rollout, List.of()).summary())
                .contains("olga rolled v2 back at 2026-01-01 12:00:00 UTC in eu-west: harm");
    }

    @Test
    void whoever_switches_back_during_the_monitoring_has_decided_how_the_rollout_ends() {
        recordAs(Town.CONTROLLER);
        RolloutId rollout = town.live(Town.V2);
        assertThat(town.rollout(rollout).state()).isEqualTo(Rollout.State.MONITORING);
        Optional<String> meanwhile = decidedBy(rollout);
        recordAs(Town.OPERATOR);
        town.does(Town.OPERATOR, new Command.AbortRollout(rollout, "complaints"));
        assertThat(decidedBy(rollout)).contains("olga");
        assertThat(meanwhile).isEmpty();
    }

    @Test
    void a_rollback_is_told_by_the_rollout_that_brought_the_version_although_another_region_caught_up() {
        recordAs(Town.OPERATOR);
        RolloutId first = town.rollout(Town.V2, Town.AP);
        town.promote(first, Town.AP);
        town.promote(town.rollout(Town.V2, Town.EU), Town.EU);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.EU));
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        assertThat(Story.of(town.rollout(first), List.of(), story).stream()
                .flatMap(entry -> entry.events(Event.ModelRolledBack.class))).singleElement()
                .satisfies(back -> assertThat(back.regions()).contains(Town.AP));
    }

    @Test
    void a_region_without_steps_is_not_told_to_change_its_first() {
        town.agrees(Papers.regionPolicy(Town.AP, RegionPolicy.Strategy.ALL_AT_ONCE)
                .with(new RegionPolicy.Monitoring(200, 86_400_000)));
        recordAs(Town.CONTROLLER);
        RolloutId rollout = town.rollout(Town.V2);
        town.advance(rollout, Town.AP);
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), rollout, Town.AP));
        assertThat(postmortem(rollout, List.of()).suggestions()).singleElement()
                .satisfies(told -> assertThat(told.advice()).contains("by spec.strategy.canary"));
    }

    private void passAfter(RolloutId rollout, long users) {
        town.confirmAll();
        town.passes(2_000);
        RegionRollout part = town.part(rollout, Town.AP);
        RegionEvidence usual = Papers.evidence(part.lastCheck() + 1, 0);
        LogWealth none = LogWealth.ONE;
        var metric = new RegionEvidence.Metric("accuracy", MetricRule.Kind.RATE, "absolute 0.01", BigDecimal.ONE,
                Collections.nCopies(7, none), new RegionEvidence.ArmCounts(users, 0),
                usual.metrics().getFirst().stable());
        town.does(Town.agent(Town.AP), new Command.ReportStepPassed(rollout, Town.AP, part.step(),
                new RegionEvidence(usual.check(), none, none, List.of(metric)), true, Town.signed(Town.AP)));
    }

    @Test
    void harm_at_a_step_that_had_passed_is_told_beside_the_users_of_the_step_before() {
        recordAs(Town.CONTROLLER);
        RolloutId rollout = town.rollout(Town.V2);
        town.advance(rollout, Town.AP);
        passAfter(rollout, 21);
        town.advance(rollout, Town.AP);
        passAfter(rollout, 44);
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), rollout, Town.AP));
        assertThat(postmortem(rollout, List.of()).suggestions()).anyMatch(told -> told.fact().endsWith("after 21"));
    }

    @Test
    void a_reason_is_not_read_as_emphasis() {
        RolloutId rollout = town.rollout(Town.V2);
        town.does(Town.OPERATOR, new Command.AbortRollout(rollout, "error_rate in __init__, ~5 to ~9"));
        assertThat(Markdown.of(postmortem(rollout, List.of())))
                .contains("error_rate in \\_\\_init\\_\\_, \\~5 to \\~9");
    }

    @Test
    void a_rollback_is_told_by_the_rollout_of_a_region_that_had_to_keep_the_version() {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.AP), "a break"));
        town.confirmAll();
        recordAs(Town.OPERATOR);
        RolloutId first = town.rollout(Town.V2, Town.AP);
        town.promote(first, Town.AP);
        town.promote(town.rollout(Town.V2, Town.EU), Town.EU);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        assertThat(Story.of(town.rollout(first), List.of(), story).stream()
                .flatMap(entry -> entry.events(Event.ModelRolledBack.class))).singleElement()
                .satisfies(back -> assertThat(back.kept()).contains(List.of(Town.AP)));
    }

    @Test
    void a_region_whose_analysis_failed_after_another_opened_the_vote_gets_advice_too() {
        town.agrees(Papers.regionPolicy(Town.US, RegionPolicy.Strategy.ALL_AT_ONCE)
                .with(new RegionPolicy.Monitoring(200, 86_400_000)));
        recordAs(Town.CONTROLLER);
        RolloutId rollout = town.live(Town.V2);
        var vote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, vote, rollout, Town.AP));
        town.does(Town.agent(Town.US),
                new Command.CastVote(vote, Town.US, Vote.Choice.ROLLBACK, Papers.evidence(99, 4.7),
                        Vote.FAILED_TOO + "accuracy fell", Town.signed(Town.US)));
        assertThat(postmortem(rollout, List.of()).suggestions())
                .anyMatch(told -> told.fact().startsWith("us-east found harm"));
    }
}
