package io.althing.console.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.console.Chromium;
import io.althing.console.Moves;
import io.althing.http.Settings;
import io.althing.registry.Papers;
import io.althing.registry.Town;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.resource.TestRegion;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The editor of the global policy, in a real browser, while somebody else proposes another file. */
class PolicyEditorTest {
    /** This module cannot read policy files, so every text counts as good. No proposal finds a quorum. */
    private static final String WITHOUT_QUORUM = """
            window.proposals = 0;
            (real => window.fetch = async (path, request) => {
              if (request.method === 'PUT') return Response.json({detail: `no quorum for try ${++proposals} on ${request.headers['If-Match']}`}, {status: 503});
              const answer = await real(path, request);
              return request.method === 'POST' ? Response.json({...await answer.json(), proposal: {}}) : answer;
            })(fetch); true""";
    private static final String FAULT = "document.querySelector('#policy [role=alert]').textContent";

    @Test
    void it_asks_also_after_a_try_that_failed_and_takes_no_double_click_for_the_answer(@TempDir Path data,
            @TempDir Path profile) throws Exception {
        try (TestRegion region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0));
                var browser = Chromium.started(profile)) {
            Moves.agreeOnPoliciesThatAskForApproval(region);
            browser.open(region.base().resolve("/console/signin#" + Town.ADMIN.id()).toString());
            browser.await("location.pathname === '/' && document.readyState === 'complete'");
            browser.open(region.base().resolve("/console/policies/edit").toString());
            browser.value(WITHOUT_QUORUM);
            assertThat(browser.text()).doesNotContain("an earlier edit");
            browser.type("[name=text]", "mine");
            browser.press("Propose");
            browser.await(FAULT + ".includes('try 1')");

            region.propose(Town.ADMIN, Papers.global(GlobalPolicy.OnSilence.KEEP));
            browser.press("Propose");
            browser.await(FAULT);
            assertThat(browser.value(FAULT).asText()).contains("Another file was proposed");

            browser.value("document.querySelector('button.go')"
                    + ".dispatchEvent(new MouseEvent('click', {detail: 2, bubbles: true, cancelable: true}))");
            assertThat(browser.value(FAULT).asText()).contains("Another file was proposed");
            browser.press("Propose");
            browser.await(FAULT + ".includes('try 2')");
            assertThat(browser.value(FAULT).asText())
                    .contains("on " + region.as(Town.ADMIN).get("/v1/policies/global").etag());

            browser.value("document.querySelector('[name=text]').dispatchEvent(new Event('input'))");
            browser.press("Propose");
            browser.await(FAULT);
            assertThat(browser.value(FAULT).asText()).as("after more typing").contains("Another file was proposed");

            browser.value("HTMLAnchorElement.prototype.click = () => window.saved = true; true");
            browser.press("Download");
            browser.await(FAULT + ".includes('may undo it') && !window.saved");
            browser.press("Download");
            browser.await("window.saved");
            requireOwnFileIsKnownAfterAReload(browser);
            requireRepeatNoticesALaterFile(browser);
            requireDownloadAsksOnceAtASlowNode(browser);
            requireOwnProposalWithoutAnswerIsKnown(browser);
            requireDiscardAsks(browser);
        }
    }

    private static void requireOwnProposalWithoutAnswerIsKnown(Chromium browser) throws Exception {
        browser.value(
                """
                        window.proposed = 'mine';
                        window.fetch = async (path, {method, body}) => {
                          const {text} = JSON.parse(body);
                          if (method === 'POST') return Response.json({faults: [], warnings: [], changes: [], proposal: {text}, typed: text, proposed});
                          proposed = text;
                          throw new Error();
                        }; true""");
        for (String text : List.of("first", "second")) {
            browser.value("document.querySelector('[name=text]').value = '" + text + "'");
            browser.press("Propose");
            browser.await(FAULT);
            assertThat(browser.value(FAULT).asText()).contains("gave no answer");
        }
    }

    private static void requireDiscardAsks(Chromium browser) throws Exception {
        String text = "document.querySelector('[name=text]').value";
        browser.type("[name=text]", "an hour's work");
        browser.value("window.confirm = () => { window.asked = true; return false; }; true");
        browser.press("Discard my changes");
        browser.await("window.asked");
        assertThat(browser.value(text).asText()).contains("an hour's work");

        browser.value("window.confirm = () => true; true");
        browser.press("Discard my changes");
        browser.await("window.asked === undefined && document.readyState === 'complete'");
        assertThat(browser.value(text).asText()).doesNotContain("an hour's work");
    }

    private static void requireDownloadAsksOnceAtASlowNode(Chromium browser) throws Exception {
        browser.value("""
                window.saved = false;
                window.late = Promise.withResolvers();
                window.fetch = () => window.late.promise.then(() =>
                  Response.json({faults: [], warnings: ['late'], changes: [], proposed: 'mine'})); true""");
        browser.press("Download");
        browser.await(FAULT + ".includes('does not answer')");
        browser.value("window.late.resolve(); window.fetch = () => Promise.reject(); true");
        browser.await("document.querySelector('#findings').textContent.includes('late')");
        browser.press("Download");
        browser.await("window.saved");
    }

    private static void requireRepeatNoticesALaterFile(Chromium browser) throws Exception {
        browser.value(
                """
                        let puts = 0;
                        window.fetch = async (path, request) => request.method === 'PUT' && !puts++ ? Promise.reject()
                          : Response.json({faults: [], warnings: [], changes: [], proposal: {}, typed: 'more', proposed: 'mine'}); true""");
        browser.value("document.querySelector('[name=text]').value = 'more'");
        browser.press("Propose");
        browser.await(FAULT + ".includes('gave no answer')");
        browser.press("Propose");
        browser.await(FAULT + ".includes('another file was proposed since')");
    }

    private static void requireOwnFileIsKnownAfterAReload(Chromium browser) throws Exception {
        String proposed = """
                window.fetch = async (path, request) => Response.json({faults: [], warnings: [], changes: [],
                  typed: JSON.parse(request.body).text, proposed: '%s'});
                HTMLAnchorElement.prototype.click = () => window.saved = true; window.saved = false; true""";
        browser.value(proposed.formatted("theirs"));
        browser.press("Download");
        browser.await(FAULT + ".includes('may undo it')");
        browser.press("Download");
        browser.await("window.saved");
        browser.value("location.reload(); true");
        browser.await("window.saved === undefined && document.readyState === 'complete'");
        assertThat(browser.text()).contains("This is an earlier edit that this tab has kept");

        browser.value(proposed.formatted("mine"));
        browser.type("[name=text]", "mine, and more");
        browser.press("Download");
        browser.await("window.saved || " + FAULT);
        assertThat(browser.value(FAULT).asText()).isEmpty();
    }
}
