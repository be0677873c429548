package io.althing.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyDoubtsTest {
    private static final String ERRORS = "{name: error_rate, kind: rate, bad: increase}, ";

    private static List<String> doubts(String spec) {
        return PolicyDoubts.of(AnalysisForecastTest.policy("eu-west", spec));
    }

    private static String further(String selector) {
        return "\n---\napiVersion: althing.io/v1\nkind: RegionPolicy\nmetadata: {region: eu-west}\nspec: {selector: "
                + selector + "}";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {name: error_rate, kind: rate, bad: increase, rollbackBeyond: {absolute: 2}} | write {absolute: 0.02}
            {name: error_rate, kind: rate, bad: increase, slo: 0.999} | write slo: 0.001
            {name: accuracy, kind: rate, bad: decrease, slo: 0.05, labelWindow: 1m} | write slo: 0.95
            {name: latency_p95, kind: quantile, quantile: 0.95, bad: decrease} | write bad: increase
            {name: latency_p99, kind: quantile, quantile: 0.95, bad: increase} | write quantile: 0.99
            {name: latency_p999, kind: quantile, quantile: 0.999, bad: increase, promoteWithin: {ratio: 0.2}} | write {ratio: 1.2}
            {name: revenue, kind: mean, cap: 5, bad: decrease, rollbackBeyond: {absolute: 10}} | write a smaller rollbackBeyond
            {name: revenue, kind: mean, cap: 5, bad: decrease, promoteWithin: {absolute: 10}} | write a smaller promoteWithin
            {name: bought, kind: rate, bad: decrease, promoteWithin: {relative: 0}} | write {ratio: 0.8}
            {name: bought, kind: rate, bad: decrease, promoteWithin: {relative: 0.02}, labelWindow: 24h} | make maxDuration longer
            {name: bought, kind: rate, bad: decrease, promoteWithin: {ratio: 0.02}} | write {ratio: 0.98}
            {name: bought, kind: rate, bad: decrease, rollbackBeyond: {ratio: 0.2}} | write {ratio: 0.8}
            """)
    void a_metric_that_cannot_do_what_is_meant_gets_a_warning(String metric, String advice) {
        String list = metric.contains("error_rate") ? metric : ERRORS + metric;
        assertThat(doubts("{analysis: {metrics: [" + list + "]}}")).singleElement().asString().endsWith(advice);
    }

    @Test
    void a_list_of_metrics_that_leaves_out_errors_gets_a_warning() {
        String accuracy = "{name: accuracy, kind: rate, bad: decrease, labelWindow: 1m}";
        assertThat(doubts("{analysis: {metrics: [" + accuracy + "]}}")).singleElement().asString()
                .endsWith("add error_rate");
        assertThat(doubts("{analysis: {metrics: [" + ERRORS + accuracy + "]}}")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {accuracy: "<= 0.9", error_rate: "<= 0.01"} | write >=
            {accuracy: ">= 0.9", latency_p95: ">= 50ms"} | write <=
            """)
    void a_requirement_that_points_the_wrong_way_gets_a_warning(String require, String advice) {
        assertThat(doubts("{validation: {dataset: " + "a".repeat(64) + ", require: " + require + "}}")).singleElement()
                .asString().endsWith(advice);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {mirror: 50}, {pause: {duration: 1h}}, {setWeight: 100} | 1
            {mirror: 50}, {pause: {}}, {setWeight: 100} | 0
            {mirror: 50}, {setWeight: 5}, {setWeight: 100} | 0
            {setWeight: 100} | 0
            """)
    void a_business_metric_that_only_copies_could_prove_gets_a_warning(String steps, int warnings) {
        assertThat(doubts("{strategy: {canary: {steps: [" + steps + "]}}, analysis: {metrics: [" + ERRORS
                + "{name: bought, kind: rate, bad: decrease, promoteWithin: {absolute: 0.02}}]}}")).hasSize(warnings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            profile: standard | 0
            probation: {duration: 0s} | 1
            probation: {duration: 0s}, profile: pattern | 0
            probation: {duration: 0s}, monitoring: {holdback: 2, duration: 1h} | 0
            probation: {duration: 0s}, analysis: {metrics: [{name: error_rate, kind: rate, bad: increase, slo: 0.01}]} | 0
            """)
    void blue_green_that_cannot_notice_failures_gets_a_warning(String field, int warnings) {
        assertThat(doubts("{strategy: {blueGreen: {}}, " + field + "}")).hasSize(warnings)
                .allMatch(doubt -> doubt.contains("give error_rate an slo"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            analysis: {metrics: [{name: error_rate, kind: rate, bad: increase, slo: 0.01}]} | the slo of error_rate
            signals: {drift: pause} | signals
            overrides: [{header: x-team, value: qa, arm: stable}] | overrides
            """)
    void a_field_that_needs_a_canary_gets_a_warning_where_there_is_none(String field, String name) {
        for (String strategy : List.of("{allAtOnce: {}}", "{canary: {steps: [{setWeight: 100}]}}")) {
            String spec = "{strategy: " + strategy;
            assertThat(doubts(spec + ", " + field + "}")).singleElement().asString()
                    .startsWith(name + " can have no effect");
            assertThat(doubts(spec + ", monitoring: {holdback: 5, duration: 1h}, " + field + "}")).isEmpty();
            assertThat(doubts(spec + "}")).isEmpty();
        }
        assertThat(doubts("{" + field + "}")).isEmpty();
    }

    @Test
    void a_model_that_two_policies_name_gets_a_warning() {
        assertThat(doubts("{}" + further("{models: [fraud, churn]}") + further("{models: [fraud]}"))).singleElement()
                .asString().contains("fraud in selector.models");
    }

    @Test
    void policies_for_different_tags_get_none() {
        assertThat(doubts("{profile: pattern}" + further("{tags: [tier=gold]}") + further("{tags: [tier=silver]}")))
                .isEmpty();
    }

    @Test
    void an_override_whose_value_may_arrive_changed_gets_a_warning() {
        String spec = "{overrides: [{header: x-team, value: '%s', arm: canary}]}";
        assertThat(doubts(spec.formatted("M\u00fcnchen"))).isEmpty();
        assertThat(doubts(spec.formatted("qa "))).singleElement().asString().contains("blanks");
        assertThat(doubts(spec.formatted("qa team"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {kind: deny, schedule: "0 0 * * *", duration: 24h} | 1
            {kind: allow, schedule: "0 9 * * 6", duration: 8h}, {kind: deny, schedule: "0 18 * * 5", duration: 62h} | 1
            {kind: allow, schedule: "0 9 * * 1", duration: 8h}, {kind: deny, schedule: "0 18 * * 5", duration: 62h} | 0
            {kind: deny, schedule: "* * * * 1-5", duration: 1m} | 0
            """)
    void only_windows_that_never_open_get_a_warning(String windows, int warnings) {
        assertThat(doubts("{gates: {windows: [" + windows + "]}}")).hasSize(warnings);
    }

    @Test
    void checks_that_are_further_apart_than_the_analysis_lasts_get_a_warning() {
        assertThat(doubts("{analysis: {interval: 24h, maxDuration: 2h}}")).singleElement().asString()
                .endsWith("make interval shorter");
    }
}
