package io.althing.registry.policy;

import java.time.LocalDate;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Times in the five fields of crontab(5): minute, hour, day of the month, month, day of the week. A field is {@code *}, a number, a range
 * {@code 1-5}, steps {@code *}{@code /15}, or several of these with commas; months and days may be named {@code jan}, {@code mon}. If both days are
 * restricted, either suffices. All times are local, as seconds since 1970 on a clock that never changes.
 */
public final class Schedule {
    private static final int DAY = 86_400;
    private static final int MINUTES = 1_440;
    private static final int YEAR = 366;
    private static final List<String> MONTHS = List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep",
            "oct", "nov", "dec");
    private static final List<String> DAYS = List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat");

    private final BitSet minutes;
    private final BitSet hours;
    private final BitSet days;
    private final BitSet months;
    private final BitSet weekdays;
    private final boolean either;

    private Schedule(List<BitSet> fields, boolean either) {
        this.minutes = fields.get(0);
        this.hours = fields.get(1);
        this.days = fields.get(2);
        this.months = fields.get(3);
        this.weekdays = fields.get(4);
        this.either = either;
    }

    /** The schedule, or nothing if the text is none. */
    public static Optional<Schedule> parse(String text) {
        String[] fields = text.trim().toLowerCase(Locale.ROOT).split("\\s+", -1);
        if (fields.length != 5) {
            return Optional.empty();
        }
        try {
            BitSet weekdays = field(fields[4], 0, 7, DAYS, 0);
            weekdays.set(0, weekdays.get(0) || weekdays.get(7));
            return Optional.of(new Schedule(List.of(field(fields[0], 0, 59, List.of(), 0),
                    field(fields[1], 0, 23, List.of(), 0), field(fields[2], 1, 31, List.of(), 0),
                    field(fields[3], 1, 12, MONTHS, 1), weekdays),
                    !fields[2].startsWith("*") && !fields[4].startsWith("*")));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static BitSet field(String text, int least, int most, List<String> names, int firstName) {
        var values = new BitSet();
        for (String item : text.split(",", -1)) {
            String[] steps = item.split("/", 2);
            String[] ends = steps[0].equals("*") ? new String[]{"" + least, "" + most} : steps[0].split("-", 2);
            int from = number(ends[0], names, firstName);
            int to = ends.length == 2 ? number(ends[1], names, firstName) : steps.length == 2 ? most : from;
            int step = steps.length == 2 ? number(steps[1], List.of(), 0) : 1;
            if (from < least || to > most || from > to || step < 1 || step > Integer.MAX_VALUE - from) {
                throw new NumberFormatException(item);
            }
            for (int value = from; value <= to; value += step) {
                values.set(value);
            }
        }
        return values;
    }

    private static int number(String text, List<String> names, int firstName) {
        int named = names.indexOf(text);
        return named >= 0 ? named + firstName : Integer.parseInt(text);
    }

    /** Whether there is such a time in the next five years, so that a 29th of February is one. */
    public boolean comes() {
        LocalDate first = LocalDate.ofEpochDay(0);
        return first.datesUntil(first.plusYears(5)).anyMatch(this::on);
    }

    private boolean on(LocalDate day) {
        boolean ofMonth = days.get(day.getDayOfMonth());
        boolean ofWeek = weekdays.get(day.getDayOfWeek().getValue() % 7);
        return months.get(day.getMonthValue()) && (either ? ofMonth || ofWeek : ofMonth && ofWeek);
    }

    private boolean at(int minute) {
        return hours.get(minute / 60) && minutes.get(minute % 60);
    }

    /** The last time up to the given one, unless it is longer ago than so many seconds. */
    OptionalLong latest(long local, long longest) {
        long day = Math.floorDiv(local, (long) DAY);
        int minute = (int) (Math.floorMod(local, (long) DAY) / 60);
        for (long back = 0; back <= longest / DAY + 1; back++, minute = MINUTES - 1) {
            if (on(LocalDate.ofEpochDay(day - back))) {
                for (int m = minute; m >= 0; m--) {
                    if (at(m)) {
                        return OptionalLong.of((day - back) * DAY + m * 60L);
                    }
                }
            }
        }
        return OptionalLong.empty();
    }

    /** The first time after the given one, within a year. */
    OptionalLong next(long local) {
        long day = Math.floorDiv(local, (long) DAY);
        int minute = (int) (Math.floorMod(local, (long) DAY) / 60) + 1;
        for (int ahead = 0; ahead <= YEAR; ahead++, minute = 0) {
            if (on(LocalDate.ofEpochDay(day + ahead))) {
                for (int m = minute; m < MINUTES; m++) {
                    if (at(m)) {
                        return OptionalLong.of((day + ahead) * DAY + m * 60L);
                    }
                }
            }
        }
        return OptionalLong.empty();
    }
}
