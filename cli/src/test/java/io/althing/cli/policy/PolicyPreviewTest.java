package io.althing.cli.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.cli.FakeRegion;
import io.althing.cli.PolicyCommandsSetUp;
import io.althing.client.ExitCode;
import io.althing.registry.rules.policy.ActivePolicies;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyPreviewTest extends PolicyCommandsSetUp {
    private static final String DATASET = "ab".repeat(32);

    PolicyPreviewTest() throws IOException {}

    @Test
    void a_preview_warns_of_a_file_whose_region_is_misspelt() throws IOException {
        assertThat(ask("policy", "preview", "digits", "v2", edited("eu-west.yaml", "eu-west", "eu-wset"))).isZero();
        assertThat(err.toString()).contains("warning: eu-wset: there is no such region");
    }

    @Test
    void a_preview_takes_the_traffic_of_the_agent_that_will_pass_the_steps() {
        String agents = """
                {"items": [{"role": "standby", "serving": [{"model": "digits", "requestsPerSecond": 3}]},
                           {"role": "leader", "serving": [{"model": "digits", "requestsPerSecond": %d}]}]}""";
        us.answer("GET /v1/agents", 200, agents.formatted(70));
        assertThat(ask("policy", "preview", "digits", "v2", "--regions", "us-east")).isZero();
        assertThat(out.toString()).containsPattern("us-east +error_rate +70 ");

        us.answer("GET /v1/agents", 200, agents.formatted(0));
        assertThat(ask("policy", "preview", "digits", "v2", "--regions", "us-east")).isZero();
        assertThat(out.toString()).containsPattern("us-east +error_rate +3 ");
    }

    @Test
    void a_preview_names_a_region_whose_analysis_it_leaves_out_for_lack_of_traffic() {
        us.answer("GET /v1/agents", 200, """
                {"items": [{"serving": [{"model": "digits", "requestsPerSecond": 70}]}]}""");
        assertThat(ask("policy", "preview", "digits", "v2", "--via", "us-east")).isZero();
        assertThat(out.toString().lines().filter(line -> line.contains("no traffic is known"))).singleElement()
                .asString().startsWith("warning: eu-west: ");
    }

    @Test
    void a_region_gets_two_seconds_to_tell_its_traffic_and_its_recorded_requests() throws IOException {
        ask("policy", "preview", "digits", "v2", withRecordedRequests());
        assertThat(us.asked).filteredOn(asked -> asked.line().matches("GET /v1/agents|HEAD .*"))
                .extracting(FakeRegion.Asked::deadline).containsExactly("2000", "2000");
    }

    @Test
    void a_preview_shows_steps_and_times_of_each_region() {
        assertThat(ask("policy", "preview", "digits", "v2", "--rps", "50")).as(err.toString()).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("1 person with the role approver must approve within 24 h")
                .containsPattern("1 +us-east +0 s +5 % for \\d+ s, 25 % for \\d+ s, 100 %")
                .containsPattern("ap-south .* 100 % at once: it serves no other version to compare with")
                .containsPattern("eu-west +accuracy +50");
    }

    @Test
    void a_preview_takes_files_in_place_of_the_active_policies() throws IOException {
        String slow = edited("us-east.yaml", "duration: 6s", "duration: 90s");
        assertThat(ask("policy", "preview", "digits", "v2", slow, "--regions", "us-east")).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("5 % for 90 s, 25 % for 2 s, 100 %", "--rps N assumes some")
                .doesNotContain("eu-west");
        assertThat(ask("policy", "preview", "digits", "v2", "--regions", "mars")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void a_preview_asks_for_only_as_many_admins_as_a_region_wants() throws IOException {
        String policy = "{apiVersion: althing.io/v1, kind: RegionPolicy, metadata: {region: %s},"
                + " spec: {gates: {approvals: {%s}}}}";
        Path eu = Files.writeString(dir.resolve("eu.yaml"), policy.formatted("eu-west", "count: 1, role: admin"));
        Path east = Files.writeString(dir.resolve("us.yaml"), policy.formatted("us-east", "count: 3"));
        assertThat(ask("policy", "preview", "digits", "v2", eu.toString(), east.toString())).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("1 person with the role admin and 2 people with the role approver must");
    }

    @Test
    void a_preview_leaves_out_a_region_on_hold_unless_it_is_named() {
        us.answer("GET /v1/regions", 200, """
                {"items": [{"region": "us-east"}, {"region": "eu-west"}, {"region": "ap-south", "paused": true}]}""");

        assertThat(ask("policy", "preview", "digits", "v2")).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("eu-west").doesNotContain("ap-south");
        assertThat(err.toString()).contains("ap-south is on hold");

        assertThat(ask("policy", "preview", "digits", "v2", "--regions", "ap-south")).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("ap-south");
    }

    @Test
    void a_preview_does_not_promise_steps_where_one_closed_window_follows_another() throws IOException {
        String closed = edited("us-east.yaml", "approvals: {count: 1}", """
                approvals: {count: 1}
                    windows:
                      - {kind: deny, schedule: "0 0 * * *", duration: 12h}
                      - {kind: deny, schedule: "0 12 * * *", duration: 12h}""");
        assertThat(ask("policy", "preview", "digits", "v2", closed)).as(err.toString()).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("us-east takes no steps now until further notice");
    }

    @Test
    void a_preview_warns_that_the_version_is_quarantined() {
        us.answer("GET /v1/models/digits/versions/v2", 200, "{\"quarantine\": \"wrong answers\"}");

        assertThat(ask("policy", "preview", "digits", "v2")).isZero();
        assertThat(err.toString()).contains("warning: v2 is quarantined (wrong answers)");
    }

    /** us-east and eu-west have v1 as their stable version, and give most users v2. */
    private void v2IsCanaryOfARolloutThatIs(String state) {
        String serving = """
                [{"model": "digits", "stable": "v1", "canary": {"version": "v2", "rollout": "R"}}]""";
        us.answer("GET /v1/regions", 200, """
                {"items": [{"region": "us-east", "serving": %s}, {"region": "eu-west", "serving": %s},
                           {"region": "ap-south", "serving": [{"model": "digits", "stable": "v1"}]}]}"""
                .formatted(serving, serving));
        us.answer("GET /v1/rollouts/R", 200, "{\"rollout\": {\"state\": \"" + state + "\"}}")
                .answer("GET /v1/models/digits/versions/v1", 200, "{}");
    }

    @Test
    void during_a_monitoring_the_version_before_takes_its_steps_beside_the_monitored_one() {
        v2IsCanaryOfARolloutThatIs("monitoring");

        assertThat(ask("policy", "preview", "digits", "v1", "--regions", "us-east")).isZero();
        assertThat(out.toString()).contains("5 % for 6 s, 25 % for 2 s, 100 %");
        assertThat(err.toString()).contains("warning: this rollout ends the monitoring of v2 in eu-west, us-east");
    }

    private void isFrozen(String model, String region) {
        us.answer("GET /v1/freezes", 200, """
                {"items": [{"id": "01K0000000000000000000000F", "since": "2030-01-01T00:00:00Z",
                            "until": "2030-01-04T00:00:00Z", "models": ["%s"], "regions": ["%s"],
                            "reason": "sale", "by": "ada", "revision": 7}]}""".formatted(model, region));
    }

    @Test
    void a_preview_warns_of_a_freeze_that_holds_its_model_in_one_of_its_regions() {
        isFrozen("fraud", "us-east");
        assertThat(ask("policy", "preview", "digits", "v2")).isZero();
        isFrozen("dig*", "us-east");
        assertThat(ask("policy", "preview", "digits", "v2", "--regions", "eu-west")).isZero();
        assertThat(err.toString()).doesNotContain("freeze");

        assertThat(ask("policy", "preview", "digits", "v2")).isZero();
        assertThat(err.toString())
                .contains("warning: the times leave out freeze 01K0000000000000000000000F: dig* in us-east, until ");
    }

    @Test
    void a_preview_warns_that_a_frozen_monitoring_refuses_the_rollout() {
        v2IsCanaryOfARolloutThatIs("monitoring");
        isFrozen("digits", "eu-west");

        assertThat(ask("policy", "preview", "digits", "v1", "--regions", "us-east")).isZero();
        assertThat(err.toString())
                .contains("warning: a monitoring is frozen, so this rollout is refused during freeze");
    }

    @Test
    void a_region_that_monitors_the_version_has_it_for_those_that_require_only_its_promotion() throws IOException {
        v2IsCanaryOfARolloutThatIs("monitoring");
        String spec = "gates: {requires: [{region: us-east, outcome: %s}]}";

        assertThat(ask("policy", "preview", "digits", "v2", file("ap-south", spec.formatted("promoted")), "--regions",
                "ap-south")).isZero();
        assertThat(err.toString()).doesNotContain("refused");

        assertThat(ask("policy", "preview", "digits", "v2", file("ap-south", spec.formatted("monitored")))).isZero();
        assertThat(err.toString())
                .contains("ap-south requires that us-east has monitored v2, so this rollout is refused");
    }

    @Test
    void a_canary_that_still_takes_its_steps_is_not_what_a_region_serves() {
        v2IsCanaryOfARolloutThatIs("running");

        assertThat(ask("policy", "preview", "digits", "v2", "--regions", "us-east")).isZero();
        assertThat(out.toString()).contains("5 % for 6 s");
        assertThat(err.toString()).doesNotContain("monitoring");
    }

    @Test
    void a_region_with_nothing_to_compare_is_promised_no_holdback() throws IOException {
        String spec = "monitoring: {holdback: 2, duration: 7d}";

        assertThat(ask("policy", "preview", "digits", "v2", file("ap-south", spec), file("us-east", spec))).isZero();
        assertThat(out.toString()).contains("us-east then keeps").doesNotContain("ap-south then keeps");
    }

    @Test
    void a_preview_warns_if_regions_outside_serve_more_versions_than_a_policy_allows() throws IOException {
        us.answer("GET /v1/regions", 200, """
                {"items": [{"region": "us-east", "serving": [{"model": "digits", "stable": "v1"}]},
                           {"region": "eu-west", "serving": [{"model": "digits", "stable": "v0"}]},
                           {"region": "ap-south", "serving": [{"model": "digits", "stable": "v1"}]}]}""");
        String strict = file("us-east", "gates: {maxVersionSkew: 1}");

        assertThat(ask("policy", "preview", "digits", "v2", strict, "--regions", "us-east,eu-west")).isZero();
        assertThat(err.toString()).doesNotContain("maxVersionSkew");

        assertThat(ask("policy", "preview", "digits", "v2", strict, "--regions", "us-east")).isZero();
        assertThat(err.toString()).contains("regions outside serve v0, v1, more than us-east's maxVersionSkew of 1");
    }

    @Test
    void a_preview_warns_of_a_version_whose_files_too_few_regions_hold() {
        us.answer("GET /v1/models/digits/versions/v2", 200, "{\"ready\": false}");

        assertThat(ask("policy", "preview", "digits", "v2")).isZero();
        assertThat(err.toString()).contains("warning: v2 is not ready", "retention", "althing alias set digits");
    }

    @Test
    void a_preview_warns_of_a_ready_version_whose_files_every_region_has_lost() {
        us.answer("GET /v1/models/digits/versions/v2", 200, "{\"ready\": true, \"verifiedIn\": [\"eu-west\"]}");
        assertThat(ask("policy", "preview", "digits", "v2")).isZero();
        assertThat(err.toString()).doesNotContain("refused");

        us.answer("GET /v1/models/digits/versions/v2", 200, "{\"ready\": true, \"verifiedIn\": []}");
        assertThat(ask("policy", "preview", "digits", "v2")).isZero();
        assertThat(err.toString()).contains("warning: no region holds the files of v2", "althing artifact put FILE");
    }

    @Test
    void a_preview_warns_if_all_its_regions_serve_the_version_already() {
        us.answer("GET /v1/models/digits/versions/v1", 200, "{\"ready\": true, \"verifiedIn\": [\"us-east\"]}");
        assertThat(ask("policy", "preview", "digits", "v1")).isZero();
        assertThat(err.toString()).doesNotContain("refused");

        assertThat(ask("policy", "preview", "digits", "v1", "--regions", "us-east,eu-west")).isZero();
        assertThat(err.toString())
                .contains("warning: v1 is the stable version in eu-west, us-east already, so this rollout is refused");
    }

    @Test
    void a_preview_warns_that_no_file_counts_before_the_first_agreement() {
        isActive(new ActivePolicies(0, global(), List.of(Policies.builtIn(new Region("us-east")))));

        assertThat(ask("policy", "preview", "digits", "v2")).isZero();
        assertThat(err.toString()).contains("warning: no policies are active yet");
    }

    @ParameterizedTest
    @ValueSource(strings = {"preview digits v2", "diff"})
    void recorded_requests_that_no_region_holds_are_warned_of(String command) throws IOException {
        String[] args = policy(command, withRecordedRequests());

        us.answerOnce("HEAD /v1/artifacts/" + DATASET, 200, FakeRegion.BLANK);
        ask(args);
        assertThat(err.toString()).doesNotContain("recorded requests");

        ask(args);
        assertThat(err.toString()).contains("warning: no region holds the recorded requests sha256:" + DATASET
                + ", so us-east would refuse every version");
    }

    @ParameterizedTest
    @ValueSource(strings = {"preview digits v2", "diff"})
    void one_region_that_lacks_recorded_requests_does_not_speak_for_the_others(String command) throws IOException {
        ask(policy(command + " --via us-east", withRecordedRequests()));
        assertThat(err.toString()).contains("warning: us-east does not hold the recorded requests sha256:" + DATASET)
                .doesNotContain("no region holds");
    }

    private static String[] policy(String command, String file) {
        return Stream.concat(Stream.of(("policy " + command).split(" ", -1)), Stream.of(file)).toArray(String[]::new);
    }

    private String withRecordedRequests() throws IOException {
        return file("us-east", "validation: {dataset: " + DATASET + ", require: {accuracy: '>= 0.9'}}");
    }

    private String file(String region, String spec) throws IOException {
        return Files.writeString(dir.resolve(region + ".yaml"),
                "{apiVersion: althing.io/v1, kind: RegionPolicy, metadata: {region: %s}, spec: {%s}}".formatted(region,
                        spec))
                .toString();
    }
}
