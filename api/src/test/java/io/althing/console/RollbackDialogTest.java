package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Papers;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The buttons that take a version back. In a real browser, where one is installed. */
class RollbackDialogTest extends RollbackDialogSetUp {
    @Test
    void a_version_that_arrives_behind_the_dialog_is_taken_back_only_at_a_second_press() throws Exception {
        Moves.replace(region, Town.V2, Town.EU);
        press(Town.OPERATOR.id(), MODEL, "Emergency rollback");
        changesGet("keys.length === 1 ? Promise.reject() : plain(to, how)");
        confirmUntil("ask.innerText.includes('may have taken effect')");
        Moves.register(region, Town.V3);
        Moves.rollOut(region, Town.V3, "[\"ap-south\"]", Town.AP, 0);
        browser.value("const limit = AbortSignal.timeout; AbortSignal.timeout = () => limit(60_000);" + CONFIRM);
        browser.await("ask.innerText.includes('By now this takes back v3')");
        confirmUntil("document.querySelector('#ask-cancel').textContent === 'Close' || !ask.open");
        assertThat(browser.text())
                .contains("v3 is rolled back, and will not be served in ap-south. If another version does harm");
    }

    @Test
    void a_silent_node_is_asked_for_the_version_that_the_dialog_names() throws Exception {
        v2FollowsV1AndV3FollowsV2();
        press(Town.OPERATOR.id(), MODEL, "Emergency rollback");
        browser.value("window.fetch = async (to, how) => (window.posted ||= how.body,"
                + " new Response('<div id=content>Bad gateway</div>', {status: 502})); true");
        browser.await("!document.querySelector('#silence').hidden");
        assertThat(browser.text()).doesNotContain("Bad gateway");
        confirmUntil("window.posted !== undefined");
        assertThat(browser.value("posted").asText()).contains("\"version\":\"v3\"");
    }

    @Test
    void a_node_that_seems_current_is_asked_for_the_version_that_the_dialog_names() throws Exception {
        v2FollowsV1AndV3FollowsV2();
        press(Town.OPERATOR.id(), MODEL, "Emergency rollback");
        changesGet("(window.posted = how.body, Promise.reject())");
        confirmUntil("window.posted !== undefined");
        assertThat(browser.value("posted").asText()).contains("\"version\":\"v3\"");
    }

    @Test
    void a_dialog_that_names_no_version_sends_nothing_unless_the_node_says_what_is_the_newest() throws Exception {
        itIsUnclearWhichVersionIsMeant();
        press(Town.OPERATOR.id(), MODEL, "Emergency rollback");
        browser.value("const real = fetch; window.fetch = (to, how) => (window.posted ||= how.body,"
                + " document.querySelector('#ask-ok').disabled ? Promise.reject() : real(to, how)); true");
        confirmUntil("ask.innerText.includes('Nothing was sent')");
        assertThat(browser.value("window.posted === undefined").asBoolean()).isTrue();
    }

    @Test
    void a_node_that_is_behind_is_sent_no_rollback_that_leaves_the_version_to_the_leader() throws Exception {
        itIsUnclearWhichVersionIsMeant();
        press(Town.OPERATOR.id(), MODEL, "Emergency rollback");
        changesGet("Promise.reject()");
        confirmUntil(ANSWERED);
        assertThat(browser.value("keys.length").asInt()).isZero();
        assertThat(browser.value(FAULT).asText()).contains("Nothing was sent");
    }

    @Test
    void once_the_newest_version_is_gone_each_of_several_served_ones_needs_its_own_press() throws Exception {
        itIsUnclearWhichVersionIsMeant();
        press(Town.OPERATOR.id(), MODEL, "Emergency rollback");
        confirmUntil(ANSWERED);
        assertThat(browser.value("ask.innerText").asText())
                .contains("v3 is already rolled back", "Choose one of the buttons").doesNotContain("althing rollback");
        assertThat(serves(Town.EU, Town.V2)).isTrue();

        browser.press("Roll back v2");
        browser.await("ask.innerText.includes('v2 is taken back')");
        confirmUntil("ask.innerText.includes('will not be served in eu-west')");
        assertThat(serves(Town.EU, Town.V1)).isTrue();
    }

