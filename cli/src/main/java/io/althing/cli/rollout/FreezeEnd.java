package io.althing.cli.rollout;

import io.althing.client.UserError;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The end of a freeze as people say it. Days and times without an offset are in the zone of the caller's clock. */
final class FreezeEnd {
    private static final Pattern LENGTH = Pattern.compile("([0-9]{1,6}) ?([smhd])");
    private static final Pattern DAY_AND_TIME = Pattern
            .compile("([a-z]+|[0-9]{4}-[0-9]{2}-[0-9]{2})?[ t]?([0-9]{1,2}:[0-9]{2}(?::[0-9]{2})?)?");
    private static final Pattern WEEKDAY_AND_DATE = Pattern.compile("([a-z]+) ([0-9]{4}-[0-9]{2}-[0-9]{2})");
    private static final Pattern TIME_AND_OFFSET = Pattern
            .compile("(\\S{10}[ T][0-9:.]+) ?(Z|UTC|GMT|(?:UTC|GMT)?[+-][0-9:]+)");
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("H:mm[:ss]", Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);
    /** A freeze that ended at midnight would let rollouts go on while nobody watches. */
    private static final LocalTime MORNING = LocalTime.of(9, 0);

    /** With an offset: the names of zones depend on the JDK, and are ambiguous. */
    private static final DateTimeFormatter WRITTEN = new DateTimeFormatterBuilder()
            .appendPattern("EEE yyyy-MM-dd HH:mm:ss 'UTC'").appendOffset("+HH:MM", "").toFormatter(Locale.ROOT);

    private FreezeEnd() {}

    /** In a form that {@link #read} takes. */
    static String written(ZonedDateTime end) {
        return WRITTEN.format(end);
    }

    /** @throws UserError if the text is no time */
    static Instant read(String text, ZonedDateTime now) {
        try {
            String said = withoutWeekday(text.strip().toLowerCase(Locale.ROOT));
            Matcher length = LENGTH.matcher(said);
            Matcher named = DAY_AND_TIME.matcher(said);
            // elsewhere a capital M is a month
            if (length.matches() && !text.contains("M")) {
                return now.toInstant().truncatedTo(ChronoUnit.SECONDS)
                        .plus(length(Long.parseLong(length.group(1)), length.group(2)));
            }
            return !said.isEmpty() && named.matches()
                    ? at(Optional.ofNullable(named.group(1)), Optional.ofNullable(named.group(2))
                            .map(time -> LocalTime.parse(time, CLOCK)).orElse(MORNING), now).toInstant()
                    : withOffset(said.toUpperCase(Locale.ROOT));
        } catch (DateTimeException e) {
            throw UserError.usage("--until " + text + " is no time: write monday, 'monday 14:00', tomorrow, 18:00,"
                    + " 2026-01-31, 2026-01-31T12:00Z, or a length such as 90m, 12h or 3d");
        }
    }

    private static Instant withOffset(String said) {
        Matcher parts = TIME_AND_OFFSET.matcher(said);
        if (!parts.matches()) {
            throw new DateTimeException(said);
        }
        return LocalDateTime.parse(parts.group(1).replace(' ', 'T').replaceFirst("T(?=\\d:)", "T0"))
                .atZone(ZoneId.of(parts.group(2))).toInstant();
    }

    private static String withoutWeekday(String said) {
        Matcher both = WEEKDAY_AND_DATE.matcher(said);
        Optional<DayOfWeek> named = both.lookingAt() ? weekday(both.group(1)) : Optional.empty();
        if (named.isEmpty()) {
            return said;
        }
        DayOfWeek actual = LocalDate.parse(both.group(2)).getDayOfWeek();
        if (actual != named.get()) {
            throw UserError.usage("--until " + said + ": that date is a " + actual.name().toLowerCase(Locale.ROOT)
                    + "; give the day or the date");
        }
        return said.substring(both.start(2));
    }

    private static Duration length(long count, String unit) {
        return switch (unit) {
            case "s" -> Duration.ofSeconds(count);
            case "m" -> Duration.ofMinutes(count);
            case "h" -> Duration.ofHours(count);
            default -> Duration.ofDays(count);
        };
    }

    /** A weekday or a time alone means the next one that lies ahead. */
    private static ZonedDateTime at(Optional<String> day, LocalTime time, ZonedDateTime now) {
        LocalDate today = now.toLocalDate();
        LocalDate soonest = ZonedDateTime.of(today, time, now.getZone()).withLaterOffsetAtOverlap().isAfter(now)
                ? today
                : today.plusDays(1);
        LocalDate date = day.map(name -> switch (name) {
            case "today" -> today;
            case "tomorrow" -> today.plusDays(1);
            default -> weekday(name).map(weekday -> soonest.with(TemporalAdjusters.nextOrSame(weekday)))
                    .orElseGet(() -> LocalDate.parse(name));
        }).orElse(soonest);
        ZonedDateTime first = ZonedDateTime.of(date, time, now.getZone());
        return first.isAfter(now) ? first : first.withLaterOffsetAtOverlap();
    }

    private static Optional<DayOfWeek> weekday(String name) {
        return Arrays.stream(DayOfWeek.values())
                .filter(day -> name.length() >= 3 && day.name().toLowerCase(Locale.ROOT).startsWith(name)).findFirst();
    }

    /** Why the zone that Java has taken from the variable TZ may not be the one that was meant. */
    static Optional<String> doubt(String variable, ZoneId taken) {
        String name = variable.replaceFirst("^:", "");
        if (name.matches("GMT[+-].*[1-9].*")) {
            return Optional.of("Java reads the sign in TZ the other way than your shell");
        }
        // the system knows only these three of Java's abbreviations; BST is Bangladesh
        if (ZoneId.SHORT_IDS.containsKey(name) && !List.of("EST", "MST", "HST").contains(name)) {
            return Optional.of("Java reads TZ=" + variable + " as " + taken);
        }
        // for what it cannot read, Java takes GMT with today's offset
        if (!taken.getId().startsWith("GMT")) {
            return Optional.empty();
        }
        if (variable.matches(":?/.*|.*(,|[0-9][A-Za-z]).*")) {
            return Optional.of("the summer time rules in TZ are not read, so times have today's offset");
        }
        return variable.matches(":?(GMT)?|.*[0-9].*")
                ? Optional.empty()
                : Optional.of("TZ=" + variable + " is no known zone, so times are in " + taken);
    }
}
