package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.cli.options.FollowedEndpoints;
import io.althing.cli.rollout.ExitCodesTest;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ArtifactFile;
import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import io.althing.local.Await;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands that read while regions are cut off or out of reach. */
class ReadsInTroubleTest {
    private static final String REGIONS = "GET /v1/regions?consistency=local";
    private static final String SERVES = """
            {"items": [{"region": "ap-south", "serving": [{"model": "digits", "stable": "%s"}]}]}""";

    private final Path dir;
    private final StringWriter said = new StringWriter();
    @AutoClose
    private final FakeRegion us = new FakeRegion("us-east").answer(REGIONS, 200, SERVES.formatted("bad"));
    @AutoClose
    private final FakeRegion eu = new FakeRegion("eu-west").answer(REGIONS, 200, SERVES.formatted("good"));

    ReadsInTroubleTest(@TempDir Path dir) throws IOException {
        this.dir = dir;
        FakeRegion.endpoints(us, eu).write(dir.resolve("endpoints.json"));
    }

    private int run(String... words) {
        said.getBuffer().setLength(0);
        return Cli.ask(dir.resolve("endpoints.json"), said, words);
    }

    @Test
    void what_regions_serve_is_not_taken_from_a_region_that_is_cut_off() {
        us.stalenessMillis = 60_000;

        assertThat(run("region", "list")).isZero();
        assertThat(said.toString()).contains("good").doesNotContain("bad", "out of date");
        run("status");
        assertThat(said.toString()).contains("good").doesNotContain("bad", "out of date");
    }

    @Test
    void status_says_why_a_region_cannot_be_reached() {
        us.answer("GET /v1/cluster?consistency=local", 200, "{\"leader\": \"us-1\"}");
        eu.answer("GET /v1/cluster?consistency=local", 200, "<html>");

        assertThat(run("status")).isEqualTo(ExitCode.REFUSED);
        assertThat(said.toString()).contains("eu-west: the answer is a web page").doesNotContain("no region can");
        assertThat(run("status", "-o", "json")).isEqualTo(ExitCode.REFUSED);
        assertThat(said.toString()).contains("the answer is a web page").doesNotContain("no region can");
    }

    @Test
    void status_does_not_wait_a_second_time_for_a_region_that_gave_no_answer() {
        us.answer("GET /v1/cluster?consistency=local", FakeRegion.NO_ANSWER, "");
        eu.answer("GET /v1/cluster?consistency=local", 200, "{\"leader\": \"eu-1\"}");

        assertThat(run("status")).isEqualTo(ExitCode.REFUSED);
        assertThat(us.asked).extracting(FakeRegion.Asked::line).doesNotContain(REGIONS);
        assertThat(said.toString()).contains("good");
    }

    @Test
    void status_does_not_ask_a_silent_region_for_a_newer_answer_than_that_of_one_without_a_leader() {
        us.answer("GET /v1/cluster?consistency=local", 200, "{}").stalenessMillis = 60_000;
        eu.answer("GET /v1/cluster?consistency=local", FakeRegion.NO_ANSWER, "");

        assertThat(run("status")).isEqualTo(ExitCode.REFUSED);
        assertThat(eu.asked).extracting(FakeRegion.Asked::line).doesNotContain(REGIONS);
        assertThat(said.toString()).contains("bad", "out of date");
    }

    @Test
    void status_does_not_go_round_again_if_all_regions_were_silent() {
        List.of(us, eu).forEach(region -> region.answer("GET /v1/cluster?consistency=local", FakeRegion.NO_ANSWER, ""));

        assertThat(run("status")).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(us.asked).extracting(FakeRegion.Asked::line).doesNotContain(REGIONS);
        assertThat(said.toString()).contains("is the cluster running?");
    }

    @Test
    void status_asks_the_next_region_while_it_waits_for_one_and_names_that_one() {
        us.answer("GET /v1/cluster?consistency=local", 200, "{\"leader\": \"eu-1\"}");
        us.beforeAnswer = () -> Await.fixed().until("the next region's turn", Duration.ofMinutes(1),
                () -> !eu.asked.isEmpty() && said.toString().contains("waiting for us-east"));
        eu.answer("GET /v1/cluster?consistency=local", 200, "{\"leader\": \"eu-1\"}");

        assertThat(run("status")).as(said.toString()).isZero();
        assertThat(said.toString()).containsSubsequence("REGION", "us-east", "eu-west");
    }

