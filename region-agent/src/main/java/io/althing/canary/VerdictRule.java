package io.althing.canary;

import io.althing.canary.bet.MixtureProcesses;
import io.althing.canary.metric.ArmCounts;
import io.althing.canary.metric.CanarySettings;
import io.althing.canary.metric.HarmDirection;
import io.althing.canary.metric.MetricKind;
import io.althing.canary.metric.MetricSettings;
import io.althing.canary.metric.Standing;
import io.althing.canary.metric.Threshold;
import io.althing.registry.evidence.LogWealth;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.commons.math3.special.Beta;

/**
 * The rule that turns evidence into a verdict: a broken comparison first, then harm, then safety, then the clock.
 *
 * @param recent each metric's counts of the last check, then of its step
 */
record VerdictRule(CanarySettings settings, Evidence evidence, Check.Totals totals, List<MetricCounts> recent) {
    /** Harmless metrics add a little to the evidence, too; from a tenth on, a reader would ask whose it is. */
    private static final double NOTICEABLE = StrictMath.log(1.1);

    /** One in a thousand: how rarely a sound comparison may be called broken. */
    private static final LogWealth RATIO_BOUND = LogWealth.bound(1_000);

    /** Standard deviations by which stable must miss an slo, in the step or in its last check. */
    private static final double BEYOND_CHANCE = 3;

    /** How rarely chance may give the canary so many of the failures, if it is to be blamed alone. */
    private static final double RARELY = 0.01;

    /** What besides the evidence matters. */
    record Circumstances(SampleRatio ratio, Optional<String> unevenLabels, Duration elapsed, boolean silent,
            Waiver waived) {}

    /** The metrics that need no proof, and whether {@code minSampleSize} is waived. */
    record Waiver(Set<String> metrics, boolean size) {}

    Verdict verdict(Circumstances now) {
        if (now.ratio().evidence().atLeast(RATIO_BOUND)) {
            return new Verdict.Invalid("traffic does not arrive as declared: " + now.ratio().canary()
                    + " units to the canary and " + now.ratio().stable()
                    + " to stable in this step; check routing before believing any difference");
        }
        if (now.unevenLabels().isPresent()) {
            return new Verdict.Invalid("labels of " + now.unevenLabels().get()
                    + " arrive at different rates in the two arms; mend the labelling before believing any difference");
        }
        if (evidence.peak().atLeast(bound(settings.alpha().rollback()))) {
            return rollback();
        }
        List<String> open = new ArrayList<>();
        boolean judged = false;
        for (MetricSettings metric : settings.metrics()) {
            if (metric.gating() && metric.limits().promoteWithin().isPresent()) {
                judged = true;
                if (!now.waived().metrics().contains(metric.name())
                        && !evidence.of(metric.name()).peak().promote().atLeast(bound(settings.alpha().promote()))) {
                    open.add(metric.name() + unproven(metric));
                }
            }
        }
        boolean enough = now.waived().size()
                || Math.min(totals.stepCanary(), totals.stepStable()) >= settings.minSampleSize();
        if (judged && open.isEmpty() && enough) {
            return new Verdict.Promote(proven(now.waived()));
        }
        if (now.elapsed().compareTo(settings.maxDuration()) >= 0) {
            return new Verdict.Inconclusive(
                    (now.elapsed().toMinutes() < 2
                            ? now.elapsed().toSeconds() + " seconds"
                            : now.elapsed().toMinutes() + " minutes") + " that count towards maxDuration",
                    missing(open, enough));
        }
        if (now.silent()) {
            return new Verdict.NoData("no new user of the canary was counted in this check");
        }
        return new Verdict.Continue(missing(open, enough));
    }

