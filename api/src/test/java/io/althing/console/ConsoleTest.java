package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Settings;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.resource.TestRegion;
import io.althing.store.ForwardingStore;
import io.althing.store.Receipt;
import io.althing.store.RegistryStore;
import io.althing.store.StoreFailure;
import io.althing.store.StoreStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pages in a real browser, where one is installed. */
class ConsoleTest {
    private static final AtomicBoolean CUT_OFF = new AtomicBoolean();
    private static TestRegion region;
    private static Chromium browser;

    @BeforeAll
    static void start(@TempDir Path data, @TempDir Path profile) throws Exception {
        browser = Chromium.started(profile);
        region = TestRegion.closed(data, ConsoleTest::watched, Settings.on("127.0.0.1", 0));
    }

    @AfterAll
    static void stop() throws Exception {
        if (browser != null) {
            browser.close();
            region.close();
        }
    }

    /** A page that stayed open without its cookie would go to its own sign-in, and cancel the next test's address. */
    @BeforeEach
    void comeAnew() throws Exception {
        browser.open("about:blank");
        browser.forgetCookies();
    }

    /** The same store, which says that it has not heard the others for a while when the test wants it. */
    private static RegistryStore watched(RegistryStore store) {
        return new ForwardingStore(store) {
            @Override
            public StoreStatus status() {
                StoreStatus s = super.status();
                return CUT_OFF.get()
                        ? new StoreStatus(s.node(), s.leader(), s.leads(), s.term(), s.lastIndex(), s.appliedIndex(),
                                Duration.ZERO, Duration.ofSeconds(42), s.auditSize(), s.chainDigest(), s.members(),
                                s.levels(), false)
                        : s;
            }
        };
    }

    private static void pressRollOut(TestRegion other) throws Exception {
        other.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
        Moves.register(other, Town.V1);
        signIn(other, Town.OPERATOR.id());
        browser.open(other.base().resolve("/console/models/digits").toString());
        browser.press("Roll out");
    }

    private static void signIn(String who) throws Exception {
        signIn(region, who);
    }

    private static void signIn(TestRegion region, String who) throws Exception {
        browser.open(region.base().resolve("/console/signin").toString());
        browser.type("#token", who);
        browser.press("Sign in");
        browser.await("location.pathname === '/' && document.readyState === 'complete'");
    }

    private static void open(String path) throws Exception {
        browser.open(region.base().resolve(path).toString());
    }

