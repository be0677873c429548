package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Settings;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import io.althing.resource.TestRegion;
import io.althing.store.Consistency;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A browser, and a region in whose registry eu-west serves v1 and ap-south v2. */
abstract class RollbackDialogSetUp {
    static final String CONFIRM = "document.querySelector('#ask-ok').click()";
    static final String FAULT = "document.querySelector('#ask[open] #ask-fault')?.textContent";
    static final String ANSWERED = FAULT + " !== ''";
    static final String MODEL = "/console/models/digits";
    static Chromium browser;
    TestRegion region;

    @BeforeAll
    static void startBrowser(@TempDir Path profile) throws Exception {
        browser = Chromium.started(profile);
    }

    @AfterAll
    static void stopBrowser() throws Exception {
        if (browser != null) {
            browser.close();
        }
    }

    @BeforeEach
    void serveTwoVersions(@TempDir Path data) {
        region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0));
        region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
        Moves.agreeOnPoliciesThatAskForApproval(region);
        List.of(Town.V1, Town.V2).forEach(version -> Moves.register(region, version));
        Moves.rollOut(region, Town.V1, "[\"eu-west\"]", Town.EU, 4);
        Moves.rollOut(region, Town.V2, "[\"ap-south\"]", Town.AP, 4);
    }

    @AfterEach
    void stop() throws Exception {
        browser.open("about:blank");
        region.close();
    }

    void press(String token, String page, String button) throws Exception {
        browser.open(region.base().resolve("/console/signin#" + token).toString());
        browser.await("location.pathname === '/' && document.readyState === 'complete'");
        browser.open(region.base().resolve(page).toString());
        // the first of its name, since the newest version stands first
        String found = "[...document.querySelectorAll('button')].find(b => b.textContent === '" + button + "')";
        browser.await("document.readyState === 'complete' && " + found);
        assertThat(browser.value(found + ".disabled").asBoolean()).as(button + " is disabled").isFalse();
        browser.value(found + ".click()");
        browser.type("#ask-words", "wrong answers");
    }

    static void confirmUntil(String condition) throws Exception {
        browser.value(CONFIRM);
        browser.await(condition);
    }

    /** Changes get the value of this expression, and their keys are noted. */
    static void changesGet(String answer) throws Exception {
        browser.value("""
                window.keys = [];
                const plain = fetch;
                window.fetch = async (to, how) => how.method === 'POST'
                    ? (keys.push(how.headers['Idempotency-Key']), %s) : plain(to, how);
                0""".formatted(answer));
    }

    void v2FollowsV1AndV3FollowsV2() {
        Moves.replace(region, Town.V2, Town.EU);
        Moves.register(region, Town.V3);
        Moves.replace(region, Town.V3, Town.EU);
    }

    void v3IsRolledBack() {
        region.as(Town.OPERATOR).post("/v1/models/digits/rollback", "{\"reason\": \"harm\"}");
        Moves.confirm(region, Town.EU);
    }

    boolean serves(Region place, VersionId version) {
        return region.store().read(new Consistency.Local(),
                state -> state.get(Table.TARGETS, Table.key(Town.DIGITS, place))).join().value().orElseThrow()
                .names(version);
    }

    /** v3 has been rolled back, and the regions serve v2 and v1, so that the emergency rollback names neither. */
    void itIsUnclearWhichVersionIsMeant() {
        Moves.rollOut(region, Town.V1, "[\"us-east\"]", Town.US, 4);
        v2FollowsV1AndV3FollowsV2();
        v3IsRolledBack();
    }
}
