package io.althing.console.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.chart.Plot;
import io.althing.chart.Svg;
import io.althing.chart.Svg.Point;
import io.althing.console.cluster.AgentNews;
import io.althing.page.Words;
import io.althing.registry.RegionRollout;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.RolloutId;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a region's agent says of a running analysis.
 *
 * @param verdict the last check's, and {@code reason} why
 * @param chart the evidence of harm check by check beside its bound, as SVG
 */
public record Figures(String region, String verdict, String reason, List<String> signals, List<Metric> metrics,
        String chart) {
    /** An upper bound of so many times the estimate tells nothing; it usually comes from a histogram's last bucket. */
    private static final double UNBOUNDED = 20;
    /** A value of 0 counts as the least of the histogram, so such a ratio has no meaningful size. */
    private static final double HUGE = 1000;

    public Figures {
        signals = List.copyOf(signals);
        metrics = List.copyOf(metrics);
    }

    /**
     * Both versions' figures for one metric.
     *
     * @param difference for rates how much worse the canary does, for means how much more it has, for quantiles its multiple
     * @param range an approximate 95 % confidence sequence
     * @param decides whether harm here makes the region roll back by itself
     */
    public record Metric(String name, Arm canary, Arm stable, String difference, String range, boolean decides) {}

    /**
     * One version's trials.
     *
     * @param rate the metric's own rate, such as the accuracy, or the value of a mean or a quantile; a dash without any
     * @param of what that figure is, before "of" and the number of trials
     */
    public record Arm(long all, String rate, String of) {
        private static Arm of(JsonNode metric, String arm) {
            JsonNode own = metric.path(arm);
            long all = own.path("n").asLong();
            if (isRate(metric)) {
                long bad = own.path("bad").asLong();
                return metric.path("bad").asText().equals("decrease")
                        ? new Arm(all, Words.rate(all - bad, all), "good")
                        : new Arm(all, Words.rate(bad, all), "failed");
            }
            return new Arm(all,
                    own.has("value") ? value(metric.path("name").asText(), own.path("value").asDouble()) : "–",
                    metric.has("quantile")
                            ? "p" + metric.path("quantile").decimalValue().movePointRight(2).stripTrailingZeros()
                                    .toPlainString()
                            : "mean");
        }

        private static String value(String metric, double value) {
            return BigDecimal.valueOf(value).round(new MathContext(3)).stripTrailingZeros().toPlainString()
                    + (MetricNames.inMillis(metric) ? " ms" : "");
        }
    }

    private static boolean isRate(JsonNode metric) {
        return metric.path("kind").asText().equals("rate");
    }

    /** What the agents' pages say of the rollout. */
    public static List<Figures> of(List<JsonNode> agents, RolloutId rollout) {
        return agents.stream().map(AgentNews::new)
                .flatMap(agent -> agent.analyses(rollout).map(analysis -> of(agent, analysis))).toList();
    }

    /** The same, and a word for each region that has the canary and a silent agent. */
    public static List<Figures> of(List<JsonNode> agents, Journey journey) {
        Set<String> analysed = Set.of(Words.of(RegionRollout.Phase.CANARY), Words.of(RegionRollout.Phase.MONITORING));
        Stream<Figures> silent = journey.parts().stream().filter(part -> analysed.contains(part.phase()))
                .map(part -> part.region().value())
                .filter(region -> agents.stream().noneMatch(page -> page.path("region").asText().equals(region)))
                .map(region -> new Figures(region, "unknown", "its agent was not heard of late", List.of(), List.of(),
                        ""));
        return Stream.concat(of(agents, journey.rollout().id()).stream().map(figures -> figures.in(journey)), silent)
                .toList();
    }

    /** The last verdict stays with an agent after its region has finished or left the rollout. */
    private Figures in(Journey journey) {
        Set<String> over = Set.of(Words.of(RegionRollout.Phase.ROLLED_BACK), Words.of(RegionRollout.Phase.PROMOTED));
        return journey.parts().stream().filter(part -> (region + " ").startsWith(part.region() + " ")).findFirst()
                .map(part -> {
                    if (over.contains(part.phase())) {
                        return new Figures(region, verdict.contains(AgentNews.SERVES) ? verdict : part.phase(),
                                "at its last reported check: " + reason, signals,
                                metrics,
                                chart);
                    }
                    return part.share() == BasisPoints.FULL
                            && Set.of("continue", "promote", "inconclusive", "doubtful", "no data").contains(verdict)
                                    ? new Figures(region, "not compared",
                                            "No user gets the version before now, so only a metric with an slo can show new harm, and the differences are from before; "
                                                    + reason,
                                            signals, metrics, chart)
                                    : this;
                }).orElse(this);
    }

    /** A row's counts are of all steps, and a quantile's difference is of the current one. */
    private static String tooFew(JsonNode metric) {
        return ", too few users to tell" + (metric.path("kind").asText().equals("quantile") ? " in this step" : "");
    }

    /** Whether the difference of a rate's totals lies outside its range. Either may be the one to believe. */
    private static boolean totalsDiffer(JsonNode metric) {
        JsonNode effect = metric.path("difference");
        double harm = failed(metric.path("canary")) - failed(metric.path("stable"));
        double ofTotals = metric.path("bad").asText().equals("decrease") ? -harm : harm;
        return isRate(metric) && !effect.isMissingNode()
                && (ofTotals < effect.path("low").asDouble() || ofTotals > effect.path("high").asDouble());
    }

    private static double failed(JsonNode arm) {
        return arm.path("bad").asDouble() / arm.path("n").asDouble();
    }

    private static Figures of(AgentNews agent, JsonNode analysis) {
        String region = (agent.page().path("region").asText() + " " + agent.page().path("name").asText()).strip();
        List<Metric> metrics = new ArrayList<>();
        analysis.path("metrics").forEach(metric -> metrics.add(new Metric(metric.path("name").asText(),
                Arm.of(metric, "canary"), Arm.of(metric, "stable"),
                metric.has("distortion") ? "–" : difference(metric, false),
                metric.has("distortion") ? metric.path("distortion").asText() : range(metric),
                !metric.path("mode").asText().equals("dry-run"))));
        return new Figures(region,
                agent.withoutCanary(analysis.path("model").asText())
                        .orElse(analysis.path("verdict").asText().replaceFirst("^none$", "not checked yet").replace('-',
                                ' ')),
                analysis.path("reason").asText(),
                analysis.path("signals").propertyStream()
                        .map(signal -> signal.getKey().replace('-', ' ') + ": " + signal.getValue().asText()).toList(),
                metrics, chart(analysis.path("path")));
    }

    private static String range(JsonNode metric) {
        if (metric.path("difference").path("provenBeforeRange").asBoolean()) {
            return "proven worse, with too few users for a range";
        }
        return difference(metric, true)
                + (metric.path("difference").path("tooFewUsers").asBoolean() ? tooFew(metric) : "")
                + (totalsDiffer(metric)
                        ? "; the totals say otherwise, as when harm began late or both versions failed for a while"
                        : "");
    }

    private static String difference(JsonNode metric, boolean range) {
        JsonNode effect = metric.path("difference");
        if (effect.isMissingNode()) {
            return range ? "" : "–";
        }
        boolean less = isRate(metric) && metric.path("bad").asText().equals("decrease");
        double estimate = effect.path("estimate").asDouble();
        double low = effect.path(less ? "high" : "low").asDouble();
        double high = effect.path(less ? "low" : "high").asDouble();
        return switch (metric.path("kind").asText()) {
            case "rate" -> {
                double percent = less ? -100 : 100;
                int digits = Math.clamp((long) Math.ceil(-Math.log10(Math.abs(high - low))) - 1,
                        Math.abs(high - low) < 0.1 ? 2 : 1, 5);
                yield range
                        ? judged("%." + digits + "f", percent * Math.clamp(low, -1, 1)) + " to "
                                + judged("%." + digits + "f", percent * Math.clamp(high, -1, 1))
                        : judged("%." + Math.max(2, digits) + "f points", percent * Math.clamp(estimate, -1, 1));
            }
            case "quantile" -> estimate > HUGE
                    ? (range
                            ? String.format(Locale.ROOT, low > HUGE ? "%.0f or more" : "%.2f or more",
                                    Math.min(HUGE, low))
                            : "over × 1000")
                    : range
                            ? String.format(Locale.ROOT, "%.2f ", low)
                                    + (high > UNBOUNDED * Math.max(1, estimate)
                                            ? "or more"
                                            : String.format(Locale.ROOT, "to %.2f", high))
                            : String.format(Locale.ROOT, "× %.2f", estimate);
            default -> range
                    ? signed(low) + " to " + signed(high)
                    : signed(estimate);
        };
    }

    private static String signed(double number) {
        return String.format(Locale.ROOT, Math.abs(number) < 100 ? "%+.3g" : "%+.0f", number);
    }

    /** The verdict's sentence gives the metric's own sign, and the table counts failures, so a sign here could contradict it. */
    private static String judged(String format, double loss) {
        String size = String.format(Locale.ROOT, format, Math.abs(loss));
        return size.equals(String.format(Locale.ROOT, format, 0.0)) ? size : size + (loss > 0 ? " worse" : " better");
    }

    private static String chart(JsonNode path) {
        List<Point> points = path.valueStream()
                .map(point -> new Point(point.path("check").asDouble(), point.path("logRollback").asDouble())).toList();
        if (points.size() < 2) {
            return "";
        }
        double bound = path.get(path.size() - 1).path("bound").asDouble();
        double most = points.stream().mapToDouble(Point::y).reduce(bound, Math::max);
        return new Plot(new Svg(390, 150).named("Evidence of harm at each check"), new Plot.Box(76, 12, 300, 110),
                new Point(points.getFirst().x(), -1), new Point(points.getLast().x(), most * 1.15))
                .evidenceGrid().bound(bound, "").line(points, "currentColor").svg();
    }
}
