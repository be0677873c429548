package io.althing.canary.metric;

import io.althing.serving.evidence.Margin;
import java.math.BigDecimal;

/**
 * How far the canary may differ from stable. As {@code rollbackBeyond} it is the largest harm that does not fail the analysis; as
 * {@code promoteWithin} the smallest harm that is not good enough. Exact decimals, as written in a policy file.
 */
public sealed interface Threshold {

    /** No harm at all is tolerated. */
    Threshold ZERO = new Absolute(BigDecimal.ZERO);

    /**
     * A difference in the metric's own unit: 0.01 of a rate is one point.
     *
     * @param value
     *            at least 0; whichever way the metric hurts
     */
    record Absolute(BigDecimal value) implements Threshold {
        public Absolute {
            require(value.signum() >= 0, "absolute", value, "must be at least 0");
        }
    }

    /**
     * A share of stable's value: 0.05 is five per cent worse.
     *
     * @param value
     *            at least 0 and, for metrics that hurt by falling, below 1
     */
    record Relative(BigDecimal value) implements Threshold {
        public Relative {
            require(value.signum() >= 0, "relative", value, "must be at least 0");
        }
    }

    /**
     * Canary's value divided by stable's: 1.2 for a metric that hurts by rising, 0.8 for one that hurts by falling. On a
     * quantile, a ratio is about that quantile itself, 1 included, while a boundary of zero is about the whole distribution.
     *
     * @param value
     *            above 0
     */
    record Ratio(BigDecimal value) implements Threshold {
        public Ratio {
            require(value.signum() > 0, "ratio", value, "must be above 0");
        }
    }

    /**
     * The odds of harm on the canary divided by those on stable; rates only.
     *
     * @param value
     *            at least 1
     */
    record OddsRatio(BigDecimal value) implements Threshold {
        public OddsRatio {
            require(value.compareTo(BigDecimal.ONE) >= 0, "oddsRatio", value, "must be at least 1");
        }
    }

    private static void require(boolean holds, String name, BigDecimal value, String rule) {
        if (!holds) {
            throw new IllegalArgumentException(name + " " + rule + ", was " + value.toPlainString());
        }
    }

    /** A boundary as a linear contrast, for values that are cut at {@code cap}. An odds ratio has none. */
    static Margin margin(Threshold boundary, HarmDirection bad, double cap) {
        int sign = bad == HarmDirection.INCREASE ? 1 : -1;
        return switch (boundary) {
            case Absolute a -> new Margin(sign, 1, a.value().doubleValue() / cap);
            case Relative r -> new Margin(sign, 1 + sign * r.value().doubleValue(), 0);
            case Ratio r -> new Margin(sign, r.value().doubleValue(), 0);
            case OddsRatio o -> throw new IllegalArgumentException(
                    "an odds ratio of " + o.value().toPlainString() + " is not a linear contrast");
        };
    }
}
