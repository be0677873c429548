package io.althing.agent.analysis;

import io.althing.agent.port.AgentStatus;
import io.althing.canary.Distortion;
import io.althing.canary.Effect;
import io.althing.canary.Level;
import io.althing.earlywarning.CheckForest;
import io.althing.earlywarning.EarlyWarning;
import io.althing.earlywarning.RequestWatch;
import io.althing.policy.AnalysisSettings;
import io.althing.registry.policy.Boundary;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.MetricRule;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What hints at harm before the evidence suffices: each hint with its figures, for the policy to react to. */
public final class Signals {
    /** A tenth of a point: beside a stable version without failures, any share of its rate is 0. */
    private static final double SMALLEST_LARGE_RATE = 0.001;

    /** Without a difference, evidence as strong turns up in fewer than one of a thousand rollouts. */
    private static final double STRONG = StrictMath.log(1_000);
    private static final int ENOUGH_CHECKS = 20;
    private static final double UNUSUAL = 2;
    /** Where most checks have no error, one that has any looks unusual; so a check must also be beyond chance. */
    private static final double DEVIATIONS = 3.5;
    private static final double USUAL_CHECKS = 120;
    /** So much further beyond chance, a check is unusual whatever its score, which falls with the number of metrics. */
    private static final double FAR_BEYOND = 2.5;

    private Signals() {}

    public static Map<Finding, String> of(List<AgentStatus.Metric> metrics, AgentStatus.Outlook outlook) {
        return of(metrics, outlook, true);
    }

    /** @param ofRequests whether drift of the requests counts, too; it says nothing against the canary */
    static Map<Finding, String> of(List<AgentStatus.Metric> metrics, AgentStatus.Outlook outlook, boolean ofRequests) {
        var found = new EnumMap<Finding, String>(Finding.class);
        outlook.requests().stream().flatMap(requests -> requests.findings().stream())
                .filter(drift -> !drift.quantity().equals(RequestWatch.SCORE) && drift.logEvidence() >= STRONG)
                .filter(drift -> ofRequests || drift.quantity().equals(RequestWatch.ANSWERS)).findFirst()
                .ifPresent(drift -> found.put(Finding.DRIFT, moved(drift.quantity())
                        + "; by chance it would in fewer than 1 of 1000 rollouts"));
        if (unusual(outlook.anomaly())) {
            found.put(Finding.ANOMALY, words(
                    "in one of the last four checks, a metric was %.1f standard deviations from its usual difference",
                    outlook.anomaly().deviations()));
        }
        outlook.warning().filter(warning -> warning.level() == EarlyWarning.Level.ACT)
                .ifPresent(warning -> found.put(Finding.EARLY_WARNING, words(
                        "%.0f %% of earlier rollouts that began like this one failed: %s",
                        100 * warning.probability(), String.join(", ", warning.factors()))));
        losses(metrics).ifPresent(losses -> found.put(Finding.RISK, losses));
        return found;
    }

    private static String moved(String quantity) {
        return switch (quantity) {
            case RequestWatch.ANSWERS -> "the canary gives some answers far more or less often than the stable version";
            case "anomaly" -> "the canary gets more unusual requests than the stable version";
            default -> quantity + " has moved";
        };
    }

    private static boolean unusual(CheckForest.Rank rank) {
        return rank.checks() >= ENOUGH_CHECKS
                && rank.deviations() >= beyondChance(rank.index()) + (rank.score() >= UNUSUAL ? 0 : FAR_BEYOND);
    }

    /** In a long wait, a check's chance of a false alarm falls with the square of their number, so that the chances have a small sum. */
    private static double beyondChance(long checks) {
        return StrictMath.sqrt(DEVIATIONS * DEVIATIONS + 4 * StrictMath.log(Math.max(1, checks / USUAL_CHECKS)));
    }

