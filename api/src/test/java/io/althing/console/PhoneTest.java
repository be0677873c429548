package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Settings;
import io.althing.registry.Papers;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.region.JournalRef;
import io.althing.registry.values.Blob;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.resource.TestRegion;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pages in a browser that is 390 px wide. */
class PhoneTest {
    @Test
    void a_postmortem_shows_the_failures_of_both_versions(@TempDir Path data, @TempDir Path profile) throws Exception {
        try (TestRegion region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0));
                var browser = Chromium.started(profile)) {
            String rollout = failsItsAnalysis(region);
            browser.open(region.base().resolve("/console/signin#" + Town.OPERATOR.id()).toString());
            browser.await("location.pathname === '/' && document.readyState === 'complete'");
            browser.window(390, 800, false);
            browser.open(region.base().resolve(rollout + "/postmortem").toString());

            assertThat(browser.text()).contains("Users whom each version failed");
            assertThat(browser.value("[...document.querySelectorAll('.wide')].map(t => t.scrollWidth - t.clientWidth)"))
                    .as("no column is out of sight").allMatch(hidden -> hidden.asInt() == 0);
        }
    }

    @Test
    @Tag("long")
    void a_running_analysis_shows_its_whole_table_and_all_charts_have_names(@TempDir Path data, @TempDir Path profile)
            throws Exception {
        try (TestRegion region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0));
                var browser = Chromium.started(profile)) {
            String rollout = failsItsAnalysis(region);
            region.as(Town.agent(Town.AP)).put("/v1/regions/ap-south/agent",
                    """
                            {"analyses": [{"rollout": "%s", "metrics": [{"name": "error_rate", "kind": "rate",
                              "canary": {"n": 5, "bad": 2}, "stable": {"n": 90, "bad": 1},
                              "difference": {"estimate": 0.39, "low": -1, "high": 1, "tooFewUsers": true}}],
                              "path": [{"check": 1, "logRollback": 0, "bound": 5}, {"check": 2, "logRollback": 1, "bound": 5}]}]}"""
                            .formatted(rollout.replaceFirst(".*/", "")));
            browser.open(region.base().resolve("/console/signin#" + Town.OPERATOR.id()).toString());
            browser.await("location.pathname === '/' && document.readyState === 'complete'");
            browser.window(390, 800, false);
            browser.open(region.base().resolve(rollout).toString());
            browser.await("document.body.innerText.includes('too few users to tell')");

            assertThat(browser.value("(t => t.scrollWidth - t.clientWidth)(document.querySelector('.figures .wide'))")
                    .asInt()).as("pixels out of sight").isZero();
            browser.requireAccessible("rollout with charts");
            browser.follow("digits");
            assertThat(browser.text()).contains("What most users got");
            browser.requireAccessible("model with its chart");
        }
    }

    private static String failsItsAnalysis(TestRegion region) throws Exception {
        region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
        Moves.agreeOnPoliciesThatAskForApproval(region);
        Moves.register(region, Town.V1);
        Moves.rollOut(region, Town.V1, "[\"ap-south\"]", Town.AP, 4);
        Moves.register(region, Town.V2);
        String page = Moves.rollOut(region, Town.V2, "[\"ap-south\"]", Town.AP, 0);
        String id = page.replaceFirst(".*/", "");
        region.propose(Town.agent(Town.AP), new Command.OpenRollbackVote(new RollbackVoteId(id), new RolloutId(id),
                Town.AP, Papers.evidence(1, 4.7), "accuracy fell", Blob.of("[]".getBytes(StandardCharsets.UTF_8)),
                new JournalRef("journal-1", 1), Town.signed(Town.AP)));
        return page;
    }
}
