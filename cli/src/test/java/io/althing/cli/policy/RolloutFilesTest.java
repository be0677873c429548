package io.althing.cli.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.cli.Cli;
import io.althing.cli.FakeRegion;
import io.althing.client.ApiClient;
import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files of the kind Rollout as people write, rename and send them. */
class RolloutFilesTest {
    private static final String ID = "01JAAAAAAAAAAAAAAAAAAAAAAA";
    private static final String ROLLOUTS = "GET /v1/rollouts?consistency=linearizable&model=digits";
    private static final String FOLDED = ">\n    trained on\n    more data\n";
    private static final String PLAIN = "trained on more data\n";

    @TempDir
    Path dir = Path.of("");
    @AutoClose
    private final FakeRegion us;
    private final Endpoints endpoints;
    private final StringWriter told = new StringWriter();

    RolloutFilesTest() throws IOException {
        us = new FakeRegion("us-east").answer("POST /v1/rollouts", 201, "{\"id\":\"" + ID + "\"}").answer(ROLLOUTS,
                200, "{\"items\":[]}").answer("GET /v1/regions", 200, "{\"items\":[{\"region\":\"us-east\"}]}");
        endpoints = FakeRegion.endpoints(us);
    }

    private Path write(String name, String version, String reason) throws IOException {
        return Files.writeString(dir.resolve(name + ".yaml"), """
                apiVersion: althing.io/v1
                kind: Rollout
                metadata: {name: %s}
                spec:
                  model: digits
                  version: %s
                  reason: %s""".formatted(name, version, reason));
    }

    private PolicyWatch watch() {
        ApiClient client = ApiClient.of(endpoints, Optional.of("secret"));
        return new PolicyWatch(dir, () -> client, InstantSource.system(), told::append);
    }

    private static void settle(PolicyWatch watch) {
        for (int i = 0; i < 8; i++) {
            watch.look();
        }
    }

    private int start(String... more) throws IOException {
        Path target = dir.resolve("endpoints.json");
        endpoints.write(target);
        var args = new ArrayList<>(List.of("rollout", "start", "--target", target.toString(), "--token", "secret"));
        args.addAll(List.of(more));
        String[] all = args.toArray(String[]::new);
        return Cli.run(told, all);
    }

    private List<JsonNode> requests() throws IOException {
        var requests = new ArrayList<JsonNode>();
        for (FakeRegion.Asked asked : us.asked) {
            if (asked.line().equals("POST /v1/rollouts")) {
                requests.add(JsonNodes.mapper().readTree(asked.body()));
            }
        }
        return requests;
    }

    /** The registry has the rollout that was requested last. */
    private void recorded() throws IOException {
        ObjectNode rollout = (ObjectNode) requests().getLast();
        String id = rollout.path("rollout").asText();
        rollout.put("id", id);
        us.answer(ROLLOUTS, 200, "{\"items\":[" + rollout + "]}").answer("GET /v1/rollouts/" + id, 200,
                "{\"rollout\":" + rollout + "}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{\"quarantine\":\"wrong answers\"}"})
    void a_reason_that_is_broken_into_other_lines_does_not_bring_back_a_version(String version) throws IOException {
        PolicyWatch watch = watch();
        Path file = write("digits", "v2", PLAIN);
        settle(watch);
        recorded();
        us.answer("GET /v1/models/digits/versions/v2", 200, version);

        write("digits", "v2", FOLDED);
        settle(watch);
        start("-f", file.toString());

        assertThat(requests()).hasSize(1);
        assertThat(told.toString()).contains("starts nothing", "has started its rollout before");
    }

    @Test
    void a_used_reason_in_other_lines_overrules_no_quarantine() throws IOException {
        start("digits", "v2", "--reason", PLAIN.strip());
        us.answer(ROLLOUTS, 200, "{\"items\":[" + requests().getLast() + "]}")
                .answer("GET /v1/models/digits/versions/v2", 200, "{\"quarantine\":\"wrong answers\"}");

        assertThat(start("-f", write("digits", "v2", FOLDED).toString())).isEqualTo(ExitCode.REFUSED);
        assertThat(requests()).hasSize(1);
    }

    @Test
    void a_file_that_is_renamed_together_with_its_metadata_starts_nothing() throws IOException {
        PolicyWatch watch = watch();
        Path file = write("digits", "v2", PLAIN);
        settle(watch);
        recorded();

        Files.delete(file);
        write("2026-digits", "v2", PLAIN);
        settle(watch);

        assertThat(requests()).hasSize(1);
        assertThat(told.toString()).contains("2026-digits.yaml: starts nothing");
    }

    /** The file of the release before is kept under another name. */
    private void release(String version) throws IOException {
        Files.move(dir.resolve("current.yaml"), dir.resolve("previous.yaml"), StandardCopyOption.REPLACE_EXISTING);
        write("current", version, PLAIN);
    }

    private List<String> versions() throws IOException {
        return requests().stream().map(request -> request.path("version").asText()).toList();
    }

