package io.althing.canary;

import java.util.Optional;

/** Why a metric's values were counted as others, so that its {@link Effect} is wrong. */
public enum Distortion {
    /** A mean counts values below 0 as 0. */
    BELOW_ZERO,
    /** An arm's quantile lies outside the range in which values are told apart. */
    OFF_GRID,
    /** The canary lies where the metric's source only guesses at values. */
    ABOVE_CEILING;

    static Optional<Distortion> of(boolean belowZero, boolean offGrid, boolean aboveCeiling) {
        if (belowZero || offGrid) {
            return Optional.of(belowZero ? BELOW_ZERO : OFF_GRID);
        }
        return aboveCeiling ? Optional.of(ABOVE_CEILING) : Optional.empty();
    }
}
