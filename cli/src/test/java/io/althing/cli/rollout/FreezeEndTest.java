package io.althing.cli.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.client.UserError;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FreezeEndTest {
    /** Summer time begins on the Sunday after it. */
    private static final ZonedDateTime FRIDAY = ZonedDateTime.parse("2026-03-27T17:30+01:00[Europe/Berlin]");

    @ParameterizedTest
    @CsvSource({"MONDAY, 2026-03-30T07:00:00Z", "sat 14:00, 2026-03-28T13:00:00Z", "friday, 2026-04-03T07:00:00Z",
            "friday 18:00, 2026-03-27T17:00:00Z", "tomorrow, 2026-03-28T08:00:00Z", "6:15, 2026-03-28T05:15:00Z",
            "2026-04-01, 2026-04-01T07:00:00Z", "2026-04-01T10:00, 2026-04-01T08:00:00Z",
            "2026-04-01T10:00Z, 2026-04-01T10:00:00Z", "2026-04-01 10:00-05:00, 2026-04-01T15:00:00Z",
            "Wed 2026-04-01 10:00:11 UTC, 2026-04-01T10:00:11Z", "2026-04-01 9:00 UTC, 2026-04-01T09:00:00Z",
            "Wed 2026-04-01 10:00:11 GMT+02:00, 2026-04-01T08:00:11Z",
            "Wed 2026-04-01 10:00:11 GMT, 2026-04-01T10:00:11Z", "2026-04-01T10:00:00+0100, 2026-04-01T09:00:00Z",
            "2026-04-01 10:00:00 +0100, 2026-04-01T09:00:00Z", "2026-04-01 10:00 UTC+2, 2026-04-01T08:00:00Z",
            "2026-04-01T10:00:00.500Z, 2026-04-01T10:00:00.500Z", "90m, 2026-03-27T18:00:00Z",
            "3d, 2026-03-30T16:30:00Z"})
    void the_end_is_read_in_the_callers_zone(String text, Instant end) {
        assertThat(FreezeEnd.read(text, FRIDAY)).isEqualTo(end);
    }

    @Test
    void a_printed_end_is_read_back_from_any_zone() {
        for (String zone : ZoneId.getAvailableZoneIds()) {
            String printed = FreezeEnd.written(FRIDAY.withZoneSameInstant(ZoneId.of(zone)));
            assertThat(FreezeEnd.read(printed, FRIDAY)).as(printed).isEqualTo(FRIDAY.toInstant());
        }
    }

    @Test
    void a_weekday_must_be_that_of_the_date() {
        assertThatThrownBy(() -> FreezeEnd.read("mon 2026-04-03", FRIDAY)).hasMessageContaining("is a friday");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "soon", "mo", "2026-02-30", "monday 25:00", "sunday 24:00", "3", "-2h", "1M"})
    void anything_else_is_refused_with_examples(String text) {
        assertThatThrownBy(() -> FreezeEnd.read(text, FRIDAY)).isInstanceOf(UserError.class)
                .hasMessageContaining("write monday");
    }

    @ParameterizedTest
    @CsvSource({"Berlin, GMT, no known zone", "Europe/Berln, GMT, no known zone", "CET-1CEST, GMT+01:00, summer time",
            ":/etc/localtime, GMT+01:00, summer time", "GMT+2, GMT+02:00, sign", ":GMT+2, GMT+02:00, sign",
            ":BST, Asia/Dhaka, Asia/Dhaka", "GMT-0:30, GMT-00:30, sign",
            "BST, Asia/Dhaka, Asia/Dhaka"})
    void a_zone_that_java_misreads_gets_a_warning(String variable, ZoneId taken, String warning) {
        assertThat(FreezeEnd.doubt(variable, taken).orElseThrow()).contains(warning);
    }

    @ParameterizedTest
    @CsvSource({"'', GMT", "GMT, GMT", "UTC0, GMT", "JST-9, GMT+09:00", "EST, America/Panama",
            "Europe/Berlin, Europe/Berlin"})
    void other_zones_get_none(String variable, ZoneId taken) {
        assertThat(FreezeEnd.doubt(variable, taken)).isEmpty();
    }

    @Test
    void in_the_hour_that_autumn_repeats_a_time_means_the_one_ahead() {
        assertThat(FreezeEnd.read("2:45", ZonedDateTime.parse("2026-10-25T02:30+01:00[Europe/Berlin]")))
                .isEqualTo("2026-10-25T01:45:00Z");
        assertThat(FreezeEnd.read("sunday 2:30", ZonedDateTime.parse("2026-10-25T02:45+02:00[Europe/Berlin]")))
                .isEqualTo("2026-10-25T01:30:00Z");
    }
}
