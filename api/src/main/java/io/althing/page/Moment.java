package io.althing.page;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A time as people copy it from a page or a log. */
public final class Moment {
    private static final Pattern WRITTEN = Pattern
            .compile(
                    "(?:(\\d{4}-\\d\\d-\\d\\d)[ T])?(\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?) ?(?:UTC|Z|([-+]\\d\\d:\\d\\d))?");

    private Moment() {}

    /** Without an offset it is in UTC, and without a day it is the last such time. Empty if the text is no time. */
    public static Optional<Instant> read(String text, Instant now) {
        Matcher parts = WRITTEN.matcher(text.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            ZoneOffset zone = parts.group(3) == null ? ZoneOffset.UTC : ZoneOffset.of(parts.group(3));
            LocalDate day = parts.group(1) == null ? LocalDate.ofInstant(now, zone) : LocalDate.parse(parts.group(1));
            Instant at = day.atTime(LocalTime.parse(parts.group(2))).toInstant(zone);
            return Optional.of(parts.group(1) == null && at.isAfter(now) ? at.minus(Duration.ofDays(1)) : at);
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }
}