    @Test
    void a_file_that_is_renamed_onto_another_starts_nothing() throws IOException {
        write("previous", "v2", PLAIN);
        write("current", "v3", PLAIN);
        us.answer(ROLLOUTS, 200,
                """
                        {"items": [{"id": "B", "version": "v3", "state": "succeeded"}, {"id": "A", "version": "v2", "state": "succeeded"}]}""");
        PolicyWatch watch = watch();
        settle(watch);

        release("v4");
        settle(watch);
        assertThat(versions()).containsExactly("v4");

        write("current", "v2", PLAIN);
        settle(watch);
        assertThat(versions()).containsExactly("v4", "v2");
    }

    /** Lets the watch do what the files say; the registry has every rollout that it starts. */
    private void commit(PolicyWatch watch, ArrayNode newestFirst) throws IOException {
        int before = requests().size();
        settle(watch);
        requests().stream().skip(before).map(ObjectNode.class::cast)
                .forEach(rollout -> newestFirst.insert(0, rollout.put("id", rollout.path("rollout").asText())));
        us.answer(ROLLOUTS, 200, "{\"items\":" + newestFirst + "}");
        newestFirst.forEach(rollout -> us.answer("GET /v1/rollouts/" + rollout.path("id").asText(), 200,
                "{\"rollout\":" + rollout + "}"));
    }

    @Test
    void a_reverted_release_does_not_start_the_version_of_the_file_that_comes_back() throws IOException {
        ArrayNode rollouts = JsonNodes.mapper().createArrayNode();
        write("current", "v2", PLAIN);
        PolicyWatch watch = watch();
        commit(watch, rollouts);
        for (String version : List.of("v3", "v4")) {
            release(version);
            commit(watch, rollouts);
        }

        Files.move(dir.resolve("previous.yaml"), dir.resolve("current.yaml"), StandardCopyOption.REPLACE_EXISTING);
        Files.writeString(dir.resolve("previous.yaml"),
                Files.readString(dir.resolve("current.yaml")).replace("v3", "v2"));
        settle(watch);

        assertThat(versions()).containsExactly("v2", "v3", "v4");
        assertThat(told.toString()).contains("althing rollout start digits v3");
    }

    @Test
    void a_file_of_which_there_is_an_older_copy_can_be_reverted() throws IOException {
        ArrayNode rollouts = JsonNodes.mapper().createArrayNode();
        write("digits", "v2", PLAIN);
        PolicyWatch watch = watch();
        commit(watch, rollouts);
        Path file = write("digits", "v3", PLAIN);
        commit(watch, rollouts);
        Files.copy(file, dir.resolve("copy.yaml"));
        settle(watch);

        write("digits", "v2", PLAIN);
        settle(watch);

        assertThat(versions()).containsExactly("v2", "v3", "v2");
    }

    @Test
    void a_revert_that_was_replaced_while_it_waited_does_not_start_by_a_later_copy() throws IOException {
        ArrayNode rollouts = JsonNodes.mapper().createArrayNode();
        PolicyWatch watch = watch();
        for (String version : List.of("v2", "v3")) {
            write("digits", version, PLAIN);
            commit(watch, rollouts);
        }
        us.answer("POST /v1/rollouts", 409, "{\"rule\":\"rollout-in-flight\"}");
        String reverted = Files.readString(write("digits", "v2", PLAIN));
        settle(watch);
        us.answer("POST /v1/rollouts", 201, "{\"id\":\"" + ID + "\"}");
        write("digits", "v4", PLAIN);
        commit(watch, rollouts);

        Files.writeString(dir.resolve("old.yaml"), reverted);
        settle(watch);

        assertThat(versions()).endsWith("v4");
    }

    @Test
    void a_file_that_is_renamed_while_it_waits_keeps_its_place() throws IOException {
        us.answer("POST /v1/rollouts", 409, "{\"rule\":\"rollout-in-flight\"}");
        write("current", "v3", PLAIN);
        PolicyWatch watch = watch();
        settle(watch);

        us.answer("POST /v1/rollouts", 201, "{\"id\":\"" + ID + "\"}");
        release("v4");
        settle(watch);

        assertThat(versions()).containsExactly("v3", "v3", "v4");
    }

    @ParameterizedTest
    @CsvSource({"us-east, 1", "eu-west, 2"})
    void a_file_that_is_sent_under_another_name_starts_a_rollout_only_for_other_regions(String had, int rollouts)
            throws IOException {
        start("-f", write("digits", "v2", PLAIN).toString());
        ObjectNode rollout = (ObjectNode) requests().getLast();
        rollout.put("requestedAt", "2027-01-04T10:00:00Z").putArray("scope").add(had);
        us.answer(ROLLOUTS, 200, "{\"items\":[" + rollout + "]}");

        start("-f", write("2026-digits", "v2", PLAIN).toString());

        assertThat(requests()).hasSize(rollouts);
    }

    @Test
    void files_that_came_together_start_by_name_although_the_last_line_of_the_first_has_no_end() throws IOException {
        write("digits-v2", "v2", PLAIN.strip());
        write("digits-v3", "v3", PLAIN);

        settle(watch());

        assertThat(requests()).extracting(request -> request.path("version").asText()).containsExactly("v2", "v3");
    }

