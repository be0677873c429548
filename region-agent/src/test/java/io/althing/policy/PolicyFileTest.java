package io.althing.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.canary.metric.HarmDirection;
import io.althing.canary.metric.MetricKind;
import io.althing.canary.metric.MetricSettings;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Windows;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.values.Region;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyFileTest {
    private static final Path POLICIES = Path.of("..", "deploy", "policies");
    private static final String SIX_LINES = """
            apiVersion: althing.io/v1
            kind: RegionPolicy
            metadata:
              region: eu-west
            spec:
              profile: %s
            """;

    private static PolicyFile.Result read(String text) {
        return PolicyFile.read("eu-west.yaml", text.getBytes(StandardCharsets.UTF_8));
    }

    private static RegionPolicy good(String text) {
        return ((PolicyFile.Result.ForRegion) read(text)).policy();
    }

    private static List<PolicyFault> faults(String text) {
        return ((PolicyFile.Result.Faulty) read(text)).faults();
    }

    @ParameterizedTest
    @CsvSource({"high-stakes,2,5,1", "standard,1,4,1", "experimental,0,2,5"})
    void six_lines_are_enough_and_the_profile_fills_the_rest(String profile, int approvals, int weights, int first) {
        RegionPolicy policy = good(SIX_LINES.formatted(profile));

        assertThat(policy.gates().approvals()).isEqualTo(approvals);
        assertThat(policy.steps().stream().filter(RegionPolicy.Step.SetWeight.class::isInstance)).hasSize(weights);
        assertThat(policy.steps().get(0)).isEqualTo(new RegionPolicy.Step.SetWeight(first * 100));
        assertThat(policy.analysis().alphaRollback()).isEqualByComparingTo("0.01");
        assertThat(policy.analysis().metrics()).extracting(MetricRule::name).containsExactly("error_rate",
                "latency_p95");
        assertThat(policy.partition()).isEqualTo(new RegionPolicy.Partition(RegionPolicy.OnPartition.ROLLBACK, 60_000));
        assertThat(AnalysisSettings.settings(policy).metrics()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"us-east", "eu-west", "ap-south", "ap-south-rejected"})
    void the_policies_of_the_demo_are_good(String name) {
        var result = (PolicyFile.Result.ForRegion) PolicyFile.read(POLICIES.resolve(name + ".yaml"));

        assertThat(result.policy().region().value()).isEqualTo(name.replace("-rejected", ""));
        assertThat(result.policy().analysis().intervalMillis()).isEqualTo(500);
        assertThat(result.policy().analysis().metrics().get(1).labelWindowMillis()).contains(3_000L);
    }

    @Test
    void the_demo_regions_accept_each_other_except_that_eu_west_forbids_going_to_all_at_once() {
        List<RegionPolicy> files = List.of(demo("us-east"), demo("eu-west"), demo("ap-south"));

        for (RegionPolicy own : files) {
            for (RegionPolicy other : files) {
                assertThat(own.equals(other) ? List.of() : PolicyRules.objections(own, other)).isEmpty();
            }
        }
        assertThat(PolicyRules.objections(demo("eu-west"), demo("ap-south-rejected")))
                .extracting(o -> o.field() + "=" + o.value())
                .contains("spec.strategy=allAtOnce", "spec.strategy.allAtOnce=100 % at first");
    }

    @Test
    void the_global_file_of_the_demo_lets_two_regions_go_first() {
        var result = (PolicyFile.Result.ForAll) PolicyFile.read(POLICIES.resolve("global.yaml"));

        assertThat(result.policy().waves()).containsExactly(List.of(new Region("ap-south"), new Region("us-east")),
                List.of(new Region("eu-west")));
        assertThat(result.policy().rollbackVote().alpha()).isEqualByComparingTo("0.000001");
        assertThat(PolicyRules.faults(List.of(demo("us-east"), demo("eu-west"), demo("ap-south")), result.policy(),
                List.of(new Region("ap-south"), new Region("eu-west"), new Region("us-east"))))
                .isEmpty();
    }

    private static RegionPolicy demo(String name) {
        return ((PolicyFile.Result.ForRegion) PolicyFile.read(POLICIES.resolve(name + ".yaml"))).policy();
    }

    @Test
    void every_fault_is_named_at_once_with_its_line_field_value_and_remedy() {
        List<PolicyFault> faults = faults("""
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: EU}
                spec:
                  strategy:
                    canary:
                      steps:
                        - {setWeight: 0.005}
                        - {pause: {duration: 20 minutes}}
                        - {setWeight: 100, pause: {}}
                  analysis:
                    minSampleSze: 400
                    alpha: {rollback: 1}
                    metrics: [{name: 7d_return, kind: rate, bad: decrease}]
                """);

        assertThat(faults).extracting(PolicyFault::toString).containsExactlyInAnyOrder(
                "eu-west.yaml:3: metadata.region is EU: must be a region's name: a lower-case letter, then lower-case letters, digits or dashes",
                "eu-west.yaml:8: spec.strategy.canary.steps[0].setWeight is 0.005: must be a multiple of 0.01",
                "eu-west.yaml:9: spec.strategy.canary.steps[1].pause.duration is 20 minutes: must be whole number and unit: 500ms, 30s, 10m, 2h, 7d",
                "eu-west.yaml:10: spec.strategy.canary.steps[2] is {\"setWeight\":100,\"pause\":{}}: must have exactly one of setWeight, mirror, pause",
                "eu-west.yaml:12: spec.analysis.minSampleSze is 400: is not a field of a policy; here one may write interval, minSampleSize, maxDuration, alpha, onInconclusive, agreement, onNoData, metrics",
                "eu-west.yaml:13: spec.analysis.alpha.rollback is 1: must be from 0.000000000001 to 0.5",
                "eu-west.yaml:14: spec.analysis.metrics[0].name is 7d_return: must be a lower-case letter, then up to 63 lower-case letters, digits or _: error_rate, accuracy, latency… or the name of a business metric");
    }

    @Test
    void a_file_may_hold_policies_for_certain_models() {
        RegionPolicy policy = good(SIX_LINES.formatted("standard") + """
                ---
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: eu-west}
                spec:
                  profile: high-stakes
                  selector: {models: [fraud-*], tags: [tier=gold]}
                """);

        assertThat(policy.forModels()).singleElement().satisfies(its -> {
            assertThat(its.gates().approvals()).isEqualTo(2);
            assertThat(its.selector().models()).containsExactly("fraud-*");
        });
    }

    @Test
    void the_values_of_policies_for_certain_models_are_explained_too() {
        var result = (PolicyFile.Result.ForRegion) read(SIX_LINES.formatted("standard") + """
                ---
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: eu-west}
                spec: {profile: high-stakes, selector: {models: [fraud]}}
                """);

        assertThat(result.effective().text()).containsPattern("(?m)^spec.gates.approvals.count +1 ")
                .containsPattern("(?m)^forModels\\[0].spec.gates.approvals.count +2 +profile$");
    }

    @Test
    void a_selector_names_models_or_how_they_begin_and_the_first_policy_needs_none() {
        assertThat(faults(SIX_LINES.formatted("standard") + "  selector: {models: [fraud-*]}\n"))
                .extracting(PolicyFault::toString).singleElement().asString().contains("spec.selector")
                .contains("remove its selector");
        assertThat(faults(SIX_LINES.formatted("standard") + "  selector: {models: ['*a*b']}\n"))
                .extracting(PolicyFault::toString).singleElement().asString()
                .contains("must be a model's name, or the beginning of one and *");
    }

    @Test
    void a_policy_for_certain_models_is_checked_like_the_first_and_must_name_them() {
        List<PolicyFault> faults = faults(SIX_LINES.formatted("standard") + """
                ---
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: us-east}
                spec:
                  accepts: {others: {requireApproval: true}}
                  strategy: {canary: {steps: [{setWeight: 50}]}}
                """);

        assertThat(faults).extracting(f -> f.line() + " " + f.field()).containsExactly("10 metadata.region",
                "11 spec.selector", "12 spec.accepts", "13 spec.strategy.canary.steps");
    }

    @Test
    void only_the_first_policy_is_for_all_models() {
        String first = SIX_LINES.formatted("standard");

        assertThat(faults(first + "---\n" + first + "  selector: {models: ['*']}\n")).singleElement().asString()
                .contains("spec.selector", "must name models or tags");
    }

    @Test
    void windows_know_what_local_clocks_show() {
        RegionPolicy policy = good(SIX_LINES.formatted("standard") + """
                  gates: {windows: [{kind: deny, schedule: "0 18 * * 5", duration: 62h, timeZone: Europe/Dublin}]}
                """);

        assertThat(Windows.closed(policy.gates().windows(), Instant.parse("2030-07-05T17:00:00Z"))).isPresent();
        assertThat(Windows.closed(policy.gates().windows(), Instant.parse("2030-07-05T16:59:00Z"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {name: error_rate, kind: rate, bad: increase, rollbackBeyond: {absolute: 0.1}, promoteWithin: {absolute: 0.05}} | promoteWithin | must tolerate more harm
            {name: error_rate, kind: rate, bad: increase, promoteWithin: {absolute: 0}} | promoteWithin | must tolerate more harm
            {name: accuracy, kind: rate, bad: decrease} | labelWindow | is missing
            {name: error_rate, kind: rate, bad: increase, labelWindow: 1s} | labelWindow | need labels
            {name: latency_p95, kind: quantile, bad: increase} | | quantile is missing
            {name: latency_p95, kind: quantile, quantile: 0.95, bad: increase, slo: 0.1} | | slo is for rates
            {name: error_rate, kind: rate, bad: increase, dryRun: true} | | all dry runs
            {name: revenue, kind: mean, bad: decrease} | cap | is missing
            {name: churn, kind: rate, bad: increase, cap: 5} | cap | is for kind mean
            {name: error_rate, kind: mean, cap: 5, bad: increase} | kind | must be rate
            {name: latency_p95, kind: rate, bad: increase} | kind | must be quantile or mean
            {name: revenue, kind: mean, cap: 500, bad: decrease, promoteWithin: {oddsRatio: 1.2}} | | is for rates
            {name: error_rate, kind: rate, bad: increase, rollbackBeyond: {ratio: 0.2}} | rollbackBeyond.ratio | 1.2 for a fifth more
            {name: bought, kind: rate, bad: decrease, rollbackBeyond: {ratio: 1.2}} | rollbackBeyond.ratio | 0.8 for a fifth less
            {name: accuracy, kind: rate, bad: increase, labelWindow: 1m} | bad | write decrease
            {name: error_rate, kind: rate, bad: decrease} | bad | write increase
            {name: a, kind: rate, bad: decrease, labelWindow: 1m}, {name: b, kind: rate, bad: decrease, labelWindow: 2m} | | their labelWindows
            """)
    void metrics_whose_fields_do_not_fit_each_other_are_refused(String metric, String field, String problem) {
        List<PolicyFault> faults = faults(
                SIX_LINES.formatted("standard") + "  analysis: {metrics: [" + metric + "]}\n");

        assertThat(faults).singleElement().satisfies(fault -> {
            assertThat(fault.line()).isEqualTo(7);
            assertThat(fault.problem()).contains(problem);
            assertThat(field == null || fault.field().endsWith("[0]." + field)).isTrue();
        });
    }

    @Test
    void business_metrics_are_judged_by_name_direction_margin_and_weight() {
        var read = (PolicyFile.Result.ForRegion) PolicyFile.read("eu-west.yaml",
                (SIX_LINES.formatted("standard")
                        + """
                                  analysis:
                                    metrics:
                                      - {name: conversion, kind: rate, bad: decrease, promoteWithin: {relative: 0.05}, labelWindow: 10m, share: 0.7}
                                      - {name: revenue, kind: mean, cap: 500, bad: decrease, promoteWithin: {relative: 0.1}, share: 0.3}
                                """)
                        .getBytes(StandardCharsets.UTF_8));
        List<MetricSettings> metrics = AnalysisSettings.settings(read.policy()).metrics();

        assertThat(metrics).extracting(MetricSettings::name).containsExactly("conversion", "revenue");
        assertThat(metrics).extracting(MetricSettings::bad).containsOnly(HarmDirection.DECREASE);
        assertThat(metrics).extracting(m -> m.standing().share().toPlainString()).containsExactly("0.7", "0.3");
        assertThat(metrics.get(1).kind()).isEqualTo(new MetricKind.Mean(new BigDecimal(500)));
        assertThat(AnalysisSettings.boundaryText(read.policy().analysis().metrics().get(1)))
                .isEqualTo("decrease of values up to 500 beyond absolute 0");
    }

    @Test
    void steps_that_do_not_rise_to_100_are_refused_where_they_stand() {
        List<PolicyFault> faults = faults(SIX_LINES.formatted("standard") + """
                  strategy:
                    canary:
                      steps:
                        - {setWeight: 50}
                        - {setWeight: 25}
                """);

        assertThat(faults).extracting(f -> f.line() + " " + f.field()).containsExactly("9 spec.strategy.canary.steps",
                "11 spec.strategy.canary.steps[1].setWeight");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            'kind: [' | not well-formed YAML
            '{a: 1, a: 2}' | given twice
            '--- {}\n--- {}' | must be RegionPolicy, GlobalPolicy or Rollout
            '' | does not hold a policy
            'just text' | does not hold a policy
            'kind: Policy' | must be RegionPolicy, GlobalPolicy or Rollout
            '&a [*a]' | contains itself
            'x: &a [*a]' | contains itself
            """)
    void what_is_no_policy_at_all_is_said_in_one_sentence(String text, String problem) {
        assertThat(faults(text == null ? "" : text.replace("\\n", "\n"))).singleElement()
                .satisfies(fault -> assertThat(fault.toString()).startsWith("eu-west.yaml").contains(problem));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            'schedule: */30 9 * * 1' | put the value that begins with * in line 3 in quotes
            'windows: [{schedule: * 9 * * 1}]' | put the value that begins with * in line 3 in quotes
            'owner: @team' | put the value that begins with @ in line 3 in quotes
            'accuracy: >= 0.9' | put the value that begins with >= in line 3 in quotes
            'owner: ${TEAM}' | is a variable, and none is filled in here; write its value, or put it in quotes
            'owner: !team red' | begins with !, which YAML takes for a mark; put the value in quotes
            'description: closed: Christmas' | put a value that contains a colon in quotes
            """)
    void values_to_which_yaml_gives_a_meaning_are_to_be_put_in_quotes(String line, String advice) {
        assertThat(faults("apiVersion: althing.io/v1\nkind: RegionPolicy\n" + line + "\n")).first()
                .satisfies(fault -> assertThat(fault.toString()).startsWith("eu-west.yaml:3").contains(advice));
    }

    @Test
    void a_file_nested_without_end_is_refused_in_one_sentence() {
        for (String text : List.of("[".repeat(200_000), "x: " + "{a: ".repeat(40_000), "- ".repeat(100_000))) {
            assertThat(faults(text)).singleElement().satisfies(
                    fault -> assertThat(fault.problem()).isEqualTo(
                            "cannot be read: it is nested more than 100 levels deep"));
        }
    }

    @Test
    void a_value_that_merges_itself_is_refused_and_one_that_merges_an_earlier_one_is_not() {
        assertThat(faults("a: &x {b: 1}\nc: &x {<<: *x}")).singleElement()
                .satisfies(fault -> assertThat(fault.problem()).contains("*x in line 2", "remove or rename"));
        assertThat(YamlText.compose("good", "a: &x {b: &x {c: 1}, d: {<<: *x}}\ne: &y [1]\nf: [*y]")).hasSize(1);
    }

    @Test
    void an_escape_that_names_no_character_is_a_fault_of_the_file() {
        assertThat(faults("x: \"\\UFFFFFFFF\"")).singleElement()
                .satisfies(fault -> assertThat(fault.problem()).contains("names no character"));
    }

    @Test
    void numbers_and_truth_values_are_those_of_yaml_1_2() {
        RegionPolicy policy = good(SIX_LINES.formatted("standard") + """
                  strategy: {canary: {steps: [{setWeight: +25}, {pause: {}}, {setWeight: 0x32}, {setWeight: 0o144}]}}
                  analysis: {alpha: {rollback: .001}}
                  accepts: {others: {requireApproval: True}}
                """);
        assertThat(policy.steps()).extracting(RegionPolicy.Step::basisPoints).contains(2_500, 5_000, 10_000);
        assertThat(policy.analysis().alphaRollback()).isEqualByComparingTo("0.001");
        assertThat(policy.accepts().requireApproval()).isTrue();
    }

    @Test
    void a_missing_file_and_one_that_is_not_text_are_faulty_not_exceptions() {
        var missing = (PolicyFile.Result.Faulty) PolicyFile.read(Path.of("no-such.yaml"));
        var binary = (PolicyFile.Result.Faulty) PolicyFile.read("x", new byte[]{(byte) 0xff, (byte) 0xff});

        assertThat(missing.text()).isEqualTo("no-such.yaml: does not exist; check the path");
        assertThat(binary.text()).contains("UTF-8");
    }

    @Test
    void a_global_file_with_impossible_waves_is_refused() {
        var then = (PolicyFile.Result.Faulty) read("""
                apiVersion: althing.io/v1
                kind: GlobalPolicy
                spec:
                  waves: [[eu-west], [eu-west, us-east]]
                  rollbackVote: {veto: [ap-south]}
                """);
        assertThat(then.text()).contains("eu-west.yaml:4: spec.waves").contains("eu-west is listed in two waves")
                .contains("eu-west.yaml:5: spec.rollbackVote.veto")
                .contains("spec.waves has no such region (ap-south)");
    }

    @Test
    void each_value_says_who_set_it() {
        var result = (PolicyFile.Result.ForRegion) read(SIX_LINES.formatted("standard") + """
                  analysis: {interval: 10s}
                """);

        assertThat(result.effective().lines()).contains(
                new EffectivePolicy.Line("spec.analysis.interval", "10s", EffectivePolicy.Origin.FILE),
                new EffectivePolicy.Line("spec.analysis.maxDuration", "2h", EffectivePolicy.Origin.DEFAULT),
                new EffectivePolicy.Line("spec.strategy.canary.steps[0]", "{setWeight:1}",
                        EffectivePolicy.Origin.PROFILE));
        assertThat(result.effective().text()).containsPattern("spec.analysis.interval +10s +file");
    }

    @Test
    void a_strategy_in_the_file_replaces_the_profiles_as_a_whole() {
        RegionPolicy policy = good(SIX_LINES.formatted("standard") + "  strategy: {allAtOnce: {}}\n");

        assertThat(policy.strategy()).isEqualTo(RegionPolicy.Strategy.ALL_AT_ONCE);
        assertThat(policy.steps()).containsExactly(new RegionPolicy.Step.SetWeight(10_000));
    }

    @Test
    void bounds_on_others_are_read_to_the_hundredth_of_a_percent() {
        RegionPolicy policy = good(SIX_LINES.formatted("standard")
                + """
                          accepts: {others: {maxFirstWeight: 2.75, minFirstPause: 5m, maxRollbackAlpha: 0.05, forbidStrategies: [abTest, allAtOnce]}}
                        """);

        assertThat(policy.accepts()).isEqualTo(new RegionPolicy.Accepts(Optional.of(275), Optional.of(300_000L),
                Optional.of(new BigDecimal("0.05")),
                List.of(RegionPolicy.Strategy.ALL_AT_ONCE, RegionPolicy.Strategy.AB_TEST), false));
    }

    @Test
    void boundaries_are_alike_however_they_are_written() {
        RegionPolicy one = good(SIX_LINES.formatted("standard")
                + "  analysis: {metrics: [{name: error_rate, kind: rate, bad: increase, rollbackBeyond: {absolute: 0.10}}]}\n");
        RegionPolicy other = good(SIX_LINES.formatted("standard")
                + "  analysis: {metrics: [{name: error_rate, kind: rate, bad: increase, rollbackBeyond: {absolute: 0.1}}]}\n");

        assertThat(AnalysisSettings.boundaryText(one.analysis().metrics().get(0)))
                .isEqualTo(AnalysisSettings.boundaryText(other.analysis().metrics().get(0)))
                .isEqualTo("increase beyond absolute 0.1");
    }
}
