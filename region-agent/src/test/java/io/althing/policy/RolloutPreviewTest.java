package io.althing.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Region;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RolloutPreviewTest {
    private static final Region AP = new Region("ap-south");
    private static final Region EU = new Region("eu-west");
    private static final Region US = new Region("us-east");
    private static final Instant FRIDAY = Instant.parse("2026-01-02T17:45:00Z");
    private static final String TEN_MINUTES = "strategy: {canary: {steps: [{setWeight: 5}, {pause: {duration: 10m}}, {setWeight: 100}]}}";

    private static GlobalPolicy global(GlobalPolicy.Barrier barrier) {
        GlobalPolicy usual = Policies.builtInGlobal(List.of(AP, EU, US));
        return new GlobalPolicy(List.of(List.of(AP, US), List.of(EU)), barrier, 60_000, 1, usual.policyQuorum(),
                usual.rollbackVote());
    }

    private static Map<String, String> times(GlobalPolicy global, Set<Region> serving, RegionPolicy... policies) {
        return times(global, serving, Set.of(), policies);
    }

    private static Map<String, String> times(GlobalPolicy global, Set<Region> serving, Set<Region> having,
            RegionPolicy... policies) {
        var now = new RolloutPreview.Situation(global, List.of(policies), serving, having, Map.of(), FRIDAY);
        return RolloutPreview.of(now).stream().collect(Collectors.toMap(part -> part.policy().region().value(),
                part -> minutes(part.starts()) + "-" + minutes(part.done())));
    }

    private static String minutes(Instant at) {
        return at.equals(Instant.MAX) ? "never" : Long.toString(Duration.between(FRIDAY, at).toMinutes());
    }

    private static RegionPolicy policy(Region region, String more) {
        return AnalysisForecastTest.policy(region.value(), "{" + TEN_MINUTES + more + "}");
    }

    @Test
    void a_wave_starts_when_the_one_before_has_everybody_and_has_baked() {
        assertThat(times(global(GlobalPolicy.Barrier.WAVES), Set.of(AP, EU, US), policy(EU, ""), policy(AP, ""),
                policy(US, ""))).isEqualTo(Map.of("ap-south", "0-10", "us-east", "0-10", "eu-west", "11-21"));
        assertThat(times(global(GlobalPolicy.Barrier.FREE), Set.of(AP, EU, US), policy(EU, ""), policy(AP, "")))
                .isEqualTo(Map.of("ap-south", "0-10", "eu-west", "0-10"));
    }

    @Test
    void in_lockstep_no_region_gets_more_users_before_the_others_of_its_wave_have_as_many() {
        String slow = "{strategy: {canary: {steps: [{setWeight: 5}, {pause: {duration: 20m}}, {setWeight: 50},"
                + " {pause: {duration: 10m}}, {setWeight: 100}]}}}";
        String quick = "{strategy: {canary: {steps: [{setWeight: 10}, {pause: {duration: 1m}},"
                + " {setWeight: 100}]}}}";
        assertThat(times(global(GlobalPolicy.Barrier.WAVES), Set.of(AP, EU, US),
                AnalysisForecastTest.policy("ap-south", slow), AnalysisForecastTest.policy("us-east", quick)))
                .isEqualTo(Map.of("ap-south", "0-30", "us-east", "0-1"));
        assertThat(times(global(GlobalPolicy.Barrier.LOCKSTEP), Set.of(AP, EU, US),
                AnalysisForecastTest.policy("ap-south", slow), AnalysisForecastTest.policy("us-east", quick)))
                .as("us-east has 10 % and waits until ap-south has 50 %")
                .isEqualTo(Map.of("ap-south", "0-30", "us-east", "0-20"));
    }

    @Test
    void in_lockstep_nobody_is_waited_for_while_a_region_only_gets_copies() {
        String copies = "{strategy: {canary: {steps: [{mirror: 50}, {pause: {duration: 10m}}, {setWeight: 100}]}}}";
        String closed = ", gates: {windows: [{kind: deny, schedule: \"30 17 * * 5\", duration: 1h}]}";
        assertThat(times(global(GlobalPolicy.Barrier.LOCKSTEP), Set.of(AP, US),
                AnalysisForecastTest.policy("us-east", copies), policy(AP, closed)))
                .isEqualTo(Map.of("us-east", "0-10", "ap-south", "45-55"));
    }

    @Test
    void a_region_waits_for_those_that_its_policy_requires() {
        assertThat(times(global(GlobalPolicy.Barrier.WAVES), Set.of(AP, EU, US), policy(EU, ""),
                policy(AP, ", gates: {requires: [{region: us-east, outcome: monitored}]}"),
                policy(US, ", monitoring: {duration: 30m}")))
                .isEqualTo(Map.of("us-east", "0-10", "ap-south", "40-50", "eu-west", "51-61"));
    }

    @Test
    void no_step_is_taken_in_a_closed_window() {
        String weekend = ", gates: {windows: [{kind: deny, schedule: \"0 18 * * 5\", duration: 62h}]}";
        String never = ", gates: {windows: [{kind: allow, schedule: \"0 0 29 2 *\", duration: 1h}]}";
        assertThat(times(global(GlobalPolicy.Barrier.FREE), Set.of(AP, EU, US),
                AnalysisForecastTest.policy("ap-south", "{profile: standard" + weekend + "}"), policy(EU, weekend),
                policy(US, never)))
                .isEqualTo(Map.of("ap-south", "0-" + (62 * 60 + 15 + 40), "eu-west", "0-10", "us-east", "never-never"));
    }

    @Test
    void a_weekend_that_is_denied_minute_by_minute_ends_on_monday() {
        String weekend = ", gates: {windows: [{kind: deny, schedule: \"* * * * fri,sat,sun\", duration: 1m}]}";
        int monday = 15 + (6 + 48) * 60;
        assertThat(times(global(GlobalPolicy.Barrier.FREE), Set.of(EU), policy(EU, weekend)))
                .isEqualTo(Map.of("eu-west", monday + "-" + (monday + 10)));
    }

    @Test
    void a_region_that_has_the_version_waits_for_no_window() {
        String never = ", gates: {windows: [{kind: allow, schedule: \"0 0 29 2 *\", duration: 1h}]}";
        assertThat(times(global(GlobalPolicy.Barrier.FREE), Set.of(EU), Set.of(AP), policy(AP, never), policy(EU, "")))
                .isEqualTo(Map.of("ap-south", "0-0", "eu-west", "0-10"));
    }

    @Test
    void a_region_with_nothing_to_compare_goes_after_the_others_and_nobody_waits_for_it() {
        assertThat(times(global(GlobalPolicy.Barrier.WAVES), Set.of(EU, US), policy(EU, ""), policy(AP, ""),
                policy(US, ""))).isEqualTo(Map.of("us-east", "0-10", "eu-west", "11-21", "ap-south", "21-21"));
        assertThat(times(global(GlobalPolicy.Barrier.WAVES), Set.of(), policy(EU, ""), policy(AP, "")))
                .isEqualTo(Map.of("eu-west", "0-0", "ap-south", "0-0"));
    }

    @Test
    void waves_hold_among_regions_with_nothing_to_compare() {
        assertThat(times(global(GlobalPolicy.Barrier.WAVES), Set.of(US), policy(EU, ""), policy(AP, ""),
                policy(US, ""))).isEqualTo(Map.of("us-east", "0-10", "ap-south", "10-10", "eu-west", "11-11"));
    }

    @Test
    void a_region_that_has_the_version_waits_for_nobody_and_the_next_wave_lets_it_bake() {
        assertThat(times(global(GlobalPolicy.Barrier.WAVES), Set.of(EU), Set.of(US), policy(EU, ""), policy(US, "")))
                .isEqualTo(Map.of("us-east", "0-0", "eu-west", "1-11"));
    }

    @Test
    void a_required_region_that_is_left_out_is_named_unless_it_has_the_version_or_is_absent() {
        GlobalPolicy global = global(GlobalPolicy.Barrier.WAVES);
        List<RegionPolicy> alone = List.of(policy(EU, ", gates: {requires: [{region: us-east}]}"));
        var lacking = new RolloutPreview.Situation(global, alone, Set.of(EU, US), Set.of(), Map.of(), FRIDAY);
        var having = new RolloutPreview.Situation(global, alone, Set.of(EU), Set.of(US), Map.of(), FRIDAY);
        assertThat(RolloutPreview.unmet(lacking, List.of())).singleElement().asString()
                .startsWith("eu-west requires us-east");
        assertThat(RolloutPreview.unmet(lacking, List.of(US))).isEmpty();
        assertThat(RolloutPreview.unmet(having, List.of())).isEmpty();
    }
}
