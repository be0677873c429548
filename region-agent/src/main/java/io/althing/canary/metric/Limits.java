package io.althing.canary.metric;

import java.math.BigDecimal;
import java.util.Optional;

/**
 * What a metric allows.
 *
 * @param rollbackBeyond
 *            harm larger than this fails the analysis; with {@link Threshold#ZERO} any harm does
 * @param promoteWithin
 *            harm smaller than this is good enough; without it the metric has no say in promotion
 * @param slo
 *            the worst value of the canary by itself, whatever stable does; for rates
 */
public record Limits(Threshold rollbackBeyond, Optional<Threshold> promoteWithin, Optional<BigDecimal> slo) {

    /** Fails at any harm, promotes within the given one. */
    public static Limits promoteWithin(Threshold boundary) {
        return new Limits(Threshold.ZERO, Optional.of(boundary), Optional.empty());
    }
}
