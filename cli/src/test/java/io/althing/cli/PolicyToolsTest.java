package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.client.ExitCode;
import io.althing.codec.RecordJson;
import io.althing.policy.PolicyFile;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.ActivePolicies;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PolicyToolsTest extends PolicyCommandsSetUp {
    PolicyToolsTest() throws IOException {}

    @Test
    void a_diff_names_each_field_that_changes_and_who_objects() throws IOException {
        assertThat(ask("policy", "diff", POLICIES.resolve("ap-south.yaml").toString())).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("no differences");

        String hasty = edited("ap-south.yaml", "setWeight: 25}", "setWeight: 40}");
        assertThat(ask("policy", "diff", hasty)).as(err.toString()).isEqualTo(ExitCode.REFUSED);
        assertThat(out.toString()).containsPattern("ap-south +spec.strategy.canary.steps\\[0].setWeight +25 +40")
                .contains(
                        "eu-west objects: ap-south's spec.strategy.canary is 40 % at first, but eu-west has accepts.others.maxFirstWeight: 25 %");

        assertThat(ask("policy", "diff", hasty, "-o", "json")).isEqualTo(ExitCode.REFUSED);
        assertThat(out.toString()).contains("steps.0.basisPoints").doesNotContain("written");
    }

    private int diff(String before, String after) throws IOException {
        String file = """
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: us-east}
                spec: {%s}
                """;
        Path path = Files.writeString(dir.resolve("us-east.yaml"), file.formatted(before));
        var active = new ActivePolicies(1, global(), List.of(region("ap-south"), region("eu-west"),
                ((PolicyFile.Result.ForRegion) PolicyFile.read(path)).policy()));
        isActive(active);
        return ask("policy", "diff", Files.writeString(path, file.formatted(after)).toString());
    }

    @Test
    void the_same_values_spelled_otherwise_are_no_difference() throws IOException {
        String spec = "analysis: {interval: %s, alpha: {rollback: %s}}, validation: {dataset: 'sha256:"
                + "ab".repeat(32) + "', require: {%s}}";
        assertThat(diff(spec.formatted("60s", "0.10", "accuracy: '>= 0.90', latency_p95: '<= 50.0ms'"),
                spec.formatted("1m", "1e-1", "latency_p95: '<= 0.05s', accuracy: '>= 0.9'"))).as("%s%s", out, err)
                .isEqualTo(ExitCode.OK);
        assertThat(out.toString()).doesNotContain("objects");
    }

    @Test
    void texts_that_would_be_the_same_number_differ() throws IOException {
        String spec = "overrides: [{header: x-app, value: '%s', arm: canary}]";
        assertThat(diff(spec.formatted("1.1"), spec.formatted("1.10"))).as("%s", err).isEqualTo(ExitCode.REFUSED);
    }

    @Test
    void a_file_that_has_not_reached_the_registry_is_shown_with_its_fault() throws IOException {
        us.answer("GET /v1/policies", 200, "{}").answer("GET /v1/policy-sets", 200, "{}").answer("GET /v1/agents", 200,
                "{\"items\": [{\"region\": \"us-east\", \"policyFaults\": [\"p.yaml: too large\"]}]}");
        String line = "us-east: the file on its disk does not count: p.yaml: too large";
        assertThat(ask("policy", "show")).as(err.toString()).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains(line);
        us.answer("GET /v1/policies/us-east", 200, proposed(region("us-east"), ""));
        us.answer("GET /v1/blobs/" + "ab".repeat(32), 200, Files.readString(POLICIES.resolve("us-east.yaml")));
        assertThat(ask("policy", "show", "us-east")).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("# " + line);
    }

    @Test
    void a_diff_tells_what_is_wrong_with_all_policies_together() throws IOException {
        String later = edited("ap-south.yaml", "approvals: {count: 1}",
                "approvals: {count: 1}\n    requires: [{region: eu-west}]");
        assertThat(ask("policy", "diff", later)).isEqualTo(ExitCode.USAGE);
        assertThat(out.toString()).contains("at fault: ap-south: spec.gates.requires is eu-west: goes in a later wave");
        assertThat(ask("policy", "diff", edited("us-east.yaml", "profile: standard", "profile: odd")))
                .isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains("spec.profile is odd: must be one of");
    }

    @Test
    void a_policy_that_requires_a_removed_region_fails_only_the_diff_of_its_own_file() throws IOException {
        assertThat(diff("gates: {requires: [{region: gone}]}", "gates: {requires: [{region: gone}]}"))
                .isEqualTo(ExitCode.USAGE);
        assertThat(ask("policy", "diff", POLICIES.resolve("eu-west.yaml").toString(),
                POLICIES.resolve("global.yaml").toString())).isEqualTo(ExitCode.OK);
        assertThat(err.toString()).contains("warning: us-east: spec.gates.requires is gone");
    }

    @Test
    void files_are_checked_together_once_a_global_policy_is_among_them() throws IOException {
        String circle = edited("ap-south.yaml", "approvals: {count: 1}",
                "approvals: {count: 1}\n    requires: [{region: us-east}]");
        String back = edited("us-east.yaml", "approvals: {count: 1}",
                "approvals: {count: 1}\n    requires: [{region: ap-south}]");
        assertThat(run("policy", "validate", circle, back)).isEqualTo(ExitCode.OK);
        assertThat(run("policy", "validate", circle, back, POLICIES.resolve("global.yaml").toString()))
                .isEqualTo(ExitCode.REFUSED);
        assertThat(out.toString()).contains("together: ap-south: spec.gates.requires is ap-south: waits for itself");
    }

    private static String proposed(RegionPolicy policy, String more) {
        return "{\"policy\": {\"region\": \"" + policy.region() + "\"}, \"digest\": \"" + policy.digest()
                + "\", \"file\": \"" + "ab".repeat(32) + "\"" + more + "}";
    }

    @Test
    void the_list_of_files_tells_which_are_active_and_which_were_refused() {
        RegionPolicy us = region("us-east");
        this.us.answer("GET /v1/policies", 200, "{\"items\": [" + proposed(us, "") + ","
                + proposed(region("eu-west"), ", \"leftOut\": {\"why\": \"ap-south objects\"}") + ","
                + proposed(region("ap-south"), "") + "]}");
        this.us.answer("GET /v1/policy-sets", 200, "{\"items\": [{\"number\": 3, \"state\": \"active\", \"files\":"
                + " {\"us-east\": \"" + us.digest() + "\"}}]}");
        assertThat(ask("policy", "show")).as(err.toString()).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).containsPattern("us-east .* active").containsPattern("eu-west .* refused")
                .containsPattern("ap-south .* proposed");
    }

    @Test
    void before_the_first_agreement_no_earlier_file_is_said_to_count() {
        us.answer("GET /v1/policies", 200,
                "{\"items\": [" + proposed(region("eu-west"), ", \"leftOut\": {\"why\": \"ap-south objects\"}") + "]}");
        us.answer("GET /v1/policy-sets", 200, "{\"items\": [{\"number\": 1, \"state\": \"rejected\"}]}");
        assertThat(ask("policy", "show")).as(err.toString()).isEqualTo(ExitCode.OK);
        assertThat(out.toString())
                .contains("no policies are active yet", "every region must accept", "ap-south objects")
                .doesNotContain("stays active");
    }

    @Test
    void an_open_vote_on_policies_names_who_objects_and_who_is_silent_but_no_absent_region() {
        us.answer("GET /v1/regions", 200, """
                {"items": [{"region": "ap-south"}, {"region": "eu-west"}, {"region": "sa-east", "absent": true},
                           {"region": "us-east"}]}""");
        us.answer("GET /v1/policies", 200, "{}").answer("GET /v1/policy-sets", 200, """
                {"items": [{"number": 3, "state": "candidate",
                 "files": {"ap-south": "a", "eu-west": "e", "sa-east": "b", "us-east": "c"},
                 "votes": [{"region": "ap-south", "accept": true}, {"region": "sa-east", "accept": true},
                           {"region": "eu-west", "accept": false, "objections":
                            [{"region": "ap-south", "field": "weight", "value": "40 %", "bound": "25 %"}]}]}]}""");
        assertThat(ask("policy", "show")).as(err.toString()).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("eu-west rejects ap-south's weight 40 % (25 %)",
                "no vote yet from us-east;", "accepted by 1 of 3 regions");
    }

    @Test
    void a_policy_for_a_tag_is_not_listed_as_one_for_all_models() {
        us.answer("GET /v1/policy-sets", 200, "{}").answer("GET /v1/policies", 200, """
                {"items": [{"policy": {"region": "us-east", "selector": {"models": ["*"]},
                 "forModels": [{"region": "us-east", "selector": {"models": ["*"], "tags": ["tier=gold"]}}]}}]}""");
        assertThat(ask("policy", "show")).as(err.toString()).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("us-east  * ", "us-east  tag tier=gold");
    }

    @Test
    void a_region_s_file_says_so_if_it_was_refused_or_is_only_proposed() throws IOException {
        RegionPolicy policy = region("us-east");
        us.answer("GET /v1/blobs/" + "ab".repeat(32), 200, Files.readString(POLICIES.resolve("us-east.yaml")));
        us.answer("GET /v1/policies/us-east", 200, proposed(policy, "")).answer("GET /v1/policy-sets", 200,
                "{\"items\": [{\"state\": \"active\", \"files\": {\"us-east\": \"" + policy.digest() + "\"}}]}");
        assertThat(ask("policy", "show", "us-east")).as(err.toString()).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).as("an agent takes a copy with other bytes for another file")
                .isEqualTo(Files.readString(POLICIES.resolve("us-east.yaml")));
        us.answer("GET /v1/policy-sets", 200, "{\"items\": []}");
        assertThat(ask("policy", "show", "us-east")).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("# This file is not active: the regions have not agreed on it yet");
        us.answer("GET /v1/policies/us-east", 200, proposed(policy, ", \"leftOut\": {\"why\": \"ap-south objects\"}"));
        assertThat(ask("policy", "show", "us-east", "--effective")).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("# This file is not active: it was refused: ap-south objects");
    }

    @Test
    void a_file_that_says_something_else_than_the_policy_it_came_with_is_marked() throws IOException {
        us.answer("GET /v1/policy-sets", 200, "{}");
        us.answer("GET /v1/policies/us-east", 200, proposed(region("us-east"), ""));
        us.answer("GET /v1/blobs/" + "ab".repeat(32), 200, Files.readString(POLICIES.resolve("us-east.yaml")));
        assertThat(ask("policy", "show", "us-east")).as(err.toString()).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).doesNotContain("not what was proposed");
        us.answer("GET /v1/blobs/" + "ab".repeat(32), 200, "x");
        assertThat(ask("policy", "show", "us-east")).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("# This text is not what was proposed with it")
                .contains("althing policy show us-east -o json");
    }

    @Test
    void a_bound_that_no_rate_can_pass_is_warned_of(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("eu-west.yaml"), """
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: eu-west}
                spec:
                  analysis:
                    metrics:
                      - {name: error_rate, kind: rate, bad: increase, rollbackBeyond: {absolute: 5}}
                """);
        assertThat(run("policy", "validate", file.toString())).as(out.toString()).isEqualTo(ExitCode.OK);
        assertThat(err.toString()).contains("warning: error_rate is a rate", "{absolute: 0.05}");
    }

    private void isAbsent(String absent, String other) {
        var active = new ActivePolicies(1, global(), List.of(region(other), region("us-east")));
        RegionPolicy its = region(absent);
        isActive(active);
        us.answer("GET /v1/regions", 200,
                """
                        {"items": [{"region": "us-east"}, {"region": "%s"}, {"region": "%s", "absent": true, "paused": true}]}"""
                        .formatted(other, absent));
        us.answer("GET /v1/policies", 200, "{\"items\": [{\"digest\": \"" + its.digest() + "\", \"policy\": "
                + new String(new RecordJson().write(RegionPolicy.class, its), StandardCharsets.UTF_8) + "}]}");
        us.answer("GET /v1/policy-sets", 200,
                "{\"items\": [{\"state\": \"active\", \"files\": {\"" + absent + "\": \"" + its.digest() + "\"}}]}");
    }

    @Test
    void the_active_files_have_neither_faults_nor_differences_while_a_region_is_absent() {
        isAbsent("ap-south", "eu-west");

        assertThat(ask("policy", "diff", POLICIES.resolve("global.yaml").toString(),
                POLICIES.resolve("ap-south.yaml").toString())).as(out + "" + err).isEqualTo(ExitCode.OK);
    }

    @Test
    void an_absent_region_needs_a_wave_and_objects_to_nothing() throws IOException {
        isAbsent("eu-west", "ap-south");

        assertThat(ask("policy", "diff", edited("global.yaml", "    - [eu-west]\n", ""),
                edited("ap-south.yaml", "setWeight: 25}", "setWeight: 40}"))).isEqualTo(ExitCode.USAGE);
        assertThat(out.toString()).contains("eu-west: is listed in no wave").doesNotContain("objects");
    }

    @Test
    void a_diff_says_so_if_the_active_policy_of_an_absent_region_cannot_be_read() {
        isAbsent("ap-south", "eu-west");
        us.answer("GET /v1/policy-sets", 200, "{\"items\": []}");

        assertThat(ask("policy", "diff", POLICIES.resolve("ap-south.yaml").toString())).isEqualTo(ExitCode.REFUSED);
        assertThat(err.toString()).contains("ap-south is absent", "built-in policy");
    }
}
