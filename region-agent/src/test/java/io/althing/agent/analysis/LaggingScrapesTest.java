package io.althing.agent.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.JudgedUsers;
import io.althing.agent.ScrapedGateways;
import io.althing.agent.Scrapes;
import io.althing.agent.UsersStory;
import io.althing.agent.plan.AgentAction;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.AnalysisState;
import io.althing.agent.port.AgentFiles;
import io.althing.agent.port.Observations;
import io.althing.agent.port.RetryingTasks;
import io.althing.agent.port.VersionHost;
import io.althing.codec.RecordJson;
import io.althing.registry.CanaryShare;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.LabelCounts;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Prometheus answers every question, but its samples are late or do not come. */
class LaggingScrapesTest {
    private static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final VersionId VERSION = new VersionId("v2");
    private static final RolloutAnalysis.Subject SUBJECT = JudgedUsers.subject(
            "{canary: {steps: [{setWeight: 50}, {setWeight: 100}]}}",
            UsersStory.ERRORS + ", {name: latency_p95, kind: quantile, quantile: 0.95, bad: increase}", "30s");
    private static final ActualWeights HALF = new ActualWeights(SUBJECT.model(), 1, Optional.of(new VersionId("v1")),
            Optional.of(new CanaryShare(SUBJECT.rollout(), VERSION, 5_000, "salt")), Optional.empty());

    private final ScrapedGateways prometheus = new ScrapedGateways();
    private final AgentFiles files;
    private long now;
    private long requests;
    private Telemetry telemetry = telemetry();
    private RolloutAnalyses analyses;

    LaggingScrapesTest(@TempDir Path directory) {
        files = AgentFiles.onDisk(directory.resolve("eu.yaml"), directory);
        analyses = analyses();
        step(0);
    }

    @AfterEach
    void stop() {
        prometheus.close();
    }

    private Telemetry telemetry() {
        return new Telemetry(new FeedbackJoin.Settings(Duration.ofMinutes(1), 100), () -> now);
    }

    private RolloutAnalyses analyses() {
        var json = new RecordJson();
        return new RolloutAnalyses(SUBJECT.region(), prometheus.beside(Observations.of(telemetry, 100), () -> now),
                json,
                files,
                new RolloutAnalyses.Learned(new RolloutHistory(json, files, Runnable::run), VersionHost.elsewhere(),
                        Runnable::run));
    }

    private AgentTime time() {
        return new AgentTime(now, Instant.EPOCH.plusNanos(now));
    }

    private void step(int index) {
        analyses.start(
                new AgentAction.StartAnalysis(SUBJECT.model(), SUBJECT.rollout(), SUBJECT.policy(), index, 5_000, 0),
                time());
    }

    private void behindOwnRouter() {
        prometheus.counting = Observations.Counting.REQUESTS;
        telemetry = telemetry();
        analyses = analyses();
        step(0);
    }

    private void come(int usersOfEach) {
        for (int user = 0; user < usersOfEach; user++) {
            for (Arm arm : Arm.values()) {
                String id = "request-" + requests++;
                telemetry.arm(new ArmKey(SUBJECT.model(), VERSION, Optional.of(SUBJECT.rollout()), Optional.of(arm)))
                        .answered(new RequestOutcome(id, id, TrafficSplit.Cause.BUCKET, false, 1_000_000,
                                Optional.of(VERSION), Optional.empty(), Optional.empty()));
                prometheus.answered(arm, now);
            }
        }
    }

    private AnalysisState checkAfter(int usersOfEach) {
        come(usersOfEach);
        now += INTERVAL.toNanos();
        RolloutAnalysis analysis = analyses.find(SUBJECT.rollout()).orElseThrow();
        while (analysis.due(time())) {
            analyses.checkIfDue(model -> HALF, new RetryingTasks(), time());
        }
        return analysis.state();
    }

    @Test
    void no_step_passes_while_the_series_of_the_canary_are_gone() {
        checkAfter(30);
        prometheus.down = true;
        assertThat(checkAfter(0).result()).isEqualTo(AnalysisState.AnalysisResult.PARTIAL);
        prometheus.down = false;
        assertThat(checkAfter(0).result()).isEqualTo(AnalysisState.AnalysisResult.NO_DATA);
    }

