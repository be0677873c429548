package io.althing.canary;

import io.althing.canary.Threshold.Absolute;
import io.althing.canary.Threshold.OddsRatio;
import io.althing.canary.Threshold.Ratio;
import io.althing.canary.Threshold.Relative;
import io.althing.registry.Boundary;

/**
 * A boundary as one linear contrast of the two arms' means: sign·(canary − ratio·stable) − shift. It is above zero exactly
 * when the harm exceeds the boundary.
 *
 * @param sign
 *            1 if more is worse, −1 if less is worse
 * @param ratio
 *            what stable's mean is multiplied by
 * @param shift
 *            the tolerated difference, in units of the metric's grid
 */
public record Margin(int sign, double ratio, double shift) {

    public static Margin of(Threshold boundary, HarmDirection bad, double cap) {
        int sign = bad == HarmDirection.INCREASE ? 1 : -1;
        return switch (boundary) {
            case Absolute a -> new Margin(sign, 1, a.value().doubleValue() / cap);
            case Relative r -> new Margin(sign, 1 + sign * r.value().doubleValue(), 0);
            case Ratio r -> new Margin(sign, r.value().doubleValue(), 0);
            case OddsRatio o -> throw new IllegalArgumentException(
                    "an odds ratio of " + o.value().toPlainString() + " is not a linear contrast");
        };
    }

    /** For a rate of failures, whose odds are about the rate itself. */
    public static Margin ofFailures(Boundary boundary) {
        double value = boundary.value().doubleValue();
        return switch (boundary) {
            case Boundary.Absolute _ -> new Margin(1, 1, value);
            case Boundary.Relative _ -> new Margin(1, 1 + value, 0);
            case Boundary.Ratio _,Boundary.OddsRatio _ -> new Margin(1, value, 0);
        };
    }
}
