package io.althing.policy;

import io.althing.canary.StepStart;
import io.althing.registry.policy.Agreement;
import io.althing.registry.policy.Boundary;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.PolicyRanges;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Window;
import io.althing.registry.policy.Windows;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a region's file may say, but most likely does not mean. */
public final class PolicyDoubts {
    private static final BigDecimal HALF = new BigDecimal("0.5");
    private static final BigDecimal TENTH = new BigDecimal("0.1");
    private static final BigDecimal QUARTER = new BigDecimal("0.25");
    private static final Duration YEAR = Duration.ofDays(365);
    private static final int MOST_WINDOWS = 2_000;
    private static final Pattern PERCENTILE = Pattern.compile("latency_p([1-9][0-9]|99[0-9]{1,2})");

    private PolicyDoubts() {}

    /** A sentence for each, with what to write instead. */
    public static List<String> of(RegionPolicy file) {
        return Stream.of(ofOne(file), file.forModels().stream().flatMap(policy -> ofOne(policy)
                .map(doubt -> "in the policy for " + WrittenPolicy.name(WrittenPolicy.tree(policy)) + ": " + doubt)),
                twice(file, "models", RegionPolicy.Selector::models),
                twice(file, "tags", RegionPolicy.Selector::tags)).flatMap(Function.identity()).distinct().toList();
    }

    private static Stream<String> ofOne(RegionPolicy policy) {
        Stream<String> required = policy.validation().stream().flatMap(validation -> validation.require().stream())
                .flatMap(PolicyDoubts::wrongWay);
        Stream<String> metrics = policy.analysis().metrics().stream().flatMap(rule -> Stream
                .of(percent(rule), availability(rule), latency(rule), percentile(rule), noMargin(rule), beyondCap(rule),
                        withinCap(rule), mistakes(rule), tooLate(policy, rule), lossAsRatio(rule),
                        onlyCopies(policy, rule), agreement(policy, rule))
                .flatMap(Function.identity()));
        Stream<String> windows = Stream.of(policy.gates().windows()).filter(PolicyDoubts::neverOpen)
                .map(closed -> "gates.windows allow no step within a year, so every rollout waits for"
                        + " `rollout promote --reason`; shorten a deny window, or move an allow window");
        return Stream.of(required, metrics, tooRare(policy.analysis()),
                policy.testers().stream().flatMap(PolicyDoubts::unsendable), windows, withoutCanary(policy),
                unwatched(policy), withoutErrors(policy.analysis()), nothingMirrored(policy))
                .flatMap(Function.identity());
    }

    /** False also if it takes too many windows to tell. */
    private static boolean neverOpen(List<Window> windows) {
        Optional<Windows.Closed> closed = Windows.closed(windows, TimeZones.FIRST);
        for (int i = 0; i < MOST_WINDOWS && closed.isPresent(); i++) {
            if (closed.get().until().isAfter(TimeZones.FIRST.plus(YEAR))) {
                return true;
            }
            closed = Windows.closed(windows, closed.get().until());
        }
        return false;
    }

    private static Stream<String> withoutCanary(RegionPolicy policy) {
        if (policy.steps().size() > 1 || policy.monitoring().isPresent()) {
            return Stream.empty();
        }
        Stream<String> slos = policy.analysis().metrics().stream().filter(rule -> rule.slo().isPresent())
                .map(rule -> "the slo of " + rule.name());
        return Stream
                .of(slos, policy.signals().stream().map(signal -> "signals"),
                        policy.testers().stream().map(tester -> "overrides"))
                .flatMap(Function.identity())
                .map(field -> field + " can have no effect, since the rollout ends as soon as everybody has the"
                        + " version; add monitoring, or a step below 100");
    }

    private static Stream<String> unwatched(RegionPolicy policy) {
        boolean bounded = policy.analysis().metrics().stream().anyMatch(rule -> rule.slo().isPresent()
                && MetricNames.source(rule) == MetricNames.Source.REQUESTS && AnalysisSettings.decides(policy, rule));
        return policy.monitoring().stream()
                .filter(monitoring -> monitoring.holdbackBasisPoints() == 0 && policy.steps().size() == 1 && !bounded
                        && policy.probation().isZero())
                .map(monitoring -> "a version that fails every request is not rolled back, since nobody gets the"
                        + " previous one to compare with; give error_rate an slo, or add a monitoring with a holdback");
    }

    private static Stream<String> withoutErrors(RegionPolicy.Analysis analysis) {
        return !analysis.metrics().isEmpty()
                && analysis.metrics().stream().map(MetricNames::source).noneMatch(MetricNames.Source.REQUESTS::equals)
                        ? Stream.of(
                                "analysis.metrics replaces the profile's list, so a version that fails requests can pass; add error_rate")
                        : Stream.empty();
    }

    private static Stream<String> beyondCap(MetricRule rule) {
        return rule.cap().stream().filter(cap -> rule.rollbackBeyond()
                .filter(bound -> bound instanceof Boundary.Absolute && bound.value().compareTo(cap) >= 0).isPresent())
                .map(cap -> rule.name() + " cannot get worse by more than its cap of " + cap.toPlainString()
                        + ", so it never rolls back; write a smaller rollbackBeyond");
    }

    private static Stream<String> withinCap(MetricRule rule) {
        return rule.cap().stream().filter(cap -> rule.promoteWithin()
                .filter(bound -> bound instanceof Boundary.Absolute && bound.value().compareTo(cap) >= 0).isPresent())
                .map(cap -> rule.name() + " cannot get worse by more than its cap of " + cap.toPlainString()
                        + ", so every version is within the margin; write a smaller promoteWithin");
    }

