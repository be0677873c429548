package io.althing.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MomentTest {
    @ParameterizedTest
    @CsvSource({"11:27:40, 2026-01-31T11:27:40Z", "14:27, 2026-01-30T14:27:00Z",
            "2026-01-02 14:27:40 UTC, 2026-01-02T14:27:40Z", "2026-01-02T14:27:40+02:00, 2026-01-02T12:27:40Z",
            "25:00,", "2026-02-30 10:00,", "noon,"})
    void a_time_without_a_day_is_the_last_such_time(String text, String expected) {
        assertThat(Moment.read(text, Instant.parse("2026-01-31T12:00:00Z")))
                .isEqualTo(Optional.ofNullable(expected).map(Instant::parse));
    }
}