    private String proven(Waiver waived) {
        List<String> unasked = settings.metrics().stream()
                .filter(metric -> metric.gating() && metric.limits().promoteWithin().isEmpty())
                .map(MetricSettings::name)
                .filter(name -> !waived.metrics().contains(name)).toList();
        return (unasked.isEmpty()
                ? "every gating metric is within its margin"
                : "every metric that has a promoteWithin is within it")
                + ", wrong at most once in "
                + BigDecimal.ONE
                        .divide(settings.alpha().promote().multiply(BigDecimal.valueOf(settings.alpha().shares())),
                                MathContext.DECIMAL32)
                        .longValue()
                + (unasked.isEmpty()
                        ? ""
                        : "; not shown to be safe, since the policy does not ask for that: "
                                + String.join(", ", unasked))
                + (waived.metrics().isEmpty() ? "" : "; not judged: " + String.join(", ", waived.metrics()))
                + settings.metrics().stream()
                        .filter(metric -> metric.gating() && !waived.metrics().contains(metric.name()))
                        .map(this::allowance).collect(Collectors.joining());
    }

    /** A fast model's ratio may lie far beyond its margin. */
    private String allowance(MetricSettings metric) {
        double margin = switch (metric.limits().promoteWithin().orElse(Threshold.ZERO)) {
            case Threshold.Ratio ratio -> ratio.value().doubleValue();
            case Threshold.Relative relative -> 1 + relative.value().doubleValue();
            default -> 1;
        };
        double seen = evidence.of(metric.name()).effect().map(Effect::estimateValue).orElse(0.0);
        if (!(metric.kind() instanceof MetricKind.Quantile quantile) || metric.bad() != HarmDirection.INCREASE
                || margin <= 1 || seen <= margin) {
            return "";
        }
        double stable = Level.of(quantile, lately(metric.name()).getLast().stable()).orElse(0);
        return quantile.negligible() > 0 && (seen - 1) * stable <= quantile.negligible()
                ? "; the margin of " + metric.name() + " is at least " + Math.round(quantile.negligible()) + " ms"
                : "";
    }

    private List<MetricCounts> lately(String metric) {
        return recent.stream().filter(each -> each.metric().equals(metric)).toList();
    }

    private String unproven(MetricSettings metric) {
        MetricCounts counts = counts(metric);
        // a mean's small values count as 0 until they add up to a cell
        String orSmall = metric.kind() instanceof MetricKind.Mean ? ", unless its values are far below its cap" : "";
        if (!counts.blank(metric)) {
            if (counts.canary().n() > 0 && counts.scarce(metric)) {
                return " (above 0 for fewer than " + MetricCounts.FEWEST + " users" + orSmall + ")";
            }
            return counts.farBelowCap(metric)
                    ? " (nearly all values are far below its cap; a lower cap needs fewer users)"
                    : "";
        }
        if (counts.canary().n() == 0 || counts.stable().n() == 0) {
            return " (known of one version only)";
        }
        if (metric.bad() == HarmDirection.DECREASE) {
            return " (0 for all users of both versions" + orSmall + "; check that it is sent under this name)";
        }
        return metric.kind() instanceof MetricKind.Mean
                ? " (at its cap for all users of both versions; raise the cap, which is in milliseconds for a latency)"
                : " (100 % in both versions)";
    }

    private Verdict.Rollback rollback() {
        String strongest = evidence.attributed().orElse("");
        MetricSettings its = settings.metrics().stream().filter(this::criticalByItself)
                .max(Comparator.comparingDouble(this::weightedPeak))
                .or(() -> settings.metrics().stream().filter(m -> m.name().equals(strongest)).findFirst())
                .orElse(settings.metrics().get(0));
        MetricCounts counts = counts(its);
        String seen = its.kind() instanceof MetricKind.Rate
                ? counts.canary().bad() + " bad of " + counts.canary().n() + " on the canary, " + counts.stable().bad()
                        + " of " + counts.stable().n() + " on stable"
                : counts.canary().n() + " values on the canary, " + counts.stable().n() + " on stable";
        String scope = MixtureProcesses.wholeDistribution(its)
                ? "; without rollbackBeyond the whole distribution is compared, not this quantile alone"
                : "";
        String reason = its.name() + " is worse than allowed (" + seen + brokenSlo(its, counts) + scope
                + "); were the canary harmless, evidence like this"
                + (byItself(its) && evidence.peak().toDouble() - weightedPeak(its) < NOTICEABLE
                        ? ""
                        : ", of all metrics together,")
                + " would turn up in fewer than 1 of "
                + harmOneIn() + " rollouts";
        return new Verdict.Rollback(reason, its.name(), its.standing().role() == Standing.Role.CRITICAL);
    }

