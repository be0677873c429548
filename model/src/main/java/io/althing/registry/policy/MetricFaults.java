package io.althing.registry.policy;

import io.althing.registry.refusal.PolicyRefusal;
import io.althing.registry.refusal.Refusal;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** What is wrong with metrics whose numbers are each in their range: fields that do not fit each other. */
public final class MetricFaults {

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
                one.fault(".name", metric.name(), PolicyRefusal.SECOND_METRIC);
            }
            one.name();
            one.kind();
            one.labelWindow();
            one.boundaries();
        }
        if (metrics.stream().flatMap(m -> m.labelWindowMillis().stream()).distinct().count() > 1) {
            faults.add(new FieldFault(METRICS, metrics.size() + " in all",
                    PolicyRefusal.DIFFERENT_LABEL_WINDOWS));
        }
        if (!metrics.isEmpty() && metrics.stream().allMatch(m -> m.mode() == MetricRule.Mode.DRY_RUN)) {
            faults.add(new FieldFault(METRICS, metrics.size() + " in all",
                    PolicyRefusal.ONLY_DRY_RUNS));
        }
        return faults;
    }

    private void fault(String field, Object value, Refusal kind, Object... facts) {
        faults.add(new FieldFault(path + field, value, kind, facts));
    }

    private void name() {
        if (!NAME.matcher(metric.name()).matches()) {
            fault(".name", metric.name(), PolicyRefusal.METRIC_NAME);
        }
        boolean rate = metric.kind() == MetricRule.Kind.RATE;
        switch (MetricNames.source(metric)) {
            case REQUESTS, LABELS -> {
                if (!rate) {
                    fault(".kind", metric.kind(),
                            PolicyRefusal.COUNTED_METRIC, metric.name());
                }
            }
            case LATENCIES -> {
                if (rate) {
                    fault(".kind", metric.kind(),
                            PolicyRefusal.MEASURED_METRIC);
                }
            }
            case BUSINESS -> {
            }
        }
    }

    private void kind() {
        boolean quantile = metric.kind() == MetricRule.Kind.QUANTILE;
        if (!quantile && metric.quantile().isPresent()) {
            fault(".quantile", metric.quantile().get(), PolicyRefusal.ONLY_FOR_QUANTILES);
        }
        if (quantile && metric.quantile().isEmpty()) {
            fault("", metric.name(), PolicyRefusal.NO_QUANTILE);
        }
        boolean mean = metric.kind() == MetricRule.Kind.MEAN;
        if (!mean && metric.cap().isPresent()) {
            fault(".cap", metric.cap().get(), PolicyRefusal.ONLY_FOR_MEANS);
        }
        if (mean && metric.cap().isEmpty()) {
            fault(".cap", "", PolicyRefusal.NO_CAP);
        }
        if (metric.kind() != MetricRule.Kind.RATE && metric.slo().isPresent()) {
            fault("", metric.name(), PolicyRefusal.SLO_OF_NO_RATE);
        }
    }

    private void labelWindow() {
        if (MetricNames.source(metric) == MetricNames.Source.LABELS && metric.labelWindowMillis().isEmpty()) {
            fault(".labelWindow", "",
                    PolicyRefusal.NO_LABEL_WINDOW);
        }
        if (MetricNames.atOnce(metric) && metric.labelWindowMillis().isPresent()) {
            fault(".labelWindow", metric.labelWindowMillis().get() + "ms",
                    PolicyRefusal.NEEDLESS_LABEL_WINDOW);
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
                    PolicyRefusal.BOUNDARIES_OVERLAP);
        }
    }

    private void fits(String field, Boundary boundary) {
        if (boundary instanceof Boundary.OddsRatio && metric.kind() != MetricRule.Kind.RATE) {
            fault("", metric.name(), PolicyRefusal.ODDS_OF_NO_RATE, field);
        }
        if (boundary instanceof Boundary.Absolute && metric.kind() == MetricRule.Kind.QUANTILE
                && boundary.value().signum() > 0) {
            fault("", metric.name(), PolicyRefusal.ABSOLUTE_QUANTILE, field);
        }
        if (boundary instanceof Boundary.Relative && metric.bad() == MetricRule.Bad.DECREASE
                && boundary.value().compareTo(BigDecimal.ONE) >= 0) {
            fault("", metric.name(), PolicyRefusal.RELATIVE_TOO_LARGE, field);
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
