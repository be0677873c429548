package io.althing.cli.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.cli.PolicyWatchSetUp;
import io.althing.client.JsonNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyWatchTest extends PolicyWatchSetUp {
    private static final String ROLLOUT = """
            apiVersion: althing.io/v1
            kind: Rollout
            metadata: {name: digits}
            spec: {model: digits, version: %s, reason: %s}
            """;

    private String id() throws IOException {
        return JsonNodes.mapper().readTree(us.asked.stream().filter(asked -> asked.line().equals("POST /v1/rollouts"))
                .reduce((first, last) -> last).orElseThrow().body()).path("rollout").asText();
    }

    @Test
    void the_file_of_an_earlier_rollout_that_comes_back_says_that_it_starts_nothing() throws IOException {
        PolicyWatch watch = watch();
        Path file = Files.writeString(dir.resolve("v2.yaml"), ROLLOUT.formatted("v2", "better"));
        look(watch, 3);
        had(List.of(id() + " v2", "01JBBBBBBBBBBBBBBBBBBBBBBB v3"));
        Files.delete(file);
        look(watch, 3);
        Files.writeString(file, ROLLOUT.formatted("v2", "better"));
        look(watch, 3);
        assertThat(sent("POST /v1/rollouts")).isEqualTo(1);
        assertThat(said).last().asString().contains("starts nothing", "althing rollout start digits v2");
    }

    @Test
    void a_file_starts_one_rollout_however_it_is_written_and_a_changed_one_the_next() throws IOException {
        Path file = Files.writeString(dir.resolve("digits.yaml"), ROLLOUT.formatted("v2", "better"));
        look(watch(), 5);
        assertThat(sent("POST /v1/rollouts")).isEqualTo(1);
        String first = id();

        us.answer("GET /v1/rollouts/" + first, 200, "{\"rollout\":{\"id\":\"" + first + "\"}}");
        Files.writeString(file, "# a comment\n" + ROLLOUT.formatted("\"v2\"", "better"));
        PolicyWatch watch = watch();
        look(watch, 5);
        assertThat(sent("POST /v1/rollouts")).isEqualTo(1);
        assertThat(said).last().asString().endsWith("started rollout " + first + " before");

        Files.writeString(file, ROLLOUT.formatted("v3", "better"));
        look(watch, 5);
        assertThat(sent("POST /v1/rollouts")).isEqualTo(2);
        assertThat(id()).isNotEqualTo(first);
    }

    /** The registry has these rollouts, the oldest first, each as {@code ID VERSION}. */
    private void had(List<String> rollouts) {
        ObjectNode all = JsonNodes.object();
        for (String rollout : rollouts) {
            String[] parts = rollout.split(" ", -1);
            us.answer("GET /v1/rollouts/" + parts[0], 200, "{\"rollout\":{\"id\":\"" + parts[0] + "\"}}");
            all.withArray("items").addObject().put("id", parts[0]).put("version", parts[1])
                    .put("requestedAt", "2026-03-01T12:00:0" + rollouts.indexOf(rollout) + "Z");
        }
        us.answer(ROLLOUTS, 200, all.toString());
    }

    /** The file asks for the version, which gets a rollout. */
    private String starts(PolicyWatch watch, String version, List<String> rollouts) throws IOException {
        Files.writeString(dir.resolve("digits.yaml"), ROLLOUT.formatted(version, "better"));
        look(watch, 5);
        assertThat(sent("POST /v1/rollouts")).isEqualTo(rollouts.size() + 1);
        rollouts.add(id() + " " + version);
        had(rollouts);
        return id();
    }

    @Test
    void a_reverted_commit_starts_the_version_of_before_again_and_once() throws IOException {
        PolicyWatch watch = watch();
        var rollouts = new ArrayList<String>();
        String first = starts(watch, "v7", rollouts);
        starts(watch, "v8", rollouts);
        String again = starts(watch, "v7", rollouts);
        assertThat(again).isNotEqualTo(first);

        look(watch(), 5);
        assertThat(said).last().asString().endsWith("started rollout " + again + " before");
        starts(watch, "v8", rollouts);
        assertThat(rollouts).doesNotHaveDuplicates();
    }

    @Test
    void a_comment_does_not_bring_back_a_version_that_others_followed() throws IOException {
        PolicyWatch watch = watch();
        var rollouts = new ArrayList<String>();
        starts(watch, "v7", rollouts);
        starts(watch, "v8", rollouts);
        rollouts.add("THAT v9");
        had(rollouts);
        Files.writeString(dir.resolve("digits.yaml"), "# a comment\n" + ROLLOUT.formatted("v8", "better"));
        look(watch, 5);
        assertThat(sent("POST /v1/rollouts")).isEqualTo(2);
        assertThat(said).last().asString().endsWith("to start another: althing rollout start digits v8");
    }

    @ParameterizedTest
    @CsvSource({"409,rollout-in-flight", "409,open-rollback-vote", "409,frozen", "409,agent-rolled-back",
            "409,on-hold", "409,dependency", "404,not-found"})
    void a_changed_file_whose_rollout_must_wait_starts_it_later_although_the_version_had_one(int status, String rule)
            throws IOException {
        had(List.of("A v7", "B v8"));
        Path file = Files.writeString(dir.resolve("digits.yaml"), ROLLOUT.formatted("v8", "better"));
        PolicyWatch watch = watch();
        look(watch, 5);
        us.answerOnce("POST /v1/rollouts", status, "{\"title\":\"Not now\",\"rule\":\"" + rule + "\"}");
        Files.writeString(file, ROLLOUT.formatted("v7", "v8 is slow"));
        look(watch, 5);
        assertThat(said).last().asString().endsWith("; trying again");
        look(watch, 40);
        assertThat(said).last().asString().contains("started rollout");
        assertThat(sent("POST /v1/rollouts")).isEqualTo(2);
    }

    @Test
    void a_restart_does_not_bring_back_a_version_that_somebody_else_rolled_out() throws IOException {
        us.answer(ROLLOUTS, 200, "{\"items\":[{\"id\":\"THAT\",\"version\":\"v2\"}]}");
        Path file = Files.writeString(dir.resolve("digits.yaml"), ROLLOUT.formatted("v2", "better"));
        PolicyWatch watch = watch();
        look(watch, 5);
        assertThat(sent("POST /v1/rollouts")).isZero();
        assertThat(said).singleElement().asString().contains("starts nothing, since v2 had rollout THAT");
        Files.writeString(file, ROLLOUT.formatted("v2", "the labels were wrong"));
        look(watch, 5);
        assertThat(sent("POST /v1/rollouts")).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"09, v3, v1, 0", "11, v3, v1, 1", "09, v1, v3, 0", "11, v1, v3, 1"})
    void a_restart_does_not_replace_a_version_that_was_registered_after_the_file_s(String hour, String stable,
            String canary, int requests) throws IOException {
        us.answer("GET /v1/models/digits/versions/v2", 200, "{\"createdAt\":\"2026-03-01T" + hour + ":00:00Z\"}")
                .answer("GET /v1/models/digits/versions/v3", 200, "{\"createdAt\":\"2026-03-01T10:00:00Z\"}")
                .answer("GET /v1/models/digits/serving?consistency=linearizable&pageSize=1000", 200, """
                        {"items": [{"region": "us-east", "stable": "%s", "canary": {"version": "%s"}}]}"""
                        .formatted(stable, canary));
        Path file = Files.writeString(dir.resolve("digits.yaml"), ROLLOUT.formatted("v2", "better"));
        PolicyWatch watch = watch();
        look(watch, 5);
        assertThat(sent("POST /v1/rollouts")).isEqualTo(requests);
        Files.writeString(file, ROLLOUT.formatted("v2", "v3 is slow"));
        look(watch, 5);
        assertThat(sent("POST /v1/rollouts")).isEqualTo(requests + 1);
    }

    @Test
    void a_rollout_waits_for_the_one_before_and_a_refusal_for_good_is_said_once() throws IOException {
        us.answer("POST /v1/rollouts", 409, "{\"title\":\"Not now\",\"rule\":\"rollout-in-flight\"}");
        Files.writeString(dir.resolve("digits.yaml"), ROLLOUT.formatted("v2", "better"));
        PolicyWatch watch = watch();
        look(watch, 40);
        assertThat(said).singleElement().asString().contains("rollout-in-flight", "trying again");
        us.answer("POST /v1/rollouts", 409, "{\"title\":\"Not now\",\"rule\":\"already-serving\"}");
        look(watch, 100);
        assertThat(said).hasSize(2);
        assertThat(sent("POST /v1/rollouts")).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 403, 429, 500, 507})
    void what_is_not_the_files_own_fault_is_tried_again_until_it_has_passed(int status) throws IOException {
        us.answer("PUT /v1/policies/global", status, "{\"title\":\"Not now\"}");
        Files.copy(Path.of("../deploy/policies", "global.yaml"), dir.resolve("global.yaml"));
        PolicyWatch watch = watch();
        look(watch, 5);
        assertThat(said).singleElement().asString().endsWith("; trying again");
        us.answer("PUT /v1/policies/global", 200, "{}");
        look(watch, 40);
        assertThat(said).last().asString().contains("proposed");
        assertThat(sent("PUT /v1/policies/global")).isEqualTo(2);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_file_that_cannot_be_read_is_named_once_and_holds_up_no_other() throws IOException {
        Path region = Files.copy(Path.of("../deploy/policies", "eu-west.yaml"), dir.resolve("a.yaml"));
        PolicyWatch watch = watch();
        look(watch, 5);
        Files.delete(region);
        Files.createSymbolicLink(region, Path.of("/proc/self/mem")); // fails for root, too
        Files.copy(Path.of("../deploy/policies", "global.yaml"), dir.resolve("global.yaml"));
        look(watch, 10);
        assertThat(said).filteredOn(line -> line.contains("a.yaml cannot be read")).singleElement().asString()
                .endsWith("; trying again");
        assertThat(sent("PUT /v1/policies/global")).isEqualTo(1);
    }

    @Test
    void a_directory_that_is_gone_is_named_once_and_followed_when_it_is_back() throws IOException {
        Path checkout = Files.createDirectory(dir.resolve("checkout"));
        PolicyWatch watch = watch(checkout);
        look(watch, 2);
        Files.delete(checkout);
        look(watch, 5);
        assertThat(said).singleElement().asString().contains("checkout", "trying again");
        Files.createDirectory(checkout);
        Files.copy(Path.of("../deploy/policies", "global.yaml"), checkout.resolve("global.yaml"));
        look(watch, 5);
        assertThat(sent("PUT /v1/policies/global")).isEqualTo(1);
    }

    @Test
    void regions_files_are_left_to_their_agents_and_faulty_ones_named() throws IOException {
        Files.copy(Path.of("../deploy/policies", "eu-west.yaml"), dir.resolve("eu-west.yaml"));
        Files.writeString(dir.resolve("odd.yaml"), "kind: Odd\n");
        look(watch(), 5);
        assertThat(said).hasSize(2).anySatisfy(line -> assertThat(line).contains("left to the agent of eu-west"))
                .anySatisfy(line -> assertThat(line).contains("odd.yaml:1: kind is Odd: must be RegionPolicy"));
        assertThat(us.asked).isEmpty();
    }

    @Test
    void a_file_that_waited_does_not_bring_back_a_version_that_was_rolled_back_meanwhile() throws Exception {
        PolicyWatch watch = watch();
        starts(watch, "v2", new ArrayList<>());
        String busy = "{\"rule\":\"rollout-in-flight\"}";
        us.answerOnce("POST /v1/rollouts", 409, busy);
        Files.writeString(dir.resolve("digits.yaml"), ROLLOUT.formatted("v2", "everywhere"));
        look(watch, 5);
        us.answer("GET /v1/models/digits/versions/v2", 200, "{\"quarantine\":\"wrong answers\"}");
        look(watch, 70);
        assertThat(sent("POST /v1/rollouts")).isEqualTo(2);
        assertThat(said).last().asString().contains("starts nothing", "wrong answers");

        us.answerOnce("POST /v1/rollouts", 409, busy);
        Files.writeString(dir.resolve("digits.yaml"),
                ROLLOUT.formatted("v2", "a false alarm, despiteQuarantine: true"));
        look(watch, 40);
        assertThat(said).as("a reason given after the rollback counts").last().asString().contains("started rollout");
    }

    @ParameterizedTest
    @CsvSource({"digits,{\"quarantine\":\"wrong answers\"}", "digits,{}", "renamed,{\"quarantine\":\"wrong answers\"}"})
    void a_renamed_file_does_not_bring_back_a_version(String name, String version) throws IOException {
        had(List.of("BYHAND v2"));
        us.answer("GET /v1/models/digits/versions/v2", 200, version);
        Path file = Files.writeString(dir.resolve("digits.yaml"), ROLLOUT.formatted("v2", "better"));
        PolicyWatch watch = watch();
        look(watch, 5);
        Files.delete(file);
        Files.writeString(dir.resolve("other.yml"),
                ROLLOUT.formatted("v2", "better").replace("name: digits", "name: " + name));
        look(watch, 5);
        assertThat(said).last().asString().contains("other.yml: starts nothing");
        assertThat(sent("POST /v1/rollouts")).isZero();
    }

    @Test
    void a_file_that_is_renamed_while_it_waits_starts_its_rollout_later() throws IOException {
        had(List.of("A v7", "B v8"));
        Path file = Files.writeString(dir.resolve("digits.yaml"), ROLLOUT.formatted("v8", "better"));
        PolicyWatch watch = watch();
        look(watch, 5);
        us.answerOnce("POST /v1/rollouts", 409, "{\"rule\":\"rollout-in-flight\"}");
        Files.writeString(file, ROLLOUT.formatted("v7", "v8 is slow"));
        look(watch, 5);
        Files.move(file, dir.resolve("other.yaml"));
        look(watch, 5);
        assertThat(said).last().asString().contains("other.yaml: started rollout");
    }

    @Test
    void a_revert_that_is_faulty_for_a_while_as_it_waits_starts_its_rollout_later() throws IOException {
        had(List.of("A v7", "B v8"));
        Path file = Files.writeString(dir.resolve("digits.yaml"), ROLLOUT.formatted("v8", "better"));
        PolicyWatch watch = watch();
        look(watch, 5);
        us.answerOnce("POST /v1/rollouts", 409, "{\"rule\":\"rollout-in-flight\"}");
        for (String more : List.of("", "typo: 1\n", "")) {
            Files.writeString(file, ROLLOUT.formatted("v7", "v8 is slow") + more);
            look(watch, 5);
        }
        assertThat(said).last().asString().contains("started rollout");
    }

    @Test
    void a_commit_that_is_reverted_after_a_restart_does_not_bring_back_a_quarantined_version() throws IOException {
        us.answer(ROLLOUTS, 200, """
                {"items": [{"id": "BAD", "version": "v2", "reason": "better"}, {"id": "BEST", "version": "v3"}]}""")
                .answer("GET /v1/models/digits/versions/v2", 200, "{\"quarantine\":\"wrong answers\"}");
        Path file = Files.writeString(dir.resolve("digits.yaml"), ROLLOUT.formatted("v3", "mended"));
        PolicyWatch watch = watch();
        look(watch, 5);
        Files.writeString(file, ROLLOUT.formatted("v2", "better"));
        look(watch, 5);
        assertThat(said).last().asString().contains("starts nothing", "wrong answers");
        assertThat(sent("POST /v1/rollouts")).isZero();
    }

    @Test
    void a_checkout_that_arrives_after_the_start_brings_back_no_version() throws IOException {
        had(List.of("BYHAND v2"));
        PolicyWatch watch = watch();
        look(watch, 2);
        Files.writeString(dir.resolve("digits.yaml"), ROLLOUT.formatted("v2", "better"));
        look(watch, 5);
        assertThat(said).singleElement().asString().contains("starts nothing, since v2 had rollout BYHAND");
    }

    @ParameterizedTest
    @CsvSource({"aborted,1", "succeeded-partly,1", "succeeded,2"})
    void a_file_that_waited_for_a_rollout_of_its_version_starts_only_if_that_succeeded(String end, int requests)
            throws IOException {
        String rollouts = "{\"items\":[{\"id\":\"1ST\",\"version\":\"v2\",\"state\":\"%s\"}]}";
        us.answer(ROLLOUTS, 200, rollouts.formatted("running"));
        Path file = Files.writeString(dir.resolve("digits.yaml"), ROLLOUT.formatted("v2", "better"));
        PolicyWatch watch = watch();
        look(watch, 5);
        us.answerOnce("POST /v1/rollouts", 409, "{\"rule\":\"rollout-in-flight\"}");
        Files.writeString(file, ROLLOUT.formatted("v2", "better still"));
        look(watch, 5);
        us.answer(ROLLOUTS, 200, rollouts.formatted(end));
        look(watch, 70);
        assertThat(sent("POST /v1/rollouts")).as(said.toString()).isEqualTo(requests);
    }

    @Test
    void a_file_that_waited_does_not_undo_a_stop_of_its_model_nor_does_a_restart() throws IOException {
        us.answerOnce("POST /v1/rollouts", 409, "{\"rule\":\"rollout-in-flight\"}");
        Path file = Files.writeString(dir.resolve("digits.yaml"), ROLLOUT.formatted("v3", "better"));
        PolicyWatch watch = watch();
        look(watch, 5);
        us.answer("GET /v1/models/digits/serving?consistency=linearizable&pageSize=1000", 200,
                "{\"items\":[{\"region\":\"us-east\",\"index\":7}]}");
        look(watch, 70);
        look(watch(), 5);
        assertThat(sent("POST /v1/rollouts")).isEqualTo(1);
        assertThat(said).last().asString().contains("starts nothing", "no longer served in us-east");

        Files.writeString(file, ROLLOUT.formatted("v3", "the cause is mended"));
        look(watch, 5);
        assertThat(said).last().asString().contains("started rollout");
    }

    @Test
    void of_two_files_that_wait_the_earlier_one_starts_first() throws IOException {
        us.answer("POST /v1/rollouts", 409, "{\"title\":\"Not now\",\"rule\":\"rollout-in-flight\"}");
        PolicyWatch watch = watch();
        Files.writeString(dir.resolve("v9.yaml"), ROLLOUT.formatted("v9", "better"));
        look(watch, 10);
        Files.writeString(dir.resolve("v10.yaml"), ROLLOUT.formatted("v10", "better still"));
        look(watch, 10);
        Files.writeString(dir.resolve("v9.yaml"), "# a comment\n", StandardOpenOption.APPEND);
        look(watch, 15);

        us.answerOnce("POST /v1/rollouts", 201, STARTED);
        look(watch, 30);

        assertThat(said).filteredOn(line -> line.contains("started rollout")).singleElement().asString()
                .contains("v9.yaml");
    }
}
