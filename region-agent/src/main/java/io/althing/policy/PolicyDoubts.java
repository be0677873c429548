package io.althing.policy;

import io.althing.registry.Boundary;
import io.althing.registry.MetricNames;
import io.althing.registry.MetricRule;
import io.althing.registry.RegionPolicy;
import io.althing.registry.rules.PolicyRanges;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** What a region's file may say, but most likely does not mean. */
public final class PolicyDoubts {
    private static final BigDecimal HALF = new BigDecimal("0.5");

    private PolicyDoubts() {}

    /** A sentence for each, with what to write instead. */
    public static List<String> of(RegionPolicy file) {
        Stream<String> metrics = Stream.concat(Stream.of(file), file.forModels().stream())
                .flatMap(policy -> policy.analysis().metrics().stream().flatMap(rule -> Stream
                        .of(percent(rule), availability(rule), latency(rule), tooLate(policy.analysis(), rule))
                        .flatMap(Function.identity())));
        return Stream.of(metrics, twice(file, "models", RegionPolicy.Selector::models),
                twice(file, "tags", RegionPolicy.Selector::tags)).flatMap(Function.identity()).distinct().toList();
    }

    private static Stream<String> percent(MetricRule rule) {
        return Stream.of(rule.rollbackBeyond(), rule.promoteWithin()).flatMap(Optional::stream)
                .filter(bound -> rule.kind() == MetricRule.Kind.RATE && bound instanceof Boundary.Absolute
                        && bound.value().compareTo(BigDecimal.ONE) >= 0)
                .map(bound -> rule.name() + " is a rate from 0 to 1 and cannot get worse by more than "
                        + bound.value().toPlainString() + "; for that many points write {absolute: "
                        + bound.value().movePointLeft(2).toPlainString() + "}");
    }

    private static Stream<String> availability(MetricRule rule) {
        return rule.slo().stream()
                .filter(slo -> MetricNames.source(rule) == MetricNames.Source.REQUESTS && slo.compareTo(HALF) > 0)
                .map(slo -> "the slo of " + rule.name() + " is the share of users who may meet an error; for an"
                        + " availability of " + slo.toPlainString() + " write slo: "
                        + BigDecimal.ONE.subtract(slo).toPlainString());
    }

    private static Stream<String> latency(MetricRule rule) {
        return MetricNames.source(rule) == MetricNames.Source.LATENCIES && rule.bad() == MetricRule.Bad.DECREASE
                ? Stream.of(rule.name() + " takes a faster version for the worse one; write bad: increase")
                : Stream.empty();
    }

    private static Stream<String> tooLate(RegionPolicy.Analysis analysis, MetricRule rule) {
        boolean awaited = rule.mode() != MetricRule.Mode.DRY_RUN && rule.promoteWithin().isPresent()
                && analysis.onInconclusive() != RegionPolicy.OnInconclusive.EXTEND;
        return rule.labelWindowMillis().stream().filter(window -> awaited && window >= analysis.maxDurationMillis())
                .map(window -> rule.name() + " is known only after " + PolicyRanges.duration(window)
                        + " (labelWindow), but the analysis ends after "
                        + PolicyRanges.duration(analysis.maxDurationMillis()) + "; make maxDuration longer");
    }

    private static Stream<String> twice(RegionPolicy file, String field,
            Function<RegionPolicy.Selector, List<String>> names) {
        List<String> all = file.forModels().stream()
                .flatMap(policy -> names.apply(policy.selector()).stream().distinct()).toList();
        return all.stream().filter(name -> !name.equals("*") && Collections.frequency(all, name) > 1)
                .map(name -> "several policies have " + name + " in selector." + field
                        + ", and only the first counts for it; keep it in one");
    }
}
