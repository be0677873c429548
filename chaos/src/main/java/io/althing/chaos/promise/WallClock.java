package io.althing.chaos.promise;

import io.althing.registry.policy.Window;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.List;

/** When windows are open, by the clocks that people see: minute by minute, by the rules of the platform. */
public final class WallClock {
    private static final Instant FIRST = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant LAST = Instant.parse("2030-01-01T00:00:00Z");

    private WallClock() {}

    /** What a policy file's reader adds to a window in the zone. */
    public static List<Window.Offset> offsets(ZoneId zone) {
        ZoneRules rules = zone.getRules();
        var offsets = new ArrayList<Window.Offset>();
        offsets.add(new Window.Offset(0, rules.getOffset(FIRST).getTotalSeconds()));
        for (ZoneOffsetTransition next = rules.nextTransition(FIRST); next != null
                && next.getInstant().isBefore(LAST); next = rules.nextTransition(next.getInstant())) {
            offsets.add(new Window.Offset(next.getInstant().getEpochSecond(),
                    next.getOffsetAfter().getTotalSeconds()));
        }
        return offsets;
    }

    /** Whether the window is open then: it began at most its duration ago. */
    static boolean open(Window window, Instant at) {
        ZoneId zone = ZoneId.of(window.timeZone());
        long minutes = window.durationMillis() / 60_000;
        LocalDateTime now = LocalDateTime.ofInstant(at, zone).truncatedTo(ChronoUnit.MINUTES).plusHours(2);
        for (long back = 0; back <= minutes + 240; back++) {
            LocalDateTime begin = now.minusMinutes(back);
            if (comes(window.schedule(), begin)) {
                Instant began = instant(begin, zone.getRules());
                if (!began.isAfter(at) && at.isBefore(began.plusMillis(window.durationMillis()))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** A time that comes twice is the first of both; one that is skipped is the moment of the change. */
    private static Instant instant(LocalDateTime local, ZoneRules rules) {
        ZoneOffsetTransition change = rules.getTransition(local);
        if (change != null && change.isGap()) {
            return change.getInstant();
        }
        ZoneOffset offset = rules.getValidOffsets(local).getFirst();
        return local.toInstant(offset);
    }

    private static boolean comes(String schedule, LocalDateTime at) {
        String[] fields = schedule.split(" ", -1);
        return fits(fields[0], at.getMinute()) && fits(fields[1], at.getHour()) && fits(fields[2], at.getDayOfMonth())
                && fits(fields[3], at.getMonthValue()) && fits(fields[4], at.getDayOfWeek().getValue() % 7);
    }

    /** The fields that drawn policies have: any, every so many, or one. */
    private static boolean fits(String field, int value) {
        return field.equals("*") || (field.startsWith("*/")
                ? value % Integer.parseInt(field.substring(2)) == 0
                : field.matches("[0-9]+") && Integer.parseInt(field) == value);
    }
}
