package io.althing.agent.plan;

import io.althing.canary.CanaryAnalysis;
import io.althing.canary.Level;
import io.althing.canary.MetricCounts;
import io.althing.canary.metric.ArmCounts;
import io.althing.canary.metric.MetricKind;
import io.althing.policy.AnalysisSettings;
import io.althing.registry.policy.Boundary;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/**
 * What a region's users got since it went back, beside what stable gave them while the canary ran.
 *
 * @param since monotonic nanoseconds at which the watch began
 * @param baseline both arms' counts of the analysis; only stable's are used; empty if nobody remembers them
 * @param unused whether the analysis could count requests, and saw none since the agent started
 * @param seen stable since then
 */
public record Recovery(long since, List<MetricCounts> baseline, boolean unused, ArmWindow seen) {
    private static final double DEFAULT_TOLERANCE = 0.05;
    private static final double STANDARD_ERRORS = 3;
    /** Among very few users, one who gives up is no overload. */
    private static final double STRAY_USERS = 1.5;
    /** However few users a baseline has, it is not taken to hide more failed requests than this share. */
    private static final double UNSEEN_ERRORS = 0.1;
    private static final long ENOUGH = 50;
    private static final BigDecimal HALF = new BigDecimal("0.5");

    public Recovery {
        baseline = List.copyOf(baseline);
    }

    /** Of a region that had users. */
    public Recovery(long since, List<MetricCounts> baseline, ArmWindow seen) {
        this(since, baseline, false, seen);
    }

    /** Whether the users are well again, and by what that was decided. */
    public record RecoveryResult(boolean recovered, String basis) {}

    public Recovery plus(ArmWindow more) {
        return new Recovery(since, baseline, unused, seen.plus(more));
    }

    /** Whether the analysis is known to have counted nobody, and nobody has come since. */
    boolean idle() {
        return unused && baseline.stream().allMatch(c -> c.canary().n() + c.stable().n() == 0)
                && seen.requests() + seen.visits().arrivals() == 0;
    }

    /** Whether the agent has seen no user itself: a metrics server gives it the requests of others, but not their labels. */
    boolean bypassed() {
        return seen.arrivals() + seen.visits().arrivals() == 0;
    }

    /**
     * Compares each metric with its baseline. It is well if it is no worse than the baseline by more than {@code promoteWithin}, or by half
     * without it; a rate then also if it meets its {@code slo}.
     * What chance explains is added to each: three standard errors, or a {@link ToleratedRate}'s bounds. A metric of which the analysis had seen nothing yet is left out, and so is a
     * quantile or mean of fewer than {@value #ENOUGH} users, whose spread is unknown; if nobody remembers any
     * whose labels come within the window, errors may reach that margin or the {@code slo}, and nothing else is judged. Users are not well while more than one in twenty finds no room or gives up in the queue.
     *
     * @return nothing while too few requests came to tell
     */
    public Optional<RecoveryResult> result(RegionPolicy policy) {
        if (!AnalysisSettings.judges(policy)) {
            return Optional.of(new RecoveryResult(true, "the policy has no metrics to judge by"));
        }
        if (seen.visits().unanswered() > DEFAULT_TOLERANCE * seen.visits().arrivals() + STRAY_USERS) {
            return Optional.of(new RecoveryResult(false, seen.visits().unanswered() + " of " + seen.visits().arrivals()
                    + " users were turned away or gave up, since the version is overloaded"));
        }
        if (seen.requests() == 0) {
            return Optional.empty();
        }
        var words = new ArrayList<String>();
        var unjudged = new ArrayList<MetricRule>();
        boolean well = true;
        Map<String, ArmCounts> now = now(policy);
        for (MetricRule rule : Gating.metrics(policy)) {
            Optional<Figure> figure = rule.kind() == MetricRule.Kind.RATE
                    ? rate(rule)
                    : level(rule, now.getOrDefault(rule.name(), ArmCounts.NONE));
            well &= figure.filter(f -> !f.well()).isEmpty();
            figure.map(Figure::words).ifPresent(words::add);
            if (figure.isEmpty() && counted(rule).isPresent()) {
                unjudged.add(rule);
            }
        }
        if (words.isEmpty()
                && Gating.metrics(policy).stream().allMatch(rule -> before(rule).isEmpty() || late(rule, policy))) {
            Optional<Figure> errors = errors(policy);
            well = errors.filter(Figure::well).isPresent();
            errors.map(Figure::words).ifPresent(words::add);
            unjudged.removeIf(rule -> MetricNames.source(rule) == MetricNames.Source.REQUESTS);
        }
        String rest = unjudged.isEmpty()
                ? ""
                : "; too few values to judge "
                        + unjudged.stream().map(MetricRule::name).collect(Collectors.joining(", "));
        return words.isEmpty()
                ? Optional.empty()
                : Optional.of(new RecoveryResult(well, String.join("; ", words) + rest));
    }

