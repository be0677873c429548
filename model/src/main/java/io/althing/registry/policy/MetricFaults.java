package io.althing.registry.policy;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** What is wrong with metrics whose numbers are each in their range: fields that do not fit each other. */
public final class MetricFaults {
    public static final String DIFFERENT_WINDOWS = "different labelWindows";
    private static final String METRICS = "spec.analysis.metrics";
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_]{0,63}");
    private static final Boundary NO_HARM = new Boundary.Absolute(BigDecimal.ZERO);

    private final MetricRule metric;
    private final String path;
    private final List<FieldFault> faults;

    private MetricFaults(MetricRule metric, String path, List<FieldFault> faults) {
        this.metric = metric;
        this.path = path;
        this.faults = faults;
    }

    public static List<FieldFault> of(List<MetricRule> metrics) {
        var faults = new ArrayList<FieldFault>();
        Set<String> names = new HashSet<>();
        for (int i = 0; i < metrics.size(); i++) {
            MetricRule metric = metrics.get(i);
            var one = new MetricFaults(metric, METRICS + "[" + i + "]", faults);
            if (!names.add(metric.name())) {
                one.fault(".name", metric.name(), "names a second metric; give each its own name");
            }
            one.name();
            one.kind();
            one.labelWindow();
            one.boundaries();
        }
        if (metrics.stream().flatMap(m -> m.labelWindowMillis().stream()).distinct().count() > 1) {
            faults.add(new FieldFault(METRICS, DIFFERENT_WINDOWS,
                    "must all be the same: a request is judged once, when all its labels had time to come"));
        }
        if (!metrics.isEmpty() && metrics.stream().allMatch(m -> m.mode() == MetricRule.Mode.DRY_RUN)) {
            faults.add(new FieldFault(METRICS, metrics.size() + " in all",
                    "are all dry runs, so nothing would decide; let one of them count"));
        }
        return faults;
    }

    private void fault(String field, Object value, String problem) {
        faults.add(new FieldFault(path + field, value.toString(), problem));
    }

    private void name() {
        if (!NAME.matcher(metric.name()).matches()) {
            fault(".name", metric.name(), "must be a lower-case letter, then up to 63 lower-case letters, digits or _");
        }
        boolean rate = metric.kind() == MetricRule.Kind.RATE;
        switch (MetricNames.source(metric)) {
            case REQUESTS, LABELS -> {
                if (!rate) {
                    fault(".kind", metric.kind(),
                            "must be rate, for " + metric.name() + " is counted; give another metric another name");
                }
            }
            case LATENCIES -> {
                if (rate) {
                    fault(".kind", metric.kind(),
                            "must be quantile or mean, for latency is measured; give another metric another name");
                }
            }
            case BUSINESS -> {
            }
        }
    }

    private void kind() {
        boolean quantile = metric.kind() == MetricRule.Kind.QUANTILE;
        if (!quantile && metric.quantile().isPresent()) {
            fault(".quantile", metric.quantile().get(), "is for kind quantile; remove it");
        }
        if (quantile && metric.quantile().isEmpty()) {
            fault("", metric.name(), "quantile is missing; add it");
        }
        boolean mean = metric.kind() == MetricRule.Kind.MEAN;
        if (!mean && metric.cap().isPresent()) {
            fault(".cap", metric.cap().get(), "is for kind mean; remove it");
        }
        if (mean && metric.cap().isEmpty()) {
            fault(".cap", "", "is missing; larger values count as the cap, so that one of them cannot decide: add it, "
                    + "for example what one request of two hundred exceeds");
        }
        if (metric.kind() != MetricRule.Kind.RATE && metric.slo().isPresent()) {
            fault("", metric.name(), "slo is for rates; remove it or use kind rate");
        }
    }

    private void labelWindow() {
        if (MetricNames.source(metric) == MetricNames.Source.LABELS && metric.labelWindowMillis().isEmpty()) {
            fault(".labelWindow", "",
                    "is missing; say how old a request must be for its label to count, for example 10m");
        }
        if (MetricNames.atOnce(metric) && metric.labelWindowMillis().isPresent()) {
            fault(".labelWindow", metric.labelWindowMillis().get() + "ms",
                    "is for metrics that need labels or come later; remove it");
        }
    }

    private void boundaries() {
        metric.rollbackBeyond().ifPresent(boundary -> fits("rollbackBeyond", boundary));
        metric.promoteWithin().ifPresent(boundary -> fits("promoteWithin", boundary));
        boolean narrow = metric.promoteWithin().flatMap(outer -> metric.rollbackBeyond()
                .or(() -> outer instanceof Boundary.Absolute ? Optional.of(NO_HARM) : Optional.empty())
                .flatMap(inner -> wider(outer, inner, metric.bad()))).filter(wider -> !wider).isPresent();
        if (narrow) {
            fault(".promoteWithin", metric.promoteWithin().orElseThrow().value().toPlainString(),
                    "must tolerate more harm than rollbackBeyond; else one version could fail and pass at once");
        }
    }

    private void fits(String field, Boundary boundary) {
        if (boundary instanceof Boundary.OddsRatio && metric.kind() != MetricRule.Kind.RATE) {
            fault("", metric.name(), field + ".oddsRatio is for rates; use ratio");
        }
        if (boundary instanceof Boundary.Absolute && metric.kind() == MetricRule.Kind.QUANTILE
                && boundary.value().signum() > 0) {
            fault("", metric.name(), field + ".absolute does not fit a quantile; use ratio");
        }
        if (boundary instanceof Boundary.Relative && metric.bad() == MetricRule.Bad.DECREASE
                && boundary.value().compareTo(BigDecimal.ONE) >= 0) {
            fault("", metric.name(), field + ".relative must be below 1 when less is worse");
        }
    }

    /** Whether one boundary tolerates more harm than the other; empty if they are of different forms. */
    private static Optional<Boolean> wider(Boundary outer, Boundary inner, MetricRule.Bad bad) {
        if (!outer.getClass().equals(inner.getClass())) {
            return Optional.empty();
        }
        int order = outer.value().compareTo(inner.value());
        boolean falling = outer instanceof Boundary.Ratio && bad == MetricRule.Bad.DECREASE;
        return Optional.of(falling ? order < 0 : order > 0);
    }
}
