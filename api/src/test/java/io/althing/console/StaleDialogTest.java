package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Dialogs that stay open while the link, the sign-in or what is served changes. In a real browser, where one is installed. */
class StaleDialogTest extends RollbackDialogSetUp {
    @Test
    void a_refusal_names_no_served_version_that_a_colleague_has_rolled_back_since() throws Exception {
        itIsUnclearWhichVersionIsMeant();
        press(Town.OPERATOR.id(), MODEL, "Emergency rollback");
        region.as(Town.OPERATOR).post("/v1/models/digits/stop", "{\"reason\": \"harm\"}");
        Town.REGIONS.forEach(place -> Moves.confirm(region, place));
        browser.value("const limit = AbortSignal.timeout; AbortSignal.timeout = () => limit(60_000); true");
        confirmUntil(ANSWERED);

        assertThat(browser.value("ask.innerText").asText()).contains("no region is to serve")
                .doesNotContain("Roll back v");
    }

    @Test
    void a_newer_version_that_the_dialog_has_heard_of_is_named_although_the_node_is_slow_by_now() throws Exception {
        Moves.replace(region, Town.V2, Town.EU);
        press(Town.OPERATOR.id(), MODEL, "Emergency rollback");
        Moves.register(region, Town.V3);
        Moves.rollOut(region, Town.V3, "[\"eu-west\"]", Town.EU, 0);
        browser.value("""
                const plain = fetch, parse = DOMParser.prototype.parseFromString;
                let pages = 0;
                window.fetch = (to, how) => how.cache && pages++ ? Promise.reject() : plain(to, how);
                DOMParser.prototype.parseFromString = function (text, type) {
                  window.heard ||= text.includes('ask-what') && text.includes('v3 is served');
                  return parse.call(this, text, type);
                };
                document.querySelector('[data-post$="/rollback"]').click()""");
        browser.await("window.heard");
        browser.type("#ask-words", "harm");
        confirmUntil(ANSWERED + " || ask.innerText.includes('is rolled back')");

        assertThat(browser.text()).contains("By now this takes back v3, not v2");
    }

    @Test
    void a_version_that_a_colleague_aborted_behind_the_dialog_can_be_quarantined_there() throws Exception {
        Moves.register(region, Town.V3);
        var id = new RolloutId(Moves.rollOut(region, Town.V3, "[\"eu-west\"]", Town.EU, 0).replaceFirst(".*/", ""));
        press(Town.OPERATOR.id(), MODEL, "Emergency rollback");
        region.propose(Town.OPERATOR, new Command.AbortRollout(id, "slow"));
        Moves.confirm(region, Town.EU);
        browser.value("const limit = AbortSignal.timeout; AbortSignal.timeout = () => limit(60_000); true");

        confirmUntil("ask.innerText.includes('has changed since you opened')");
        assertThat(browser.value("ask.innerText").asText()).contains("would be refused");
        browser.press("Quarantine v3");
        confirmUntil("document.body.innerText.includes('quarantined') && !" + FAULT);

        assertThat(region.as(Town.OPERATOR).get("/v1/models/digits/versions/v3").body()).contains("wrong answers");
    }

