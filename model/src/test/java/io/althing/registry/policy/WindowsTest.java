package io.althing.registry.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WindowsTest {
    /** Dublin: an hour ahead of UTC from the last Sunday of March to that of October. */
    private static final List<Window.Offset> DUBLIN = List.of(new Window.Offset(0, 0),
            new Window.Offset(Instant.parse("2026-03-29T01:00:00Z").getEpochSecond(), 3_600),
            new Window.Offset(Instant.parse("2026-10-25T01:00:00Z").getEpochSecond(), 0));

    private static Window window(Window.Kind kind, String schedule, Duration length) {
        return new Window(kind, schedule, length.toMillis(), "Europe/Dublin", "", DUBLIN);
    }

    @ParameterizedTest
    @CsvSource({"2026-02-06T17:59:59Z, open", "2026-02-06T18:00:00Z, 2026-02-09T08:00:00Z",
            "2026-02-09T07:59:59Z, 2026-02-09T08:00:00Z", "2026-02-09T08:00:00Z, open", "2026-07-10T16:59:59Z, open",
            "2026-07-10T17:00:00Z, 2026-07-13T07:00:00Z", "2026-03-28T12:00:00Z, 2026-03-30T08:00:00Z"})
    void a_weekend_is_closed_by_local_time(Instant at, String until) {
        List<Window> weekends = List.of(window(Window.Kind.DENY, "0 18 * * fri", Duration.ofHours(62)));
        assertThat(Windows.closed(weekends, at).map(c -> c.until().toString()).orElse("open")).isEqualTo(until);
    }

    @Test
    void an_allowing_window_closes_all_other_times_and_a_denying_one_beats_it() {
        Window mornings = window(Window.Kind.ALLOW, "0 9 * * 1-5", Duration.ofHours(3));
        Window monday = window(Window.Kind.DENY, "30 9 * * mon", Duration.ofMinutes(30));
        Instant ten = Instant.parse("2026-02-10T10:00:00Z");
        assertThat(Windows.closed(List.of(mornings, monday), ten)).isEmpty();
        assertThat(Windows.closed(List.of(mornings, monday), ten.plusSeconds(7_200)).orElseThrow().until())
                .isEqualTo("2026-02-11T09:00:00Z");
        assertThat(Windows.closed(List.of(mornings, monday), Instant.parse("2026-02-09T09:45:00Z")).orElseThrow()
                .until()).isEqualTo("2026-02-09T10:00:00Z");
        assertThat(Windows.closed(List.of(), ten)).isEmpty();
    }

    @Test
    void the_next_closed_time_is_found_whatever_closes_it() {
        Window mornings = window(Window.Kind.ALLOW, "0 9 * * 1-5", Duration.ofHours(3));
        Window noons = window(Window.Kind.ALLOW, "0 12 * * 1-5", Duration.ofHours(1));
        Window weekends = window(Window.Kind.DENY, "0 18 * * fri", Duration.ofHours(62));
        Instant ten = Instant.parse("2026-02-10T10:00:00Z");
        assertThat(Windows.closes(List.of(mornings), ten)).contains(Instant.parse("2026-02-10T12:00:00Z"));
        assertThat(Windows.closes(List.of(mornings, noons), ten)).contains(Instant.parse("2026-02-10T13:00:00Z"));
        assertThat(Windows.closes(List.of(weekends), ten)).contains(Instant.parse("2026-02-13T18:00:00Z"));
        assertThat(Windows.closes(List.of(), ten)).isEmpty();
    }

    @Test
    void working_days_that_are_allowed_minute_by_minute_end_on_saturday() {
        Window minutes = window(Window.Kind.ALLOW, "* * * * mon-fri", Duration.ofMinutes(1));
        assertThat(Windows.closes(List.of(minutes), Instant.parse("2026-02-09T00:00:00Z")))
                .contains(Instant.parse("2026-02-14T00:00:00Z"));
    }

    /** Clocks in Dublin skip 1:00 to 2:00 in March and show it twice in October. */
    @ParameterizedTest
    @CsvSource({"30 1 * * *, 20, 2026-03-29T01:00:00Z, 2026-03-29T01:20:00Z",
            "30 1 * * *, 20, 2026-10-25T00:30:00Z, 2026-10-25T00:50:00Z",
            "0 1 * * *, 90, 2026-10-25T00:00:00Z, 2026-10-25T01:30:00Z",
            "50 23 28 3 *, 1439, 2026-03-28T23:50:00Z, 2026-03-29T23:49:00Z"})
    void a_window_is_as_long_as_it_says_when_clocks_change(String schedule, int minutes, Instant from, Instant to) {
        List<Window> allowed = List.of(window(Window.Kind.ALLOW, schedule, Duration.ofMinutes(minutes)));
        List<Instant> open = Stream.iterate(from.minusSeconds(60), at -> !at.isAfter(to), at -> at.plusSeconds(60))
                .filter(at -> Windows.closed(allowed, at).isEmpty()).toList();
        assertThat(open).hasSize(minutes).startsWith(from);
        assertThat(Windows.closed(allowed, from.minusSeconds(1)).orElseThrow().until()).isEqualTo(from);
        assertThat(Windows.closed(allowed, to.plusSeconds(2_400))).as("it does not open again").isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0 0 * * 1/2147483647", "", "* * * *", "60 * * * *", "* 24 * * *", "* * 0 * *",
            "* * * 13 *", "* * * * 8",
            "5-1 * * * *", "*/0 * * * *", "a * * * *", "1,,2 * * * *", "* * * * * *"})
    void what_is_no_schedule_is_none(String text) {
        assertThat(Schedule.parse(text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'*/15 * * * *', true", "'0 0 29 2 *', true", "'0 0 30 2 *', false", "'0 0 31 apr *', false",
            "'0 0 1,15 * mon', true", "'59 23 31 dec sun', true"})
    void a_schedule_tells_whether_it_ever_comes(String text, boolean comes) {
        assertThat(Schedule.parse(text).orElseThrow().comes()).isEqualTo(comes);
    }
}