    @Test
    void once_the_newest_version_is_gone_the_dialog_asks_about_the_only_one_that_is_served() throws Exception {
        v2FollowsV1AndV3FollowsV2();
        v3IsRolledBack();
        press(Town.OPERATOR.id(), MODEL, "Emergency rollback");

        assertThat(browser.value("document.querySelector('#ask-what').textContent").asText())
                .startsWith("v2 is served. Roll it back to v1?").contains("v3 is already rolled back");

        confirmUntil("ask.innerText.includes('will not be served in eu-west')");
        assertThat(serves(Town.EU, Town.V1)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whoever_is_second_to_roll_a_version_back_is_offered_no_other(boolean noticedBefore) throws Exception {
        v2FollowsV1AndV3FollowsV2();
        press(Town.OPERATOR.id(), MODEL, "Emergency rollback");
        v3IsRolledBack();
        if (noticedBefore) {
            browser.value("document.querySelector('[data-post$=\"/rollback\"]').click()");
            browser.await("ask.innerText.includes('not served any more')");
            browser.type("#ask-words", "harm");
        }
        confirmUntil(ANSWERED);
        assertThat(browser.value("ask.innerText").asText()).doesNotContain("v2 is taken back")
                .containsPattern("v3 is (already rolled back|not served any more)")
                .contains("press \"Roll back\" beside");
    }

    @ParameterizedTest
    @CsvSource({"true, Emergency rollback", "true, Roll back", "false, Emergency rollback"})
    void an_operator_of_one_region_rolls_back_there(boolean ofModel, String button) throws Exception {
        region.as(Town.ADMIN).put("/v1/tokens/" + Sha256.of("secret"),
                "{\"holder\": \"eve\", \"roles\": [\"operator\"], \"regions\": [\"eu-west\"]}");
        String rollout = Moves.rollOut(region, Town.V2, "[\"eu-west\"]", Town.EU, 0);
        press("secret", ofModel ? MODEL : rollout, button);
        assertThat(browser.value("document.querySelector('#ask-what').textContent").asText())
                .contains("in eu-west", "quarantines nothing");
        confirmUntil("!ask.open || document.querySelector('#ask-cancel').textContent === 'Close' || " + FAULT);
        assertThat(serves(Town.EU, Town.V2)).isFalse();
        assertThat(serves(Town.AP, Town.V2)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"Emergency rollback", "Roll back"})
    @Tag("long")
    void a_region_that_does_not_confirm_the_rollback_is_named(String button) throws Exception {
        Moves.rollOut(region, Town.V2, "[\"eu-west\"]", Town.EU, 0);
        press(Town.OPERATOR.id(), MODEL, button);
        confirmUntil(FAULT + "?.includes('Not confirmed yet by eu-west, where users may still get v2')");
        assertThat(browser.text()).contains("still served in ap-south", "Stop serving in ap-south");
    }

    @Test
    void the_dialog_closes_once_the_regions_have_confirmed() throws Exception {
        v2CanGoBackInAllRegions();
        press(Town.OPERATOR.id(), MODEL, "Roll back");
        holdConfirmationsBack();
        confirmUntil("ask.open && ask.innerText.includes('Waiting for')");
        List.of(Town.AP, Town.EU).forEach(place -> Moves.confirm(region, place));
        browser.value("confirmed()");
        browser.await("!ask.open && live.textContent === 'Roll back: done'");
    }

    @Test
    @Tag("long")
    void confirmations_that_cannot_be_read_are_no_success() throws Exception {
        v2CanGoBackInAllRegions();
        press(Town.OPERATOR.id(), MODEL, "Roll back");
        browser.value(
                """
                        const plain = fetch;
                        window.fetch = async (to, how) => to.endsWith('/serving') ? Response.json({}, {status: 503}) : plain(to, how);
                        0""");
        confirmUntil(FAULT + "?.includes('could not be read, so users may still get v2')");
    }

    @ParameterizedTest
    @CsvSource({"Roll back", "Abort"})
    @Tag("long")
    void a_silent_agent_is_named_although_its_region_confirms_without_it(String button) throws Exception {
        region.propose(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.AP), "not needed"));
        String rollout = Moves.rollOut(region, Town.V2, "[\"eu-west\"]", Town.EU, 0);
        long joined = region.propose(Town.agent(Town.EU), Papers.rollCall(Town.EU, "eu-2", 0)).index();
        region.propose(Town.agent(Town.EU), Papers.rollCall(Town.EU, "eu-1", 1));
        region.propose(Town.agent(Town.EU), Papers.rollCall(Town.EU, "eu-1", 1, joined));
        press(Town.OPERATOR.id(), button.equals("Abort") ? rollout : MODEL, button);
        confirmUntil("!ask.open || ask.querySelector('#ask-cancel').textContent === 'Close'");
        List.of(Town.AP, Town.EU).forEach(place -> Moves.confirm(region, place));
        browser.await("!ask.open || " + ANSWERED);
        assertThat(browser.value(FAULT + " ?? 'closed'").asText())
                .contains("Agent eu-2 of eu-west is silent, and may still serve v2").doesNotContain("eu-1");
    }

