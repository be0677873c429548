package io.althing.agent.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.journal.JournalAct;
import io.althing.agent.journal.Outbox;
import io.althing.policy.PolicyFile;
import io.althing.registry.CanaryShare;
import io.althing.registry.Cause;
import io.althing.registry.RegionEvidence;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.Command;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.JournalRef;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Signature;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.RouteTarget;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The plan as a table: a situation, and what follows from it. */
class AgentPlanTest {
    private static final Region AP = new Region("ap-south");
    private static final ModelName DIGITS = new ModelName("digits");
    private static final VersionId V1 = new VersionId("v1");
    private static final VersionId V2 = new VersionId("v2");
    private static final RolloutId ROLLOUT = new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA");
    private static final long NOW = Duration.ofHours(1).toNanos();
    private static final RegionPolicy POLICY = ((PolicyFile.Result.ForRegion) PolicyFile
            .read(Path.of("src", "test", "resources", "policies", "ap-south.yaml"))).policy();

    private VersionId targetStable = V1;
    private int targetWeight = 1_000;
    private long targetIndex = 20;
    private ActualWeights actual = actual(10, 0);
    private final Map<ModelName, VersionId> back = new HashMap<>();
    private final Set<LocalState.Hosted> hosted = new HashSet<>(
            Set.of(new LocalState.Hosted(DIGITS, V1), new LocalState.Hosted(DIGITS, V2)));
    private final Map<RolloutId, AnalysisState> state = new HashMap<>();
    private Outbox outbox = Outbox.empty();
    private Duration heard = Duration.ofSeconds(1);
    private boolean linearizable = true;
    private RegionRollout.Phase phase = RegionRollout.Phase.CANARY;
    private boolean slow;
    private Set<String> settled = Set.of();
    private final Map<LocalState.Hosted, String> unservable = new HashMap<>();

    private static ActualWeights actual(long index, int weight) {
        return new ActualWeights(DIGITS, index, Optional.of(V1),
                weight == 0 ? Optional.empty() : Optional.of(share(weight)),
                Optional.empty());
    }

    private static CanaryShare share(int weight) {
        return new CanaryShare(ROLLOUT, V2, weight, "salt");
    }

    @Test
    void a_version_that_nothing_names_and_no_rollback_returns_to_is_released() {
        VersionId v0 = new VersionId("v0");
        hosted.add(new LocalState.Hosted(DIGITS, v0));
        targetWeight = 0;
        phase = RegionRollout.Phase.ROLLED_BACK;
        actual = new ActualWeights(DIGITS, targetIndex, Optional.of(V1), Optional.empty(), Optional.empty());
        back.put(DIGITS, v0);

        assertThat(plan()).filteredOn(AgentAction.Release.class::isInstance)
                .containsExactly(new AgentAction.Release(DIGITS, V2));

        linearizable = false;
        assertThat(plan()).noneMatch(AgentAction.Release.class::isInstance);
    }

    private List<AgentAction> plan() {
        return AgentPlan.plan(view(), local(), new AgentTime(NOW, Instant.EPOCH)).actions();
    }

    private RegionView view() {
        var canary = new CanaryShare(ROLLOUT, V2, targetWeight, "salt");
        var target = new ServingTarget(DIGITS, AP, Optional.of(targetStable),
                targetWeight == 0 ? Optional.empty() : Optional.of(canary), targetIndex, Optional.empty(),
                Optional.empty());
        var rollout = new Rollout(ROLLOUT, DIGITS, V2, Rollout.Kind.CANARY, 1, List.of(AP), "salt",
                Rollout.State.RUNNING, "olga", List.of("olga"), "", List.of(), Optional.empty(), Optional.empty(),
                new Cause.Text(""),
                Instant.EPOCH, Optional.empty(), 15);
        var part = new RegionRollout(ROLLOUT, AP, phase, Optional.of(V1), 0, targetWeight, 0, -1, -1, -2,
                Optional.empty(), false, 0, 0,
                false, List.of(), slow, false, RegionRollout.Recovery.NONE, new Cause.Text(""), 16);
        GlobalPolicy global = Policies.builtInGlobal(List.of(AP));
        return new RegionView(AP, "town", targetIndex, 0, 1, List.of(target),
                List.of(new RegionView.Part(rollout, part, POLICY)), List.of(), Optional.empty(), List.of(),
                Optional.empty(),
                global, new TreeMap<>(back));
    }

    private LocalState local() {
        return new LocalState(AP, Optional.empty(), new LocalState.Contact(NOW - heard.toNanos(), linearizable, 0),
                Map.of(DIGITS, new LocalState.Placed(actual, new AgentTime(0, Instant.EPOCH))),
                hosted, unservable, state, outbox, Map.of(),
                Map.of(), new LocalState.Asked(Set.of(), settled));
    }

