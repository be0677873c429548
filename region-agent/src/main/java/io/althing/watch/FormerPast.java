package io.althing.watch;

import java.util.List;

/**
 * What was normal before a person accepted a trouble. It is to return when the trouble is over: after a stretch whose loss it allows, and which is surely
 * better than the trouble, so that luck does not end an acceptance.
 *
 * @param aboveSlo whether it overrode the {@code slo} itself
 * @param signal the one that showed the trouble
 * @param stretch the latest observations, as far back as their loss is allowed
 */
record FormerPast(List<Signal> signals, boolean aboveSlo, int signal, Share trouble, Share stretch) {
    private static final int SHORTEST = 30;
    private static final double SURELY_BELOW = 6;

    FormerPast after(double loss, double allowed) {
        Share longer = stretch.plus(new Share(loss, 1));
        return longer.mean() <= allowed
                ? new FormerPast(signals, aboveSlo, signal, trouble, longer)
                : new FormerPast(signals, aboveSlo, signal, trouble.plus(longer), Share.NONE);
    }

    boolean returns() {
        return stretch.count() >= SHORTEST && stretch.bound(SURELY_BELOW) < trouble.mean();
    }

    FormerPast inherited() {
        return new FormerPast(Signal.inherited(signals), false, signal, trouble, Share.NONE);
    }
}