    /**
     * The metrics that have surely become worse, if their losses are together more than one metric may lose. Each is measured by what it may
     * lose itself.
     */
    static Optional<String> losses(List<AgentStatus.Metric> metrics) {
        List<String> worse = new ArrayList<>();
        double sum = 0;
        double whole = 0;
        for (AgentStatus.Metric metric : metrics) {
            MetricRule rule = metric.rule();
            boolean surely = rule.mode() != MetricRule.Mode.DRY_RUN
                    && !metric.distortion().equals(Optional.of(Distortion.BELOW_ZERO))
                    && metric.effect().filter(effect -> loss(rule, surest(rule, effect)) > 0).isPresent();
            if (surely) {
                double allowed = allowed(metric);
                double loss = loss(rule, metric.effect().orElseThrow().estimateValue());
                sum += allowed > 0 ? Math.min(1, loss / allowed) : 1;
                whole += allowed > 0 ? loss / allowed : Double.NaN;
                worse.add(rule.name());
            }
        }
        String together = Double.isNaN(whole)
                ? ""
                : words(", together by %.0f %% of what one of them may lose", 100 * whole);
        return sum > 1
                ? Optional.of(String.join(" and ", worse) + " are each worse" + together)
                : Optional.empty();
    }

    /** Ratios are compared with 1, differences with 0. */
    private static double same(MetricRule rule) {
        return rule.kind() == MetricRule.Kind.QUANTILE ? 1 : 0;
    }

    private static double loss(MetricRule rule, double value) {
        return rule.bad() == MetricRule.Bad.INCREASE ? value - same(rule) : same(rule) - value;
    }

    /** The first metric that is worse than allowed even at the better end of its interval, for people. */
    static Optional<String> doubt(List<AgentStatus.Metric> metrics) {
        List<String> all = gatingAndWorse(metrics)
                .map(metric -> metric.distortion().isPresent()
                        ? metric.rule().name()
                        : MetricWords.difference(metric.rule(), metric.effect().get()))
                .toList();
        return Optional.of(String.join(" and ", all) + (all.size() == 1 ? " looks" : " look")
                + " worse than allowed, and more users are needed to be sure").filter(words -> !all.isEmpty());
    }

    /** The names of all such metrics. */
    static Set<String> doubted(List<AgentStatus.Metric> metrics) {
        return gatingAndWorse(metrics).map(metric -> metric.rule().name()).collect(Collectors.toSet());
    }

    private static Stream<AgentStatus.Metric> gatingAndWorse(List<AgentStatus.Metric> metrics) {
        return metrics.stream().filter(metric -> metric.rule().mode() != MetricRule.Mode.DRY_RUN)
                .filter(Signals::worse);
    }

    /** Whether such a metric has no {@code promoteWithin}, or lies beyond that too: what an earlier step proved need not hold under more load. */
    static boolean doubtsUnproven(List<AgentStatus.Metric> metrics) {
        return doubt(metrics.stream().filter(metric -> metric.rule().promoteWithin().stream()
                .allMatch(margin -> beyond(metric, allowed(metric, margin)))).toList()).isPresent();
    }

    /** Whether the difference is worse than one of its margins wherever in its interval the truth lies; of margins of two forms either may be the wider. */
    static boolean worse(AgentStatus.Metric metric) {
        return beyond(metric, allowed(metric))
                || metric.rule().promoteWithin().filter(margin -> beyond(metric, allowed(metric, margin))).isPresent();
    }

    /** Whether the estimate is a large loss, while neither its interval nor the test shows any. */
    public static boolean unsettled(AgentStatus.Metric metric) {
        return !metric.failed() && !beyond(metric, 0) && large(metric);
    }

    /** Whether the estimate is a loss beyond its margin, or of a tenth where there is none. */
    static boolean large(AgentStatus.Metric metric) {
        double margin = Stream.concat(metric.rule().promoteWithin().stream(), metric.rule().rollbackBeyond().stream())
                .mapToDouble(each -> allowed(metric, each)).filter(loss -> loss > 0).findFirst().orElse(0);
        double stable = Math.abs(stable(metric));
        boolean harmIsRare = (metric.rule().bad() == MetricRule.Bad.INCREASE) == (stable < 0.5);
        double tenth = metric.rule().kind() == MetricRule.Kind.RATE
                ? Math.max(harmIsRare ? SMALLEST_LARGE_RATE : 0, Math.min(stable, 1 - stable) / 10)
                : stable / 10;
        return estimatedBeyond(metric, margin > 0 ? margin : tenth);
    }

    /** Whether a gating metric's estimate lies beyond its {@code promoteWithin}. */
    static boolean beyondProof(AgentStatus.Metric metric) {
        return metric.rule().mode() != MetricRule.Mode.DRY_RUN && metric.rule().promoteWithin()
                .filter(margin -> estimatedBeyond(metric, allowed(metric, margin))).isPresent();
    }

