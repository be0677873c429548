package io.althing.cli.options;

import io.althing.client.UserError;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;

/** A time on the command line: an instant, or a day, which means its start in UTC. */
public final class TimeOption {
    private TimeOption() {}

    /** @throws UserError if the text is neither */
    public static Instant read(String option, String text) {
        try {
            return text.length() == "2026-01-31".length()
                    ? LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC)
                    : Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw UserError
                    .usage(option + " " + text + " is no time: write 2026-01-31 or 2026-01-31T12:00:00Z, in UTC");
        }
    }
}
