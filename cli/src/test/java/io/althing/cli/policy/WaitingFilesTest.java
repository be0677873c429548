package io.althing.cli.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.cli.FakeRegion;
import io.althing.cli.WholeAnswers;
import io.althing.client.ApiClient;
import io.althing.client.JsonNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A file for v2 is added to a watched directory, and cannot start at once. */
class WaitingFilesTest {
    private static final String ROLLOUTS = "GET /v1/rollouts?consistency=linearizable&model=digits";
    private static final String SERVING = "GET /v1/models/digits/serving?consistency=linearizable&pageSize=1000";
    private static final String ROLLBACKS = "GET /v1/audit/entries?consistency=linearizable&event=model-rolled-back"
            + "&model=digits&since=2026-03-01T12:00:00Z";
    private static final String START = "POST /v1/rollouts";

    @AutoClose
    private final FakeRegion us = new FakeRegion("us-east").answer(START, 409, "{\"rule\":\"rollout-in-flight\"}");
    private final List<String> said = new ArrayList<>();
    private final PolicyWatch watch;
    private final Path file;

    WaitingFilesTest(@TempDir Path dir) throws IOException {
        ApiClient client = ApiClient.of(
                FakeRegion.endpoints(us),
                Optional.of("secret"));
        watch = new PolicyWatch(dir, () -> client, InstantSource.fixed(Instant.parse("2026-03-01T12:00:00Z")),
                line -> said.add(WholeAnswers.shortIds(line)));
        Files.copy(Path.of("../deploy/policies", "eu-west.yaml"), dir.resolve("eu-west.yaml"));
        look();
        file = Files.writeString(dir.resolve("v2.yaml"), """
                apiVersion: althing.io/v1
                kind: Rollout
                metadata: {name: digits}
                spec: {model: digits, version: v2, regions: [eu-west], reason: better}
                """);
    }

    /** Long enough for a try. */
    private void look() {
        for (int i = 0; i < 35; i++) {
            watch.look();
        }
    }

    private void rolloutsOfV2Are(String states) {
        ObjectNode all = JsonNodes.object();
        for (String state : states.split(" ", -1)) {
            int number = all.path("items").size() + 1;
            all.withArray("items").addObject().put("id", "R" + number).put("version", "v2").put("state", state);
            us.answer("GET /v1/rollouts/R" + number, 200, "{\"parts\":[]}");
        }
        us.answer(ROLLOUTS, 200, all.toString());
    }

    @ParameterizedTest
    @CsvSource({"running, succeeded running, succeeded aborted, rollout R2 of v2 was stopped",
            "running, running, succeeded aborted, rollout R2 of v2 was stopped",
            "running, succeeded running, succeeded succeeded, started rollout NEW",
            "aborted running, aborted running, aborted succeeded, started rollout NEW"})
    void it_starts_only_if_no_rollout_of_its_version_failed_while_it_waited(String first, String then, String last,
            String outcome) {
        rolloutsOfV2Are(first);
        look();
        rolloutsOfV2Are(then);
        look();
        rolloutsOfV2Are(last);
        us.answer(START, 201, "{\"id\":\"NEW\"}");
        look();

        assertThat(said).last().asString().contains(outcome);
    }

    /** @param rollouts in eu-west, the oldest first: version, state and hour of the request. The file came at 12. */
    private void euWestServes(String stable, String rollouts) {
        ObjectNode all = JsonNodes.object();
        for (String rollout : rollouts.split("; ", -1)) {
            String[] its = rollout.split(" ", -1);
            all.withArray("items").addObject().put("id", "R" + its[2]).put("version", its[0]).put("state", its[1])
                    .put("requestedAt", "2026-03-01T" + its[2] + ":00:00Z").withArray("scope").add("eu-west");
        }
        us.answer(ROLLOUTS, 200, all.toString()).answer(SERVING, 200,
                "{\"items\":[{\"region\":\"eu-west\",\"stable\":\"" + stable + "\"}]}");
    }

