package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import io.althing.codec.RecordJson;
import io.althing.policy.PolicyFile;
import io.althing.registry.GlobalPolicy;
import io.althing.registry.RegionPolicy;
import io.althing.registry.rules.ActivePolicies;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class PolicyToolsTest {
    private static final Path POLICIES = Path.of("policies");

    @TempDir
    Path dir = Path.of("");
    private final FakeRegion us;
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    PolicyToolsTest() throws IOException {
        us = new FakeRegion("us-east");
    }

    @BeforeEach
    void begin() throws IOException {
        new Endpoints("test", List.of(us.endpoint()), Optional.empty(), Optional.empty())
                .write(dir.resolve("endpoints.json"));
        var active = new ActivePolicies(1, global(), List.of(region("ap-south"), region("eu-west"), region("us-east")));
        us.answer("GET /v1/policy-sets/active", 200,
                new String(new RecordJson().write(ActivePolicies.class, active), StandardCharsets.UTF_8));
        us.answer("GET /v1/models/digits/versions/v2", 200, "{}").answer("GET /v1/models/digits/tags", 200,
                "{\"items\":[]}");
        us.answer("GET /v1/regions", 200, """
                {"items": [{"region": "us-east", "serving": [{"model": "digits", "stable": "v1"}]},
                           {"region": "eu-west", "serving": [{"model": "digits", "stable": "v1"}]},
                           {"region": "ap-south", "serving": []}]}""");
    }

    @AfterEach
    void end() {
        us.close();
    }

    private static RegionPolicy region(String name) {
        return ((PolicyFile.Result.ForRegion) PolicyFile.read(POLICIES.resolve(name + ".yaml"))).policy();
    }

    private static GlobalPolicy global() {
        return ((PolicyFile.Result.ForAll) PolicyFile.read(POLICIES.resolve("global.yaml"))).policy();
    }

    private int run(String... args) {
        CommandLine line = Althing.commandLine(List.of(), args).setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true));
        return line.execute(args);
    }

    private int ask(String... args) {
        String[] all = java.util.Arrays.copyOf(args, args.length + 2);
        all[args.length] = "--target";
        all[args.length + 1] = dir.resolve("endpoints.json").toString();
        return run(all);
    }

    private String edited(String name, String from, String to) throws IOException {
        String text = Files.readString(POLICIES.resolve(name));
        assertThat(text).contains(from);
        return Files.writeString(dir.resolve(name), text.replace(from, to)).toString();
    }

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
        us.answer("GET /v1/policy-sets/active", 200,
                new String(new RecordJson().write(ActivePolicies.class, active), StandardCharsets.UTF_8));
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
    void an_open_vote_on_policies_names_who_objects_and_who_is_silent_but_no_absent_region() {
        us.answer("GET /v1/regions", 200, """
                {"items": [{"region": "ap-south"}, {"region": "eu-west"}, {"region": "sa-east", "absent": true},
                           {"region": "us-east"}]}""");
        us.answer("GET /v1/policies", 200, "{}").answer("GET /v1/policy-sets", 200, """
                {"items": [{"number": 3, "state": "candidate",
                 "files": {"ap-south": "a", "eu-west": "e", "sa-east": "s", "us-east": "u"},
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
        assertThat(out.toString()).doesNotContain("not active");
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
        us.answer("GET /v1/policy-sets/active", 200,
                new String(new RecordJson().write(ActivePolicies.class, active), StandardCharsets.UTF_8));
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
}
