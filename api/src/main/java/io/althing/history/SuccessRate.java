package io.althing.history;

import io.althing.page.Words;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * How often rollouts and rollbacks of a model succeeded.
 *
 * @param region where; empty for all regions together
 * @param rollouts those that succeeded, of those that ended after a region had taken a step
 * @param rollbacks those that the region confirmed within a second and after which its users recovered, of all that are over
 */
public record SuccessRate(ModelName model, Optional<Region> region, Rate rollouts, Rate rollbacks) {
    private static final BigDecimal ROLLOUTS = new BigDecimal("99.5");
    private static final BigDecimal ROLLBACKS = new BigDecimal("99.8");
    private static final BigDecimal ALL = BigDecimal.valueOf(100);

    static SuccessRate of(ModelName model, Optional<Region> region, Count rollouts, Count rollbacks) {
        return new SuccessRate(model, region, rollouts.beside(ROLLOUTS), rollbacks.beside(ROLLBACKS));
    }

    SuccessRate of(ModelName renamed) {
        return new SuccessRate(renamed, region, rollouts, rollbacks);
    }

    SuccessRate plus(SuccessRate other) {
        return of(model, region, rollouts.plus(other.rollouts), rollbacks.plus(other.rollbacks));
    }

    /** Whether a rate reaches its aim. */
    public enum Verdict {
        MET, MISSED,
        /** A single failure would miss the aim. */
        TOO_FEW
    }

    /**
     * Cases beside an aim.
     *
     * @param good of {@code all} cases
     * @param aimPercent the aim
     */
    public record Rate(long good, long all, BigDecimal aimPercent, Verdict verdict) {
        private Count plus(Rate other) {
            return new Count(good + other.good, all + other.all);
        }

        /** The cases, and what they say of the aim. */
        public String words() {
            if (all == 0) {
                return "none";
            }
            String aim = "aim " + aimPercent + " %";
            return good + " of " + all + switch (verdict) {
                case MET -> " (" + Words.rate(good, all) + "), " + aim + " met";
                // rounded down, or it might read as the aim itself
                case MISSED -> " (" + Words.rate(good * 10_000 / all, 10_000) + "), " + aim + " missed";
                case TOO_FEW -> ", too few to tell (" + aim + ")";
            };
        }
    }

    record Count(long good, long all) {
        private Rate beside(BigDecimal aim) {
            BigDecimal needed = ALL.divide(ALL.subtract(aim), 0, RoundingMode.CEILING);
            boolean met = ALL.multiply(BigDecimal.valueOf(good)).compareTo(aim.multiply(BigDecimal.valueOf(all))) >= 0;
            Verdict verdict = all < needed.longValueExact() ? Verdict.TOO_FEW : met ? Verdict.MET : Verdict.MISSED;
            return new Rate(good, all, aim, verdict);
        }
    }
}