    /** Without it, the rollback of a canary that is no worse than stable looks like a mistake. */
    private String brokenSlo(MetricSettings metric, MetricCounts counts) {
        return metric.limits().slo().map(slo -> {
            double allowed = (metric.bad() == HarmDirection.INCREASE ? slo : BigDecimal.ONE.subtract(slo))
                    .doubleValue();
            boolean inTotal = misses(counts.canary(), allowed, 0);
            if (!inTotal && !evidence.of(metric.name()).bySlo()) {
                return "";
            }
            return "; " + (inTotal ? "" : "in its latest checks ") + "the canary misses the slo of "
                    + slo.movePointRight(2).stripTrailingZeros().toPlainString() + " %"
                    + besideStable(counts, allowed);
        }).orElse("");
    }

    private String besideStable(MetricCounts counts, double allowed) {
        List<MetricCounts> lately = lately(counts.metric());
        if (lately.stream().allMatch(each -> each.stable().n() == 0)
                || lately.stream().anyMatch(VerdictRule::plainlyWorse)) {
            return "";
        }
        return lately.stream().anyMatch(each -> misses(each.stable(), allowed, BEYOND_CHANCE))
                ? ", and so does stable"
                : ", though it is not shown to be worse than stable";
    }

    /** By the binomial tail of the canary's part of all failures. An slo often decides before the comparison's own evidence has grown. */
    private static boolean plainlyWorse(MetricCounts counts) {
        double share = counts.canary().n() / (double) (counts.canary().n() + counts.stable().n());
        double failures = (double) counts.canary().bad();
        return failures > 0 && Beta.regularizedBeta(share, failures, counts.stable().bad() + 1.0) < RARELY;
    }

    private static boolean misses(ArmCounts arm, double allowed, double deviations) {
        return arm.bad() > allowed * arm.n() + deviations * StrictMath.sqrt(allowed * arm.n() + 1);
    }

    private MetricCounts counts(MetricSettings metric) {
        return totals.cumulative().stream().filter(c -> c.metric().equals(metric.name())).findFirst().orElseThrow();
    }

    /** Whether the metric is critical and would fail the analysis if no other showed anything. */
    private boolean criticalByItself(MetricSettings metric) {
        return metric.standing().role() == Standing.Role.CRITICAL && byItself(metric);
    }

    private boolean byItself(MetricSettings metric) {
        return LogWealth.of(weightedPeak(metric)).atLeast(bound(settings.alpha().rollback()));
    }

    private double weightedPeak(MetricSettings metric) {
        return StrictMath.log(settings.weight(metric.name())) + evidence.of(metric.name()).peak().rollback().toDouble();
    }

    private String missing(List<String> open, boolean enough) {
        String harm = "highest evidence of harm: 1 in " + harmOneIn() + ", needs 1 in "
                + inverse(settings.alpha().rollback());
        String safety = open.isEmpty() ? "" : "; not yet shown to be within the margin: " + String.join(", ", open);
        String samples = enough
                ? ""
                : "; this step has " + totals.stepCanary() + " and " + totals.stepStable() + " observations of the "
                        + settings.minSampleSize() + " each arm needs";
        return harm + safety + samples;
    }

    private String harmOneIn() {
        return LogWealth.of(evidence.peak().toDouble() - StrictMath.log(settings.alpha().shares())).oneIn();
    }

    private String inverse(BigDecimal alpha) {
        return Long.toString(Math.round(1 / alpha.doubleValue() / settings.alpha().shares()));
    }

    private static LogWealth bound(BigDecimal alpha) {
        return LogWealth.of(-StrictMath.log(alpha.doubleValue()));
    }
}
