package io.althing.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.canary.CanaryAnalysis;
import io.althing.canary.StepStart;
import io.althing.canary.Verdict;
import io.althing.registry.policy.RegionPolicy;
import io.althing.serving.evidence.Arm;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AnalysisForecastTest {
    private static final String HALF = """
            {strategy: {canary: {steps: [{setWeight: 50}, {pause: {duration: 1m}}, {setWeight: 100}]}}, analysis: {metrics: [
              {name: error_rate, kind: rate, bad: increase, rollbackBeyond: {absolute: 0.001}, promoteWithin: {absolute: 0.01}}]}}""";

    static RegionPolicy policy(String region, String spec) {
        String text = "apiVersion: althing.io/v1\nkind: RegionPolicy\nmetadata: {region: " + region + "}\nspec: "
                + spec;
        return switch (PolicyFile.read(region, text.getBytes(StandardCharsets.UTF_8))) {
            case PolicyFile.Result.ForRegion good -> good.policy();
            case PolicyFile.Result other -> throw new AssertionError(other);
        };
    }

    private static AnalysisForecast.Metric errors(String spec, double users) {
        return AnalysisForecast.of(policy("eu-west", spec), users).metrics().getFirst();
    }

    @Test
    void the_forecast_is_near_the_middle_of_what_chance_does() {
        AnalysisForecast.Metric forecast = errors(HALF, 20);
        assertThat(forecast.passes().orElseThrow()).isBetween(middle(0.01).dividedBy(2), middle(0.01).multipliedBy(2));
        assertThat(forecast.fails().orElseThrow()).isBetween(middle(0.02).dividedBy(2), middle(0.02).multipliedBy(2));
    }

    @Test
    void a_switch_of_everybody_at_once_waits_for_no_analysis() {
        RegionPolicy policy = policy("eu-west", "{strategy: {blueGreen: {}}}");
        AnalysisForecast forecast = AnalysisForecast.of(policy, 100);

        assertThat(forecast.metrics()).isEmpty();
        assertThat(forecast.warnings(policy)).isEmpty();
    }

    /** The median time until a canary with this error rate passes or fails, of rollouts with random users. */
    private static Duration middle(double errors) {
        return IntStream.range(0, 25).mapToObj(seed -> decided(errors, new Random(seed))).sorted().toList().get(12);
    }

    private static Duration decided(double errors, Random random) {
        RegionPolicy policy = policy("eu-west", HALF);
        var analysis = new CanaryAnalysis(AnalysisSettings.settings(policy));
        analysis.beginStep(new StepStart(0, 5_000, Instant.EPOCH));
        Duration now = Duration.ZERO;
        while (now.toHours() < 2) {
            now = now.plusSeconds(30);
            analysis.record(Arm.STABLE, "error_rate", bad(0.01, random), 300);
            analysis.record(Arm.CANARY, "error_rate", bad(errors, random), 300);
            Verdict verdict = analysis.closeCheck(Instant.EPOCH.plus(now)).verdict();
            if (verdict instanceof Verdict.Promote || verdict instanceof Verdict.Rollback) {
                return now;
            }
        }
        return now;
    }

    private static long bad(double share, Random random) {
        return IntStream.range(0, 300).filter(user -> random.nextDouble() < share).count();
    }

    @Test
    void ten_times_the_users_need_about_a_tenth_of_the_time() {
        Duration few = errors("{profile: experimental}", 1).passes().orElseThrow();
        Duration many = errors("{profile: experimental}", 10).passes().orElseThrow();
        assertThat(few).isBetween(many.multipliedBy(7), many.multipliedBy(13));
    }

    @Test
    void with_enough_users_a_region_stays_as_long_as_its_pauses() {
        Duration pause = Duration.ofMinutes(20);
        assertThat(AnalysisForecast.of(policy("eu-west", "{profile: standard}"), 100).steps())
                .isEqualTo(Map.of(0, pause, 2, pause, 4, pause));
    }

    @Test
    void it_warns_of_an_analysis_that_ends_too_early_and_of_labels_that_come_too_late() {
        RegionPolicy slow = policy("eu-west", "{profile: standard}");
        assertThat(AnalysisForecast.of(slow, 1).warnings(slow)).singleElement().asString()
                .contains("ends after 2h (maxDuration), before a good version can pass");
        assertThat(AnalysisForecast.of(slow, 100).warnings(slow)).isEmpty();

        RegionPolicy late = policy("eu-west",
                """
                        {profile: pattern, strategy: {canary: {steps: [{setWeight: 50}, {pause: {duration: 10m}}, {setWeight: 100}]}}}""");
        assertThat(AnalysisForecast.ofPauses(late).warnings(late)).singleElement().asString()
                .contains("accuracy is known only after 10m (labelWindow), but a step may end after 10m");
    }

    @Test
    void labels_are_waited_for() {
        AnalysisForecast forecast = AnalysisForecast.of(policy("eu-west", "{profile: pattern}"), 1_000);
        assertThat(forecast.metrics().getFirst().rule().name()).isEqualTo("accuracy");
        assertThat(forecast.metrics().getFirst().passes()).isEqualTo(Optional.of(Duration.ofMinutes(11)));
    }

    @Test
    void a_region_that_promotes_without_a_result_goes_on_when_the_time_is_up() {
        RegionPolicy policy = policy("eu-west", "{analysis: {maxDuration: 2h, onInconclusive: promote}}");
        Duration pause = Duration.ofMinutes(20);

        assertThat(AnalysisForecast.of(policy, 0.05).steps())
                .isEqualTo(Map.of(0, Duration.ofHours(2), 2, pause, 4, pause));
        assertThat(AnalysisForecast.of(policy, 0.05).warnings(policy)).singleElement().asString()
                .contains("before a good version can pass, and the rollout then goes on without a result");
        assertThat(AnalysisForecast.of(policy, 100).steps()).isEqualTo(Map.of(0, pause, 2, pause, 4, pause));
    }

    @Test
    void it_warns_of_a_step_that_cannot_get_its_users_in_time() {
        RegionPolicy policy = policy("eu-west",
                "{analysis: {maxDuration: 2h, metrics: [{name: error_rate, kind: rate, bad: increase}]}}");

        assertThat(List.of(0.5, 0.001)).allSatisfy(users -> assertThat(AnalysisForecast.of(policy, users)
                .warnings(policy)).singleElement().asString().contains("before a good version can pass"));
        assertThat(AnalysisForecast.of(policy, 100).warnings(policy)).isEmpty();
    }

    private static final String ERRORS = "{name: error_rate, kind: rate, bad: increase, promoteWithin: {absolute: 0.01}}";
    private static final String REVENUE = "{name: revenue, kind: mean, cap: 500, bad: decrease, labelWindow: 24h";

    @Test
    void no_step_waits_for_the_labels_of_a_dry_run_or_of_a_metric_without_a_margin() {
        RegionPolicy dry = policy("eu-west", "{analysis: {metrics: [" + ERRORS + ", " + REVENUE + ", dryRun: true}]}}");
        RegionPolicy unasked = policy("eu-west", "{analysis: {metrics: [" + ERRORS + ", " + REVENUE + "}]}}");
        Duration pause = Duration.ofMinutes(20);

        assertThat(List.of(dry, unasked)).allSatisfy(policy -> assertThat(AnalysisForecast.of(policy, 100).steps())
                .isEqualTo(Map.of(0, pause, 2, pause, 4, pause)));
        assertThat(AnalysisForecast.of(dry, 100).warnings(dry)).isEmpty();
        assertThat(AnalysisForecast.of(unasked, 100).warnings(unasked)).singleElement().asString()
                .contains("revenue is known only after 24h");
    }

    @Test
    void a_shadow_leaves_business_metrics_to_the_person() {
        RegionPolicy policy = policy("eu-west", "{strategy: {shadow: {duration: 30m}}, analysis: {metrics: [" + ERRORS
                + ", " + REVENUE + ", promoteWithin: {relative: 0.02}}]}}");
        AnalysisForecast forecast = AnalysisForecast.of(policy, 10);

        assertThat(forecast.steps()).isEqualTo(Map.of(0, Duration.ofMinutes(30)));
        assertThat(forecast.metrics()).extracting(metric -> metric.rule().name()).containsExactly("error_rate");
        assertThat(forecast.warnings(policy)).isEmpty();
        assertThat(PolicyDoubts.of(policy)).isEmpty();
    }

    @Test
    void copies_of_requests_prove_nothing_of_a_business_metric() {
        RegionPolicy policy = policy("eu-west", """
                {strategy: {canary: {steps: [{mirror: 50}, {pause: {duration: 1h}}, {setWeight: 1}, {setWeight: 100}]}},
                 analysis: {metrics: [{name: bought, kind: rate, bad: decrease, promoteWithin: {absolute: 0.02}}]}}""");
        AnalysisForecast forecast = AnalysisForecast.of(policy, 10);

        assertThat(forecast.steps().get(0)).isEqualTo(Duration.ofHours(1));
        assertThat(forecast.steps().get(2)).isGreaterThan(Duration.ofHours(5));
        assertThat(forecast.warnings(policy)).singleElement().asString().contains("before a good version can pass");
    }

    private static RegionPolicy oneStep(String pause, String metrics) {
        return policy("eu-west", "{strategy: {canary: {steps: [{setWeight: 5}, " + pause + "{setWeight: 100}]}},"
                + " analysis: {metrics: [" + metrics + "]}}");
    }

    @Test
    void more_users_than_an_agent_remembers_within_a_label_window_prove_nothing_sooner() {
        RegionPolicy policy = oneStep("", ERRORS + ", " + REVENUE + ", promoteWithin: {relative: 0.02}}");

        assertThat(List.of(40, 1_000)).allSatisfy(users -> assertThat(
                AnalysisForecast.of(policy, users).metrics().getLast().passes().orElseThrow())
                .isBetween(Duration.ofHours(40), Duration.ofHours(100)));
    }

    @Test
    void without_errors_or_latencies_the_first_step_gets_its_size_from_labels() {
        RegionPolicy policy = policy("eu-west",
                "{analysis: {metrics: [{name: accuracy, kind: rate, bad: decrease, labelWindow: 3h}]}}");
        AnalysisForecast forecast = AnalysisForecast.of(policy, 100);

        assertThat(forecast.steps().get(0)).isBetween(Duration.ofHours(4), Duration.ofHours(6));
        assertThat(forecast.steps().get(4)).isEqualTo(Duration.ofMinutes(20));
        assertThat(forecast.warnings(policy)).first().asString().contains("before a good version can pass");
    }

    @Test
    void few_users_buy_so_a_relative_margin_takes_hours() {
        RegionPolicy policy = oneStep("", "{name: bought, kind: rate, bad: decrease, promoteWithin: {relative: 0.1}}");

        assertThat(AnalysisForecast.of(policy, 10).metrics().getFirst().passes().orElseThrow())
                .isBetween(Duration.ofHours(2), Duration.ofHours(24));
    }

    @Test
    void a_step_without_a_pause_may_end_before_its_labels_unless_a_person_ends_it_or_it_judges_none() {
        String metrics = ERRORS + ", {name: bought, kind: rate, bad: decrease, labelWindow: 10m}";
        RegionPolicy hasty = oneStep("", metrics);
        RegionPolicy attended = oneStep("{pause: {}}, ", metrics);
        RegionPolicy mirrored = policy("eu-west", "{strategy: {canary: {steps: [{mirror: 50}, {pause: {duration: 1m}},"
                + " {setWeight: 5}, {pause: {duration: 1h}}, {setWeight: 100}]}}, analysis: {metrics: [" + metrics
                + "]}}");

        assertThat(AnalysisForecast.ofPauses(hasty).warnings(hasty)).singleElement().asString()
                .contains("bought is known only after 10m");
        assertThat(List.of(attended, mirrored))
                .allSatisfy(policy -> assertThat(AnalysisForecast.ofPauses(policy).warnings(policy)).isEmpty());
    }
}