    @Test
    void an_old_answer_is_shown_with_its_age_if_no_region_knows_better() {
        us.stalenessMillis = 60_000;
        eu.close();

        assertThat(run("region", "list")).isZero();
        assertThat(said.toString()).contains("bad", "us-east answers, and has not heard from a leader for 60 s");
    }

    @Test
    void a_region_that_hears_its_leader_is_the_only_one_asked() {
        assertThat(run("region", "list")).isZero();
        assertThat(eu.asked).isEmpty();
    }

    @Test
    void files_are_not_left_in_a_region_that_is_cut_off() throws IOException {
        Path model = Files.writeString(dir.resolve("model.bin"), "weights");
        Path schema = Files.writeString(dir.resolve("io.json"), "{\"inputs\": [], \"outputs\": []}");
        String upload = "PUT /v1/artifacts/" + ArtifactFile.of(model).digest();
        String read = "GET /v1/models?consistency=linearizable&pageSize=1";
        String register = "POST /v1/models/digits/versions";
        us.answer(upload, 201, "{}").answer(read, 503, "{}").answer(register, 503, "{}");
        eu.answer(upload, 201, "{}").answer(read, 200, "{}").answer(register, 201, "{}");

        assertThat(run("version", "register", "--no-wait", "digits", "v2", model.toString(), "--untried",
                "--io-schema=" + schema))
                .isZero();
        assertThat(run("artifact", "put", model.toString())).isZero();
        assertThat(eu.asked).filteredOn(asked -> asked.line().equals(upload)).hasSize(2);

        eu.close();
        assertThat(run("artifact", "put", model.toString())).as("without a quorum anywhere").isZero();
    }

    @ParameterizedTest
    @CsvSource({"201, false", "507, true"})
    void files_follow_a_registration_to_the_next_region_if_the_first_is_lost_after_the_upload(int taken,
            boolean warned) throws IOException {
        Path model = Files.writeString(dir.resolve("model.bin"), "weights");
        Path schema = Files.writeString(dir.resolve("io.json"), "{\"inputs\": [], \"outputs\": []}");
        String upload = "PUT /v1/artifacts/" + ArtifactFile.of(model).digest();
        String register = "POST /v1/models/digits/versions";
        eu.answer("GET /v1/models?consistency=linearizable&pageSize=1", 503, "{}");
        us.answer(upload, 201, "{}").answer(register, 503, "{}");
        eu.answer(upload, taken, "{}").answer(register, 201, "{}");

        assertThat(run("version", "register", "--no-wait", "digits", "v2", model.toString(), "--untried",
                "--io-schema=" + schema))
                .isZero();
        assertThat(eu.asked).filteredOn(asked -> asked.line().equals(upload)).extracting(FakeRegion.Asked::body)
                .containsExactly("weights");
        assertThat(said.toString().contains("althing artifact put")).as(said.toString()).isEqualTo(warned);
    }

    @ParameterizedTest
    @CsvSource({"rollback digits v2, /v1/models/digits/rollback", "model stop digits, /v1/models/digits/stop",
            "rollout pause 01JAAAAAAAAAAAAAAAAAAAA001, /v1/rollouts/01JAAAAAAAAAAAAAAAAAAAA001/pause"})
    void what_stops_a_version_does_not_wait_for_a_region_that_says_nothing(String command, String path) {
        String read = "GET /v1/models?consistency=linearizable&pageSize=1";
        us.answer(read, FakeRegion.SILENT_STREAM, "");
        eu.answer(read, 200, "{}").answer("POST " + path, 200, "{}");

        run((command + " --reason harm").split(" "));

        assertThat(eu.asked).extracting(FakeRegion.Asked::line).contains("POST " + path);
        assertThat(us.asked).isEmpty();
    }