    @Test
    void a_fault_in_one_rollout_leaves_the_others_their_actions() {
        var situation = new AgentPlan.Situation(view(), local(), new AgentTime(NOW, Instant.EPOCH), new TreeMap<>());
        List<AgentAction> actions = situation.each(List.of("faces", "digits"), name -> "model " + name, name -> {
            if (name.equals("faces")) {
                throw new IllegalStateException("no such step");
            }
            return List.of(new AgentAction.StopAnalysis(DIGITS, ROLLOUT));
        });

        assertThat(actions).containsExactly(new AgentAction.StopAnalysis(DIGITS, ROLLOUT));
        assertThat(situation.faults()).containsOnlyKeys("model faces");
    }

    private void judges(AnalysisState.AnalysisResult result, long secondsInStep, long canary) {
        var metric = new RegionEvidence.Metric("accuracy", MetricRule.Kind.RATE, "x",
                java.math.BigDecimal.ONE, java.util.Collections.nCopies(7, LogWealth.ONE),
                new RegionEvidence.ArmCounts(canary, 0), new RegionEvidence.ArmCounts(9 * canary, 0));
        state.put(ROLLOUT, new AnalysisState(DIGITS, ROLLOUT, 0, targetWeight, NOW - secondsInStep * 1_000_000_000L,
                new RegionEvidence(4, LogWealth.of(5), LogWealth.ONE, List.of(metric)), result, "because", canary,
                9 * canary));
    }

    /** The analysis took longer than the policy's {@code maxDuration}, by this many times. */
    private void isUndecidedAfter(double times) {
        judges(AnalysisState.AnalysisResult.INCONCLUSIVE, 1, 100);
        state.computeIfPresent(ROLLOUT, (id, s) -> new AnalysisState(s.model(), id, s.step(), s.weightBasisPoints(),
                s.since(), s.evidence(), s.result(), s.words(), s.stepCanary(), s.stepStable(), s.minor(),
                "accuracy -4 points", s.chosen(), s.signals(), false, AnalysisState.AnalysisResult.CONTINUE, s.words(),
                Duration.ofMillis((long) (times * POLICY.analysis().maxDurationMillis())), Duration.ofSeconds(1),
                Duration.ZERO, Duration.ZERO, AnalysisState.Visitors.UNKNOWN, false, AnalysisState.Health.UNKNOWN,
                AnalysisState.Waiting.NONE));
    }

    private void wentBack(JournalAct.Cause cause, boolean waiting) {
        var letter = new Outbox.Letter(1,
                new JournalAct.WentBack(DIGITS, ROLLOUT, V2, cause, "harm", Optional.empty()));
        outbox = new Outbox(List.of(letter), waiting ? List.of(letter) : List.of(), "journal");
    }

    private RouteTarget route(long index, int weight) {
        return new RouteTarget(DIGITS, index, Optional.of(V1),
                weight == 0 ? Optional.empty() : Optional.of(share(weight)));
    }

    @Test
    void a_fresh_target_is_taken() {
        assertThat(plan()).containsExactly(new AgentAction.ApplyTarget(route(20, 1_000)));
    }

    @Test
    void a_target_forward_is_not_taken_from_a_view_older_than_five_seconds() {
        heard = Duration.ofMillis(5_001);
        assertThat(plan()).isEmpty();
    }

    @Test
    void a_target_forward_is_not_taken_from_a_local_view() {
        linearizable = false;
        assertThat(plan()).isEmpty();
    }

    @Test
    void a_lower_weight_is_taken_from_any_view() {
        actual = actual(10, 2_500);
        linearizable = false;
        heard = Duration.ofSeconds(4);
        assertThat(plan()).contains(new AgentAction.ApplyTarget(route(20, 1_000)));
        targetWeight = 0;
        assertThat(plan()).contains(new AgentAction.ApplyTarget(route(20, 0)));
    }

    @Test
    void after_a_restart_while_cut_off_stable_is_served_and_no_canary() {
        actual = new ActualWeights(DIGITS, 20, Optional.empty(), Optional.empty(), Optional.empty());
        linearizable = false;
        assertThat(plan()).containsExactly(new AgentAction.ApplyTarget(route(20, 0)));
    }

    @Test
    void a_version_is_made_ready_before_it_gets_traffic() {
        hosted.remove(new LocalState.Hosted(DIGITS, V2));
        assertThat(plan()).containsExactly(new AgentAction.Install(DIGITS, V2));
    }

    @Test
    void a_version_that_cannot_be_served_is_reported_with_the_reason() {
        var v2 = new LocalState.Hosted(DIGITS, V2);
        hosted.remove(v2);
        unservable.put(v2, "the file is no ONNX model");
        assertThat(plan()).filteredOn(AgentAction.Tell.class::isInstance).singleElement()
                .isInstanceOfSatisfying(AgentAction.Tell.class, tell -> assertThat(tell.command())
                        .isEqualTo(new Command.ReportUnservable(DIGITS, AP, 20, V2, "the file is no ONNX model",
                                Signature.UNSIGNED)));
    }

