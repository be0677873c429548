package io.althing.cli.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.cli.FakeRegion;
import io.althing.cli.options.FollowedEndpoints;
import io.althing.client.ApiClient;
import io.althing.client.ArtifactFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code policy watch}, when one commit changes the global policy and asks for a rollout. */
class OneCommitTest {
    private static final String START = "POST /v1/rollouts";
    private static final String PROPOSE = "PUT /v1/policies/global";

    private final Path dir;
    private final List<String> said = new ArrayList<>();
    @AutoClose
    private final FakeRegion us = new FakeRegion("us-east").answer(PROPOSE, 200, "{}").answer(START, 201, "{}")
            .answer("GET /v1/rollouts?consistency=linearizable&model=digits", 200, "{}");
    private final PolicyWatch watch;

    OneCommitTest(@TempDir Path dir) throws IOException {
        this.dir = dir;
        var endpoints = FakeRegion.endpoints(us);
        endpoints.write(dir.resolve("endpoints.json"));
        watch = new PolicyWatch(dir, new FollowedEndpoints(dir.resolve("endpoints.json"), Optional.empty(),
                ApiClient.of(endpoints, Optional.of("secret"))), InstantSource.system(), said::add);
        Files.copy(Path.of("../deploy/policies", "global.yaml"), dir.resolve("global.yaml"));
        active("de");
    }

    private void ask(String file) throws IOException {
        Files.writeString(dir.resolve(file), """
                apiVersion: althing.io/v1
                kind: Rollout
                metadata: {name: digits}
                spec: {model: digits, version: v2, reason: better}
                """);
    }

    private void active(String digest) {
        us.answer("GET /v1/policy-sets", 200, """
                {"items": [{"state": "active", "global": "%s"}]}""".formatted(digest));
    }

    private void proposed(String more) {
        us.answer("GET /v1/policies/global", 200, """
                {"digest": "ae", "file": "%s"%s}""".formatted(ArtifactFile.of(dir.resolve("global.yaml")).digest(),
                more));
    }

    private long startedAfter(int looks) {
        for (int i = 0; i < looks; i++) {
            watch.look();
        }
        return us.asked.stream().filter(asked -> asked.line().equals(START)).count();
    }

    @ParameterizedTest
    @ValueSource(strings = {"before.yaml", "later.yaml"})
    void the_rollout_waits_until_the_regions_have_agreed_on_the_new_waves(String file) throws IOException {
        ask(file);
        proposed("");
        assertThat(startedAfter(40)).isZero();
        assertThat(said).anyMatch(line -> line.contains("waits until the regions have agreed on"));
        active("ae");
        assertThat(startedAfter(30)).isEqualTo(1);
    }

    @Test
    void it_waits_while_the_policy_cannot_be_proposed() throws IOException {
        ask("before.yaml");
        us.answer(PROPOSE, 503, "{}");
        assertThat(startedAfter(40)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bakeTime: 2 days", "bakeTime: [1s"})
    void it_waits_until_a_mistake_in_the_policy_is_corrected(String mistake) throws IOException {
        ask("before.yaml");
        Path global = dir.resolve("global.yaml");
        String right = Files.readString(global);
        Files.writeString(global, right.replace("bakeTime: 1s", mistake));
        assertThat(startedAfter(40)).isZero();
        Files.writeString(global, right);
        proposed("");
        active("ae");
        assertThat(startedAfter(30)).isEqualTo(1);
    }

    @Test
    void it_waits_while_the_policy_names_a_region_that_the_cluster_lacks() throws IOException {
        ask("before.yaml");
        us.answer(PROPOSE, 422, "{\"field\": \"spec.waves\"}");
        assertThat(startedAfter(40)).isZero();
        assertThat(us.asked).filteredOn(asked -> asked.line().equals(PROPOSE)).hasSize(2);
    }

    @Test
    void it_waits_while_two_files_are_different_global_policies() throws IOException {
        ask("before.yaml");
        Files.writeString(dir.resolve("peak.yaml"),
                Files.readString(dir.resolve("global.yaml")).replace("bakeTime: 1s", "bakeTime: 48h"));
        assertThat(startedAfter(40)).isZero();
    }

    @Test
    void a_mistake_in_another_file_holds_up_nothing() throws IOException {
        ask("before.yaml");
        Files.writeString(dir.resolve("eu-west.yaml"), "# not of kind GlobalPolicy\nkind: RegionPolicy\n");
        proposed("");
        active("ae");
        assertThat(startedAfter(2)).isEqualTo(1);
    }

    @Test
    void a_rollout_is_tried_again_while_a_region_that_a_policy_requires_is_on_hold() throws IOException {
        ask("before.yaml");
        Files.delete(dir.resolve("global.yaml"));
        us.answer(START, 422, "{\"field\": \"regions\"}");
        assertThat(startedAfter(40)).isEqualTo(2);
    }

    @Test
    void a_rollout_starts_at_the_machine_that_endpoints_json_names_by_then() throws IOException {
        Files.delete(dir.resolve("global.yaml"));
        try (var fresh = new FakeRegion("us-east").answer(START, 201, "{}")
                .answer("GET /v1/rollouts?consistency=linearizable&model=digits", 200, "{}")) {
            Path file = dir.resolve("endpoints.json");
            FakeRegion.endpoints(fresh).write(file);
            watch.look();
            Files.writeString(file, "{\"cluster\": ");
            ask("before.yaml");
            watch.look();
            Files.writeString(file, "");
            assertThat(startedAfter(2)).isZero();
            assertThat(fresh.asked).anyMatch(asked -> asked.line().equals(START));
        }
    }

    @Test
    void a_policy_that_is_active_holds_up_nothing() throws IOException {
        ask("before.yaml");
        proposed("");
        active("ae");
        assertThat(startedAfter(2)).isEqualTo(1);
    }

    @Test
    void nor_does_one_that_the_regions_refused() throws IOException {
        ask("before.yaml");
        proposed(", \"leftOut\": {}");
        assertThat(startedAfter(2)).isEqualTo(1);
    }
}
