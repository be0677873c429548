package io.althing.watch;

import java.time.Duration;

/**
 * What loss is normal for a version: that of its worst hour, so that a daily cycle is no change. Learning ends after a week, so that a slow decline is not
 * taken for normal.
 */
final class Past {
    private static final long HOUR = Duration.ofHours(1).toMillis();
    private static final int WEEK = 7 * 24;
    /** A version with few users learns for longer. */
    private static final int ENOUGH = 10_000;
    /** A predecessor's past counts for so many observations, and the version's own soon outweigh it. */
    private static final int INHERITED = 500;
    private static final double MUCH = 0.1;
    private static final double SURELY_BELOW = 4.5;
    private static final double LIKELY_ABOVE = -2;

    private Share all = Share.NONE;
    private Share ofHour = Share.NONE;
    private long hour;
    private int hours;
    private double worst;
    private double belated;

    private boolean complete() {
        return hours > WEEK && all.count() >= ENOUGH;
    }

    /** Takes what the hours so far have lacked. If that is much, they were not what they seemed. */
    void amend(Share missed) {
        if (complete()) {
            return;
        }
        all = all.plus(missed);
        belated += missed.count();
        if (belated > MUCH * all.count()) {
            worst = 0;
            ofHour = Share.NONE;
        }
    }

    void add(Share seen, long at) {
        if (complete()) {
            return;
        }
        if (at / HOUR > hour) {
            worst = Math.max(worst, ofHour.bound(LIKELY_ABOVE));
            ofHour = Share.NONE;
            hour = at / HOUR;
            hours++;
        }
        all = all.plus(seen);
        ofHour = ofHour.plus(seen);
    }

    /** The past with which a successor begins. */
    Past inherited() {
        var next = new Past();
        double count = Math.min(all.count(), INHERITED);
        next.all = new Share(Math.max(worst, all.mean()) * count, count);
        return next;
    }

    double observations() {
        return all.count();
    }

    /** Twice the odds of the normal loss; 1 while nothing is known. */
    double tolerated() {
        double normal = Math.max(worst, all.bound(SURELY_BELOW));
        return 2 * normal / (1 + normal);
    }
}