    @Test
    void whoever_is_second_to_take_a_canary_back_is_not_offered_the_stop_of_the_good_version() throws Exception {
        region.propose(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.AP), "not needed"));
        Moves.confirm(region, Town.AP);
        Moves.rollOut(region, Town.V2, "[\"eu-west\"]", Town.EU, 0);
        press(Town.OPERATOR.id(), MODEL, "Emergency rollback");
        region.as(Town.OPERATOR).post("/v1/models/digits/rollback", "{\"version\": \"v2\", \"reason\": \"harm\"}");
        Moves.confirm(region, Town.EU);
        browser.value("const limit = AbortSignal.timeout; AbortSignal.timeout = () => limit(60_000); true");
        confirmUntil(ANSWERED);

        assertThat(browser.value("ask.innerText").asText()).contains("v2 is not served any more")
                .doesNotContain("Stop serving");
    }

    @Test
    void whoever_is_second_to_press_is_offered_the_version_that_is_served_by_now() throws Exception {
        v2FollowsV1AndV3FollowsV2();
        region.propose(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.AP), "not needed"));
        Moves.confirm(region, Town.AP);
        press(Town.OPERATOR.id(), MODEL, "Emergency rollback");
        v3IsRolledBack();
        browser.value("const limit = AbortSignal.timeout; AbortSignal.timeout = () => limit(60_000); true");
        confirmUntil(ANSWERED);

        assertThat(browser.value("document.querySelector('#ask-versions').textContent").asText())
                .isEqualTo("Roll back v2");
        assertThat(browser.value("document.querySelector('#ask-ok').checkVisibility()").asBoolean()).isFalse();
    }

    @Test
    void a_rollout_asks_again_if_it_would_replace_a_version_that_arrived_behind_its_dialog() throws Exception {
        press(Town.OPERATOR.id(), MODEL, "Roll out");
        assertThat(browser.value("ask.innerText").asText()).contains("v2 is to replace v1 in eu-west");
        Moves.register(region, Town.V3);
        Moves.replace(region, Town.V3, Town.EU);
        confirmUntil(ANSWERED);

        assertThat(browser.value("ask.innerText").asText())
                .contains("By now eu-west serves v3, and v2 would replace it");
    }

    @Test
    void a_rollout_asks_again_if_a_colleague_has_rolled_its_version_back_in_one_region() throws Exception {
        Moves.replace(region, Town.V2, Town.EU);
        press(Town.OPERATOR.id(), MODEL, "Roll out");
        region.as(Town.OPERATOR).post("/v1/models/digits/rollback",
                "{\"version\": \"v2\", \"regions\": [\"eu-west\"], \"reason\": \"harm\"}");
        Moves.confirm(region, Town.EU);
        confirmUntil(ANSWERED);

        assertThat(browser.value("ask.innerText").asText()).contains("By now eu-west serves v1");
    }

    @Test
    void a_refusal_gives_way_to_the_rollback_that_is_possible_when_the_reader_returns_to_the_tab() throws Exception {
        press(Town.OPERATOR.id(), MODEL, "Emergency rollback");
        assertThat(browser.value("ask.innerText").asText()).contains("would be refused");
        Moves.replace(region, Town.V2, Town.EU);

        browser.value("document.dispatchEvent(new Event('visibilitychange'))");

        browser.await("ask.innerText.includes('v2 is served') && document.querySelector('#ask-ok').checkVisibility()");
        assertThat(browser.value("ask.querySelector('form').checkValidity()").asBoolean())
                .as("the reason for another version would confirm it").isFalse();
    }

    @Test
    void a_rollout_asks_again_if_the_node_does_not_say_what_it_would_replace() throws Exception {
        press(Town.OPERATOR.id(), MODEL, "Roll out");
        browser.value(
                "const real = fetch; window.fetch = (to, how) => how.cache ? Promise.reject() : real(to, how); true");
        confirmUntil(ANSWERED);

        assertThat(browser.value("ask.innerText").asText()).contains("does not say which version v2 would replace");
    }

    @Test
    void an_operator_of_one_region_is_offered_only_its_versions() throws Exception {
        region.as(Town.ADMIN).put("/v1/tokens/" + Sha256.of("secret"),
                "{\"holder\": \"eve\", \"roles\": [\"operator\"], \"regions\": [\"eu-west\"]}");
        press("secret", MODEL, "Emergency rollback");

        assertThat(browser.value("ask.innerText").asText()).contains("v1 is served.").doesNotContain("Roll back v2");
    }

    @Test
    void a_dialog_outlasts_the_end_of_its_sign_in_but_not_another_persons_sign_in() throws Exception {
        press(Town.OPERATOR.id(), MODEL, "Emergency rollback");
        browser.value(
                """
                        const plain = fetch;
                        window.fetch = async (to, how) => how.headers['Althing-Part']
                          ? new Response(null, {status: 304, headers: {'Althing-Reader': reader, 'Althing-Reader-Roles': 'operator'}}) : plain(to, how);
                        true""");
        assertThat(List.of(staysOpenFor("anonymous"), staysOpenFor("olga"), staysOpenFor("adam"))).containsExactly(true,
                true, false);
    }

    private static boolean staysOpenFor(String reader) throws Exception {
        browser.value("window.reader = '" + reader + "'; document.dispatchEvent(new Event('visibilitychange'))");
        browser.await("document.querySelector('.who').textContent === '" + reader + " operator'");
        return browser.value("ask.open").asBoolean();
    }

    @Test
    void a_repeated_pause_says_that_its_answer_may_be_old() throws Exception {
        press(Town.OPERATOR.id(), Moves.rollOut(region, Town.V2, "[\"eu-west\"]", Town.EU, 0), "Pause");
        changesGet("keys.length === 1 ? Promise.reject() : plain(to, how)");
        confirmUntil(ANSWERED);
        confirmUntil("!ask.open || ask.innerText.includes('Done')");

        assertThat(browser.text()).contains("perhaps by your earlier try");
    }

    @Test
    void a_dialog_still_tells_of_a_try_without_an_answer_when_another_reason_is_refused() throws Exception {
        press(Town.OPERATOR.id(), MODEL, "Roll back");
        changesGet("keys.length === 1 ? Promise.reject() : Response.json({detail: 'not now'}, {status: 409})");
        confirmUntil(ANSWERED);
        browser.type("#ask-words", "more harm");
        confirmUntil(FAULT + ".includes('not now')");

        assertThat(browser.value(FAULT).asText()).contains("earlier try may have taken effect");
    }

    @Test
    void a_tab_that_was_offline_takes_back_the_version_that_its_dialog_names_by_now() throws Exception {
        Moves.replace(region, Town.V2, Town.EU);
        press(Town.OPERATOR.id(), MODEL, "Emergency rollback");
        cutTheLink();
        confirmUntil("ask.innerText.includes('may have taken effect')");
        Moves.register(region, Town.V3);
        Moves.rollOut(region, Town.V3, "[\"eu-west\"]", Town.EU, 0);
        mendTheLink();
        confirmUntil("ask.innerText.includes('By now this takes back v3, not v2')");
        confirmUntil("document.querySelector('#ask-cancel').textContent === 'Close'");

        assertThat(serves(Town.EU, Town.V3)).isFalse();
        assertThat(serves(Town.EU, Town.V2)).isTrue();
    }

    @Test
    @Tag("long")
    void a_rollback_whose_answer_was_lost_in_an_outage_ends_with_what_is_served() throws Exception {
        v2FollowsV1AndV3FollowsV2();
        press(Town.OPERATOR.id(), MODEL, "Emergency rollback");
        cutTheLink();
        confirmUntil("ask.innerText.includes('may have taken effect')");
        v3IsRolledBack();
        mendTheLink();
        confirmUntil(ANSWERED);

        assertThat(browser.value("ask.innerText").asText()).contains("v3 is rolled back already", "eu-west v2")
                .doesNotContain("refused");
    }

    private static void cutTheLink() throws Exception {
        browser.value("window.linked = fetch; window.fetch = () => Promise.reject(new TypeError()); true");
        browser.await("!document.querySelector('#silence').hidden");
    }

    private static void mendTheLink() throws Exception {
        browser.value("window.fetch = linked; const limit = AbortSignal.timeout;"
                + " AbortSignal.timeout = () => limit(60_000); true");
        browser.await("document.querySelector('#silence').hidden");
    }
}