    @Test
    void reports_about_the_longest_names_have_ids_that_a_node_takes() {
        Object[] facts = {"unservable", "r".repeat(48), "m".repeat(128), 20, "v".repeat(64), "why"};
        assertThat(Ids.request(facts)).hasSizeLessThanOrEqualTo(128).matches("[!-~]+").startsWith("unservable/")
                .isEqualTo(Ids.request(facts));
        facts[5] = "another reason";
        assertThat(Ids.request(facts)).isNotEqualTo(Ids.request("unservable", "r".repeat(48), "m".repeat(128), 20,
                "v".repeat(64), "why"));
        assertThat(Ids.request("actual", AP, DIGITS, 20)).isEqualTo("actual/ap-south/digits/20");
    }

    @Test
    void after_a_restart_the_stable_version_does_not_wait_for_the_canary_to_load() {
        actual = new ActualWeights(DIGITS, 20, Optional.empty(), Optional.empty(), Optional.empty());
        hosted.remove(new LocalState.Hosted(DIGITS, V2));
        assertThat(plan()).containsExactly(new AgentAction.ApplyTarget(route(20, 0)),
                new AgentAction.Install(DIGITS, V2));
    }

    @Test
    void a_failed_analysis_is_told_before_the_registry_hears_that_the_canary_is_gone() {
        var letter = new Outbox.Letter(1, new JournalAct.WentBack(DIGITS, ROLLOUT, V2, JournalAct.Cause.FAILED_ANALYSIS,
                "harm", Optional.of(failedAnalysis())));
        outbox = new Outbox(List.of(letter), List.of(letter), "journal");
        actual = actual(20, 0);
        assertThat(plan()).singleElement().isInstanceOfSatisfying(AgentAction.Tell.class,
                tell -> assertThat(tell.command()).isInstanceOf(Command.OpenRollbackVote.class));
    }

    private static Command.OpenRollbackVote failedAnalysis() {
        return new Command.OpenRollbackVote(new RollbackVoteId(ROLLOUT.value()), ROLLOUT, AP, RegionEvidence.none(),
                "harm",
                Blob.of(new byte[0]), new JournalRef("journal", 1), Signature.UNSIGNED);
    }

    @Test
    void a_canary_the_region_took_back_is_not_taken_again_whatever_the_target_says() {
        wentBack(JournalAct.Cause.FAILED_ANALYSIS, false);
        settled = Set.of("local-rollback/journal/1");
        assertThat(plan()).containsExactly(new AgentAction.ApplyTarget(route(20, 0)));
        actual = actual(20, 0);
        assertThat(plan()).as("and weight 0 is reported, not the target's 10 %").singleElement()
                .isInstanceOfSatisfying(AgentAction.Tell.class, tell -> assertThat(tell.command())
                        .isEqualTo(new Command.ReportActual(DIGITS, AP, new ServingTarget.Actual(20,
                                Optional.of(V1), Optional.empty(), 0, Instant.EPOCH), "", Signature.UNSIGNED)));
        settled = Set.of("local-rollback/journal/1", "actual/ap-south/digits/20/0");
        assertThat(plan()).isEmpty();
    }

    @Test
    void a_canary_taken_back_while_the_router_was_away_is_withdrawn_when_it_answers_even_if_the_others_promoted_it() {
        wentBack(JournalAct.Cause.PARTITION, true);
        actual = actual(10, 5_000);
        targetStable = V2;
        targetWeight = 0;
        linearizable = false;
        assertThat(plan()).containsExactly(new AgentAction.ApplyTarget(route(10, 0)));
    }

    @Test
    void what_is_in_force_is_reported_once() {
        actual = actual(20, 1_000);
        judges(AnalysisState.AnalysisResult.CONTINUE, 0, 0);
        assertThat(plan()).singleElement().isInstanceOfSatisfying(AgentAction.Tell.class, tell -> {
            assertThat(tell.requestId()).isEqualTo("actual/ap-south/digits/20/0");
            assertThat(tell.command()).isInstanceOf(Command.ReportActual.class);
        });
        settled = Set.of("actual/ap-south/digits/20/0");
        assertThat(plan()).isEmpty();
    }

    private List<AgentAction> planServing() {
        actual = actual(20, 1_000);
        settled = Set.of("actual/ap-south/digits/20/0");
        return plan();
    }

    @Test
    void a_canary_in_force_is_judged() {
        assertThat(planServing()).containsExactly(
                new AgentAction.StartAnalysis(DIGITS, ROLLOUT, POLICY, 0, 1_000, 0));
    }

