package io.althing.policy;

import io.althing.canary.Arm;
import io.althing.canary.CanaryAnalysis;
import io.althing.registry.Boundary;
import io.althing.registry.MetricNames;
import io.althing.registry.MetricRule;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.commons.math3.distribution.NormalDistribution;

/**
 * What the users of one version show for one metric on average. Stable fails one user in a hundred and errs for one in ten, or half of what a
 * {@code slo} allows; other
 * quantities are lognormal with sigma 1/2, about 50 ms for latencies and a tenth of the cap for means.
 */
final class ExpectedUsers {
    private static final double ERRORS = 0.01;
    private static final double WRONG = 0.1;
    private static final double SIGMA = 0.5;
    private static final double MILLIS = 50;
    private static final double OF_CAP = 0.1;
    private static final int VALUES = 100;
    /** Has no divisor in common with {@link #VALUES}: a hundred users in a row show each value once. */
    private static final int STRIDE = 37;
    private static final double[] SPREAD = spread();

    private final MetricRule rule;
    private final Arm arm;
    private final double value;
    private long seen;

    /** @param harm by how much they fare worse than stable's; empty if they fare alike */
    ExpectedUsers(MetricRule rule, Arm arm, Optional<Boundary> harm) {
        this.rule = rule;
        this.arm = arm;
        this.value = harm.map(beyond -> worse(usual(rule), beyond, rule.bad())).orElse(usual(rule));
    }

    private static double[] spread() {
        var normal = new NormalDistribution(null, 0, 1);
        return IntStream.range(0, VALUES)
                .mapToDouble(i -> Math.exp(SIGMA * normal.inverseCumulativeProbability((i + 0.5) / VALUES))).toArray();
    }

    /** The metric's value on stable: a share of users, or the middle of the quantity. */
    private static double usual(MetricRule rule) {
        if (rule.kind() == MetricRule.Kind.RATE) {
            boolean rises = rule.bad() == MetricRule.Bad.INCREASE;
            double allowed = rule.slo().map(slo -> rises ? slo.doubleValue() : 1 - slo.doubleValue()).orElse(1.0);
            double harmful = Math.min(allowed / 2,
                    MetricNames.source(rule) == MetricNames.Source.REQUESTS ? ERRORS : WRONG);
            return rises ? harmful : 1 - harmful;
        }
        return rule.cap().map(cap -> cap.doubleValue() * OF_CAP).orElse(MILLIS);
    }

    private static double worse(double value, Boundary harm, MetricRule.Bad bad) {
        double by = harm.value().doubleValue();
        int direction = bad == MetricRule.Bad.INCREASE ? 1 : -1;
        return switch (harm) {
            case Boundary.Absolute b -> value + direction * by;
            case Boundary.Relative b -> value * (1 + direction * by);
            case Boundary.Ratio b -> value * by;
            case Boundary.OddsRatio b -> {
                double odds = value / (1 - value) * Math.pow(by, direction);
                yield odds / (1 + odds);
            }
        };
    }

    /**
     * Shows the analysis what so many more users would.
     *
     * @param copies whether the step is mirrored: its users act on stable's answers
     */
    void arrive(CanaryAnalysis analysis, long users, boolean copies) {
        if (copies && MetricNames.source(rule) == MetricNames.Source.BUSINESS) {
            analysis.returned(arm, rule.name(), users);
            return;
        }
        if (rule.kind() == MetricRule.Kind.RATE) {
            double share = Math.clamp(rule.bad() == MetricRule.Bad.INCREASE ? value : 1 - value, 0, 1);
            analysis.record(arm, rule.name(), Math.round(share * (seen + users)) - Math.round(share * seen), users);
        } else {
            for (int i = 0; i < VALUES; i++) {
                long now = users / VALUES + (i < users % VALUES ? 1 : 0);
                if (now > 0) {
                    analysis.record(arm, rule.name(), value * SPREAD[(int) ((seen + i) * STRIDE % VALUES)], now);
                }
            }
        }
        seen += users;
    }
}
