package io.althing.agent.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.JudgedUsers;
import io.althing.agent.plan.AgentAction;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.AnalysisState;
import io.althing.agent.port.AgentFiles;
import io.althing.agent.port.Observations;
import io.althing.agent.port.RetryingTasks;
import io.althing.agent.port.VersionHost;
import io.althing.codec.RecordJson;
import io.althing.policy.PolicyFile;
import io.althing.registry.CanaryShare;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.Bucketing;
import io.althing.serving.route.TrafficSplit.Cause;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Analyses over the gateway's own telemetry, with an agent that may be started again. */
class RolloutAnalysesTest {
    private static final Path POLICY = Path.of("src", "test", "resources", "policies", "ap-south.yaml");
    private static final RegionPolicy RULES = ((PolicyFile.Result.ForRegion) PolicyFile.read(POLICY)).policy();
    private static final Region AP = new Region("ap-south");
    private static final ModelName DIGITS = new ModelName("digits");
    private static final RolloutId ROLLOUT = new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA");
    private static final VersionId V1 = new VersionId("v1");
    private static final VersionId V2 = new VersionId("v2");
    private static final int USERS = 3_000;

    private final Path memories;
    private RegionPolicy rules = RULES;
    private long millis;
    private long requests;

    RolloutAnalysesTest(@TempDir Path directory) {
        memories = directory.resolve("analyses");
    }

    private AgentTime now() {
        return new AgentTime(Duration.ofMillis(millis).toNanos(), Instant.EPOCH.plusMillis(millis));
    }

    private static ActualWeights actual(int weight) {
        return new ActualWeights(DIGITS, weight, Optional.of(V1),
                Optional.of(new CanaryShare(ROLLOUT, V2, weight, "salt")), Optional.empty());
    }