    private static boolean estimatedBeyond(AgentStatus.Metric metric, double loss) {
        return metric.effect().filter(effect -> loss(metric.rule(), effect.estimateValue()) > loss).isPresent();
    }

    /** Whether the test has proven the harm with too few users for an interval that shows it. */
    public static boolean aheadOfInterval(AgentStatus.Metric metric) {
        // what failed may be an slo, or of a quantile the whole distribution or a dry run's earlier step
        boolean otherCause = metric.rule().slo().isPresent() || (metric.rule().kind() == MetricRule.Kind.QUANTILE
                && (allowed(metric) == 0 || metric.rule().mode() == MetricRule.Mode.DRY_RUN));
        return metric.failed() && !otherCause && !beyond(metric, 0)
                && estimatedBeyond(metric, allowed(metric));
    }

    /** Whether a rate or a mean has failed although its average is within the margin: the test follows the latest users more closely. */
    static boolean diluted(AgentStatus.Metric metric) {
        return metric.failed() && metric.rule().kind() != MetricRule.Kind.QUANTILE
                && !estimatedBeyond(metric, allowed(metric))
                && (metric.rule().slo().isEmpty() || (estimatedBeyond(metric, 0) && !stableMissesSlo(metric)));
    }

    /** Then the {@code slo} explains the canary's failure. The canary's own totals would also miss it after a late burst. */
    private static boolean stableMissesSlo(AgentStatus.Metric metric) {
        MetricRule rule = metric.rule();
        double level = Level.of(AnalysisSettings.metric(rule).kind(), metric.counts().stable()).orElse(Double.NaN);
        double value = rule.kind() == MetricRule.Kind.RATE && rule.bad() == MetricRule.Bad.DECREASE ? 1 - level : level;
        return rule.slo().filter(slo -> loss(rule, value - slo.doubleValue()) > 0).isPresent();
    }

    private static boolean beyond(AgentStatus.Metric metric, double loss) {
        return metric.effect().filter(effect -> loss(metric.rule(), surest(metric.rule(), effect)) > loss).isPresent();
    }

    /** The better end of the interval. */
    private static double surest(MetricRule rule, Effect effect) {
        return rule.bad() == MetricRule.Bad.INCREASE ? effect.lowValue() : effect.highValue();
    }

    /** The loss that the policy allows, in the unit of the metric's difference. */
    private static double allowed(AgentStatus.Metric metric) {
        return allowed(metric,
                AnalysisSettings.rollbackBeyond(metric.rule()).orElse(new Boundary.Absolute(BigDecimal.ZERO)));
    }

    private static double allowed(AgentStatus.Metric metric, Boundary margin) {
        double written = written(metric, margin);
        double negligible = metric.negligible();
        return written > 0 && negligible > 0 ? Math.max(written, negligible / level(metric)) : written;
    }

    private static double written(AgentStatus.Metric metric, Boundary margin) {
        MetricRule rule = metric.rule();
        int worse = rule.bad() == MetricRule.Bad.INCREASE ? 1 : -1;
        return switch (margin) {
            case Boundary.Absolute b -> b.value().doubleValue();
            case Boundary.Relative b -> b.value().doubleValue() * stable(metric);
            case Boundary.Ratio b -> worse * (b.value().doubleValue() - 1) * stable(metric);
            case Boundary.OddsRatio b -> {
                double harmed = worse > 0 ? stable(metric) : 1 - stable(metric);
                double odds = b.value().doubleValue() * harmed;
                yield odds / (1 - harmed + odds) - harmed;
            }
        };
    }

    /** What stable shows, in the unit of the metric's difference. */
    private static double stable(AgentStatus.Metric metric) {
        MetricRule rule = metric.rule();
        if (rule.kind() == MetricRule.Kind.QUANTILE) {
            return 1;
        }
        double level = level(metric);
        return rule.kind() == MetricRule.Kind.RATE && rule.bad() == MetricRule.Bad.DECREASE ? 1 - level : level;
    }

    private static double level(AgentStatus.Metric metric) {
        return Level.of(AnalysisSettings.metric(metric.rule()).kind(), metric.counts().stable()).orElse(0);
    }

    private static String words(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
