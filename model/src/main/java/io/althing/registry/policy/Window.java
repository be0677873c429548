package io.althing.registry.policy;

import java.time.Instant;
import java.util.List;

/**
 * A time in which steps forward are allowed, or not. It begins whenever its schedule says so and lasts as long as it says.
 *
 * @param schedule minute, hour, day of the month, month, day of the week, as {@link Schedule} reads them
 * @param timeZone by its IANA name, for people
 * @param description why, for people
 * @param offsets what the time zone's clocks show, so that every replica finds the same times whatever it knows of time zones
 */
public record Window(Kind kind, String schedule, long durationMillis, String timeZone, String description,
        List<Offset> offsets) {
    /** Seconds: no time zone changes its clocks by more at once. */
    private static final long MOST_SKIPPED = 86_400;

    public Window {
        offsets = List.copyOf(offsets);
    }

    /** Whether steps are allowed. */
    public enum Kind {
        ALLOW, DENY
    }

    /**
     * How far clocks are ahead of UTC.
     *
     * @param from since when, seconds since 1970
     */
    public record Offset(long from, int seconds) {}

    /** The seconds by which local clocks are ahead of UTC then. */
    int offsetAt(long second) {
        int ahead = 0;
        for (Offset offset : offsets) {
            if (offset.from() > second) {
                break;
            }
            ahead = offset.seconds();
        }
        return ahead;
    }

    /**
     * The first second at which local clocks have reached the time. So a time that comes twice counts once, and one that clocks skip comes when
     * they do.
     */
    private long reached(long local) {
        for (int i = 0; i < offsets.size() - 1; i++) {
            long first = Math.max(i == 0 ? Long.MIN_VALUE : offsets.get(i).from(), local - offsets.get(i).seconds());
            if (first < offsets.get(i + 1).from()) {
                return first;
            }
        }
        return offsets.isEmpty() ? local : Math.max(offsets.getLast().from(), local - offsets.getLast().seconds());
    }

    /** The latest time that local clocks have shown by then. */
    private long shown(long now) {
        long latest = now + offsetAt(now);
        for (int i = 1; i < offsets.size() && offsets.get(i).from() <= now; i++) {
            latest = Math.max(latest, offsets.get(i).from() - 1 + offsets.get(i - 1).seconds());
        }
        return latest;
    }

    /** The end of the window that is open then, seconds since 1970; 0 if none is. */
    long openUntil(Instant at) {
        long now = at.getEpochSecond();
        long length = durationMillis / 1000;
        long longest = length + MOST_SKIPPED;
        return Schedule.parse(schedule).map(times -> times.latest(shown(now), longest))
                .filter(begin -> begin.isPresent()).map(begin -> reached(begin.getAsLong()) + length)
                .filter(end -> end > now).orElse(0L);
    }

    /** When it opens next, seconds since 1970; 0 if not within a year. */
    long opensAfter(Instant at) {
        return Schedule.parse(schedule).map(times -> times.next(shown(at.getEpochSecond())))
                .filter(begin -> begin.isPresent()).map(begin -> reached(begin.getAsLong())).orElse(0L);
    }
}
