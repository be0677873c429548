package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.page.Words;
import io.althing.registry.Command;
import io.althing.registry.Town;
import io.althing.resource.TestRegion;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TimeZoneTest {
    private static final Duration NEPAL = Duration.ofHours(5).plusMinutes(45);

    @Test
    void times_are_in_the_readers_zone_with_utc_beside_them_also_after_the_page_has_changed(@TempDir Path data,
            @TempDir Path profile) throws Exception {
        try (var browser = Chromium.started(profile); TestRegion region = TestRegion.start(data)) {
            browser.zone("Asia/Kathmandu");
            browser.open(region.base().resolve("/").toString());
            assertLocalTime(browser);

            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            browser.await("document.querySelector('.story').innerText.includes('digits')");
            assertLocalTime(browser);
        }
    }

    private static void assertLocalTime(Chromium browser) throws Exception {
        JsonNode time = browser.value("(t => [t.dateTime, t.textContent])(document.querySelector('time'))");
        Instant at = Instant.parse(time.get(0).asText());
        assertThat(time.get(1).asText()).startsWith(Words.time(at.plus(NEPAL)) + " (")
                .endsWith(Words.time(at).substring(11) + " UTC)");
    }
}