    @ParameterizedTest
    @CsvSource({"v2, v1, v1 succeeded 09; v2 succeeded 10, R10 of v2 was rolled back in eu-west while",
            "v2, v1, v1 succeeded 09; v2 succeeded 10; v1 aborted 13, R10 of v2 was rolled back in eu-west while",
            "v1, v1, v1 succeeded 09; v2 succeeded 10, started rollout NEW",
            "v2, v3, v1 succeeded 09; v2 succeeded 10; v3 succeeded 13, started rollout NEW"})
    void it_does_not_undo_a_rollback_that_came_while_it_waited_after_a_rollout_had_succeeded(String first,
            String then, String rollouts, String outcome) {
        euWestServes(first, "v1 succeeded 09; v2 succeeded 10; v4 running 11");
        look();
        euWestServes(then, rollouts);
        us.answer(START, 201, "{\"id\":\"NEW\"}");
        look();

        assertThat(said).last().asString().contains(outcome);
    }

    @ParameterizedTest
    @CsvSource({"v1, v2 aborted 13, R13 of v2 was stopped", "v1, v2 aborted 11, R11 of v2 was stopped",
            "v1, v1 succeeded 09; v2 succeeded 10, R10 of v2 was rolled back in eu-west",
            "v3, v2 succeeded 13; v3 succeeded 14, another version has followed",
            "v3, v2 aborted 09; v2 succeeded 10; v3 succeeded 11, started rollout NEW"})
    void it_does_not_undo_what_people_did_while_the_token_was_refused(String stable, String rollouts, String outcome) {
        us.answer(ROLLOUTS, 401, "{\"title\":\"Bad token\"}");
        look();
        euWestServes(stable, rollouts);
        us.answer(START, 201, "{\"id\":\"NEW\"}");
        look();

        assertThat(said).last().asString().contains(outcome);
    }

    @ParameterizedTest
    @CsvSource({"v2 running 10, another version has followed", "v2 awaiting-approval 10, another version has followed",
            "v2 paused 10, another version has followed",
            "v2 monitoring 10, started rollout NEW",
            "v2 paused 10; v3 awaiting-approval 11, started rollout NEW"})
    void it_does_not_replace_the_successor_of_the_rollout_of_its_version_for_which_it_waited(String first,
            String outcome) {
        us.answer("GET /v1/rollouts/R10", 200, "{\"parts\":[]}");
        euWestServes("v1", first);
        look();
        euWestServes("v3", "v2 succeeded 10; v3 succeeded 11");
        us.answer(START, 201, "{\"id\":\"NEW\"}");
        look();

        assertThat(said).last().asString().contains(outcome);
    }

    private void rolloutOfV1Is(String state, String recovery) {
        euWestServes("v0", "v1 " + state + " 09");
        us.answer("GET /v1/rollouts/R09", 200, """
                {"rollout": {"state": "%s"}, "parts": [{"region": "eu-west", "recovery": "%s"}]}
                """.formatted(state, recovery));
    }