    @Test
    void a_watch_does_not_listen_at_a_first_region_that_is_cut_off() {
        String id = "01JAAAAAAAAAAAAAAAAAAAA001";
        String quorum = "GET /v1/models?consistency=linearizable&pageSize=1";
        String events = "GET /v1/events?tags=false";
        String read = "GET /v1/rollouts/" + id;
        us.answer(quorum, 503, "{}").answer(read, 503, "{}").answer(events, 200, "");
        eu.answer(quorum, 200, "{}").answerOnce(read, 200, "{\"rollout\": {\"state\": \"running\"}}")
                .answer(read, 200, "{\"rollout\": {\"state\": \"aborted\"}}").answer(events, 200, """
                        data: {"id": "7.0", "type": "rollout-moved", "data": {"rollout": "%s", "state": "aborted"}}

                        """.formatted(id));

        assertThat(run("rollout", "watch", id, "-o", "json")).isEqualTo(ExitCode.REFUSED);
        assertThat(said.toString()).contains("rollout-moved");
        assertThat(us.asked).extracting(FakeRegion.Asked::line).doesNotContain(events, read);
    }

    @Test
    void a_command_that_stays_does_not_wait_for_a_cut_off_region_at_each_look() {
        Path file = dir.resolve("endpoints.json");
        var followed = new FollowedEndpoints(file, Optional.empty(),
                ApiClient.of(Endpoints.read(file), Optional.empty()));
        us.answer("GET /v1/models", 503, "{}");
        eu.answer("GET /v1/models", 200, "{}");

        followed.get().need(ApiRequest.get("/v1/models"));
        followed.get().need(ApiRequest.get("/v1/models"));

        assertThat(us.asked).hasSize(1);
    }

    @Test
    void a_change_of_members_waits_for_a_cut_off_region_once() throws IOException {
        Files.createDirectory(dir.resolve("machines"));
        us.answer("GET /v1/regions", 503, "{}").answer("DELETE /v1/cluster/members/us-1", 503, "{}");
        eu.answer("GET /v1/regions", 200, "{\"items\": []}").answer("DELETE /v1/cluster/members/us-1", 200, "{}");

        assertThat(run("cluster", "remove", "us-1")).as(said.toString()).isZero();
        assertThat(us.asked).extracting(FakeRegion.Asked::line).containsExactly("GET /v1/regions");
    }

    @Test
    void a_proxy_without_its_node_has_changed_nothing_by_a_read() {
        us.answer("GET /v1/models/digits/aliases/best", 502, "<html>Bad Gateway</html>")
                .answer("GET /v1/models/digits/versions/v1", 200, "{\"artifacts\":[{\"name\":\"m\",\"digest\":\"d\"}]}")
                .answer("GET /v1/artifacts/d", 502, "<html>Bad Gateway</html>");
        eu.close();

        assertThat(run("alias", "set", "digits", "best", "v1")).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(run("alias", "delete", "digits", "best")).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(run("artifact", "get", "digits", "v1", dir.toString())).isEqualTo(ExitCode.UNREACHABLE);
    }

