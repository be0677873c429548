package io.althing.registry.values;

import java.math.BigDecimal;

/** Shares of traffic in hundredths of a percent. */
public final class BasisPoints {
    /** All users. */
    public static final int FULL = 10_000;

    private BasisPoints() {}

    /** Basis points as people write them. */
    public static String percent(int basisPoints) {
        return BigDecimal.valueOf(basisPoints, 2).stripTrailingZeros().toPlainString() + " %";
    }
}
