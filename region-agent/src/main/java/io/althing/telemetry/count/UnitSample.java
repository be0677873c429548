package io.althing.telemetry.count;

/**
 * The units that are looked at where there are more than can be remembered: all, then half of them, a quarter and so on. A hash decides,
 * so the same share of each arm is left out, whoever comes when and whatever came of it.
 *
 * @param halvings how often the units were halved, 0 to {@value #MOST}, at which none is left
 */
public record UnitSample(int halvings) {
    public static final UnitSample ALL = new UnitSample(0);
    private static final int MOST = 32;

    /** @param unit a well-mixed hash */
    public boolean has(long unit) {
        return halvings == 0 || (halvings < MOST && unit >>> (Long.SIZE - halvings) == 0);
    }

    public UnitSample half() {
        return new UnitSample(Math.min(MOST, halvings + 1));
    }

    public UnitSample twice() {
        return new UnitSample(Math.max(0, halvings - 1));
    }

    /** Between 0 and 1. */
    public double share() {
        return Math.scalb(1.0, -halvings);
    }
}