    @Test
    void a_first_region_whose_disk_is_full_holds_up_no_change() {
        us.answer("POST /v1/models", 507, "{\"title\": \"Disk full\"}");
        eu.answer("POST /v1/models", 201, "{}");
        assertThat(run("model", "create", "digits")).isZero();

        eu.close();
        assertThat(run("model", "create", "digits")).isEqualTo(ExitCode.REFUSED);
        assertThat(said.toString()).contains("Disk full");
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 1"})
    void a_monitored_rollout_is_watched_until_a_region_that_does_not_monitor_confirms_or_is_absent(boolean absent,
            int exit) {
        String id = "01JAAAAAAAAAAAAAAAAAAAA001";
        String whole = """
                {"rollout": {"model": "m", "state": "monitoring"}, "waits": {"ap-south": {"rule": "%s"}}}""";
        us.answerOnce("GET /v1/rollouts/" + id, 200, whole.formatted("unconfirmed"))
                .answer("GET /v1/rollouts/" + id, 200, whole.formatted("finished-here"))
                .answer("GET /v1/regions/ap-south", 200, "{\"absent\": " + absent + "}")
                .answer("GET /v1/models/m/serving", 200, "{\"items\": []}")
                .answer("GET /v1/events?tags=false", 200, """
                        data: {"id": "7.0", "type": "actual-reported", "data": {"region": "ap-south"}}

                        """);

        assertThat(run("rollout", "watch", id)).isEqualTo(exit);
        assertThat(us.asked).filteredOn(asked -> asked.line().endsWith(id)).hasSize(absent ? 1 : 2);
    }

    @ParameterizedTest
    @CsvSource({"succeeded, 0", "aborted, 1"})
    void whoever_must_wait_for_the_end_of_a_monitoring_is_told_how_and_learns_its_result(String end, int exit) {
        String id = "01JAAAAAAAAAAAAAAAAAAAA001";
        String read = "GET /v1/rollouts/" + id;
        String whole = "{\"rollout\": {\"model\": \"m\", \"state\": \"%s\"}}";
        us.answer(read, 200, whole.formatted(end)).answer("GET /v1/models/m/serving", 200, "{\"items\": []}")
                .answer("GET /v1/events?tags=false", 200, "");

        us.answerOnce(read, 200, whole.formatted("monitoring"));
        assertThat(run("rollout", "watch", id)).isZero();
        assertThat(said.toString()).contains("althing rollout watch " + id + " --until-monitored");

        us.answerOnce(read, 200, whole.formatted("monitoring"));
        assertThat(run("rollout", "watch", id, "--until-monitored")).isEqualTo(exit);
        assertThat(said.toString()).contains(end).doesNotContain("--until-monitored");
    }

    @Test
    void a_region_that_has_left_and_is_absent_does_not_end_the_wait_for_the_others() {
        String read = "GET /v1/rollouts/" + ExitCodesTest.ID;
        String whole = """
                {"rollout": {"model": "m", "state": "%s"}, "parts": [{"region": "eu-west", "phase": "rolled-back"}],
                 "waits": {"eu-west": {"rule": "unconfirmed"}}}""";
        us.answerOnce(read, 200, whole.formatted("monitoring")).answer(read, 200, whole.formatted("succeeded-partly"))
                .answer("GET /v1/regions/eu-west", 200, "{\"absent\": true}")
                .answer("GET /v1/events?tags=false", 200, "");

        assertThat(run("rollout", "watch", ExitCodesTest.ID, "--until-monitored")).isEqualTo(ExitCode.REFUSED);
        assertThat(said.toString()).contains("succeeded in part").doesNotContain("is absent");
    }

    @ParameterizedTest
    @CsvSource({"v2, 0", "v1, 1"})
    void a_watch_that_hears_late_of_the_success_fails_if_the_version_was_rolled_back_meanwhile(String served,
            int exit) {
        String id = "01JAAAAAAAAAAAAAAAAAAAA001";
        String whole = """
                {"rollout": {"model": "m", "version": "v2", "state": "%s"}, "parts": [{"region": "us-east"}]}""";
        us.answerOnce("GET /v1/rollouts/" + id, 200, whole.formatted("running"))
                .answer("GET /v1/rollouts/" + id, 200, whole.formatted("succeeded"))
                .answer("GET /v1/models/m/serving", 200, """
                        {"items": [{"region": "us-east", "stable": "%s", "confirmed": true}]}""".formatted(served))
                .answer("GET /v1/events?tags=false", 200, """
                        data: {"id": "7.0", "type": "rollout-moved", "data": {"rollout": "%s", "state": "succeeded"}}

                        """.formatted(id));

        assertThat(run("rollout", "watch", id)).as(said.toString()).isEqualTo(exit);
    }

    @Test
    void a_vote_names_the_region_that_was_silent() {
        String id = "01JAAAAAAAAAAAAAAAAAAAA001";
        us.answer("GET /v1/rollback-votes/" + id, 200, """
                {"rollbackVote": {"voters": ["eu-west", "us-east"]}, "votes": [{"region": "us-east"}]}""");

        assertThat(run("vote", "show", id)).isZero();
        assertThat(said.toString().lines()).contains("no vote from eu-west");
    }

    @ParameterizedTest
    @CsvSource({"404", "521", "530"})
    void a_rollback_passes_over_a_proxy_whose_node_is_down(int status) {
        String read = "GET /v1/models?consistency=linearizable&pageSize=1";
        String rollback = "POST /v1/models/digits/rollback";
        us.answer(read, status, "<html>").answer(rollback, status, "<html>").answer(REGIONS, status, "<html>");
        eu.answer(read, 200, "{}").answer(rollback, 200, "{}");

        assertThat(run("rollback", "digits", "--reason=wrong answers")).isEqualTo(ExitCode.UNCONFIRMED);
        assertThat(us.asked).noneMatch(asked -> asked.line().equals(rollback));
        assertThat(run("region", "list")).isZero();
    }

    @Test
    void a_change_that_a_proxy_gave_up_on_is_repeated_under_its_key() {
        us.answer("POST /v1/models", 524, "<html>");
        eu.answer("POST /v1/models", 201, "{}");

        assertThat(run("model", "create", "digits")).isZero();
        assertThat(eu.asked.remove().key()).isEqualTo(us.asked.remove().key());
    }

    @Test
    void a_file_that_is_damaged_in_one_region_is_fetched_from_the_next() throws IOException {
        String digest = ArtifactFile.of(Files.writeString(dir.resolve("original"), "weights")).digest();
        us.answer("GET /v1/models/digits/versions/v1", 200,
                "{\"artifacts\": [{\"name\": \"model.onnx\", \"digest\": \"" + digest + "\"}]}")
                .answer("GET /v1/artifacts/" + digest, 200, "weighty");
        eu.answer("GET /v1/artifacts/" + digest, 200, "weights");

        assertThat(run("artifact", "get", "digits", "v1", dir.toString())).isZero();
        assertThat(dir.resolve("model.onnx")).hasContent("weights");
    }

    @Test
    void a_region_that_is_lost_during_a_fetch_is_not_waited_for_at_each_file() throws IOException {
        String digest = ArtifactFile.of(Files.writeString(dir.resolve("original"), "weights")).digest();
        String file = "GET /v1/artifacts/" + digest;
        us.answer("GET /v1/models/digits/versions/v1", 200, """
                {"artifacts": [{"name": "a", "digest": "%s"}, {"name": "b", "digest": "%s"}]}"""
                .formatted(digest, digest)).answer(file, 504, "<html>");
        eu.answer(file, 200, "weights");

        assertThat(run("artifact", "get", "digits", "v1", dir.toString())).isZero();
        assertThat(us.asked).filteredOn(asked -> asked.line().equals(file)).hasSize(1);
    }

    @Test
    void a_fetch_that_fails_leaves_the_files_of_the_version_before_together() throws IOException {
        String digest = ArtifactFile.of(Files.writeString(dir.resolve("original"), "new graph")).digest();
        Path files = Files.createDirectory(dir.resolve("files"));
        Files.writeString(files.resolve("model.onnx"), "old graph");
        Files.writeString(files.resolve("model.onnx.data"), "old weights");
        us.answer("GET /v1/models/digits/versions/v2", 200, """
                {"artifacts": [{"name": "model.onnx", "digest": "%s"}, {"name": "model.onnx.data", "digest": "d"}]}"""
                .formatted(digest)).answer("GET /v1/artifacts/" + digest, 200, "new graph")
                .answer("GET /v1/artifacts/d", 503, "{}");
        eu.close();

        assertThat(run("artifact", "get", "digits", "v2", files.toString())).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(files.resolve("model.onnx")).hasContent("old graph");
        assertThat(files.toFile().list()).containsExactlyInAnyOrder("model.onnx", "model.onnx.data");
    }

    @ParameterizedTest
    @CsvSource({"401, <html>Sign in</html>", "403, <html>Sign in</html>", "404, {\"message\": \"no Route matched\"}"})
    void a_region_whose_proxy_refuses_by_itself_is_passed_over(int status, String body) {
        us.answer("POST /v1/models", status, body);
        eu.answer("POST /v1/models", 201, "{}");

        assertThat(run("model", "create", "digits")).as(said.toString()).isZero();
        assertThat(run("model", "create", "digits", "--via", "us-east")).isEqualTo(ExitCode.UNREACHABLE);
    }
}
