package io.althing.agent.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.JudgedUsers;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.AnalysisState;
import io.althing.agent.port.AgentFiles;
import io.althing.canary.CheckCounts;
import io.althing.canary.MetricCounts;
import io.althing.canary.metric.ArmCounts;
import io.althing.codec.RecordJson;
import io.althing.earlywarning.EarlyWarning.Level;
import io.althing.earlywarning.Trace;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.values.RolloutId;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.LabelCounts;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RolloutHistoryTest {
    private static final RolloutId ROLLOUT = new RolloutId("01JDQY6M4T3V8Z5K2N7P9R1WXA");
    private static final Trace TRACE = trace(10);

    @TempDir
    Path directory = Path.of("");

    private static Trace trace(long requests) {
        var counts = new MetricCounts("error_rate", ArmCounts.rate(requests, 0), ArmCounts.rate(10, 0));
        return new Trace(List.of(new CheckCounts(1, 0, 500, List.of(counts))), List.of(LogWealth.ONE));
    }

    private RolloutHistory history() {
        return new RolloutHistory(new RecordJson(), AgentFiles.onDisk(directory.resolve("policy.yaml"), directory),
                Runnable::run);
    }

    @Test
    void finished_rollouts_are_remembered_across_restarts_and_counted() {
        history().finished(ROLLOUT, TRACE);
        assertThat(history().assess(TRACE).level()).isEqualTo(Level.NORMAL);
        assertThat(history().assess(TRACE).advice()).isEqualTo("not trained: 1 of 100 rollouts seen");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0001", "0.01", "0.2"})
    void a_rollout_is_learned_as_failed_when_it_fails_whatever_its_alpha(String alpha) {
        var analysis = new RolloutAnalysis(JudgedUsers.subject("{abTest: {}}",
                "{name: error_rate, kind: rate, bad: increase}", "30s, alpha: {rollback: " + alpha + "}"), 0);
        var now = new AgentTime(0, Instant.EPOCH);
        analysis.enter(0, 5_000, now);
        boolean failed = false;
        for (int check = 0; check < 100 && !failed; check++) {
            analysis.check(new ArmWindows(errors(4), errors(8)), now);
            failed = analysis.state().result() == AnalysisState.AnalysisResult.ROLLBACK;
            assertThat(analysis.trace().evidence().getLast().atLeast(RolloutHistory.FAILED)).isEqualTo(failed);
        }
        assertThat(failed).isTrue();
    }

    private static ArmWindow errors(long errors) {
        return new ArmWindow(200, errors, List.of(), LabelCounts.NONE);
    }

    @Test
    void learning_leaves_the_few_carriers_of_virtual_threads_to_loading_and_rollbacks() {
        AgentFiles files = AgentFiles.onDisk(directory.resolve("policy.yaml"), directory);
        var learners = new ConcurrentLinkedQueue<Thread>();
        var watched = (AgentFiles) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{AgentFiles.class},
                (proxy, method, arguments) -> {
                    learners.add(Thread.currentThread());
                    return method.invoke(files, arguments);
                });
        try (var background = Executors.newVirtualThreadPerTaskExecutor()) {
            var _ = new RolloutHistory(new RecordJson(), watched, background);
        }
        assertThat(learners).isNotEmpty().noneMatch(Thread::isVirtual);
    }

    @Test
    void rollouts_that_end_before_the_learning_begins_are_learned_in_one_go() {
        var background = new ArrayDeque<Runnable>();
        var history = new RolloutHistory(new RecordJson(),
                AgentFiles.onDisk(directory.resolve("policy.yaml"), directory),
                background::add);
        history.finished(ROLLOUT, TRACE);
        assertThat(background).hasSize(1);
        background.remove().run();
        history.finished(new RolloutId("01JDQY6M4T3V8Z5K2N7P9R1WXB"), TRACE);
        background.remove().run();
        assertThat(history.assess(TRACE).advice()).startsWith("not trained: 2 of");
    }

    @Test
    void the_end_of_a_rollout_leaves_the_disk_to_the_background() {
        var background = new ArrayDeque<Runnable>();
        new RolloutHistory(new RecordJson(), AgentFiles.onDisk(directory.resolve("policy.yaml"), directory),
                background::add).finished(ROLLOUT, TRACE);
        assertThat(directory).isEmptyDirectory();

        background.remove().run();
        assertThat(directory).isNotEmptyDirectory();
    }

    @Test
    void a_rollout_that_served_nobody_teaches_nothing() {
        history().finished(ROLLOUT, trace(0));
        assertThat(history().assess(TRACE).advice()).startsWith("not trained: 0 of");
    }

    @Test
    void a_rollout_of_days_that_an_earlier_build_kept_whole_is_left_out() throws Exception {
        Trace days = new Trace(Collections.nCopies(20_000, TRACE.checks().getFirst()),
                Collections.nCopies(20_000, LogWealth.ONE));
        Files.write(directory.resolve("trace-0.json"), new RecordJson().write(Trace.class, days));
        history().finished(ROLLOUT, TRACE);
        assertThat(history().assess(TRACE).advice()).startsWith("not trained: 1 of");
    }

    @Test
    void a_damaged_trace_is_left_out() throws Exception {
        Files.writeString(directory.resolve("trace-x.json"), "{");
        history().finished(ROLLOUT, TRACE);
        assertThat(history().assess(TRACE).advice()).startsWith("not trained: 1 of");
    }
}
