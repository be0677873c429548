package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.http.Settings;
import io.althing.page.Words;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.resource.TestRegion;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TimeZoneTest {
    private static final Duration NEPAL = Duration.ofHours(5).plusMinutes(45);

    @Test
    void times_are_in_the_readers_zone_with_utc_beside_them_also_after_the_page_has_changed(@TempDir Path data,
            @TempDir Path profile) throws Exception {
        try (var browser = Chromium.started(profile)) {
            browser.zone("Asia/Kathmandu");
            try (TestRegion region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0))) {
                browser.open(region.base().resolve("/console/signin#" + Town.OPERATOR.id()).toString());
                browser.await("location.pathname === '/' && document.readyState === 'complete'");
                assertLocalTime(browser);

                region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
                browser.await("document.querySelector('.story').innerText.includes('digits')");
                assertLocalTime(browser);
                freezesUntilALocalTime(browser);

                region.propose(Town.OPERATOR, new Command.DeclareRegionAbsent(Town.AP, "fire"));
                for (String page : List.of("/", "/console/cluster")) {
                    browser.open(region.base().resolve(page).toString());
                    assertThat(browser.text()).containsPattern("\\(fire\\) since [0-9 :-]+ \\([0-9 :-]+ UTC\\)");
                }
            }
            browser.await("!document.querySelector('#silence').hidden");
            assertThat(browser.text()).containsPattern("since [0-9 :-]+ \\([0-9 :-]+ UTC\\)");
        }
    }

    private static void freezesUntilALocalTime(Chromium browser) throws Exception {
        LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(3);
        browser.follow("Freeze rollouts");
        browser.type("[name=until]", day + "T09:00");
        browser.type("[name=reason]", "sale");
        browser.type("[name=models]", "dig*, digits");
        browser.value("document.querySelector('[value=eu-west]').click()");
        browser.press("Freeze");
        browser.await("location.pathname === '/' && document.readyState === 'complete'");

        assertThat(browser.text()).contains("dig*, digits in ap-south, us-east are frozen until " + day
                + " 09:00:00 (03:15:00 UTC), by olga: sale");
    }

    private static void assertLocalTime(Chromium browser) throws Exception {
        JsonNode time = browser.value("(t => [t.dateTime, t.textContent])(document.querySelector('time'))");
        Instant at = Instant.parse(time.get(0).asText());
        assertThat(time.get(1).asText()).startsWith(Words.time(at.plus(NEPAL)) + " (")
                .endsWith(Words.time(at).substring(11) + " UTC)");
    }
}