    @Test
    void a_newcomer_rolls_out_a_version_sees_it_move_takes_it_back_and_verifies_the_log() throws Exception {
        open("/console/policies");
        browser.await("location.pathname === '/console/signin'");
        browser.requireAccessible("sign in");
        browser.type("#token", "nobody's");
        browser.press("Sign in");
        browser.await("document.querySelector('#sign-in-fault').textContent.includes('no one here holds this token')");
        browser.type("#token", Town.OPERATOR.id());
        browser.press("Sign in");
        browser.await("location.pathname === '/console/policies' && document.readyState === 'complete'");
        browser.requireAccessible("policies");

        open("/");
        assertThat(browser.text()).contains("No model yet");
        region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "small pictures", "olga"));
        Moves.register(region, Town.V1);
        browser.await("document.body.innerText.includes('digits v1 is ready')");
        assertThat(browser.text()).as("without a reload").doesNotContain("No model yet");

        Moves.agreeOnPoliciesThatAskForApproval(region);
        browser.follow("models");
        browser.requireAccessible("models");
        browser.follow("digits");
        browser.requireAccessible("model");
        browser.press("Roll out");
        browser.type("#ask-words", "it is better");
        browser.value("document.querySelector('#ask-ok').click()");
        browser.await("location.pathname.startsWith('/console/rollouts/')");
        browser.await("document.body.innerText.includes('it is better')");
        browser.requireAccessible("rollout");
        String rollout = browser.value("location.pathname").asText();

        open("/");
        assertThat(browser.text()).contains("digits v1 waits for approval");
        browser.requireAccessible("overview");
        signIn(Town.APPROVER.id());
        open(rollout);
        browser.press("Approve");
        browser.value("document.querySelector('#ask-ok').click()");
        browser.await("document.querySelector('h1 .state').textContent === 'running'");
        signIn(Town.OPERATOR.id());
        Moves.promoteEverywhere(region, rollout);
        Moves.register(region, Town.V2);
        open(Moves.rollOut(region, Town.V2, "[]", Town.AP, 0));
        browser.press("Emergency rollback");
        assertThat(browser.value("document.querySelector('#ask-what').textContent").asText()).contains("at once");
        browser.value("document.querySelector('#ask-ok').click()");
        assertThat(browser.value("document.querySelector('#ask').open").asBoolean()).as("a reason is needed").isTrue();
        browser.type("#ask-words", "wrong answers reported");
        browser.value("document.querySelector('#ask-ok').click()");
        browser.await("document.querySelector('#ask-fault').textContent.includes('Not confirmed yet by ap-south')");
        browser.press("Close");
        browser.await("document.querySelector('h1 .state').textContent === 'rolling back'");
        assertThat(browser.text()).as("the region that had it has not answered yet").contains(
                "not confirmed yet, may still serve v2; rolled back: wrong answers reported (by olga)");
        browser.value("[...document.querySelectorAll('a')].find(a => a.textContent === 'Postmortem').click()");
        browser.await("location.pathname.endsWith('/postmortem') && document.readyState === 'complete'");
        assertThat(browser.text()).contains("The rollout has not ended", "Decided by olga", "What is different in v2");
        browser.requireAccessible("postmortem");
        browser.window(390, 800, false);
        assertThat(browser.value("[...document.querySelectorAll('.wide')].map(t => t.scrollWidth - t.clientWidth)"))
                .as("on a phone, no column is out of sight").isNotEmpty().allMatch(hidden -> hidden.asInt() == 0);

        browser.follow("Compare with the version before");
        assertThat(browser.text()).contains("digits v1 and v2", "quarantined");
        browser.requireAccessible("comparison");
        browser.follow("v2");
        browser.requireAccessible("version");
        browser.follow("policies");
        browser.follow("History");
        browser.requireAccessible("history of policies");
        browser.follow("Set 1");
        browser.requireAccessible("policy sets");
        browser.follow("policies");
        browser.follow("Edit");
        browser.await("document.querySelector('#findings li')");
        browser.requireAccessible("editor");

        browser.window(390, 800, false);
        browser.follow("rollouts");
        browser.value("document.querySelector('select[name=state]').value = 'rolled back'");
        browser.press("Search");
        browser.await("location.search.includes('state=rolled+back') && document.readyState === 'complete'");
        assertThat(browser.text()).contains("digits v2").doesNotContain("digits v1");
        assertThat(browser.value("document.documentElement.scrollWidth").asInt()).as("on a phone").isLessThan(391);
        browser.requireAccessible("rollouts");

        open("/console/audit?model=digi");
        assertThat(browser.text()).contains("No entry matches. Each field takes a whole name");
        open("/console/audit?model=digits");
        browser.requireAccessible("audit");
        open("/console/audit/1");
        browser.press("Verify here");
        browser.await("document.querySelector('#verification .good, #verification .bad')");
        assertThat(browser.text()).contains("Verified: the entry is in the log, unchanged.");
        browser.requireAccessible("entry");
        open("/console/cluster");
        browser.requireAccessible("cluster");
        assertThat(browser.faults()).filteredOn(fault -> !fault.contains("401") && !fault.contains("409")).isEmpty();
    }

    @Test
    void a_rollback_names_the_region_that_keeps_the_version_and_enters_the_page(@TempDir Path data) throws Exception {
        try (TestRegion other = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0))) {
            other.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            List.of(Town.V1, Town.V2).forEach(version -> Moves.register(other, version));
            Moves.agreeOnPoliciesThatAskForApproval(other);
            Moves.rollOut(other, Town.V1, "[\"ap-south\"]", Town.AP, 4);
            String succeeded = Moves.rollOut(other, Town.V2, "[\"eu-west\"]", Town.EU, 4);
            Moves.rollOut(other, Town.V2, "[\"ap-south\"]", Town.AP, 0);
            signIn(other, Town.OPERATOR.id());
            browser.open(other.base().resolve(succeeded).toString());
            browser.press("Emergency rollback");
            browser.type("#ask-words", "wrong answers");
            browser.value("document.querySelector('#ask-ok').click(); document.querySelector('#ask').close()");
            browser.await("document.querySelector('#ask[open] #ask-fault')?.textContent.includes('served in eu-west')");
            assertThat(other.as(Town.OPERATOR).get(succeeded).body()).contains("serves v2, which is quarantined");
            browser.open("about:blank");
            browser.faults().clear();
        }
    }

    @Test
    void a_region_that_is_cut_off_says_since_when() throws Exception {
        signIn(Town.OPERATOR.id());
        CUT_OFF.set(true);
        open("/");
        assertThat(browser.text()).contains("This region has been out of step with the others for at least 42 s",
                "console of another region");
        CUT_OFF.set(false);
        browser.await("!document.body.innerText.includes('out of step')");
        open("/console/freeze");
        CUT_OFF.set(true);
        browser.await("document.body.innerText.includes('out of step')");
        CUT_OFF.set(false);
    }

    @Test
    void buttons_work_however_many_tabs_are_open() throws Exception {
        signIn(Town.OPERATOR.id());
        for (int tab = 0; tab < 8; tab++) {
            browser.openBeside(region.base().resolve("/console/cluster").toString());
        }
        assertThat(browser.value("Promise.race([fetch('/v1/models').then(a => a.status),"
                + " new Promise(r => setTimeout(r, 20000, 'no answer'))])").asText()).isEqualTo("200");
    }

    @Test
    void a_button_that_is_pressed_again_after_an_unknown_outcome_acts_once(@TempDir Path data) throws Exception {
        var late = new AtomicBoolean(true);
        try (TestRegion other = TestRegion.closed(data, store -> new ForwardingStore(store) {
            @Override
            public CompletableFuture<Receipt> propose(Proposal proposal, Duration deadline) {
                CompletableFuture<Receipt> done = super.propose(proposal, deadline);
                return late.getAndSet(false)
                        ? done.thenCompose(receipt -> CompletableFuture.failedFuture(
                                new StoreFailure(StoreFailure.Reason.OUTCOME_UNKNOWN, "it took too long")))
                        : done;
            }
        }, Settings.on("127.0.0.1", 0))) {
            pressRollOut(other);
            browser.value("document.querySelector('#ask-ok').click()");
            browser.await("document.querySelector('#ask-fault').textContent");
            browser.value("document.querySelector('#ask-ok').click()");
            browser.await("location.pathname.startsWith('/console/rollouts/')");
            browser.open("about:blank");
            browser.faults().clear();
        }
    }

    @Test
    void what_is_typed_and_the_button_in_focus_outlast_a_renewal_of_the_page() throws Exception {
        signIn(Town.OPERATOR.id());
        open("/console/audit");
        browser.type("input[name=model]", "digits");
        browser.value("document.querySelector('.search button').focus(); document.querySelector('.search').id = 'old';"
                + " document.dispatchEvent(new Event('visibilitychange'))");
        browser.await("!document.querySelector('#old')");
        assertThat(browser.value("document.activeElement.form?.model.value").asText()).isEqualTo("digits");
    }

    @Test
    void selected_text_stays_selected_when_another_part_of_the_page_changes() throws Exception {
        signIn(Town.OPERATOR.id());
        open("/console/cluster");
        browser.value("getSelection().selectAllChildren(document.querySelector('#nodes'));"
                + " document.querySelector('h1').id = 'old'; document.dispatchEvent(new Event('visibilitychange'))");
        browser.await("!document.querySelector('#old')");
        assertThat(browser.value("getSelection().anchorNode.id").asText()).isEqualTo("nodes");
    }

    @Test
    void a_tab_names_whoever_signed_in_at_another_one() throws Exception {
        signIn(Town.OPERATOR.id());
        browser.value("fetch('/console/signin', {method: 'POST', headers: {Authorization: 'Bearer anna'}})"
                + ".then(() => document.dispatchEvent(new Event('visibilitychange')))");
        browser.await("document.querySelector('.who').textContent === 'anna approver'");
    }

    @Test
    void a_button_that_is_pressed_after_another_tab_signed_out_asks_to_sign_in(@TempDir Path data) throws Exception {
        try (TestRegion other = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0))) {
            pressRollOut(other);
            browser.forgetCookies();
            browser.value("""
                    window.keys = [];
                    const plain = fetch;
                    window.fetch = (to, how) => (how.body && keys.push(how.headers['Idempotency-Key']), plain(to, how));
                    0""");
            for (int presses = 1; presses <= 2; presses++) {
                browser.value("document.querySelector('#ask-ok').click()");
                browser.await("keys.length === " + presses
                        + " && document.querySelector('#ask-fault').textContent.includes('Sign in again')");
            }
            assertThat(browser.value("keys[0] === keys[1]").asBoolean()).as("it stays the same request").isTrue();
        }
    }

    @Test
    void the_answer_to_a_cancelled_dialog_leaves_the_next_one_alone(@TempDir Path data) throws Exception {
        var slow = new CompletableFuture<Boolean>();
        try (TestRegion other = TestRegion.closed(data, store -> new ForwardingStore(store) {
            @Override
            public CompletableFuture<Receipt> propose(Proposal proposal, Duration deadline) {
                return slow.thenCompose(over -> super.propose(proposal, deadline));
            }
        }, Settings.on("127.0.0.1", 0))) {
            pressRollOut(other);
            browser.value("const plain = fetch; fetch = (to, how) => (window.posted ||= how.body, plain(to, how)); 0");
            browser.value("document.querySelector('#ask-ok').click()");
            browser.await("window.posted");
            browser.press("Cancel");
            browser.press("Emergency rollback");
            assertThat(browser.value("document.querySelector('#ask-ok').disabled").asBoolean()).isFalse();
            slow.complete(true);
            browser.await("performance.getEntriesByType('resource').some(r => r.name.endsWith('/v1/rollouts'))");
            assertThat(browser.value("document.querySelector('#ask').open").asBoolean()).isTrue();
            browser.open("about:blank");
            browser.faults().clear();
        }
    }

    @ParameterizedTest
    @CsvSource({"'', false", "a+1+x, false", "a+1+x c+3+z, true", "a+1+x d+4+w, false"})
    void an_entry_is_verified_once_as_many_regions_signed_as_the_policy_asks_for(String signed, boolean enough)
            throws Exception {
        open("/console/signin");
        String policy = "log l+0+v\\nwitness a a+1+x\\nwitness b b+2+y\\nwitness c c+3+z\\n"
                + "group regions 2 a b c\\nquorum regions\\n";
        assertThat(browser.value("import('" + Assets.address("verify.js") + "').then(program => program.suffices('"
                + policy + "', '" + signed + "'.split(' ')))").asBoolean()).isEqualTo(enough);
    }

    @Test
    void over_plain_HTTP_the_page_says_how_else_an_entry_is_verified() throws Exception {
        signIn(Town.OPERATOR.id());
        open("/console/audit/0");
        browser.value("delete Crypto.prototype.subtle");
        browser.press("Verify here");
        browser.await("document.querySelector('#verification .bad')");
        assertThat(browser.text()).contains("only over HTTPS and on localhost. Use: althing audit prove 0");
    }

    @Test
    void a_token_in_curly_quotes_is_not_blamed_on_the_node() throws Exception {
        open("/console/signin");
        browser.type("#token", "“olga”");
        browser.press("Sign in");
        browser.await("document.querySelector('#sign-in-fault').textContent");
        assertThat(browser.text()).contains("Copy the token again");
    }

    @Test
    void a_link_in_a_chat_opens_the_page_for_whoever_is_signed_in() throws Exception {
        signIn(Town.OPERATOR.id());
        browser.open("data:text/html,<a href='" + region.base().resolve("/console/cluster") + "'>look</a>");
        browser.value("document.querySelector('a').click()");
        browser.await("location.protocol === 'http:' && document.readyState === 'complete'");
        assertThat(browser.value("location.pathname").asText()).isEqualTo("/console/cluster");
    }

    @Test
    void a_page_whose_node_fails_and_then_is_gone_says_so_and_that_it_cannot_sign_out(@TempDir Path data)
            throws Exception {
        try (TestRegion other = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0))) {
            signIn(other, Town.OPERATOR.id());
            assertThat(browser.text()).doesNotContain("has not answered");
            other.store().close();
            browser.await("!document.querySelector('#silence').hidden");
            assertThat(browser.text()).doesNotContain("has not answered").contains("It says: ");
        }
        browser.await("document.body.innerText.includes('This node has not answered since')");
        browser.press("Sign out");
        browser.await("document.body.innerText.includes('Sign out failed')");
        browser.faults().clear();
    }

    @Test
    void signing_out_ends_the_session_also_for_whoever_kept_the_cookie() throws Exception {
        signIn(Town.OPERATOR.id());
        assertThat(browser.value("document.cookie").asText()).as("what scripts see of the session").isEmpty();
        browser.press("Sign out");
        browser.await("location.pathname === '/console/signin'");
        open("/");
        browser.await("location.pathname === '/console/signin'");
    }
}