    @Test
    void a_file_that_never_comes_to_rest_holds_up_no_other() throws IOException {
        PolicyWatch watch = watch();
        write("digits", "v2", PLAIN);

        for (int i = 0; i < 3; i++) {
            Files.writeString(dir.resolve("busy.yaml"), "# " + i);
            watch.look();
        }

        assertThat(requests()).hasSize(1);
    }

    @Test
    void a_start_whose_token_ends_while_it_watches_does_not_say_that_the_rollout_failed() throws IOException {
        us.answer("GET /v1/rollouts/" + ID, 401, "{\"title\":\"Bad token\"}");

        assertThat(start("digits", "v2", "--watch")).isEqualTo(ExitCode.OUTCOME_UNKNOWN);
        assertThat(told.toString()).contains("althing rollout watch " + ID, "Bad token");
    }

    @ParameterizedTest
    @CsvSource({"503, ''", "409, rollout-in-flight", "409, too-many-rollouts"})
    void a_newer_file_does_not_overtake_when_the_wait_ends_between_two_tries(int status, String rule)
            throws IOException {
        write("a", "v2", PLAIN);
        write("b", "v3", PLAIN);
        us.answerOnce("POST /v1/rollouts", status, "{\"rule\":\"" + rule + "\"}");
        PolicyWatch watch = watch();
        for (int i = 0; i < 40; i++) {
            watch.look();
        }
        assertThat(told.toString()).containsSubsequence("b.yaml: waits for", "a.yaml: started", "b.yaml: started");
    }

    @Test
    void a_file_whose_version_is_not_ready_holds_up_no_other() throws IOException {
        write("a", "v2", PLAIN);
        write("b", "v3", PLAIN);
        us.answerOnce("POST /v1/rollouts", 409, "{\"rule\":\"not-ready\"}");
        settle(watch());
        assertThat(told.toString()).contains("b.yaml: started").doesNotContain("a.yaml: started");
    }

    /** The model's one rollout; ap-south monitors once it does. */
    private void exists(String state, String usEast) {
        String rollout = """
                {"id": "%s", "version": "v2", "reason": "%s", "scope": ["us-east"], "state": "%s"}"""
                .formatted(ID, PLAIN.strip(), state);
        us.answer(ROLLOUTS, 200, "{\"items\": [" + rollout + "]}").answer("GET /v1/rollouts/" + ID, 200,
                "{\"rollout\": " + rollout + ", \"parts\": [{\"phase\": \"monitoring\"}, {\"phase\": \"" + usEast
                        + "\"}]}");
    }

    @ParameterizedTest
    @CsvSource({"rolled-back, starts nothing", "promoted, started rollout"})
    void a_file_that_waited_starts_nothing_if_one_region_rolled_back_while_the_others_monitor(String usEast,
            String said) throws IOException {
        write("other", "v2", PLAIN);
        exists("running", "canary");
        PolicyWatch watch = watch();
        settle(watch);
        us.answerOnce("POST /v1/rollouts", 409, "{\"rule\":\"rollout-in-flight\"}");
        write("wider", "v2", "everywhere\n");
        settle(watch);

        exists("monitoring", usEast);
        for (int i = 0; i < 30; i++) {
            watch.look();
        }

        assertThat(told.toString()).contains("wider.yaml: " + said);
    }

    @ParameterizedTest
    @CsvSource({"rolled-back, 1", "promoted, 0"})
    void a_file_s_rollout_has_failed_if_one_region_rolled_back_while_the_others_monitor(String usEast, int exit)
            throws IOException {
        exists("monitoring", usEast);

        assertThat(start("-f", write("digits", "v2", PLAIN).toString())).isEqualTo(exit);
        assertThat(told.toString().contains("has failed in some regions")).isEqualTo(exit == 1);
    }

    @Test
    void a_file_that_is_sent_after_the_model_was_stopped_starts_nothing() throws IOException {
        us.answer("GET /v1/models/digits/serving?consistency=linearizable&pageSize=1000", 200,
                "{\"items\":[{\"region\":\"us-east\",\"index\":14}]}");

        assertThat(start("-f", write("digits", "v2", PLAIN).toString())).isEqualTo(ExitCode.REFUSED);
        assertThat(told.toString()).contains("no longer served in us-east", "althing rollout start digits v2");
        assertThat(requests()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2026-03-01T09:00:00Z, 1", "2026-03-01T11:00:00Z, 0"})
    void only_a_version_that_is_newer_than_the_stop_is_started_by_its_file(String registered, int exit)
            throws IOException {
        us.answer("GET /v1/models/digits/serving?consistency=linearizable&pageSize=1000", 200,
                """
                        {"items": [{"region": "us-east", "index": 14, "actual": {"index": 14, "at": "2026-03-01T10:00:00Z"}}]}""");
        us.answer("GET /v1/models/digits/versions/v2", 200, "{\"createdAt\": \"" + registered + "\"}");

        assertThat(start("-f", write("digits", "v2", PLAIN).toString())).isEqualTo(exit);
    }
}
