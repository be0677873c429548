package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Settings;
import io.althing.registry.Town;
import io.althing.resource.TestRegion;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stop that a rollback without a way back offers, in a real browser. */
class StopDialogTest {
    private static final String OFFERS = "document.querySelector('#ask-versions')";

    @AutoClose
    private TestRegion region;
    @AutoClose
    private Chromium browser;

    @BeforeEach
    void serveFirstVersion(@TempDir Path data, @TempDir Path profile) throws Exception {
        region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0));
        region.as(Town.OPERATOR).post("/v1/models", "{\"model\": \"digits\"}");
        Moves.register(region, Town.V1);
        Moves.rollOut(region, Town.V1, "[\"ap-south\"]", Town.AP, 0);
        browser = Chromium.started(profile);
        browser.open(
                region.base().resolve("/console/signin?next=/console/models/digits#" + Town.OPERATOR.id()).toString());
    }

    @Test
    void it_needs_a_click_and_a_reason_of_its_own() throws Exception {
        browser.press("Emergency rollback");
        browser.await(OFFERS + ".textContent === 'Stop serving'");
        browser.type("#ask-words", "harm");

        browser.value(OFFERS + ".firstChild.dispatchEvent(new MouseEvent('click', {bubbles: true, detail: 2}))");
        assertThat(browser.value("document.querySelector('#ask-title').textContent").asText())
                .isEqualTo("Emergency rollback");

        browser.press("Stop serving");
        assertThat(browser.value("document.querySelector('#ask-words').value").asText()).isEmpty();
    }

    @Test
    void its_repetition_after_a_lost_answer_names_what_was_rolled_out_since() throws Exception {
        browser.press("Stop serving");
        browser.type("#ask-words", "harm");
        browser.value("window.usual = fetch; window.fetch = (to, how) => usual(to, how).then(answer =>"
                + " how?.method === 'POST' ? Promise.reject() : answer); true");
        browser.press("Stop serving");
        browser.await("document.body.innerText.includes('Press the button once more')");
        Moves.confirm(region, Town.AP);
        Moves.rollOut(region, Town.V1, "[\"ap-south\"]", Town.AP, 0);

        browser.value("window.fetch = usual; true");
        browser.press("Stop serving");

        browser.await("document.body.innerText.includes('Regions are now to serve: ap-south v1')");
    }
}
