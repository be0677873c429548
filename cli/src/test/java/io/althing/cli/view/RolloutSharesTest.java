package io.althing.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.answer.TargetStatus;
import io.althing.cli.Althing;
import io.althing.cli.Cli;
import io.althing.cli.FakeRegion;
import io.althing.cli.WholeAnswers;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code rollout show} says that users get. */
class RolloutSharesTest {
    private static final String ID = "01J00000000000000000000000";
    private static final String CANARY = "'phase': 'canary', 'weightBasisPoints': 5000";
    private static final String PROMOTED = "'phase': 'promoted', 'weightBasisPoints': 10000";
    private static final String BACK = "'phase': 'rolled-back', 'weightBasisPoints': 0, 'gradual': ";
    private static final String STILL = "'actual': {'stable': 'v1', 'canary': 'v2', 'weightBasisPoints': 2500}";

    private final Path endpoints;
    @AutoClose
    private final FakeRegion us = new FakeRegion("us-east");

    RolloutSharesTest(@TempDir Path dir) throws IOException {
        endpoints = dir.resolve("endpoints.json");
        FakeRegion.endpoints(us).write(endpoints);
    }

    private String shown(String part, String target) {
        us.answer("GET /v1/rollouts/" + ID, 200, """
                {'rollout': {'id': '%s', 'model': 'm', 'version': 'v2'}, 'parts': [{'region': 'us-east', %s}]}"""
                .formatted(ID, part).replace('\'', '"'));
        us.answer("GET /v1/models/m/serving", 200,
                "{'items': [{'region': 'us-east', 'stable': 'v1', %s}]}".formatted(target).replace('\'', '"'));
        return shown();
    }

    private String shown() {
        var said = new StringWriter();
        String[] words = {"rollout", "show", ID, "--token=secret", "--target=" + endpoints};
        assertThat(Althing.commandLine(List.of(), words).setOut(new PrintWriter(said)).execute(words)).isZero();
        return said.toString();
    }

    @Test
    void a_region_that_keeps_the_version_is_not_shown_without_users() {
        assertThat(shown(BACK + false, "'stable': 'v2'")).contains("0 %, but it is the stable version");
    }

    @Test
    void a_region_that_the_version_leaves_in_steps_has_no_bar() {
        us.answerOnce("GET /v1/rollouts/" + ID, 200, "{\"rollout\": {\"state\": \"running\"}}")
                .answer("GET /v1/rollouts/" + ID, 200, "{\"rollout\": {\"state\": \"aborted\"}}")
                .answer("GET /v1/events?tags=false", 200,
                        """
                                data: {'id': '1.0', 'type': 'region-rolled-back', 'data': {'rollout': 'ID', 'region': 'ap', 'gradual': true}}

                                data: {'id': '2.0', 'type': 'region-rolled-back', 'data': {'rollout': 'ID', 'region': 'eu'}}

                                """
                                .replace("ID", ID).replace('\'', '"'));
        var said = new StringWriter();

        Cli.ask(endpoints, said, "rollout", "watch", ID);

        assertThat(said.toString()).contains("eu □").doesNotContain("ap □");
    }

    @Test
    void a_region_that_serves_the_version_already_has_a_full_bar() {
        var shares = new RolloutShares(WholeAnswers.of(Rollout.class, "{\"version\": \"v2\"}"),
                List.of(WholeAnswers.of(TargetStatus.class, "{\"stable\": \"v2\"}")));
        RegionRollout first = WholeAnswers.of(RegionRollout.class, "{}");

        assertThat(shares.live(first)).isEqualTo(10_000);
        assertThat(shares.mayKeep(first)).as("a first version").isTrue();
        assertThat(shares.mayKeep(WholeAnswers.of(RegionRollout.class, "{\"previous\": \"v2\"}"))).isTrue();
        assertThat(shares.mayKeep(WholeAnswers.of(RegionRollout.class, "{\"previous\": \"v1\"}"))).isFalse();
    }

    @Test
    void copies_of_requests_are_not_shown_as_users() {
        String canary = "'canary': {'rollout': '" + ID + "', 'version': 'v2', 'mirrored': %s}";
        assertThat(shown(CANARY, canary.formatted(true))).contains("copies of 50 %");
        assertThat(shown(CANARY, canary.formatted(false))).contains("50 %").doesNotContain("copies");
    }

    @Test
    void a_version_that_users_still_get_is_not_shown_as_gone() {
        assertThat(shown(BACK + true, STILL)).contains("leaving, not confirmed").doesNotContain("0 %");
        assertThat(shown(BACK + false, STILL)).contains("0 %, not confirmed");
        assertThat(shown(BACK + true, "'confirmed': true, 'actual': {'stable': 'v1'}")).contains("0 %  ");
    }

    @Test
    void a_region_that_has_left_the_version_since_its_promotion_is_named() {
        assertThat(shown(PROMOTED, "'confirmed': true")).contains(
                "m v2 has since been rolled back, stopped or replaced in us-east; `althing rollout postmortem ");
    }

    @Test
    void a_region_that_has_yet_to_confirm_that_is_marked() {
        assertThat(shown(PROMOTED, "'confirmed': false, 'actual': {'stable': 'v2'}"))
                .contains("replaced in us-east (not confirmed);");
    }

    @Test
    void a_region_that_still_has_the_version_or_whose_target_is_unknown_is_not_named() {
        String promoted = "{'rollout': {'id': '%s', 'model': 'm', 'version': 'v1'}, 'parts': [{'region': 'us-east', %s}]}"
                .formatted(ID, PROMOTED).replace('\'', '"');
        assertThat(shown(CANARY, "'confirmed': true")).doesNotContain("has since");
        us.answer("GET /v1/rollouts/" + ID, 200, promoted);
        assertThat(shown()).contains("promoted").doesNotContain("has since");
        us.answer("GET /v1/models/m/serving", 500, "{}");
        assertThat(shown()).contains("promoted").doesNotContain("has since");
    }

    @Test
    void a_later_rollout_of_the_version_changes_nothing_for_one_that_was_rolled_back() {
        assertThat(shown(BACK + true, STILL + ", 'canary': {'rollout': 'later', 'version': 'v2', 'mirrored': true}"))
                .contains("0 %  ").doesNotContain("copies");
    }
}
