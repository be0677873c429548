package io.althing.watch;

import java.util.List;

/** One loss under watch. What may be the beginning of a change joins the past only once it has proved to be none. */
final class Signal {
    private final ChangeDetector detector = new ChangeDetector();
    private Past past = new Past();
    /** Page's cumulative sum of the loss above the allowed one. The suspect stretch began when it was last 0. */
    private double excess;
    private Share suspect = Share.NONE;
    private Share unlearned = Share.NONE;

    /**
     * Takes an observation, and returns the evidence of a change.
     *
     * @param lesson what the past learns from it
     */
    double add(double loss, double allowed, Share lesson, long at) {
        excess = Math.max(0, excess + loss - allowed);
        suspect = suspect.plus(new Share(loss, 1));
        unlearned = unlearned.plus(lesson);
        if (excess == 0) {
            past.add(unlearned, at);
            suspect = Share.NONE;
            unlearned = Share.NONE;
        }
        return detector.add(loss, allowed);
    }

    /** The signals with which a successor begins. */
    static List<Signal> inherited(List<Signal> signals) {
        return signals.stream().map(signal -> {
            var next = new Signal();
            next.past = signal.past.inherited();
            return next;
        }).toList();
    }

    double excess() {
        return excess;
    }

    Past past() {
        return past;
    }

    /** The observations since the change seems to have begun. */
    Share suspect() {
        return suspect;
    }

    /** Forgets all but the past. */
    void reset() {
        detector.reset();
        excess = 0;
        suspect = Share.NONE;
        unlearned = Share.NONE;
    }
}