    @Test
    @Tag("long")
    void an_abort_names_a_region_outside_the_rollout_that_has_yet_to_leave_the_version() throws Exception {
        region.propose(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.AP), "harm"));
        press(Town.OPERATOR.id(), Moves.rollOut(region, Town.V2, "[\"eu-west\"]", Town.EU, 0), "Abort");
        assertThat(saidOnceConfirmedBy(Town.EU)).contains("ap-south", "users may still get v2");
    }

    @Test
    void an_abort_asks_again_if_a_region_would_by_now_be_left_with_nothing() throws Exception {
        press(Town.OPERATOR.id(), Moves.rollOut(region, Town.V2, "[\"eu-west\"]", Town.EU, 0), "Abort");
        changesGet("new Response('{}')");
        browser.value(
                """
                        const real = fetch;
                        window.fetch = async (to, how) => to !== location.href ? real(to, how)
                            : new Response((await (await real(to, how)).text()).replace('digits v1 to everybody', 'no version of digits any more')
                                .replace(/data-post="[^"]*abort"/, '$& data-losses="eu-west="'));
                        0""");
        confirmUntil(ANSWERED);

        assertThat(browser.value("document.querySelector('#ask-what').textContent").asText())
                .contains("eu-west will serve no version");
        assertThat(browser.value("keys.length").asInt()).isZero();
    }

    @Test
    void the_emergency_rollback_leads_to_the_quarantine_of_a_version_that_has_left_its_region() throws Exception {
        Moves.takeBackInOneRegion(region, Town.V3, Town.AP);
        press(Town.OPERATOR.id(), MODEL, "Emergency rollback");
        browser.press("Quarantine v3");
        confirmUntil("document.querySelector('[data-post$=\"/v3/lift-quarantine\"]')");
    }

    @Test
    void an_abort_names_no_region_outside_the_rollout_that_is_late_with_another_version() throws Exception {
        region.propose(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.AP), "harm"));
        var next = new VersionId("v3");
        Moves.register(region, next);
        press(Town.OPERATOR.id(), Moves.rollOut(region, next, "[\"eu-west\"]", Town.EU, 0), "Abort");
        assertThat(saidOnceConfirmedBy(Town.EU)).isEqualTo("closed");
    }

    @Test
    @Tag("long")
    void an_alias_that_still_points_to_the_version_after_an_abort_is_named() throws Exception {
        region.propose(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.AP), "not needed"));
        Moves.confirm(region, Town.AP);
        String rollout = Moves.rollOut(region, Town.V2, "[\"eu-west\"]", Town.EU, 0);
        var operator = region.as(Town.OPERATOR).with("If-Match", "\"0\"");
        operator.put("/v1/models/digits/aliases/production", "{\"version\": \"v2\"}");
        operator.put("/v1/models/digits/aliases/fallback", "{\"version\": \"v1\"}");
        press(Town.OPERATOR.id(), rollout, "Abort");
        assertThat(saidOnceConfirmedBy(Town.EU)).doesNotContain("fallback")
                .contains("The alias production still points to v2", "althing alias set digits production");
    }

    /** The dialog reads no confirmations before the region has given its own. */
    private String saidOnceConfirmedBy(Region place) throws Exception {
        holdConfirmationsBack();
        confirmUntil("!ask.open || ask.querySelector('#ask-cancel').textContent === 'Close'");
        Moves.confirm(region, place);
        browser.value("confirmed()");
        browser.await("!ask.open || " + ANSWERED);
        return browser.value(FAULT + " ?? 'closed'").asText();
    }

    /** Until the page is told {@code confirmed()}. */
    private static void holdConfirmationsBack() throws Exception {
        browser.value(
                """
                        const plain = fetch;
                        const waiting = new Promise(resolve => window.confirmed = resolve);
                        window.fetch = async (to, how) => (to.endsWith('/serving') && await waiting, plain(to, {...how, signal: null}));
                        0""");
    }

    private void v2CanGoBackInAllRegions() {
        region.propose(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.AP), "not needed"));
        Moves.rollOut(region, Town.V2, "[\"eu-west\"]", Town.EU, 0);
    }

    @Test
    void the_login_page_of_a_proxy_is_no_success() throws Exception {
        press(Town.OPERATOR.id(), MODEL, "Roll back");
        changesGet("new Response('<h1>Log in</h1>', {headers: {'Content-Type': 'text/html'}})");
        for (int presses = 1; presses <= 2; presses++) {
            confirmUntil("keys.length === " + presses + " && " + ANSWERED);
            assertThat(browser.text()).contains("may not have been done");
        }
        assertThat(browser.value("keys[0] === keys[1]").asBoolean()).as("it stays the same request").isTrue();

        browser.press("Cancel");
        browser.press("Sign out");
        browser.await("document.body.innerText.includes('Sign out failed')");
    }

    @ParameterizedTest
    @ValueSource(strings = {"await Promise.reject(new Error('timed out'))",
            "Response.json({detail: 'ask again with the same Idempotency-Key'}, {status: 504})",
            "new Response('<h1>Bad Gateway</h1>', {status: 502})", "new Response('connection reset', {status: 503})"})
    @Tag("long")
    void a_change_whose_outcome_is_unknown_is_not_told_as_failed_nor_is_its_refused_repetition(String answer)
            throws Exception {
        press(Town.OPERATOR.id(), MODEL, "Roll back");
        changesGet("keys.length === 1 ? " + answer
                + " : Response.json({detail: 'nothing was changed'}, {status: 503})");
        for (int presses = 1; presses <= 2; presses++) {
            confirmUntil("keys.length === " + presses + " && " + ANSWERED);
            assertThat(browser.value(FAULT).asText()).contains("may still take effect", "console of another region")
                    .doesNotContain("Idempotency-Key");
        }
    }

    @Test
    void a_version_that_is_named_by_a_digest_fits_into_the_dialog() throws Exception {
        var digest = new VersionId(Sha256.of("weights").value());
        Moves.register(region, digest);
        press(Town.OPERATOR.id(), Moves.rollOut(region, digest, "[\"ap-south\"]", Town.AP, 0), "Emergency rollback");
        assertThat(browser.value("ask.innerText").asText()).contains(digest.value());
        assertThat(browser.value("ask.scrollWidth - ask.clientWidth").asInt()).isZero();
    }

    @Test
    void a_region_without_a_quorum_sends_the_person_to_another_one() throws Exception {
        press(Town.OPERATOR.id(), MODEL, "Roll back");
        changesGet("Response.json({detail: 'no leader is known'}, {status: 503})");
        confirmUntil(ANSWERED);
        assertThat(browser.text()).contains("no leader is known", "console of another region")
                .doesNotContain("may still take effect");
    }

    @Test
    @Tag("long")
    void a_stop_names_the_regions_that_have_not_confirmed_it() throws Exception {
        press(Town.OPERATOR.id(), MODEL, "Stop serving");
        confirmUntil(ANSWERED);
        assertThat(browser.value(FAULT).asText()).contains("Not confirmed yet by ap-south, eu-west",
                "still get digits");
    }

    @Test
    void a_segment_that_followed_is_named_and_awaited() throws Exception {
        press(Town.OPERATOR.id(), MODEL, "Roll back");
        changesGet("Response.json({version: 'v2', regions: ['ap-south'], remaining: [], segments: ['digits.pro']})");
        browser.value("""
                const [next, timeout] = [fetch, AbortSignal.timeout];
                AbortSignal.timeout = time => timeout(time / 5);
                window.fetch = async (to, how) => to.endsWith('/serving')
                  ? Response.json({items: [{region: 'ap-south', confirmed: !to.includes('.pro')}]}) : next(to, how);
                0""");
        confirmUntil(ANSWERED);
        assertThat(browser.text()).contains("segments followed: digits.pro",
                "Not confirmed yet by ap-south for digits.pro");
    }

    @ParameterizedTest
    @CsvSource({"409, Your earlier", "200, still served in ap-south"})
    void a_late_answer_is_told_behind_another_dialog(int status, String words) throws Exception {
        press(Town.OPERATOR.id(), MODEL, "Roll back");
        changesGet("await new Promise(answer => window.answer = answer)");
        browser.value("window.alert = text => window.told = text; " + CONFIRM);
        browser.await("keys.length === 1");
        browser.press("Cancel");
        browser.press("Stop serving");
        browser.value("answer(Response.json({regions: [], remaining: ['ap-south']}, {status: " + status + "}))");
        browser.await("window.told?.includes('" + words + "')");
    }

    @Test
    void a_rollout_asks_again_if_the_model_was_stopped_behind_its_dialog() throws Exception {
        press(Town.OPERATOR.id(), MODEL, "Roll out");
        region.as(Town.OPERATOR).post("/v1/models/digits/stop", "{\"reason\": \"harm\"}");
        confirmUntil(ANSWERED);
        assertThat(browser.text()).contains("By now digits is not served in ap-south, eu-west");
    }

    @Test
    void the_browser_asks_before_the_page_is_left_with_an_unsent_rollback() throws Exception {
        press(Town.OPERATOR.id(), MODEL, "Emergency rollback");
        String mayLeave = "dispatchEvent(new Event('beforeunload', {cancelable: true}))";
        assertThat(browser.value(CONFIRM + ";" + mayLeave).asBoolean()).isFalse();
        browser.await(mayLeave);
    }

    @Test
    void a_rollback_names_the_rollout_of_a_fix_that_began_behind_its_dialog() throws Exception {
        Moves.replace(region, Town.V2, Town.EU);
        press(Town.OPERATOR.id(), MODEL, "Roll back");
        Moves.register(region, Town.V3);
        Moves.rollOut(region, Town.V3, "[\"eu-west\"]", Town.EU, 0);
        confirmUntil("ask.innerText.includes('This also ends the rollout of v3 in eu-west')");
    }
}
