package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Settings;
import io.althing.registry.Town;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.values.VersionId;
import io.althing.resource.TestRegion;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The dialog of "Roll out" tells what has changed behind it, and makes exceptions only if they are ticked. In a real browser, where one is installed. */
class RollOutDialogTest {
    private static final String CONFIRM = "document.querySelector('#ask-ok').click()";
    private static TestRegion region;
    private static Chromium browser;

    @BeforeAll
    static void start(@TempDir Path data, @TempDir Path profile) throws Exception {
        browser = Chromium.started(profile);
        region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0));
        region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
        Moves.register(region, Town.V1);
        browser.open(region.base().resolve("/console/signin#" + Town.OPERATOR.id()).toString());
        browser.await("location.pathname === '/' && document.readyState === 'complete'");
    }

    @AfterAll
    static void stop() throws Exception {
        if (browser != null) {
            browser.close();
            region.close();
        }
    }

    @BeforeEach
    void openTheDialog() throws Exception {
        browser.open("about:blank");
        browser.open(region.base().resolve("/console/models/digits").toString());
        browser.press("Roll out");
        browser.type("#ask-words", "weekly release");
    }

    @Test
    void the_dialog_names_the_version() throws Exception {
        assertThat(browser.value("document.querySelector('#ask-subject').textContent").asText()).isEqualTo("digits v1");
    }

    @Test
    void a_refusal_is_in_sight_on_a_low_screen() throws Exception {
        browser.window(390, 180, false);
        try {
            browser.value("ask.scrollTop = 0; ask.querySelectorAll(':checked').forEach(box => box.click());" + CONFIRM);

            browser.await(
                    "(fault => fault.textContent && fault.getBoundingClientRect().bottom <= ask.getBoundingClientRect().bottom)"
                            + "(document.querySelector('#ask-fault'))");
        } finally {
            browser.window(1280, 800, false);
        }
    }

    /** Each look-up gets the value of this expression, and rollouts are only counted. */
    private static void lookUpGets(String answer) throws Exception {
        browser.value("""
                window.rollouts = 0;
                const plain = fetch;
                window.fetch = (to, how) => to.includes('/versions/') ? %s
                  : to.includes('/serving') ? Promise.resolve({json: async () => ({})})
                    : to === '/v1/rollouts' ? new Promise(() => rollouts++) : plain(to, how);
                0""".formatted(answer));
    }

    @Test
    void the_double_click_that_opens_the_dialog_unticks_no_region() throws Exception {
        String label = "document.querySelector('#ask-regions label')";
        String click = ".dispatchEvent(new MouseEvent('click', {bubbles: true, cancelable: true, detail: %d}))";
        browser.value("content" + click.formatted(1) + ";" + label + click.formatted(2));
        assertThat(browser.value(label + ".control.checked").asBoolean()).isTrue();

        browser.value(label + click.formatted(1));
        assertThat(browser.value(label + ".control.checked").asBoolean()).isFalse();
    }

    @Test
    void a_quarantine_that_begins_behind_the_dialog_is_overridden_only_once_that_is_ticked() throws Exception {
        region.as(Town.ADMIN).post("/v1/rollouts", "{\"model\": \"digits\", \"version\": \"v1\"}");
        region.as(Town.ADMIN).post("/v1/models/digits/rollback", "{\"version\": \"v1\", \"reason\": \"leaks\"}");
        browser.value(CONFIRM);
        browser.await("/quarantined.*leaks.*tick/.test(document.querySelector('#ask-fault').textContent)");
        browser.value("ask.querySelectorAll('#ask-options label:not([hidden]) input').forEach(box => box.click());"
                + CONFIRM);
        browser.await("location.pathname.startsWith('/console/rollouts/') && document.readyState === 'complete'");
        assertThat(browser.value("content.textContent").asText()).contains(
                "Urgent: olga asked that all users get v1 at once",
                "despite its quarantine");
    }

    @Test
    void a_monitoring_that_begins_behind_the_dialog_is_named_before_it_is_ended() throws Exception {
        lookUpGets("Promise.resolve(Response.json({}))");
        browser.value(
                """
                        const next = fetch;
                        window.fetch = async (to, how) => how.cache ? new Response('<p data-post="/v1/rollouts" data-ends="Its monitoring ends.">') : next(to, how);
                        0""");
        browser.value(CONFIRM);
        browser.await("ask.innerText.includes('Its monitoring ends.') && rollouts === 0");
        browser.value(CONFIRM);
        browser.await("rollouts === 1");
    }

    @Test
    void a_pause_that_runs_out_behind_the_dialog_is_named_before_it_is_ended() throws Exception {
        browser.value(
                """
                        document.querySelector('#ask').close();
                        window.promotions = 0;
                        const button = what => `<button id="end" data-post="/promote" data-seen="7" data-body="{}" data-what="${what}">End pauses</button>`;
                        window.fetch = async (to, how) => how.cache ? new Response(button('ap-south, us-east')) : new Promise(() => promotions += to === '/promote');
                        document.querySelector('#content').insertAdjacentHTML('beforeend', button('ap-south'));
                        document.querySelector('#end').click()""");
        browser.value(CONFIRM);
        browser.await("ask.innerText.includes('By now: ap-south, us-east') && promotions === 0");
        browser.value(CONFIRM);
        browser.await("promotions === 1");
    }

    @Test
    void whoever_cancels_after_the_request_has_left_is_told() throws Exception {
        browser.value(
                """
                        const next = fetch;
                        window.alert = text => sessionStorage.told = text;
                        window.fetch = (to, how) => to === '/v1/rollouts' ? (ask.close(), Promise.resolve(Response.json({id: 'new'}))) : next(to, how);
                        0""");
        browser.value(CONFIRM);
        browser.await("location.pathname.startsWith('/console/rollouts/') && document.readyState === 'complete'");

        assertThat(browser.value("sessionStorage.told").asText()).contains("Roll out", "has taken effect");
    }

    @Test
    void a_reason_that_fills_its_field_gets_a_warning() throws Exception {
        browser.value(
                "document.querySelector('#ask-words').focus(); document.execCommand('insertText', false, 'x'.repeat(1001))");

        assertThat(browser.value("ask.innerText").asText()).contains("ends after 1000 characters");
    }

    @Test
    void the_second_click_of_a_double_click_confirms_nothing() throws Exception {
        lookUpGets("Promise.resolve(Response.json({quarantine: 'crashes'}))");
        browser.value(CONFIRM);
        browser.await("document.querySelector('#ask-fault').textContent");
        browser.value("document.querySelector('#ask-ok')"
                + ".dispatchEvent(new MouseEvent('click', {detail: 2, bubbles: true, cancelable: true}))");
        assertThat(browser.value("document.querySelector('#ask-ok').disabled").asBoolean()).as("it sends").isFalse();
    }

    @Test
    void the_second_of_two_quick_enters_confirms_nothing() throws Exception {
        assertThat(browser.value("""
                ['Enter', 'Enter', 'x', 'Enter'].map(key => document.querySelector('#ask-words')
                  .dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true, cancelable: true}))).join()""")
                .asText()).isEqualTo("true,false,true,true");
    }

    @Test
    void an_enter_key_that_is_held_confirms_nothing() throws Exception {
        lookUpGets("new Promise(() => {})");
        browser.enter(true);
        assertThat(browser.value("document.querySelector('#ask-ok').disabled").asBoolean()).as("it sends").isFalse();
        browser.enter(false);
        browser.await("document.querySelector('#ask-ok').disabled");
    }

    @Test
    void a_rollout_that_is_cancelled_during_the_look_up_is_not_sent() throws Exception {
        lookUpGets("new Promise(done => window.answer = () => done({ok: true, json: async () => ({})}))");
        browser.value(CONFIRM);
        browser.press("Cancel");
        browser.value("answer()");
        assertThat(browser.value("rollouts").asInt()).isZero();
    }

    @Test
    void the_request_names_the_regions_that_stay_ticked() throws Exception {
        browser.type("#ask-words", "");
        browser.value("""
                const plain = fetch;
                window.fetch = (to, how) => how.body ? new Promise(() => window.body = how.body) : plain(to, how);
                document.querySelectorAll('#ask-regions input').forEach(box => box.click())""");
        browser.value(CONFIRM);
        browser.await("document.querySelector('#ask-fault').textContent === 'Choose at least one region'");
        browser.value("document.querySelector('#ask-regions [value=eu-west]').click()");
        browser.value(CONFIRM);
        browser.await("window.body");
        assertThat(browser.value("body").asText()).contains("\"regions\":[\"eu-west\"]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Roll out", "Mark as staged"})
    void a_version_that_is_replaced_behind_the_dialog_is_named(String button) throws Exception {
        var version = new VersionId(button.replace(' ', '-').toLowerCase(Locale.ROOT));
        Moves.register(region, version);
        try {
            browser.open(region.base().resolve("/console/models/digits/versions/" + version).toString());
            browser.press(button);
            lookUpGets("Promise.resolve(Response.json({version: 'v9', createdAt: '2001-01-01T00:00:00Z'}))");
            browser.value(CONFIRM);
            browser.await("ask.innerText.includes('v9 is the name of another version')");
        } finally {
            region.propose(Town.OPERATOR, new CatalogCommand.DeleteVersion(Town.DIGITS, version, "tried"));
        }
    }

    @Test
    void a_version_that_is_archived_behind_the_dialog_is_not_staged_unasked() throws Exception {
        var version = new VersionId("shelved");
        Moves.register(region, version);
        try {
            browser.open(region.base().resolve("/console/models/digits/versions/" + version).toString());
            browser.press("Mark as staged");
            region.propose(Town.OPERATOR,
                    new CatalogCommand.DeclareStage(Town.DIGITS, version, DeclaredStage.ARCHIVED, false));
            browser.value(CONFIRM);
            browser.await("ask.innerText.includes('By now shelved is archived')");
        } finally {
            region.propose(Town.OPERATOR, new CatalogCommand.DeleteVersion(Town.DIGITS, version, "tried"));
        }
    }

    @Test
    void a_page_that_is_gone_is_not_taken_for_a_silent_node() throws Exception {
        lookUpGets("Promise.resolve(Response.json({}))");
        browser.value(
                """
                              const next = fetch;
                              window.fetch = async (to, how) => how.cache ? new Response('<h1>Not found</h1>', {status: 404})
                        : to.includes('/serving') ? Response.json({status: 404}) : next(to, how);
                              0""");
        browser.value(CONFIRM);
        browser.await("rollouts === 1");
    }

    @Test
    void a_freeze_that_ends_behind_the_dialog_is_said_to_have_ended() throws Exception {
        browser.value(
                """
                        window.fetch = async (to, how) => how.cache ? new Response('<p data-post="/approve">') : new Promise(() => window.approved ||= how.body);
                        ask.close();
                        content.insertAdjacentHTML('beforeend', `<button id="yes" data-post="/approve" data-body='{"meaning":"approve"}' data-what="Frozen." data-ends="Frozen. ">`);
                        yes.click()""");
        browser.value(CONFIRM);
        browser.await(
                "document.querySelector('#ask-what').textContent.endsWith('“Frozen.” It is no longer given.') && !window.approved");
        browser.value(CONFIRM);
        browser.await("window.approved");
    }

    @Test
    void a_second_freeze_behind_the_dialog_is_added_to_the_first() throws Exception {
        browser.value(
                """
                        window.fetch = async () => new Response('<p data-post="/approve" data-ends="Second. First. ">');
                        ask.close();
                        content.insertAdjacentHTML('beforeend', `<button id="yes" data-post="/approve" data-body='{"meaning":"approve"}' data-what="First." data-ends="First. ">`);
                        yes.click()""");
        browser.value(CONFIRM);
        browser.await("document.querySelector('#ask-what').textContent === 'First. Also, by now: Second.'");
    }

    @Test
    void an_approval_asks_once_more_if_the_node_says_nothing_of_freezes() throws Exception {
        browser.value(
                """
                        window.fetch = async (to, how) => how.cache ? Response.error() : new Promise(() => window.approved ||= how.body);
                        ask.close();
                        content.insertAdjacentHTML('beforeend', `<button id="yes" data-post="/approve" data-body='{"meaning":"approve"}'>`);
                        yes.click()""");
        browser.value(CONFIRM);
        browser.await("ask.innerText.includes('did not say whether a freeze') && !window.approved");
        browser.value(CONFIRM);
        browser.await("window.approved");
    }
}
