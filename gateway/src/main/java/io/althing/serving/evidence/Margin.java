package io.althing.serving.evidence;

import io.althing.registry.policy.Boundary;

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