    private record Figure(boolean well, String words) {}

    private static boolean late(MetricRule rule, RegionPolicy policy) {
        return rule.labelWindowMillis().filter(window -> window >= policy.rollback().recoveryWindowMillis())
                .isPresent();
    }

    private Optional<Figure> errors(RegionPolicy policy) {
        double allowed = Gating.metrics(policy).stream()
                .filter(rule -> MetricNames.source(rule) == MetricNames.Source.REQUESTS).findFirst()
                .map(rule -> Math.max(tolerance(rule), rule.slo().orElse(BigDecimal.ZERO).doubleValue()))
                .orElse(DEFAULT_TOLERANCE);
        return figure("error_rate", seen.errors(), seen.requests(), OptionalDouble.empty(),
                ToleratedRate.fixed(allowed));
    }

    private Optional<Figure> rate(MetricRule rule) {
        long trials = Feed.trials(rule, seen);
        return before(rule).filter(before -> trials > 0)
                .flatMap(before -> figure(rule.name(), Feed.harmful(rule, seen), trials,
                        OptionalDouble.of(before.bad() / (double) before.n()),
                        tolerated(rule, before)));
    }

    private static ToleratedRate tolerated(MetricRule rule, ArmCounts baseline) {
        ToleratedRate tolerated = uncapped(rule, baseline);
        return MetricNames.source(rule) == MetricNames.Source.REQUESTS
                ? new ToleratedRate(tolerated.rate(), Math.min(tolerated.highest(), tolerated.rate() + UNSEEN_ERRORS))
                : tolerated;
    }

    private static ToleratedRate uncapped(MetricRule rule, ArmCounts baseline) {
        return ToleratedRate.after(baseline, bad -> bad + tolerance(rule, bad));
    }

    private static double tolerance(MetricRule rule, double bad) {
        if (rule.promoteWithin().filter(Boundary.Absolute.class::isInstance).isPresent()) {
            return tolerance(rule);
        }
        boolean more = rule.bad() == MetricRule.Bad.INCREASE;
        double before = more ? bad : 1 - bad;
        double toSlo = rule.slo().filter(slo -> rule.promoteWithin().isEmpty())
                .map(slo -> (more ? 1 : -1) * (slo.doubleValue() - before)).orElse(0.0);
        double margin = rule.promoteWithin().orElse(new Boundary.Relative(HALF)) instanceof Boundary.OddsRatio odds
                ? odds.value().doubleValue() * bad / (1 - bad + odds.value().doubleValue() * bad) - bad
                : Math.abs(limit(rule, before, more) - before);
        return Math.min(DEFAULT_TOLERANCE, Math.max(toSlo, margin));
    }

    /** Empty if the rate is beyond its tolerance, but the trials are so few that chance would explain any rate. */
    private static Optional<Figure> figure(String name, long bad, long trials, OptionalDouble before,
            ToleratedRate tolerated) {
        long most = tolerated.mostBad(trials);
        // with enough decimals to show one trial
        String percent = "%." + Math.max(2, Long.toString(trials - 1).length() - 2) + "f %%";
        String words = name + ": " + String.format(Locale.ROOT, percent, 100.0 * bad / trials) + " bad of " + trials
                + (before.isEmpty()
                        ? ""
                        : String.format(Locale.ROOT, ", " + percent + " before", 100 * before.getAsDouble()));
        return most < trials
                ? Optional.of(new Figure(bad <= most,
                        words + String.format(Locale.ROOT, ", at most " + percent + " is well", 100.0 * most / trials)))
                : Optional.of(new Figure(true, words)).filter(any -> bad <= tolerated.rate() * trials);
    }

