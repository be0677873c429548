package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.althing.agent.analysis.RolloutAnalyses;
import io.althing.agent.analysis.RolloutHistory;
import io.althing.agent.plan.AgentAction;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.AnalysisState;
import io.althing.agent.port.AgentClock;
import io.althing.agent.port.AgentFiles;
import io.althing.agent.port.Observations;
import io.althing.agent.port.RetryingTasks;
import io.althing.agent.port.VersionHost;
import io.althing.canary.MetricCounts;
import io.althing.canary.metric.ArmCounts;
import io.althing.codec.RecordJson;
import io.althing.policy.PolicyFile;
import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.ActualWeights;
import io.althing.telemetry.RealPrometheus;
import io.althing.telemetry.RealPrometheus.Counters;
import io.althing.telemetry.StubPrometheus;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.LabelCounts;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.althing.telemetry.prometheus.PrometheusSource;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrometheusObservationsTest {
    private static final ModelName DIGITS = new ModelName("digits");
    private static final RolloutId ROLLOUT = new RolloutId("01JDEMXAMP0000000000000000");
    private static final Region EU = new Region("eu-west");
    private static final ActualWeights FORCE = new ActualWeights(DIGITS, 1, Optional.of(new VersionId("v1")),
            Optional.of(new CanaryShare(ROLLOUT, new VersionId("v2"), 3_000, "salt")), Optional.empty());

    @TempDir
    Path directory = Path.of("");

    private static PrometheusObservations observations(URI server, Executor background) {
        var telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofMinutes(1), 100), System::nanoTime);
        return new PrometheusObservations(new PrometheusObservations.Parts(Observations.of(telemetry, 100),
                new PrometheusSource(PrometheusSource.Settings.ofGateway(server), HttpClient.newHttpClient(),
                        InstantSource.system()),
                Observations.Counting.REQUESTS_OF_KNOWN_UNITS, AgentClock.system(), background));
    }

    private RolloutAnalyses judges(Observations observations) throws Exception {
        Path file = directory.resolve("eu-west.yaml");
        Files.writeString(file,
                """
                        apiVersion: althing.io/v1
                        kind: RegionPolicy
                        metadata: {region: eu-west, owner: ml-platform-eu}
                        spec:
                          profile: standard
                          analysis:
                            interval: 500ms
                            minSampleSize: 50
                            metrics:
                              - {name: error_rate, kind: rate, bad: increase, promoteWithin: {absolute: 0.005}, share: 0.5}
                              - {name: accuracy, kind: rate, bad: decrease, promoteWithin: {absolute: 0.05}, labelWindow: 1s, share: 0.2}
                              - {name: latency_p95, kind: quantile, quantile: 0.95, bad: increase, promoteWithin: {ratio: 1.2}, share: 0.3}
                        """);
        var json = new RecordJson();
        AgentFiles files = AgentFiles.onDisk(file, directory.resolve("memory"));
        var analyses = new RolloutAnalyses(EU, observations, json, files,
                new RolloutAnalyses.Learned(new RolloutHistory(json, files, Runnable::run), VersionHost.elsewhere(),
                        Runnable::run));
        PolicyFile.Result read = PolicyFile.read(file);
        assertThat(read).isInstanceOf(PolicyFile.Result.ForRegion.class);
        analyses.start(new AgentAction.StartAnalysis(DIGITS, ROLLOUT, ((PolicyFile.Result.ForRegion) read).policy(), 0,
                3_000, 0), AgentClock.system().now());
        return analyses;
    }

    private static AnalysisState state(RolloutAnalyses analyses) {
        return Optional.ofNullable(analyses.states().get(ROLLOUT)).orElseThrow();
    }

    private static List<MetricCounts> totals(RolloutAnalyses analyses) {
        return analyses.find(ROLLOUT).orElseThrow().totals();
    }

    private static AnalysisState lookUntil(RolloutAnalyses analyses, Predicate<AnalysisState> what) {
        long deadline = System.nanoTime() + Duration.ofMinutes(3).toNanos();
        while (System.nanoTime() < deadline) {
            analyses.checkIfDue(model -> FORCE, new RetryingTasks(), AgentClock.system().now());
            if (what.test(state(analyses))) {
                return state(analyses);
            }
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
        throw new AssertionError("in time there was only " + state(analyses));
    }

    @Test
    void a_canary_is_judged_by_what_a_real_prometheus_has_counted() throws Exception {
        assumeTrue(RealPrometheus.present(), "needs the Debian package prometheus, or root to install it");
        try (RealPrometheus server = new RealPrometheus(directory);
                ExecutorService background = Executors.newVirtualThreadPerTaskExecutor()) {
            server.shows(new Counters("stable", 70_000, 700), new Counters("canary", 0, 0));
            server.await(70_000);
            RolloutAnalyses analyses = judges(observations(server.address(), background));
            lookUntil(analyses, state -> state.evidence().check() >= 1);
            AnalysisState end = state(analyses);
            int rounds = 0;
            while (end.result() != AnalysisState.AnalysisResult.ROLLBACK && rounds < 10) {
                rounds++;
                server.shows(new Counters("stable", 70_000 + 2_100 * rounds, 700 + 21 * rounds),
                        new Counters("canary", 900 * rounds, 180 * rounds));
                MetricCounts counted = new MetricCounts("error_rate", ArmCounts.rate(900L * rounds, 180L * rounds),
                        ArmCounts.rate(2_100L * rounds, 21L * rounds));
                end = lookUntil(analyses, state -> totals(analyses).contains(counted));
            }

            assertThat(end.result()).isEqualTo(AnalysisState.AnalysisResult.ROLLBACK);
            assertThat(end.words()).contains("error_rate");
        }
    }

    @Test
    void the_agent_does_not_wait_for_a_server_that_hangs_and_takes_no_check_meanwhile() throws Exception {
        Queue<Runnable> questions = new ArrayDeque<>();
        RolloutAnalyses analyses = judges(observations(URI.create("http://127.0.0.1:1"), questions::add));
        AgentTime late = later(60);
        analyses.checkIfDue(model -> FORCE, new RetryingTasks(), late);
        assertThat(state(analyses).result()).isEqualTo(AnalysisState.AnalysisResult.NONE);
        analyses.checkBeforeChange(DIGITS, FORCE, late);
        assertThat(questions).hasSize(1);
        assertThat(state(analyses).result()).as("before a new weight").isEqualTo(AnalysisState.AnalysisResult.PARTIAL);
    }

    @ParameterizedTest
    @CsvSource({"20, ROLLBACK", "99, PARTIAL"})
    void without_the_server_harm_that_labels_show_fails_the_analysis_and_nothing_goes_forward(int right,
            AnalysisState.AnalysisResult expected)
            throws Exception {
        AtomicInteger seconds = new AtomicInteger();
        AgentClock clock = () -> later(seconds.get());
        PrometheusObservations observations = new PrometheusObservations(new PrometheusObservations.Parts(
                new Labelled(right), new PrometheusSource(PrometheusSource.Settings.ofGateway(
                        URI.create("http://127.0.0.1:1")), HttpClient.newHttpClient(), InstantSource.system()),
                Observations.Counting.REQUESTS_OF_KNOWN_UNITS, clock, Runnable::run));
        RolloutAnalyses analyses = judges(observations);
        for (int i = 0; i < 60; i++) {
            seconds.addAndGet(2);
            analyses.checkIfDue(model -> FORCE, new RetryingTasks(), clock.now());
        }
        assertThat(state(analyses).evidence().check()).isPositive();
        assertThat(state(analyses).result()).isEqualTo(expected);
    }

    /** Each check 300 labels of the canary, of which so many in a hundred are right, and 700 of stable, 99 in a hundred. */
    private record Labelled(int right) implements Observations {
        private static ArmWindow arm(long n, int right) {
            return new ArmWindow(n, 0, List.of(), new LabelCounts(n, n, n * right / 100));
        }

        @Override
        public ArmWindows ofRollout(ModelName model, RolloutId rollout) {
            return new ArmWindows(arm(700, 99), arm(300, right));
        }

        @Override
        public ArmWindow outsideRollouts(ModelName model) {
            return ArmWindow.EMPTY;
        }

        @Override
        public void labelWindow(ModelName model, Duration window) {
            // the labels are of the check
        }

        @Override
        public void newStep(ModelName model, RolloutId rollout) {
            // every unit comes once
        }

        @Override
        public void forget(ModelName model, RolloutId rollout) {
            // nothing is kept
        }
    }

    private static AgentTime later(int seconds) {
        AgentTime now = AgentClock.system().now();
        return new AgentTime(now.nanos() + Duration.ofSeconds(seconds).toNanos(), now.wall().plusSeconds(seconds));
    }

    @Test
    void errors_of_the_canary_before_that_are_scraped_late_do_not_count_for_the_next() throws Exception {
        var grown = new AtomicInteger();
        var server = StubPrometheus.serving(query -> {
            String series = "{'metric':{'version':'v2'},'value':[1,'" + 2 * grown.get()
                    + "']},{'metric':{'version':'v3'},'value':[1,'" + (query.contains("errors") ? 0 : grown.get())
                    + "']}";
            return query.contains("bucket") ? "" : series;
        });
        try {
            var observations = observations(server.address(),
                    Runnable::run);
            var next = new RolloutId("01JDEMXAMP0000000000000001");
            observations.serves(FORCE);
            observations.serves(new ActualWeights(DIGITS, 2, FORCE.stable(),
                    Optional.of(new CanaryShare(next, new VersionId("v3"), 3_000, "salt")), Optional.empty()));
            observations.newStep(DIGITS, next);
            observations.isAvailable(DIGITS, next);
            observations.ofRollout(DIGITS, next);
            grown.set(100);
            observations.isAvailable(DIGITS, next);

            ArmWindow canary = observations.ofRollout(DIGITS, next).canary();

            assertThat(canary.requests()).isEqualTo(100);
            assertThat(canary.errors()).isZero();
        } finally {
            server.close();
        }
    }

    private static String series(String label, String text, int value) {
        return "{'metric':{'" + label + "':'" + text + "'},'value':[1,'" + value + "']}";
    }

    private static PrometheusObservations observations(StubPrometheus server, AgentClock clock) {
        var telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofMinutes(1), 100), System::nanoTime);
        var settings = PrometheusSource.Settings
                .ofGateway(server.address());
        return new PrometheusObservations(new PrometheusObservations.Parts(Observations.of(telemetry, 100),
                new PrometheusSource(settings, HttpClient.newHttpClient(), InstantSource.system()),
                Observations.Counting.REQUESTS, clock, Runnable::run));
    }

    @Test
    void errors_of_the_version_that_was_taken_back_do_not_count_against_the_recovery() throws Exception {
        var scrapes = new AtomicInteger();
        var server = StubPrometheus.serving(query -> query.contains("bucket") || query.contains("timestamp(")
                ? ""
                : series("version", "v2", 50 * scrapes.get()) + ","
                        + series("version", "v1", query.contains("errors") ? 0 : 100 * scrapes.get()));
        try {
            var observations = observations(server, () -> later(2 * scrapes.get()));
            observations.watch(DIGITS, ROLLOUT, Optional.of(new VersionId("v2")));
            ArmWindow seen = ArmWindow.EMPTY;
            for (; scrapes.get() < 4; scrapes.incrementAndGet()) {
                seen = seen.plus(observations.outsideRollouts(DIGITS));
            }

            assertThat(seen.requests()).isEqualTo(100);
            assertThat(seen.errors()).isZero();
        } finally {
            server.close();
        }
    }

    /** Two processes answer 10 requests a second each, and are scraped every 15 s at different moments. */
    @ParameterizedTest
    @CsvSource({"0, true, false, app", "30, true, false, app", "60, false, true, app", "0, true, false, version",
            "0, false, true, version"})
    void a_recovery_is_judged_by_the_requests_since_the_rollback(int delay, boolean failedBefore, boolean failsAfter,
            String label) throws Exception {
        int rollback = 1_000;
        var second = new AtomicInteger(rollback);
        var server = StubPrometheus.serving(
                query -> Stream.of(4, 11).filter(offset -> !query.contains("bucket")).map(offset -> {
                    int asked = (int) Double.parseDouble(query.substring(query.indexOf("&time=") + 6));
                    int scraped = asked - Math.floorMod(asked - rollback - offset, 15);
                    int failing = (failedBefore ? Math.min(scraped, rollback) : 0)
                            + (failsAfter ? Math.max(0, scraped - rollback) : 0);
                    return "{'metric':{'instance':'i%d','%s':'v1'},'value':[1,'%d']}".formatted(offset, label,
                            query.contains("timestamp(")
                                    ? scraped
                                    : 10 * (query.contains("errors") ? failing : scraped));
                }).collect(Collectors.joining(",")));
        try (HttpClient http = HttpClient.newHttpClient()) {
            var source = new PrometheusSource(
                    PrometheusSource.Settings
                            .ofGateway(server.address()),
                    http, () -> Instant.ofEpochSecond(second.get()), Duration.ofSeconds(delay), Optional.empty());
            var observations = new PrometheusObservations(new PrometheusObservations.Parts(new Labelled(99), source,
                    Observations.Counting.REQUESTS, () -> later(second.get()), Runnable::run));
            observations.watch(DIGITS, ROLLOUT, Optional.of(new VersionId("v2")));
            ArmWindow seen = ArmWindow.EMPTY;
            for (; second.get() < rollback + delay + 45; second.addAndGet(10)) {
                seen = seen.plus(observations.outsideRollouts(DIGITS));
            }

            assertThat(seen.requests()).isEqualTo(300);
            assertThat(seen.errors()).isEqualTo(failsAfter ? 300 : 0);
        } finally {
            server.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"90, true", "99, false"})
    void no_step_passes_while_the_canarys_quantile_lies_above_the_last_bucket(int within, boolean held)
            throws Exception {
        var scrapes = new AtomicInteger();
        var server = StubPrometheus.serving(query -> query.contains("bucket")
                ? series("le", "10", within * scrapes.get()) + "," + series("le", "+Inf", 100 * scrapes.get())
                : series("instance", "a", query.contains("errors") ? 0 : 100 * scrapes.get()));
        try {
            AgentClock clock = () -> later(2 * scrapes.get());
            RolloutAnalyses analyses = judges(observations(server, clock));
            while (scrapes.incrementAndGet() < 5) {
                analyses.checkIfDue(model -> FORCE, new RetryingTasks(), clock.now());
            }

            assertThat(state(analyses).result() == AnalysisState.AnalysisResult.PARTIAL).isEqualTo(held);
            assertThat(state(analyses).words().contains("last latency bucket, which ends at 10000 ms")).isEqualTo(held);
        } finally {
            server.close();
        }
    }

    @Test
    void how_alike_mirrored_answers_are_is_told_as_without_prometheus() {
        var telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofMinutes(1), 100), System::nanoTime);
        telemetry.mirrored(DIGITS, ROLLOUT, false);
        try (var server = new ScrapedGateways()) {
            assertThat(server.beside(Observations.of(telemetry, 100), () -> 0).mirrored(DIGITS, ROLLOUT))
                    .contains("1 of 1 mirrored answers differ (100.00 %)");
        }
    }
}
