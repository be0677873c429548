package io.althing.policy;

import io.althing.canary.CanaryAnalysis;
import io.althing.registry.policy.Boundary;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.MetricRule;
import io.althing.serving.evidence.Arm;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.time.Duration;
import java.util.Optional;
import java.util.function.DoubleToLongFunction;
import java.util.stream.IntStream;
import org.apache.commons.math3.distribution.NormalDistribution;

/**
 * What the users of one version show for one metric on average. Stable fails one user in a hundred and errs for one in ten, or half of what a
 * {@code slo} allows. A business rate without one is a tenth; other
 * quantities are lognormal with sigma 1/2, about 50 ms for latencies and a tenth of the cap for means.
 */
final class ExpectedUsers {
    private static final double ERRORS = 0.01;
    private static final double WRONG = 0.1;
    private static final double BUSINESS_RATE = 0.1;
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
            if (MetricNames.ofUsersActions(rule) && rule.slo().isEmpty()) {
                return BUSINESS_RATE;
            }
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

    /** How long after its request a user counts for the size of a step; empty if at once. */
    static Optional<Duration> delay(MetricRule rule, boolean copies) {
        return rule.labelWindowMillis().map(Duration::ofMillis)
                .filter(window -> !copies || MetricNames.source(rule) != MetricNames.Source.BUSINESS);
    }

    /** Of so many users a second, the share that an agent can remember for the window. */
    private static double remembered(double usersPerSecond, Duration window) {
        double share = 1;
        while (share * usersPerSecond * window.toMillis() / 1000 > FeedbackJoin.Settings.USUAL_CAPACITY) {
            share /= 2;
        }
        return share;
    }

    /**
     * Shows the analysis what the next users would.
     *
     * @param usersPerSecond of both versions
     * @param arrivals how many came to this version since the last call, of a share of all users
     * @param copies whether the step is mirrored: its users act on stable's answers
     */
    void arrive(CanaryAnalysis analysis, double usersPerSecond, DoubleToLongFunction arrivals, boolean copies) {
        long users = arrivals
                .applyAsLong(delay(rule, copies).map(window -> remembered(usersPerSecond, window)).orElse(1.0));
        if (copies ? MetricNames.ofUsersActions(rule) : MetricNames.isAgreement(rule)) {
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
