package io.althing.agent.analysis;

import io.althing.agent.port.AgentStatus;
import io.althing.canary.Check;
import io.althing.canary.Effect;
import io.althing.canary.StepStart;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A metric's difference between the two versions, as people read it. */
public final class MetricWords {
    /** The registry refuses the report of a passed step with more characters. */
    private static final int LONGEST = 1_000;

    /** An upper bound of so many times the estimate usually comes from a histogram's last bucket. */
    private static final double UNBOUNDED = 20;

    /** A larger ratio usually comes from a quantile of 0 on the stable version. */
    private static final double HUGE = 1000;

    private MetricWords() {}

    /** What each metric shows and how sure that is, the surest harm first, then what else was seen; as many as fit after the caveat. */
    static String figures(Optional<String> caveat, List<AgentStatus.Metric> metrics, Optional<String> more) {
        Stream<String> seen = metrics.stream()
                .sorted(Comparator.comparing(MetricWords::decides).thenComparing(AgentStatus.Metric::failed)
                        .thenComparing(Signals::worse)
                        .thenComparing(Signals::large).reversed())
                .flatMap(metric -> figure(metric).stream());
        String all = Stream.concat(caveat.stream(), Stream.concat(seen, more.stream()))
                .collect(Collectors.joining("; "));
        return all.length() <= LONGEST ? all : all.substring(0, all.lastIndexOf("; ", LONGEST));
    }

    /** Why an agent would not follow a proof of safety at this check of a recording; empty if it would. */
    public static Optional<String> doubt(RegionPolicy policy, Check check) {
        List<AgentStatus.Metric> metrics = recorded(policy, check);
        return Signals.doubt(metrics).filter(words -> Signals.doubtsUnproven(metrics))
                .or(() -> MissingMetrics.recorded(policy, check.totals()));
    }

    /** The difference of each metric that has one at this check of a recording, by the metric's name, and without that name. */
    public static Map<String, String> differences(RegionPolicy policy, Check check) {
        var words = new HashMap<String, String>();
        recorded(policy, check).forEach(metric -> figure(metric).ifPresent(
                figure -> words.put(metric.rule().name(),
                        figure.substring(metric.rule().name().length() + 1))));
        return words;
    }

    private static List<AgentStatus.Metric> recorded(RegionPolicy policy, Check check) {
        return EvidenceReport.metrics(policy, check, List.of()).stream().map(AgentStatus.Metric::inAnyUnit).toList();
    }

    /** What stands in place of a difference that is wrong; empty if it is right. */
    public static Optional<String> distortion(AgentStatus.Metric metric) {
        return metric.distortion().map(cause -> "cannot be measured: " + switch (cause) {
            case BELOW_ZERO -> "values below 0 count as 0";
            case OFF_GRID -> "a version's quantile is not between 0.0001 and 250000";
            case ABOVE_CEILING -> "the canary's is above the last latency bucket";
        });
    }

    private static Optional<String> figure(AgentStatus.Metric metric) {
        if (metric.distortion().isPresent()) {
            return distortion(metric)
                    .map(words -> metric.rule().name() + " " + words + (decides(metric) ? "" : ", shown only"));
        }
        return metric.effect().map(effect -> (Signals.aheadOfInterval(metric)
                ? estimate(metric.rule(), effect)
                : difference(metric.rule(), effect))
                + (Signals.unsettled(metric) ? ", too few users to tell" : "")
                + (Signals.diluted(metric) ? " on average over the whole rollout" : "")
                + (decides(metric) ? "" : ", shown only"));
    }

    private static boolean decides(AgentStatus.Metric metric) {
        return metric.rule().mode() != MetricRule.Mode.DRY_RUN;
    }

    /** Without users of the stable version, nothing is compared any more. */
    static Optional<String> past(int weight, List<AgentStatus.Metric> metrics) {
        return Optional.of("the differences are from before all users had the version")
                .filter(caveat -> weight == StepStart.FULL
                        && metrics.stream().anyMatch(metric -> metric.effect().isPresent()));
    }

    /** For example {@code accuracy +0.41 points (-0.20 to +1.02)} or {@code latency_p95 x1.03 (0.98 to 1.09)}. */
    static String difference(MetricRule rule, Effect effect) {
        return estimate(rule, effect) + " (" + range(rule, effect) + ")";
    }

    private static String estimate(MetricRule rule, Effect effect) {
        if (rule.kind() != MetricRule.Kind.QUANTILE) {
            return rule.name() + " " + number(rule, effect, effect.estimateValue())
                    + (rule.kind() == MetricRule.Kind.RATE ? " points" : "");
        }
        return effect.estimateValue() > HUGE
                ? String.format(Locale.ROOT, "%s over x%.0f", rule.name(), HUGE)
                : String.format(Locale.ROOT, "%s x%.2f", rule.name(), effect.estimateValue());
    }

    private static String range(MetricRule rule, Effect effect) {
        if (rule.kind() != MetricRule.Kind.QUANTILE) {
            return number(rule, effect, effect.lowValue()) + " to " + number(rule, effect, effect.highValue());
        }
        return effect.estimateValue() > HUGE || effect.highValue() > UNBOUNDED * Math.max(1, effect.estimateValue())
                ? String.format(Locale.ROOT, "%.2f or more", Math.min(HUGE, effect.lowValue()))
                : String.format(Locale.ROOT, "%.2f to %.2f", effect.lowValue(), effect.highValue());
    }

    private static String number(MetricRule rule, Effect effect, double value) {
        boolean rate = rule.kind() == MetricRule.Kind.RATE;
        double scale = rate ? 100 : 1;
        double most = rate ? 1 : cap(rule);
        return String.format(Locale.ROOT, "%+." + decimals(effect, scale, !rate) + "f",
                scale * Math.clamp(value, -most, most)).replaceFirst("^-(?=[0.]+$)", "+");
    }

    /** No difference of two means is larger. */
    public static double cap(MetricRule rule) {
        return rule.cap().filter(cap -> rule.kind() == MetricRule.Kind.MEAN).map(BigDecimal::doubleValue)
                .orElse(Double.POSITIVE_INFINITY);
    }

    /** Two, or as many as give a small interval two digits. A mean has no natural scale, so up to two more give its estimate a digit. */
    private static int decimals(Effect effect, double scale, boolean mean) {
        double largest = scale * Math.max(Math.abs(effect.lowValue()), Math.abs(effect.highValue()));
        int ofRange = Math.clamp((long) Math.ceil(1 - Math.log10(largest)), 2, 9);
        double ofEstimate = Math.ceil(-Math.log10(Math.abs(effect.estimateValue())));
        return mean && ofEstimate > ofRange && ofEstimate <= ofRange + 2 ? (int) ofEstimate : ofRange;
    }
}