    /** An agent's process. */
    private final class Agent {
        private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofSeconds(1), 10_000),
                () -> Duration.ofMillis(millis).toNanos());
        private final RolloutAnalyses analyses;

        Agent() {
            this(Observations.Counting.UNITS, Runnable::run);
        }

        Agent(Observations.Counting counting, Executor beside) {
            var json = new RecordJson();
            AgentFiles files = AgentFiles.onDisk(POLICY, memories);
            analyses = new RolloutAnalyses(AP, Observations.of(telemetry, 10_000, counting), json, files,
                    new RolloutAnalyses.Learned(new RolloutHistory(json, files, Runnable::run), VersionHost.elsewhere(),
                            beside));
        }

        Agent step(int step, int weight) {
            telemetry.routed(actual(weight));
            return told(step, weight);
        }

        /** A step of which the gateway knows nothing. */
        Agent told(int step, int weight) {
            analyses.start(new AgentAction.StartAnalysis(DIGITS, ROLLOUT, rules, step, weight, 0), now());
            return this;
        }

        /** A hundred regular users ask the canary, and some new ones who get stable's answer. Then a check is taken. */
        AnalysisState lateFor(int newcomers) {
            for (int u = -newcomers; u < 100; u++) {
                telemetry.arm(new ArmKey(DIGITS, V2, Optional.of(ROLLOUT), Optional.of(Arm.CANARY)))
                        .answered(new RequestOutcome("request-" + requests++, "user-" + (u < 0 ? -requests : u),
                                Cause.BUCKET, false, 1_000_000, Optional.of(u < 0 ? V1 : V2), Optional.of("7"),
                                Optional.empty()));
            }
            return check(1_000);
        }

        /** Eight new users ask the canary, which has no room for some. Then a check is taken. */
        AnalysisState busyFor(int users) {
            for (int u = 0; u < 8; u++) {
                telemetry.arm(new ArmKey(DIGITS, V2, Optional.of(ROLLOUT), Optional.of(Arm.CANARY)))
                        .answered(new RequestOutcome("request-" + requests++, "user-" + requests, Cause.BUCKET, false,
                                1_000_000, Optional.of(u < users ? V1 : V2), Optional.of("7"), Optional.empty(),
                                RequestMetrics.NONE, new RequestOutcome.Part(u >= users, 0, Optional.empty())));
            }
            return check(1_000);
        }

        private AnalysisState check(int weight) {
            millis += 600;
            analyses.checkIfDue(model -> actual(weight), new RetryingTasks(), now());
            return Objects.requireNonNull(analyses.states().get(ROLLOUT));
        }

        /** Everybody asks once; every tenth user fails, on either version. Then a check is taken. */
        AnalysisState everybodyAsks(int weight) {
            return everybodyAsked(weight, weight);
        }

        /** The same where they were routed by another weight than that of now. */
        AnalysisState everybodyAsked(int weight, int now) {
            ask(USERS, weight);
            return check(now);
        }

        void ask(int users, int weight) {
            for (int u = 0; u < users; u++) {
                String unit = "user-" + u;
                boolean canary = Bucketing.bucket("salt", unit) < weight;
                telemetry.arm(new ArmKey(DIGITS, canary ? V2 : V1, Optional.of(ROLLOUT),
                        Optional.of(canary ? Arm.CANARY : Arm.STABLE)))
                        .answered(
                                new RequestOutcome("request-" + requests++, unit, Cause.BUCKET, u % 10 == 0, 1_000_000,
                                        Optional.of(V1), Optional.of("7"), Optional.empty()));
            }
        }

        long counted() {
            return analyses.find(ROLLOUT).orElseThrow().totals().stream()
                    .filter(metric -> metric.metric().equals("error_rate"))
                    .mapToLong(metric -> metric.canary().n() + metric.stable().n()).sum();
        }
    }

    @Test
    void business_metrics_that_the_policy_does_not_judge_take_no_room() {
        Agent process = new Agent().step(0, 1_000);
        process.everybodyAsks(1_000);
        process.telemetry.label(new FeedbackSink.Feedback(DIGITS, new FeedbackSink.Key.ByUnit("user-1"),
                Optional.empty(), Map.of("page_1", 1.0)));
        millis += Duration.ofDays(1).toMillis();

        ArmWindows later = process.telemetry.drain(DIGITS, ROLLOUT);
        assertThat(later.stable().outcomes().entered() + later.canary().outcomes().entered()).isEqualTo(USERS);
        assertThat(later.stable().outcomes().values()).isEmpty();
        assertThat(later.canary().outcomes().values()).isEmpty();
    }

    @Test
    void what_an_own_router_tells_of_the_step_before_takes_no_version_back() {
        Agent process = new Agent(Observations.Counting.REQUESTS, Runnable::run).step(0, 500);
        process.everybodyAsks(500);
        process.step(1, 5_000);

        assertThat(process.everybodyAsked(500, 5_000).result()).isNotEqualTo(AnalysisState.AnalysisResult.INVALID);
    }

    @Test
    void checks_go_on_while_the_disk_hangs_and_the_newest_is_remembered_once_it_works() {
        var disk = new ArrayDeque<Runnable>();
        Agent first = new Agent(Observations.Counting.UNITS, disk::add).step(0, 1_000);
        first.everybodyAsks(1_000);
        assertThat(first.everybodyAsks(1_000).evidence().check()).isEqualTo(2);
        assertThat(memories).doesNotExist();

        while (!disk.isEmpty()) {
            disk.remove().run();
        }
        assertThat(new Agent().step(0, 1_000).everybodyAsks(1_000).evidence().check()).isEqualTo(3);
    }

    @Test
    void a_memory_is_on_the_disk_before_it_replaces_the_former_so_a_loss_of_power_leaves_one() throws IOException {
        Path syncs = memories.resolveSibling("syncs.jfr");
        try (var recording = new Recording()) {
            recording.enable("jdk.FileForce");
            recording.start();
            new Agent().step(0, 1_000).everybodyAsks(1_000);
            recording.dump(syncs);
        }

        assertThat(RecordingFile.readAllEvents(syncs)).extracting(sync -> sync.getString("path"))
                .contains(memories.resolve("analysis-" + ROLLOUT + ".json.new").toString());
    }

    @Test
    void after_a_restart_in_a_step_its_users_are_neither_counted_again_nor_missed() {
        Agent first = new Agent().step(0, 1_000);
        AnalysisState before = first.everybodyAsks(1_000);
        assertThat(first.counted()).isEqualTo(USERS);

        Agent second = new Agent().step(0, 1_000);
        AnalysisState after = second.everybodyAsks(1_000);

        assertThat(second.counted()).isEqualTo(USERS);
        assertThat(after.stepCanary()).isEqualTo(before.stepCanary()).isPositive();
        assertThat(after.stepStable()).isEqualTo(before.stepStable());
        assertThat(after.evidence().check()).isEqualTo(2);
    }

    @Test
    void users_who_come_after_a_restart_before_the_analysis_goes_on_count_once() {
        new Agent().step(0, 1_000).everybodyAsks(1_000);
        Agent second = new Agent();
        second.ask(USERS + 500, 1_000);

        second.step(0, 1_000).ask(USERS + 500, 1_000);
        second.check(1_000);

        assertThat(second.counted()).isEqualTo(USERS + 500);
    }

    @Test
    void a_memory_with_more_checks_than_an_agent_can_hold_costs_evidence_and_no_start() throws IOException {
        new Agent().step(0, 1_000).everybodyAsks(1_000);
        var json = new RecordJson();
        AgentFiles files = AgentFiles.onDisk(POLICY, memories);
        AnalysisMemory kept = json.read(AnalysisMemory.class, files.analysis(ROLLOUT).orElseThrow(),
                RecordJson.Reading.EXACT);
        byte[] days = json.write(AnalysisMemory.class,
                new AnalysisMemory(kept.schema(), ROLLOUT, kept.analysis(),
                        Collections.nCopies(50_000, kept.checks().getFirst()), 0, kept.requests(), kept.labels(),
                        kept.counted(), kept.running(), kept.at()));
        files.keepAnalysis(ROLLOUT, () -> days);

        assertThat(new Agent().step(0, 1_000).everybodyAsks(1_000).evidence().check()).isEqualTo(1);
    }

    @Test
    void the_same_users_in_the_next_step_fill_it_and_prove_only_what_the_new_weight_shows() {
        Agent agent = new Agent().step(0, 1_000);
        agent.everybodyAsks(1_000);
        AnalysisState next = agent.step(2, 2_500).everybodyAsks(2_500);

        assertThat(next.stepCanary() + next.stepStable()).isEqualTo(USERS);
        assertThat(agent.counted()).isBetween(USERS + USERS / 2L, 2L * USERS - USERS / 10);
    }

    @Test
    void regular_users_do_not_hide_that_many_users_of_the_step_had_stables_answer_nor_does_a_restart() {
        rules = JudgedUsers.subject("{abTest: {}}", "{name: value, kind: mean, cap: 50, bad: decrease}", "500ms")
                .policy();
        Agent first = new Agent().step(0, 1_000);
        first.lateFor(8);

        assertThat(first.lateFor(8).words()).contains("16 of its 116 users got the stable version's answer");
        Agent second = new Agent().step(0, 1_000);
        assertThat(second.lateFor(0).result()).isEqualTo(AnalysisState.AnalysisResult.PARTIAL);
        assertThat(second.step(2, 1_000).lateFor(0).result()).isNotEqualTo(AnalysisState.AnalysisResult.PARTIAL);
    }

    @Test
    void regular_users_whom_an_own_router_reports_late_count_by_the_new_weight() {
        Agent process = new Agent(Observations.Counting.REQUESTS, Runnable::run).told(0, 500);
        process.everybodyAsks(500);
        process.told(2, 5_000).everybodyAsked(500, 5_000);
        AnalysisState next = process.everybodyAsks(5_000);

        assertThat(next.stepCanary() + next.stepStable()).isEqualTo(USERS);
        assertThat(next.stepCanary()).isBetween(USERS * 45L / 100, USERS * 55L / 100);
    }

    @Test
    void an_overloaded_canary_with_few_users_in_each_check_is_held_after_restarts_until_it_has_room() {
        Agent first = new Agent().step(0, 1_000);
        for (int check = 0; check < 4; check++) {
            first.busyFor(3);
        }

        assertThat(new Agent().step(0, 1_000).busyFor(3).words()).contains("15 of its last 40 users found it busy");
        Agent third = new Agent().step(0, 1_000);
        assertThat(third.busyFor(3).result()).isEqualTo(AnalysisState.AnalysisResult.PARTIAL);
        assertThat(third.busyFor(0).result()).isNotEqualTo(AnalysisState.AnalysisResult.PARTIAL);
        assertThat(new Agent().step(0, 1_000).busyFor(0).result()).isNotEqualTo(AnalysisState.AnalysisResult.PARTIAL);
    }
}