    private static Stream<String> mistakes(MetricRule rule) {
        return rule.slo().stream()
                .filter(slo -> MetricNames.source(rule) == MetricNames.Source.LABELS && slo.compareTo(TENTH) <= 0)
                .map(slo -> "the slo of " + rule.name() + " is the least share of right answers; for at most "
                        + slo.toPlainString() + " wrong ones write slo: "
                        + BigDecimal.ONE.subtract(slo).toPlainString());
    }

    private static Stream<String> tooRare(RegionPolicy.Analysis analysis) {
        return analysis.intervalMillis() > analysis.maxDurationMillis()
                ? Stream.of("metrics are checked every " + PolicyRanges.duration(analysis.intervalMillis())
                        + " (interval), but maxDuration is " + PolicyRanges.duration(analysis.maxDurationMillis())
                        + "; make interval shorter")
                : Stream.empty();
    }

    private static Stream<String> wrongWay(RegionPolicy.Requirement need) {
        return need.least() == need.metric().equals("accuracy")
                ? Stream.empty()
                : Stream.of("validation.require refuses a version whose " + need.metric()
                        + " is better, and lets a worse one pass; write " + (need.least() ? "<=" : ">="));
    }

    private static Stream<String> unsendable(RegionPolicy.Tester tester) {
        return tester.value().equals(tester.value().strip())
                ? Stream.empty()
                : Stream.of("overrides may miss callers who send '" + tester.value() + "' as " + tester.header()
                        + ", since HTTP drops blanks around a value; remove them");
    }

    private static Stream<String> percentile(MetricRule rule) {
        Matcher name = PERCENTILE.matcher(rule.name());
        return rule.quantile().stream()
                .filter(quantile -> name.matches() && quantile.compareTo(new BigDecimal("0." + name.group(1))) != 0)
                .map(quantile -> rule.name() + " judges the quantile " + quantile.toPlainString()
                        + ", whatever its name says; rename it, or write quantile: 0." + name.group(1));
    }

    private static Stream<String> noMargin(MetricRule rule) {
        boolean more = rule.bad() == MetricRule.Bad.INCREASE;
        return rule.promoteWithin().stream().filter(bound -> rule.mode() != MetricRule.Mode.DRY_RUN)
                .filter(bound -> switch (bound) {
                    case Boundary.Ratio ratio -> ratio.value().compareTo(BigDecimal.ONE) != (more ? 1 : -1);
                    case Boundary.OddsRatio odds -> odds.value().compareTo(BigDecimal.ONE) == 0;
                    case Boundary.Absolute absolute -> absolute.value().signum() == 0;
                    case Boundary.Relative relative -> relative.value().signum() == 0;
                }).map(bound -> "the promoteWithin of " + rule.name() + " lets no version pass that is only as good as"
                        + " stable; to allow a fifth "
                        + (more ? "more write {ratio: 1.2}" : "less write {ratio: 0.8}"));
    }

    private static Stream<String> lossAsRatio(MetricRule rule) {
        return Stream.of(rule.rollbackBeyond(), rule.promoteWithin()).flatMap(Optional::stream)
                .filter(bound -> rule.bad() == MetricRule.Bad.DECREASE && bound instanceof Boundary.Ratio
                        && bound.value().compareTo(QUARTER) <= 0)
                .map(bound -> rule.name() + " may fall to " + bound.value().toPlainString()
                        + " times stable's value; to let it fall by that share write {ratio: "
                        + BigDecimal.ONE.subtract(bound.value()).toPlainString() + "}");
    }

    private static boolean mirrors(RegionPolicy policy) {
        return policy.steps().stream().anyMatch(RegionPolicy.Step.Mirror.class::isInstance);
    }

    private static Stream<String> agreement(RegionPolicy policy, MetricRule rule) {
        if (MetricNames.isAgreement(rule) && !mirrors(policy)) {
            return Stream.of("agreement is measured on mirrored requests, and every step waits for its values;"
                    + " begin with a step such as {mirror: 50}");
        }
        return rule.name().equals(MetricNames.AGREEMENT) && !MetricNames.isAgreement(rule) && mirrors(policy)
                ? Stream.of("the gateway measures agreement only with kind: rate, bad: decrease and no labelWindow")
                : Stream.empty();
    }

    private static Stream<String> nothingMirrored(RegionPolicy policy) {
        return policy.agreement().equals(Agreement.USUAL) || mirrors(policy)
                ? Stream.empty()
                : Stream.of("analysis.agreement can have no effect, since no step mirrors requests");
    }

    private static Stream<String> onlyCopies(RegionPolicy policy, MetricRule rule) {
        List<RegionPolicy.Step> compared = policy.steps().stream()
                .filter(step -> step.basisPoints() > 0 && step.basisPoints() < StepStart.FULL).toList();
        return !compared.isEmpty() && compared.stream().allMatch(RegionPolicy.Step.Mirror.class::isInstance)
                && MetricNames.ofUsersActions(rule) && rule.promoteWithin().isPresent()
                && AnalysisSettings.decides(policy, rule)
                        ? Stream.of("copies of requests cannot prove the promoteWithin of " + rule.name()
                                + "; add a setWeight below 100, or leave it to a person by {pause: {}}")
                        : Stream.empty();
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

    private static Stream<String> tooLate(RegionPolicy policy, MetricRule rule) {
        RegionPolicy.Analysis analysis = policy.analysis();
        boolean awaited = AnalysisSettings.decides(policy, rule) && rule.promoteWithin().isPresent()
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