    @Test
    void a_step_is_passed_when_its_pause_is_over_and_both_arms_were_seen_enough() {
        judges(AnalysisState.AnalysisResult.CONTINUE, 1, 100);
        assertThat(planServing()).as("the pause is two seconds").isEmpty();
        judges(AnalysisState.AnalysisResult.CONTINUE, 2, 99);
        assertThat(planServing()).as("a hundred are needed").isEmpty();
        judges(AnalysisState.AnalysisResult.CONTINUE, 2, 100);
        assertThat(planServing()).singleElement().isInstanceOfSatisfying(AgentAction.Tell.class, tell -> {
            assertThat(tell.requestId()).isEqualTo("passed/" + ROLLOUT + "/ap-south/0/4/16");
            assertThat(((Command.ReportStepPassed) tell.command()).promotable()).isFalse();
        });
        judges(AnalysisState.AnalysisResult.PROMOTE, 2, 100);
        assertThat(planServing()).singleElement().isInstanceOfSatisfying(AgentAction.Tell.class,
                tell -> assertThat(((Command.ReportStepPassed) tell.command()).promotable()).isTrue());
    }

    @Test
    void a_failed_analysis_sends_the_region_back_before_anything_else() {
        judges(AnalysisState.AnalysisResult.ROLLBACK, 1, 100);
        targetIndex = 30;
        assertThat(planServing().get(0)).isEqualTo(
                new AgentAction.LocalRollback(DIGITS, ROLLOUT, V2, JournalAct.Cause.FAILED_ANALYSIS, "because", 0));
    }

    @Test
    void a_canary_that_cannot_be_compared_is_taken_back_and_a_person_is_told_why() {
        judges(AnalysisState.AnalysisResult.INVALID, 0, 100);
        assertThat(planServing().get(0)).isEqualTo(
                new AgentAction.LocalRollback(DIGITS, ROLLOUT, V2, JournalAct.Cause.BROKEN_COMPARISON, "because", 0));
        var letter = new Outbox.Letter(1, new JournalAct.WentBack(DIGITS, ROLLOUT, V2,
                JournalAct.Cause.BROKEN_COMPARISON, "because", Optional.empty()));
        outbox = new Outbox(List.of(letter), List.of(letter), "journal");
        actual = actual(20, 0);
        settled = Set.of();
        assertThat(plan()).singleElement().isInstanceOfSatisfying(AgentAction.Tell.class,
                tell -> assertThat(((Command.ReportActual) tell.command()).concern()).isEqualTo("because"));
    }

    @Test
    void a_failed_analysis_needs_no_registry() {
        linearizable = false;
        heard = Duration.ofSeconds(4);
        judges(AnalysisState.AnalysisResult.ROLLBACK, 1, 100);
        assertThat(planServing()).containsExactly(
                new AgentAction.LocalRollback(DIGITS, ROLLOUT, V2, JournalAct.Cause.FAILED_ANALYSIS, "because", 0));
    }

    @ParameterizedTest
    @CsvSource({"CANARY", "PROMOTED"})
    void a_canary_nobody_watches_is_taken_back_when_the_policys_time_is_over(RegionRollout.Phase known) {
        phase = known;
        linearizable = false;
        heard = Duration.ofMillis(4_999);
        judges(AnalysisState.AnalysisResult.CONTINUE, 0, 0);
        assertThat(planServing()).isEmpty();
        heard = Duration.ofSeconds(5);
        assertThat(planServing()).singleElement().isInstanceOfSatisfying(AgentAction.LocalRollback.class,
                back -> assertThat(back.cause()).isEqualTo(JournalAct.Cause.PARTITION));
    }

    @Test
    void an_act_is_known_once_the_registry_shows_the_region_back() {
        wentBack(JournalAct.Cause.FAILED_ANALYSIS, true);
        actual = actual(20, 0);
        targetWeight = 0;
        phase = RegionRollout.Phase.ROLLED_BACK;
        settled = Set.of("actual/ap-south/digits/20/0");
        assertThat(plan()).containsExactly(
                new AgentAction.Acknowledge(1, "the registry has the region as rolled back"));
    }

    @Test
    void a_signal_that_doubles_the_pauses_doubles_the_time_for_a_result() {
        actual = actual(20, 1_000);
        isUndecidedAfter(1);
        assertThat(plan()).anyMatch(this::isInconclusive);
        slow = true;
        assertThat(plan()).noneMatch(this::isInconclusive);
        isUndecidedAfter(2);
        assertThat(plan()).anyMatch(this::isInconclusive);
    }

    private boolean isInconclusive(AgentAction action) {
        return action instanceof AgentAction.Tell tell && tell.command() instanceof Command.ReportFinding finding
                && finding.basis().equals("because; accuracy -4 points");
    }
}