    @Test
    void no_step_passes_while_samples_have_stopped_and_users_have_not() {
        checkAfter(30);
        prometheus.scrapeInterval = Duration.ofDays(1);
        assertThat(IntStream.range(0, 4).mapToObj(check -> checkAfter(5).result()).toList()).containsExactly(
                AnalysisState.AnalysisResult.NO_DATA, AnalysisState.AnalysisResult.NO_DATA,
                AnalysisState.AnalysisResult.NO_DATA,
                AnalysisState.AnalysisResult.PARTIAL);
        prometheus.scrapeInterval = Duration.ZERO;
        assertThat(checkAfter(5).result()).isEqualTo(AnalysisState.AnalysisResult.CONTINUE);
    }

    @Test
    void no_step_passes_while_samples_have_stopped_and_the_agent_sees_no_users() {
        checkAfter(30);
        prometheus.lastSample = OptionalLong.of(Duration.ofNanos(now).toSeconds());
        checkAfter(0);
        assertThat(checkAfter(0).result()).isEqualTo(AnalysisState.AnalysisResult.NO_DATA);
        AnalysisState blind = checkAfter(0);
        assertThat(blind.result()).isEqualTo(AnalysisState.AnalysisResult.PARTIAL);
        assertThat(blind.words()).contains("no sample of the canary's requests from the last 90 s");
        prometheus.lastSample = OptionalLong.empty();
        assertThat(checkAfter(0).result()).isEqualTo(AnalysisState.AnalysisResult.NO_DATA);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void no_step_passes_until_samples_that_had_stopped_have_caught_up(boolean seriesWereDropped) {
        checkAfter(30);
        checkAfter(30);
        long stopped = Duration.ofNanos(now).toSeconds();
        prometheus.lastSample = OptionalLong.of(stopped);
        IntStream.range(0, 4).forEach(check -> checkAfter(0));
        prometheus.down = seriesWereDropped;
        checkAfter(0);
        prometheus.down = false;
        prometheus.lastSample = OptionalLong.of(stopped + 30);
        assertThat(checkAfter(30).result()).isEqualTo(AnalysisState.AnalysisResult.PARTIAL);
        prometheus.lastSample = OptionalLong.empty();
        assertThat(checkAfter(30).result()).isEqualTo(AnalysisState.AnalysisResult.CONTINUE);
    }

    @Test
    void requests_count_only_when_all_series_of_their_scrapes_have_arrived() {
        prometheus.higherBucketLacks = OptionalLong.of(0);
        checkAfter(30);
        checkAfter(30);
        prometheus.higherBucketLacks = OptionalLong.of(20);
        AnalysisState apart = checkAfter(30);
        assertThat(apart.stepCanary()).isEqualTo(30);
        assertThat(apart.result()).isEqualTo(AnalysisState.AnalysisResult.PARTIAL);
        prometheus.higherBucketLacks = OptionalLong.of(0);
        AnalysisState whole = checkAfter(30);
        assertThat(whole.stepCanary()).isEqualTo(90);
        assertThat(whole.result()).isEqualTo(AnalysisState.AnalysisResult.CONTINUE);
    }

    @Test
    void buckets_that_always_contradict_each_other_put_off_the_counting_only_once() {
        prometheus.higherBucketLacks = OptionalLong.of(0);
        checkAfter(30);
        assertThat(IntStream.rangeClosed(1, 5).mapToObj(check -> {
            prometheus.higherBucketLacks = OptionalLong.of(10L * check);
            return checkAfter(30).stepCanary();
        }).toList()).containsExactly(0L, 0L, 0L, 120L, 150L);
    }

    @Test
    void a_lull_does_not_renew_the_wait_for_buckets_that_always_contradict_each_other() {
        prometheus.higherBucketLacks = OptionalLong.of(0);
        checkAfter(30);
        for (int check = 1; check <= 5; check++) {
            prometheus.higherBucketLacks = OptionalLong.of(10L * check);
            checkAfter(30);
        }
        long counted = checkAfter(0).stepCanary();
        prometheus.higherBucketLacks = OptionalLong.of(60);
        assertThat(checkAfter(30).stepCanary()).isEqualTo(counted + 30);
    }

    @Test
    void no_step_passes_while_only_the_canary_is_still_counted() {
        checkAfter(30);
        checkAfter(30);
        prometheus.countsStable = false;
        IntStream.range(0, 3).forEach(check -> checkAfter(5));
        AnalysisState blind = checkAfter(5);
        assertThat(blind.result()).isEqualTo(AnalysisState.AnalysisResult.PARTIAL);
        assertThat(blind.words()).contains("has not counted the stable version's latest requests");
        prometheus.countsStable = true;
        assertThat(checkAfter(5).result()).isEqualTo(AnalysisState.AnalysisResult.CONTINUE);
    }

    @Test
    void a_lull_holds_up_no_step() {
        checkAfter(30);
        assertThat(IntStream.range(0, 5).mapToObj(check -> checkAfter(0).result()).toList())
                .containsOnly(AnalysisState.AnalysisResult.NO_DATA);
    }

    @Test
    void a_lull_holds_up_no_step_if_a_router_reports_its_last_requests_after_their_scrape() {
        behindOwnRouter();
        checkAfter(30);
        Stream.of(Arm.values()).forEach(arm -> prometheus.answered(arm, now));
        checkAfter(30);
        prometheus.scrapeInterval = Duration.ofDays(1);
        checkAfter(1);
        assertThat(IntStream.range(0, 5).mapToObj(check -> checkAfter(0).result()).toList())
                .containsOnly(AnalysisState.AnalysisResult.NO_DATA);
    }

    @Test
    void no_step_passes_while_samples_have_stopped_and_a_router_goes_on_reporting() {
        behindOwnRouter();
        checkAfter(30);
        prometheus.scrapeInterval = Duration.ofDays(1);
        IntStream.range(0, 4).forEach(check -> checkAfter(5));
        assertThat(checkAfter(5).words()).contains("has not counted the canary's latest requests");
    }

    @Test
    void a_restart_lets_no_step_pass_without_latencies() {
        prometheus.latencies = false;
        checkAfter(30);
        checkAfter(30);
        telemetry = telemetry();
        analyses = analyses();
        step(0);
        assertThat(checkAfter(30).result()).isEqualTo(AnalysisState.AnalysisResult.PARTIAL);
        assertThat(checkAfter(30).words()).contains("no latencies");
    }

    @Test
    void requests_from_before_the_rollout_do_not_count_in_its_first_step() {
        IntStream.range(0, 50).forEach(request -> prometheus.answered(Arm.STABLE, now));
        checkAfter(10);
        assertThat(checkAfter(20).stepStable()).isEqualTo(20);
    }

    @Test
    void stable_counts_from_the_check_after_the_one_that_finds_the_canarys_series() {
        var seen = new ArmWindows(new ArmWindow(10, 0, List.of(), LabelCounts.NONE), ArmWindow.EMPTY);
        var scrapes = new Scrapes(Duration.ZERO, false);
        scrapes.newStep(time());
        assertThat(List.of(scrapes.counted(seen, false, time()), scrapes.counted(seen, false, time()),
                scrapes.counted(ArmWindows.EMPTY, true, time()))).containsOnly(ArmWindows.EMPTY);
        assertThat(scrapes.counted(seen, true, time())).isEqualTo(seen);
    }

    @Test
    void requests_of_the_step_before_do_not_count_in_the_next() {
        checkAfter(30);
        come(50);
        analyses.checkBeforeChange(SUBJECT.model(), HALF, time());
        step(1);
        checkAfter(10);
        assertThat(checkAfter(20).stepStable()).isEqualTo(20);
    }

    @Test
    void with_a_delay_counting_in_a_new_step_begins_so_much_later() {
        var arm = new ArmWindow(10, 0, List.of(), LabelCounts.NONE);
        var scrapes = new Scrapes(INTERVAL, false);
        scrapes.newStep(time());
        assertThat(IntStream.range(0, 3).mapToObj(check -> scrapes.counted(new ArmWindows(arm, arm), true,
                new AgentTime(check * INTERVAL.toNanos(), Instant.EPOCH)).canary().requests()).toList())
                .containsExactly(0L, 0L, 10L);
    }

    @Test
    void an_answer_that_was_asked_for_under_the_old_weight_is_not_the_first_of_the_step() {
        var arm = new ArmWindow(10, 0, List.of(), LabelCounts.NONE);
        var scrapes = new Scrapes(Duration.ZERO, false);
        scrapes.newStep(new AgentTime(1, Instant.EPOCH));
        assertThat(IntStream.range(0, 3).mapToObj(check -> scrapes.counted(new ArmWindows(arm, arm), true,
                new AgentTime(check * INTERVAL.toNanos(), Instant.EPOCH)).canary().requests()).toList())
                .containsExactly(0L, 0L, 10L);
    }
}
