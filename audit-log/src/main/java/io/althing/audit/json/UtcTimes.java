package io.althing.audit.json;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/** {@link Instant#parse} and {@link Instant#toString} with short cuts for the years 0 to 9999, since most rows hold a time. */
public final class UtcTimes {
    private static final String FORM = "0000-00-00T00:00:00.000000000";
    private static final int POINT = FORM.indexOf('.');
    private static final long FIRST_SECOND = LocalDateTime.of(0, 1, 1, 0, 0).toEpochSecond(ZoneOffset.UTC);
    private static final long LAST_SECOND = LocalDateTime.of(9999, 12, 31, 23, 59, 59).toEpochSecond(ZoneOffset.UTC);

    private UtcTimes() {}

    /** The same text as {@link Instant#toString}. */
    public static String format(Instant time) {
        if (time.getEpochSecond() < FIRST_SECOND || time.getEpochSecond() > LAST_SECOND) {
            return time.toString();
        }
        LocalDateTime utc = LocalDateTime.ofEpochSecond(time.getEpochSecond(), 0, ZoneOffset.UTC);
        int nanos = time.getNano();
        byte[] text = (FORM + "Z").getBytes(StandardCharsets.US_ASCII);
        digits(text, 4, utc.getYear());
        digits(text, 7, utc.getMonthValue());
        digits(text, 10, utc.getDayOfMonth());
        digits(text, 13, utc.getHour());
        digits(text, 16, utc.getMinute());
        digits(text, POINT, utc.getSecond());
        digits(text, FORM.length(), nanos);
        int end = POINT + (nanos == 0 ? 0 : nanos % 1_000_000 == 0 ? 4 : nanos % 1000 == 0 ? 7 : 10);
        text[end] = 'Z';
        return new String(text, 0, end + 1, StandardCharsets.ISO_8859_1);
    }

    private static void digits(byte[] text, int end, int number) {
        for (int at = end - 1, left = number; left > 0; at--, left /= 10) {
            text[at] = (byte) ('0' + left % 10);
        }
    }

    /** @throws java.time.format.DateTimeParseException if the text is no time */
    public static Instant parse(String text) {
        try {
            return hasForm(text)
                    ? LocalDateTime
                            .of(number(text, 0, 4), number(text, 5, 7), number(text, 8, 10), number(text, 11, 13),
                                    number(text, 14, 16),
                                    number(text, 17, POINT), number(text, POINT + 1, FORM.length()))
                            .toInstant(ZoneOffset.UTC)
                    : Instant.parse(text);
        } catch (DateTimeException e) {
            // a leap second, 24:00, or no time at all
            return Instant.parse(text);
        }
    }

    private static boolean hasForm(String text) {
        int end = text.length() - 1;
        boolean fits = end >= POINT && end <= FORM.length() && text.charAt(end) == 'Z';
        for (int i = 0; fits && i < end; i++) {
            char c = text.charAt(i);
            fits = FORM.charAt(i) == (c >= '0' && c <= '9' ? '0' : c);
        }
        return fits;
    }

    /** Digits behind the end count as zeros. */
    private static int number(String text, int from, int to) {
        int number = 0;
        for (int i = from; i < to; i++) {
            number = 10 * number + (i < text.length() - 1 ? text.charAt(i) - '0' : 0);
        }
        return number;
    }
}
