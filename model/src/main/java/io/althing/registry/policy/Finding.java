package io.althing.registry.policy;

import java.util.Locale;

/** What a region's agent finds out about a version besides what its checks report. */
public enum Finding {
    /** It showed what the policy requires before any traffic. */
    VALID,
    /** It did not, or could not be served at all. */
    INVALID,
    /** The analysis ran out of time without a result. */
    INCONCLUSIVE,
    /** It ran out of time, and one of the two versions was never seen. */
    NO_DATA,
    /** Requests or answers are not what the model was trained on. */
    DRIFT,
    /** The last checks are unlike all before. */
    ANOMALY,
    /** Earlier rollouts that began like this one failed. */
    EARLY_WARNING,
    /** Small losses in several metrics add up. */
    RISK,
    /** Something blocks the step that did not when it passed, or when a person was asked. It may be found again. */
    SETBACK;

    /** Whether it only hints at harm, so that the policy says what it does. */
    public boolean signal() {
        return ordinal() >= DRIFT.ordinal() && this != SETBACK;
    }

    /** As people write it. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