    @ParameterizedTest
    @CsvSource({"rolling-back, none, rolled-back, none", "rolled-back, watching, recovered, recovered",
            "rolled-back, watching, escalated, watching"})
    void it_waits_until_the_rollback_before_it_has_ended_so_that_nobody_is_paged(String state, String recovery,
            String laterState, String laterRecovery) {
        us.answer(START, 201, "{\"id\":\"NEW\"}");
        rolloutOfV1Is(state, recovery);
        look();
        assertThat(said).last().asString().contains("waits until users have recovered from rollout R09",
                "to start at once: althing rollout start digits v2");

        rolloutOfV1Is(laterState, laterRecovery);
        look();
        assertThat(said).last().asString().contains("started rollout NEW");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [eu-west] | null | false | its regions serve v2 already
            [eu-west] | {}   | false | started rollout NEW
            all       | null | true  | its regions serve v2 already
            all       | null | false | started rollout NEW""")
    void a_revert_that_the_rollback_has_fulfilled_does_not_wait_to_replace_the_next_version(String regions,
            String canary, boolean usEastIsOnHold, String outcome) throws IOException {
        Files.writeString(file, Files.readString(file).replace("regions: [eu-west], ",
                regions.equals("all") ? "" : "regions: " + regions + ", "));
        rolloutOfV1Is("rolled-back", "watching");
        us.answer(START, 201, "{\"id\":\"NEW\"}").answer(SERVING, 200, """
                {"items": [{"region": "eu-west", "stable": "v2", "canary": %s}]}""".formatted(canary))
                .answer("GET /v1/regions", 200, """
                        {"items": [{"region": "eu-west"}, {"region": "us-east", "paused": %s}]}"""
                        .formatted(usEastIsOnHold));
        look();
        euWestServes("v3", "v1 recovered 09; v3 succeeded 13");
        look();

        assertThat(said).last().asString().contains(outcome);
    }

    @ParameterizedTest
    @CsvSource({"recovered, kind: GlobalPolicy, its regions serve v2 already",
            "recovered, '', its regions serve v2 already",
            "awaiting-approval, '', started rollout NEW"})
    void a_file_whose_version_is_served_waits_only_for_a_rollout_of_its_model(String state, String global,
            String outcome) throws IOException {
        Path faulty = Files.writeString(file.resolveSibling("global.yaml"), global);
        us.answer(START, 409, "{\"rule\":\"too-many-rollouts\"}");
        euWestServes("v2", "v2 succeeded 09; v3 " + state + " 10");
        look();
        Files.delete(faulty);
        euWestServes("v4", "v2 succeeded 09; v3 aborted 10; v4 succeeded 13");
        us.answer(START, 201, "{\"id\":\"NEW\"}");
        look();

        assertThat(said).filteredOn(line -> line.startsWith(file.toString())).last().asString().contains(outcome);
    }

    @ParameterizedTest
    @CsvSource({"v1, v2, its regions serve v2 already", "v2, v3, trying again"})
    void a_version_that_is_monitored_counts_as_served(String stable, String monitored, String outcome) {
        us.answer(START, 409, "{\"rule\":\"too-many-rollouts\"}");
        euWestServes(stable, monitored + " monitoring 10");
        us.answer("GET /v1/rollouts/R10", 200, "{\"parts\":[]}").answer(SERVING, 200, """
                {"items": [{"region": "eu-west", "stable": "%s", "canary": {"version": "%s"}}]}"""
                .formatted(stable, monitored));
        look();

        assertThat(said).last().asString().contains(outcome);
    }

    /** eu-west went back by itself at that time, and watches for ten minutes at most; it is given up after five more. */
    private void euWestAloneWentBack(String rollouts, String recovery, String at) {
        euWestServes("v0", rollouts);
        us.answer("GET /v1/rollouts/R09", 200, """
                {"parts": [{"region": "eu-west", "step": 1, "recovery": "%s"}]}""".formatted(recovery))
                .answer("GET /v1/rollouts/R10", 200, """
                        {"parts": [{"region": "eu-west", "step": -1, "recovery": "none"}]}""")
                .answer(SERVING, 200, """
                        {"items": [{"region": "eu-west", "stable": "v0", "actual": {"at": "2026-03-01T%s:00Z"}}]}
                        """.formatted(at))
                .answer("GET /v1/policy-sets/active", 200, """
                        {"global": {"regionLostAfterMillis": 300000}, "regions": [
                          {"region": "us-east", "rollback": {"recoveryWindowMillis": 86400000}},
                          {"region": "eu-west", "rollback": {"recoveryWindowMillis": 120000},
                           "forModels": [{"rollback": {"recoveryWindowMillis": 600000}}]}]}""")
                .answer(START, 201, "{\"id\":\"NEW\"}");
    }

    @ParameterizedTest
    @CsvSource({"v1 succeeded-partly 09", "v1 monitoring 09", "v1 aborted 09",
            "v1 succeeded-partly 09; v3 aborted 10"})
    void it_waits_while_a_single_region_that_went_back_watches_its_users(String rollouts) {
        euWestAloneWentBack(rollouts, "watching", "11:46");
        look();
        assertThat(said).last().asString().contains("waits until users have recovered from rollout R09");

        euWestAloneWentBack(rollouts, "recovered", "11:46");
        look();
        assertThat(said).last().asString().contains("started rollout NEW");
    }

    @ParameterizedTest
    @CsvSource({"R09, eu-west, waits until users have recovered from rollout R09", "R09, us-east, started rollout NEW",
            "R08, eu-west, started rollout NEW"})
    void it_waits_for_a_region_that_has_yet_to_confirm_its_rollback_after_hours_of_monitoring(String rollout,
            String region, String says) {
        euWestAloneWentBack("v1 monitoring 09", "watching", "08:00");
        us.answer("GET /v1/audit/entries?consistency=linearizable&event=region-rolled-back&model=digits"
                + "&since=2026-03-01T11:45:00Z", 200,
                """
                        {"items": [{"entry": {"events": [{"type": "region-rolled-back", "rollout": "%s", "region": "%s"}]}}]}
                        """
                        .formatted(rollout, region));
        look();

        assertThat(said).last().asString().contains(says);
    }

    @ParameterizedTest
    @CsvSource({"11:26, waits until users have recovered from rollout R09", "11:25, started rollout NEW"})
    void it_also_waits_for_the_time_in_which_a_version_leaves_in_steps(String at, String says) {
        euWestAloneWentBack("v1 monitoring 09", "watching", at);
        us.answer("GET /v1/policy-sets/active", 200, """
                {"global": {"regionLostAfterMillis": 300000}, "regions": [
                  {"region": "eu-west", "analysis": {"intervalMillis": 600000},
                   "rollback": {"recoveryWindowMillis": 600000, "minor": [5000, 2000, 0]}}]}""");
        look();

        assertThat(said).last().asString().contains(says);
    }

    @Test
    void it_does_not_wait_for_ever_for_a_region_that_never_reports_on_its_users() {
        euWestAloneWentBack("v1 succeeded-partly 09", "watching", "11:45");
        look();

        assertThat(said).last().asString().contains("started rollout NEW");
    }

    /** The log has the rollback on its second page. */
    private void somebodyRollsBackInEuWest(String version) {
        us.answer(ROLLBACKS, 200, "{\"items\":[],\"nextPageToken\":\"7\"}").answer(ROLLBACKS + "&pageToken=7", 200,
                """
                        {"items": [{"entry": {"events": [{"type": "model-rolled-back", "version": "%s", "regions": ["eu-west"]}]}}]}
                        """
                        .formatted(version));
    }

    @ParameterizedTest
    @CsvSource({"v2, v1, v2 succeeded-partly 10, '', R10 of v2 was rolled back in eu-west",
            "v2, v3, v2 succeeded 10, ; v3 succeeded 13, R10 of v2 was rolled back in eu-west",
            "v2, v1, v2 succeeded 10; v1 awaiting-approval 11, '', R10 of v2 was rolled back in eu-west",
            "v3, v2, v2 succeeded 10, ; v3 succeeded 13, its regions serve v2 already"})
    void it_does_not_undo_a_rollback_of_which_rollouts_and_targets_tell_nothing(String takenBack, String stable,
            String first, String later, String outcome) {
        euWestServes("v2", first + "; v4 running 12");
        look();
        somebodyRollsBackInEuWest(takenBack);
        euWestServes(stable, first + later);
        us.answer(START, 201, "{\"id\":\"NEW\"}");
        look();

        assertThat(said).last().asString().contains(outcome);
    }

    @Test
    void a_rollback_from_before_it_came_does_not_count_when_the_clock_of_the_service_is_slow() {
        euWestServes("v3", "v2 succeeded 10; v3 succeeded 11");
        somebodyRollsBackInEuWest("v2");
        look();
        us.answer(START, 201, "{\"id\":\"NEW\"}");
        look();

        assertThat(said).last().asString().contains("started rollout NEW");
    }

    @ParameterizedTest
    @CsvSource({"400, <html>", "421, " + FakeRegion.UNTYPED, "200, " + FakeRegion.UNTYPED})
    void it_is_tried_again_after_an_answer_of_a_proxy(int status, String body) {
        us.answer(ROLLOUTS, status, body).answer(START, 201, "{\"id\":\"NEW\"}");
        look();
        us.answer(ROLLOUTS, 200, "{\"items\":[]}");
        look();

        assertThat(said).last().asString().contains("started rollout NEW");
    }

    @Test
    void it_is_not_tried_again_after_the_node_has_refused_it_for_good() {
        us.answer(ROLLOUTS, 200, "{\"items\":[]}").answer(START, 400, "{\"type\":\"/problems/bad-request\"}");
        look();
        look();

        assertThat(us.asked).filteredOn(asked -> asked.line().equals(START)).hasSize(1);
    }
}
