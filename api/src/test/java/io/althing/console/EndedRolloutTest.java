package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.console.layout.Phrase;
import io.althing.http.Settings;
import io.althing.registry.Papers;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.resource.TestRegion;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the page of an ended rollout offers to take back. */
class EndedRolloutTest {
    private static final String ROLLBACK = ">Emergency rollback<";
    private static final String QUARANTINE = ">Quarantine<";

    private TestRegion region;
    private String first;

    @BeforeEach
    void serveTheFirstVersion(@TempDir Path data) {
        region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0));
        region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
        Moves.agreeOnPoliciesThatAskForApproval(region);
        List.of(Town.V1, Town.V2).forEach(version -> Moves.register(region, version));
        first = Moves.rollOut(region, Town.V1, "[\"eu-west\"]", Town.EU, 4);
    }

    @AfterEach
    void stop() {
        region.close();
    }

    private String page(String path) {
        return region.as(Town.OPERATOR).get(path).body();
    }

    private String rollBack(String version) {
        return region.as(Town.OPERATOR)
                .post("/v1/models/digits/rollback", "{\"reason\": \"harm\", \"version\": \"" + version + "\"}").body();
    }

    @Test
    void a_silent_agent_is_named_wherever_a_rollback_is_checked() {
        long joined = region.propose(Town.agent(Town.EU), Papers.rollCall(Town.EU, "eu-2", 0)).index();
        region.propose(Town.agent(Town.EU), Papers.rollCall(Town.EU, "eu-1", 1));
        region.propose(Town.agent(Town.EU), Papers.rollCall(Town.EU, "eu-1", 1, joined));
        assertThat(List.of(first, "/console/models/digits", "/console/models/digits/versions/v1"))
                .allSatisfy(path -> assertThat(page(path)).contains("agent eu-2 of eu-west is silent"));
    }

    @Test
    void a_replaced_version_can_be_quarantined_and_the_served_one_is_named() {
        assertThat(page(first)).contains(ROLLBACK).doesNotContain(QUARANTINE);
        Moves.replace(region, Town.V2, Town.EU);
        assertThat(page(first)).contains(QUARANTINE, "No rollback will return to v1", "what is served (v2)")
                .doesNotContain(ROLLBACK);
        rollBack("v1");
        assertThat(page(first)).doesNotContain(ROLLBACK, QUARANTINE);
        assertThat(rollBack("v2")).contains("If v1 is good after all, lift its quarantine");
    }

    @Test
    void a_version_can_be_quarantined_on_its_own_page_which_names_the_lost_rollback_target() {
        Moves.replace(region, Town.V2, Town.EU);
        assertThat(page("/console/models/digits/versions/v1")).contains(QUARANTINE,
                "A rollback of v2 would now return to v1");
        assertThat(page("/console/models/digits/versions/v2")).doesNotContain(QUARANTINE);
        assertThat(page("/console/models/digits")).doesNotContain(QUARANTINE);
    }

    @Test
    void the_models_page_offers_the_quarantine_of_a_version_that_was_rolled_back_in_one_region() {
        Moves.takeBackInOneRegion(region, Town.V3, Town.EU);
        assertThat(page("/console/models/digits")).containsOnlyOnce(QUARANTINE).contains("To quarantine it, press");
    }

    @Test
    void the_emergency_dialog_names_a_button_that_is_there_after_a_stop_in_one_region() {
        Moves.rollOut(region, Town.V2, "[\"ap-south\"]", Town.AP, 4);
        region.propose(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.AP), "harm"));
        assertThat(page("/console/models/digits")).doesNotContain(QUARANTINE).contains("To quarantine it, press");
        Moves.confirm(region, Town.AP);
        assertThat(page("/console/models/digits")).containsOnlyOnce(QUARANTINE).contains("To quarantine it, press");
    }

    @Test
    void a_replaced_version_is_deprecated_again_once_its_quarantine_is_lifted() {
        Moves.replace(region, Town.V2, Town.EU);
        rollBack("v1");
        assertThat(page("/console/versions?stage=rolled+back")).contains("/versions/v1");
        region.as(Town.OPERATOR).post("/v1/models/digits/versions/v1/lift-quarantine", "{\"reason\": \"a slip\"}");
        assertThat(page("/console/versions?stage=deprecated")).contains("/versions/v1");
    }

    @Test
    void the_models_page_offers_the_quarantine_of_a_stopped_version() {
        region.propose(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "harm"));
        Moves.confirm(region, Town.EU);
        assertThat(page("/console/models/digits")).containsOnlyOnce(QUARANTINE);
    }

    @Test
    void the_history_names_a_region_that_keeps_a_version_for_want_of_another() {
        Moves.rollOut(region, Town.V1, "[\"ap-south\"]", Town.AP, 4);
        Moves.replace(region, Town.V2, Town.EU);
        rollBack("v1");
        assertThat(page("/console/audit")).contains("but still served in ap-south");
    }

    @Test
    void a_time_that_no_browser_can_write_stays_a_text() {
        assertThat(Phrase.of("paused until 9999-12-31T24:00:00Z")).allMatch(phrase -> phrase.time().isEmpty());
    }

    @Test
    void a_filter_by_an_unknown_state_names_the_choices() {
        assertThat(page("/console/rollouts?state=running")).contains("choose one of under way")
                .doesNotContain("No rollout matches");
    }

    @Test
    void a_succeeded_rollout_is_found_by_its_later_rollback() {
        Moves.replace(region, Town.V2, Town.EU);
        rollBack("v2");
        assertThat(page("/console/rollouts?q=harm&state=rolled+back"))
                .contains(">digits v2<", "quarantined now: rolled back: harm").doesNotContain(">digits v1<");
    }

    @Test
    void a_version_that_no_user_got_has_nothing_to_take_back() {
        String id = region.as(Town.OPERATOR).post("/v1/rollouts", "{\"model\": \"digits\", \"version\": \"v2\"}").json()
                .getString("id");
        assertThat(page("/console/rollouts/" + id)).contains(ROLLBACK);
        region.as(Town.OPERATOR).post("/v1/rollouts/" + id + "/abort", "{\"reason\": \"not now\"}");
        assertThat(page("/console/rollouts/" + id)).contains("what is served (v1)").doesNotContain(ROLLBACK,
                QUARANTINE);
    }
}