    /** What was seen, counted as the analysis counts, which closes no check while an arm is silent. */
    private Map<String, ArmCounts> now(RegionPolicy policy) {
        var analysis = new CanaryAnalysis(AnalysisSettings.settings(policy));
        Feed.all(analysis, policy, new ArmWindows(seen, seen));
        return analysis.closeCheck(Instant.EPOCH).totals().cumulative().stream()
                .collect(Collectors.toMap(MetricCounts::metric, MetricCounts::stable));
    }

    private Optional<Figure> level(MetricRule rule, ArmCounts now) {
        MetricKind kind = AnalysisSettings.metric(rule).kind();
        if (now.n() < ENOUGH || before(rule).isEmpty()) {
            return Optional.empty();
        }
        double level = Level.of(kind, now).orElseThrow();
        double before = Level.of(kind, before(rule).get()).orElseThrow();
        boolean more = rule.bad() == MetricRule.Bad.INCREASE;
        double margin = more
                ? Math.max(limit(rule, before, true), before + AnalysisSettings.negligible(rule))
                : limit(rule, before, false);
        double limit = margin + (more ? 1 : -1) * StrictMath
                .hypot(chance(kind, before(rule).get(), more), chance(kind, now, !more));
        return Optional.of(new Figure(more ? level <= limit : level >= limit,
                String.format(Locale.ROOT, "%s: %.4g, %.4g before, at %s %.4g is well", rule.name(), level, before,
                        more ? "most" : "least", limit)));
    }

    /** How far above or below the level of these counts the true one may lie. */
    private static double chance(MetricKind kind, ArmCounts counts, boolean above) {
        double level = Level.of(kind, counts).orElseThrow();
        if (kind instanceof MetricKind.Quantile quantile) {
            double share = quantile.quantile().doubleValue();
            double other = share
                    + (above ? 1 : -1) * STANDARD_ERRORS * StrictMath.sqrt(share * (1 - share) / counts.n());
            var bound = new MetricKind.Quantile(
                    BigDecimal.valueOf(Math.clamp(other, 0.5 / counts.n(), 1 - 0.5 / counts.n())));
            return Math.abs(Level.of(bound, counts).orElseThrow() - level);
        }
        double squares = 0;
        for (ArmCounts.CellCount cell : counts.cells()) {
            double off = Level.of(kind, new ArmCounts(cell.count(), 0, List.of(cell))).orElseThrow() - level;
            squares += cell.count() * off * off;
        }
        return STANDARD_ERRORS * StrictMath.sqrt(squares) / counts.n();
    }

    private static double limit(MetricRule rule, double before, boolean more) {
        return switch (rule.promoteWithin().orElse(new Boundary.Relative(HALF))) {
            case Boundary.Absolute b -> before + (more ? 1 : -1) * b.value().doubleValue();
            case Boundary.Relative b -> before * (1 + (more ? 1 : -1) * b.value().doubleValue());
            case Boundary.Ratio b -> before * b.value().doubleValue();
            case Boundary.OddsRatio b -> before * (more ? b.value().doubleValue() : 1 / b.value().doubleValue());
        };
    }

    /** The baseline, unless no number of users in the watch could show a loss against it. */
    private Optional<ArmCounts> before(MetricRule rule) {
        return counted(rule)
                .filter(counts -> rule.kind() != MetricRule.Kind.RATE || uncapped(rule, counts).highest() < 1);
    }

    private Optional<ArmCounts> counted(MetricRule rule) {
        long least = rule.kind() == MetricRule.Kind.RATE ? 1 : ENOUGH;
        return baseline.stream().filter(c -> c.metric().equals(rule.name()) && c.stable().n() >= least).findFirst()
                .map(MetricCounts::stable);
    }

    private static double tolerance(MetricRule rule) {
        return rule.promoteWithin().filter(Boundary.Absolute.class::isInstance).map(Boundary.Absolute.class::cast)
                .map(Boundary.Absolute::value).map(BigDecimal::doubleValue).orElse(DEFAULT_TOLERANCE);
    }
}
