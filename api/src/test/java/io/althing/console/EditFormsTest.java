package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.catalog.ModelEntry;
import io.althing.http.Settings;
import io.althing.registry.TagText;
import io.althing.registry.Town;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.resource.TestRegion;
import io.althing.store.Consistency;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The forms that edit, rename and delete, in a real browser. */
class EditFormsTest {
    @AutoClose
    private TestRegion region;
    @AutoClose
    private Chromium browser;

    @BeforeEach
    void signIn(@TempDir Path data, @TempDir Path profile) throws Exception {
        region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0));
        region.propose(Town.OPERATOR, new CatalogCommand.AddModel(Town.DIGITS, Optional.empty(), "", "olga",
                List.of(new TagText("kept", "\na\r\nb "), new TagText("old", "1"), new TagText("tier", "1"))));
        Moves.register(region, Town.V1);
        browser = Chromium.started(profile);
        browser.open(
                region.base().resolve("/console/signin?next=/console/models/digits#" + Town.OPERATOR.id()).toString());
        arrive("/digits");
    }

    private void arrive(String path) throws Exception {
        browser.await("location.pathname === '/console/models" + path + "' && document.readyState === 'complete'");
    }

    private void pressAndLoseTheAnswer(String button) throws Exception {
        browser.value("""
                const plain = fetch;
                window.fetch = async (to, how) => !how.headers['Idempotency-Key'] ? plain(to, how)
                  : (await plain(to, how), window.fetch = plain, Promise.reject());
                document.querySelector('form.form button:not([type])').focus()""");
        browser.press(button);
        browser.await("document.body.innerText.includes('gave no answer')");
        assertThat(browser.value("document.activeElement.textContent").asText()).isEqualTo(button);
    }

    @Test
    void an_edit_that_is_taken_back_after_a_lost_answer_does_not_pass_for_saved() throws Exception {
        browser.follow("Edit");
        browser.type("[data-key=tier] textarea", "2");
        pressAndLoseTheAnswer("Save");
        browser.type("[data-key=tier] textarea", "1");
        browser.press("Save");
        browser.await("document.body.innerText.includes('reload the page')");
    }

    @Test
    void a_freeze_that_is_narrowed_after_a_lost_answer_does_not_pass_for_the_only_one() throws Exception {
        browser.follow("rollouts");
        browser.follow("Freeze rollouts");
        browser.await("document.forms.freeze.until.value");
        browser.type("[name=reason]", "sale");
        pressAndLoseTheAnswer("Freeze");
        browser.type("[name=models]", "digits");
        browser.press("Freeze");
        browser.await("document.body.innerText.includes('would not replace that one')");
    }

    @Test
    void a_repeated_freeze_that_was_lifted_meanwhile_does_not_pass_for_begun() throws Exception {
        browser.follow("rollouts");
        browser.follow("Freeze rollouts");
        browser.await("document.forms.freeze.until.value");
        browser.type("[name=reason]", "sale");
        pressAndLoseTheAnswer("Freeze");
        String id = region.as(Town.ADMIN).get("/v1/freezes").json().getJsonArray("items").getJsonObject(0)
                .getString("id");
        region.as(Town.ADMIN).post("/v1/freezes/" + id + "/lift", "{}");
        browser.press("Freeze");
        browser.await("document.body.innerText.includes('has lifted it since')");
    }

    @Test
    void an_edit_keeps_the_other_tags_and_does_not_overwrite_a_later_change() throws Exception {
        browser.follow("Edit");
        browser.type("[name=owner]", "growth");
        browser.type("[data-key=tier] textarea", "2 ");
        browser.type("[name=tags]", "team=risk, tier=1");
        browser.press("Save");
        browser.await("document.body.innerText.includes('write each on its own line')");
        browser.type("[name=tags]", "team=risk tier=1");
        browser.press("Save");
        browser.await("document.body.innerText.includes('team=risk tier=1\" seems to have several')");
        browser.type("[name=tags]", "tier=3");
        browser.press("Save");
        browser.await("document.body.innerText.includes('name tier twice')");
        browser.type("[name=tags]", "team = risk");
        browser.value("document.querySelector('[data-key=old] input').click()");
        browser.press("Save");
        arrive("/digits");
        ModelEntry saved = region.store().read(new Consistency.Local(), state -> ModelEntry.find(state, Town.DIGITS))
                .join().value().orElseThrow();
        assertThat(saved.model().owner()).isEqualTo("growth");
        assertThat(saved.tags()).isEqualTo(Map.of("kept", "\na\r\nb ", "tier", "2", "team", "risk"));
        assertThat(browser.text()).contains("kept=\"");

        browser.follow("Edit");
        region.as(Town.ADMIN).patch("/v1/models/digits", "{\"description\": \"theirs\"}");
        browser.type("[name=description]", "mine");
        browser.press("Save");
        browser.await("document.body.innerText.includes('changed since you opened the page')");
        browser.requireAccessible("edit");
    }

    @Test
    void an_edit_is_saved_although_a_region_has_fetched_the_files_meanwhile() throws Exception {
        browser.follow("v1");
        browser.follow("Edit");
        region.propose(Town.node(Town.US), new Command.ConfirmArtifacts(Town.DIGITS, Town.V1, Town.US));
        browser.type("[name=description]", "trained in May");
        browser.press("Save");
        arrive("/digits/versions/v1");
        assertThat(browser.text()).contains("trained in May");
    }

    @Test
    void a_colleagues_tag_holds_up_no_edit_of_a_model_whose_revision_has_risen() throws Exception {
        browser.follow("Edit");
        region.as(Town.ADMIN).patch("/v1/models/digits",
                "{\"description\": \"a slip\", \"tags\": {\"theirs\": \"1\"}}");
        region.as(Town.ADMIN).patch("/v1/models/digits", "{\"description\": \"\"}");
        browser.type("[name=tags]", "mine=2");
        browser.press("Save");
        arrive("/digits");
        assertThat(browser.text()).contains("theirs=1", "mine=2");
    }

    @Test
    void fetched_files_hold_up_no_rename_but_a_new_description_holds_up_a_deletion() throws Exception {
        browser.follow("v1");
        browser.follow("Rename");
        region.propose(Town.node(Town.US), new Command.ConfirmArtifacts(Town.DIGITS, Town.V1, Town.US));
        browser.type("[name=to]", "v3");
        browser.press("Rename");
        arrive("/digits/versions/v3");

        browser.follow("Delete");
        region.as(Town.ADMIN).patch("/v1/models/digits/versions/v3", "{\"description\": \"keep this\"}");
        browser.type("[name=confirmed]", "v3");
        browser.press("Delete");
        browser.await("document.body.innerText.includes('changed since you opened the page')");
    }

    @Test
    void a_new_tag_holds_up_the_deletion_of_its_model() throws Exception {
        browser.follow("Delete");
        region.as(Town.ADMIN).patch("/v1/models/digits", "{\"tags\": {\"keep\": \"do not delete\"}}");
        browser.type("[name=confirmed]", "digits");
        browser.press("Delete");
        browser.await("document.querySelector('form.form [role=alert]')?.textContent.includes('Nothing was deleted')");
    }

    @Test
    void a_version_is_staged_and_renamed_and_goes_with_its_model() throws Exception {
        browser.follow("v1");
        browser.press("Mark as staged");
        browser.press("Mark as staged");
        browser.await("document.querySelector('.state').textContent === 'staged'");
        browser.follow("Rename");
        browser.type("[name=to]", "january");
        browser.press("Rename");
        arrive("/digits/versions/january");

        browser.follow("digits");
        browser.follow("Delete");
        assertThat(browser.text()).contains("deletes digits and its version");
        browser.type("[name=confirmed]", "yes");
        browser.press("Delete");
        browser.await("document.body.innerText.includes('To confirm, type digits')");
        browser.type("[name=confirmed]", "digits");
        browser.press("Delete");
        arrive("");
        assertThat(browser.text()).contains("No model yet");
    }

    @Test
    void a_deletion_takes_no_version_that_came_after_the_form_was_opened_even_at_the_second_press() throws Exception {
        browser.follow("Delete");
        browser.type("[name=confirmed]", "digits");
        browser.value(
                "const plain = fetch; window.fetch = (to, how) => how.method === 'DELETE' ? (window.fetch = plain, Promise.reject()) : plain(to, how); 0");
        browser.press("Delete");
        browser.await("document.body.innerText.includes('gave no answer')");
        Moves.register(region, Town.V2);
        region.as(Town.OPERATOR).delete("/v1/models/digits/versions/v1");
        browser.press("Delete");
        browser.await("document.body.innerText.includes('what would go has changed')");
        assertThat(region.as(Town.OPERATOR).get("/v1/models/digits/versions/v2").status()).isEqualTo(200);
    }

    @Test
    void a_form_that_outlives_its_success_sends_a_new_request() throws Exception {
        browser.open(region.base().resolve("/console/new-model").toString());
        browser.await("document.forms['new-model']");
        browser.value(
                "navigation.onnavigate = event => { event.preventDefault(); window.done = (window.done ?? 0) + 1; }");
        browser.type("[name=model]", "echo");
        for (int time = 1; time <= 2; time++) {
            browser.press("Create");
            browser.await("window.done === " + time);
            assertThat(region.as(Town.OPERATOR).delete("/v1/models/echo").status()).isEqualTo(204);
        }
    }
}
