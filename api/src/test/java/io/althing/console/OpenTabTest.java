package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Anonymous;
import io.althing.http.Settings;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.resource.TestRegion;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A tab that stays open. In a real browser, where one is installed. */
class OpenTabTest {
    private static TestRegion region;
    private static Chromium browser;

    @BeforeAll
    static void start(@TempDir Path data, @TempDir Path profile) throws Exception {
        browser = Chromium.started(profile);
        region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0));
    }

    @AfterAll
    static void stop() throws Exception {
        if (browser != null) {
            browser.close();
            region.close();
        }
    }

    @BeforeEach
    void leaveThePage() throws Exception {
        browser.open("about:blank");
    }

    private static void signInTo(String page) throws Exception {
        browser.open(region.base().resolve("/console/signin?next=" + page + "#" + Town.OPERATOR.id()).toString());
        browser.await("location.pathname === '" + page + "' && document.readyState === 'complete'");
    }

    @Test
    void only_the_values_of_the_policy_that_was_unfolded_stay_unfolded() throws Exception {
        Moves.agreeOnPoliciesThatAskForApproval(region);
        signInTo("/console/policies");

        browser.value("document.querySelector('summary').click(); document.querySelector('h1').textContent = 'old'");
        browser.await("document.querySelector('h1').textContent === 'Policies'");

        assertThat(browser.value("[...document.querySelectorAll('details')].map(each => each.open).join()").asText())
                .matches("true(,false)+");

        browser.value(
                "document.querySelector('summary').focus(); document.querySelector('#content').append('outdated')");
        browser.await("!document.querySelector('#content').textContent.endsWith('outdated')");
        assertThat(browser.value("document.activeElement.tagName").asText()).isEqualTo("SUMMARY");
    }

    @Test
    void a_page_is_renewed_after_the_context_menu_of_a_link() throws Exception {
        signInTo("/console/rollouts");
        browser.value("document.querySelector('#content a').focus()");
        browser.menuKey();

        browser.value("document.querySelector('h1').textContent = 'old'");
        region.propose(Town.OPERATOR, new Command.CreateModel(new ModelName("news"), "", "olga"));

        browser.await("document.querySelector('h1').textContent === 'Rollouts'");
    }

    @Test
    void a_new_version_is_offered_for_comparison_and_the_readers_own_choice_stays() throws Exception {
        region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
        Stream.of(Town.V1, Town.V2).forEach(version -> Moves.register(region, version));
        signInTo("/console/models/digits");
        String pair = "['a', 'b'].map(name => document.querySelector(`[name=${name}]`).value).join()";

        Moves.register(region, Town.V3);
        browser.await(pair + " === 'v2,v3'");
        browser.value("Object.assign(document.querySelector('[name=a]'), {value: 'v1'})"
                + ".dispatchEvent(new Event('input', {bubbles: true}))");
        Moves.register(region, new VersionId("v4"));

        browser.await("document.querySelector('[name=b]').textContent.includes('v4')");
        assertThat(browser.value(pair).asText()).isEqualTo("v1,v3");
    }

    @Test
    void a_tab_that_asked_nothing_for_an_hour_does_not_date_the_outage() throws Exception {
        signInTo("/console/cluster");

        browser.value("""
                const [plain, now] = [fetch, Date.now];
                window.fetch = (to, how) => {
                    window.fetch = () => Promise.reject();
                    Object.defineProperty(document, 'hidden', {value: true, configurable: true});
                    return plain(to, how);
                };
                document.querySelector('#silence').hidden = false;
                window.wake = () => { Date.now = () => now() + 3_600_000; delete document.hidden; };
                0""");
        browser.await("document.hidden && document.querySelector('#silence').hidden");
        browser.value("wake()");

        browser.await("document.body.innerText.includes('This node does not answer. What you see is as of')");
    }

    @Test
    void a_form_works_that_appears_after_a_sign_in_in_another_tab() throws Exception {
        browser.open(region.base().resolve("/console/signin?next=/console/freeze#" + Town.APPROVER.id()).toString());
        browser.await("location.pathname === '/console/freeze' && document.readyState === 'complete'");

        browser.value("fetch('/console/signin', {method: 'POST', headers: {Authorization: 'Bearer "
                + Town.OPERATOR.id() + "'}}); true");
        browser.await("document.querySelector('#freeze') && document.readyState === 'complete'");

        assertThat(browser.text()).contains("In your zone");
    }

    @Test
    void an_edit_can_be_proposed_after_an_admins_sign_in_in_another_tab() throws Exception {
        signInTo("/console/policies/edit");
        browser.type("[name=text]", "mine");
        browser.value("document.querySelector('[name=text]').dispatchEvent(new Event('input'))");

        browser.value("fetch('/console/signin', {method: 'POST', headers: {Authorization: 'Bearer "
                + Town.ADMIN.id() + "'}}); true");

        browser.await("document.querySelector('button.go:enabled') && document.readyState === 'complete'");
        assertThat(browser.value("document.querySelector('[name=text]').value").asText()).isEqualTo("mine");
    }

    @Test
    void a_form_does_not_repeat_a_try_in_another_name() throws Exception {
        String fault = "document.querySelector('#freeze [role=alert]').textContent";
        signInTo("/console/freeze");
        browser.type("[name=reason]", "sale");
        browser.value(
                "window.plain = fetch; window.fetch = (to, how) => to === '/v1/freezes' ? Promise.reject() : plain(to, how); true");
        browser.press("Freeze");
        browser.await(fault);

        browser.value(
                "window.fetch = plain; fetch('/console/signin', {method: 'POST', headers: {Authorization: 'Bearer "
                        + Town.ADMIN.id() + "'}}); true");
        browser.await("document.querySelector('.who').textContent.startsWith('" + Town.ADMIN.id() + " ')");
        browser.press("Freeze");

        browser.await(fault + ".includes('sign in as " + Town.OPERATOR.id() + " again')");
    }

    @Test
    void leaving_a_form_is_questioned_once_it_is_filled_in() throws Exception {
        String leaves = "dispatchEvent(new Event('beforeunload', {cancelable: true}))";
        signInTo("/console/freeze");
        assertThat(browser.value(leaves).asBoolean()).isTrue();

        browser.value("document.querySelector('[name=reason]').focus()");
        browser.key("s");

        assertThat(browser.value(leaves).asBoolean()).isFalse();
    }

    @Test
    void a_blank_before_a_star_does_not_freeze_all_models() throws Exception {
        signInTo("/console/freeze");
        browser.type("[name=reason]", "sale");
        browser.type("[name=models]", "digits *");
        browser.press("Freeze");

        browser.await("document.querySelector('#freeze [role=alert]').textContent.includes('digits *')");
    }

    @Test
    void a_form_still_tells_of_a_try_without_an_answer_when_the_next_is_refused() throws Exception {
        String fault = "document.querySelector('#freeze [role=alert]').textContent";
        signInTo("/console/freeze");
        browser.type("[name=reason]", "sale");

        browser.value("window.fetch = () => Promise.reject(); true");
        browser.press("Freeze");
        browser.await(fault);
        browser.value("window.fetch = async () => Response.json({detail: 'no quorum'}, {status: 503}); true");
        browser.press("Freeze");
        browser.await(fault + ".includes('no quorum')");

        assertThat(browser.value(fault).asText()).contains("earlier try may have taken effect");
    }

    @Test
    void a_form_repeats_a_try_without_an_answer_also_after_another_was_refused() throws Exception {
        String fault = "document.querySelector('#freeze [role=alert]').textContent";
        String reason = "document.querySelector('[name=reason]').value = '%s'";
        signInTo("/console/freeze");
        browser.value("""
                window.keys = [];
                window.fetch = async (path, request) => keys.push(request.headers['Idempotency-Key']) === 1
                  ? Promise.reject() : Response.json({detail: `refusal ${keys.length}`}, {status: 400}); true""");
        browser.value(reason.formatted("sale"));
        browser.press("Freeze");
        browser.await(fault + ".includes('no answer')");
        browser.value(reason.formatted("other"));
        browser.press("Freeze");
        browser.await(fault + ".includes('would not replace')");
        browser.press("Freeze");
        browser.await(fault + ".includes('refusal 2')");

        browser.value(reason.formatted("sale"));
        browser.press("Freeze");

        browser.await(fault + ".includes('refusal 3')");
        assertThat(browser.value("keys.map(key => keys.indexOf(key)).join()").asText()).isEqualTo("0,1,0");
    }

    @Test
    void a_page_is_renewed_around_a_field_in_which_a_day_is_half_typed() throws Exception {
        signInTo("/console/rollouts");
        browser.value("document.querySelector('[name=since]').focus()");
        browser.key("1");

        browser.value("document.querySelector('h1').textContent = 'old'");
        browser.await("document.querySelector('h1').textContent === 'Rollouts'");

        assertThat(browser.value("document.activeElement.validity.badInput").asBoolean()).isTrue();
    }

    @Test
    void a_field_keeps_its_focus_and_selection_when_the_page_around_it_is_replaced() throws Exception {
        String replaced = "new Promise(done => { const page = document.querySelector('#content'); page.append('old');"
                + " new MutationObserver(done).observe(page, {childList: true}); }).then(() => document.activeElement)";
        signInTo("/console/rollouts");

        browser.value("document.querySelector('[name=state]').focus()");
        assertThat(browser.value(replaced + ".then(field => field.name)").asText()).isEqualTo("state");

        browser.type("[name=q]", "fraud");
        browser.value(
                "(field => { field.focus(); field.setSelectionRange(1, 3); })(document.querySelector('[name=q]'))");
        assertThat(
                browser.value(replaced + ".then(field => field.value.slice(field.selectionStart, field.selectionEnd))")
                        .asText())
                .isEqualTo("ra");
    }

    @Test
    void a_form_says_that_the_sign_in_has_ended() throws Exception {
        signInTo("/console/freeze");

        browser.forgetCookies();

        browser.await("document.querySelector('#silence:not([hidden])')?.textContent.includes('sign-in has ended')");
    }

    @Test
    void a_page_that_anybody_may_read_offers_a_sign_in_that_returns_to_it(@TempDir Path data) throws Exception {
        String offer = "document.querySelector('header button').textContent";
        try (TestRegion open = TestRegion.closed(data, store -> store,
                Settings.on("127.0.0.1", 0).with(Anonymous.EVERYTHING))) {
            browser.open(open.base().resolve("/console/models?q=fraud").toString());
            browser.await("document.querySelector('[name=q]')");
            assertThat(browser.value(offer).asText()).isEqualTo("Sign in");

            browser.press("Sign in");
            browser.await("document.querySelector('#token') && document.readyState === 'complete'");
            browser.type("#token", Town.OPERATOR.id());
            browser.press("Sign in");
            browser.await("location.search === '?q=fraud' && document.readyState === 'complete'");
            assertThat(browser.value(offer).asText()).isEqualTo("Sign out");

            browser.forgetCookies();
            browser.await(offer + " === 'Sign in'");
        }
    }

    @Test
    void the_place_that_a_page_was_skipped_to_is_not_tried_as_a_token() throws Exception {
        browser.open(region.base().resolve("/console/signin").toString());
        browser.await("document.querySelector('#sign-in') && document.readyState === 'complete'");

        assertThat(browser.value("new Promise(tell => { window.fetch = async () => tell('tried');"
                + " addEventListener('hashchange', () => tell('left alone')); location.hash = 'content'; })").asText())
                .isEqualTo("left alone");
    }

    @Test
    void an_address_with_a_token_signs_in_where_the_tab_already_asks_for_one() throws Exception {
        browser.open(region.base().resolve("/console/signin").toString());
        browser.await("document.querySelector('#sign-in') && document.readyState === 'complete'");

        browser.value("location.hash = '" + Town.OPERATOR.id() + "'");

        browser.await("location.pathname === '/'");
    }
}
