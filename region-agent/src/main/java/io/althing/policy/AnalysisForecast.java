package io.althing.policy;

import io.althing.canary.CanaryAnalysis;
import io.althing.canary.Check;
import io.althing.canary.StepStart;
import io.althing.canary.Verdict;
import io.althing.canary.metric.CanarySettings;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.PolicyRanges;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.Policies;
import io.althing.serving.evidence.Arm;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.DoubleToLongFunction;
import java.util.stream.Stream;

/**
 * How long a region's analysis takes at some traffic. The analysis itself is given what users would show on average ({@link ExpectedUsers}),
 * and takes the policy's steps as a region does. Chance makes a real one up to a few times faster or slower.
 *
 * @param steps how long the canary stays at each step that gives it traffic, by the step's number; a step without an entry is not left within
 *        ninety days
 * @param metrics those that have a say in promotion; none where the traffic is unknown, or everybody gets the version at once
 */
public record AnalysisForecast(Map<Integer, Duration> steps, List<Metric> metrics) {
    private static final Duration LONGEST = Duration.ofDays(90);
    /** Checks are further apart the longer it takes, which changes the result little. */
    private static final int CHECKS = 20;

    public AnalysisForecast {
        steps = Map.copyOf(steps);
        metrics = List.copyOf(metrics);
    }

    /**
     * One metric; what is empty takes more than ninety days.
     *
     * @param passes until a version that is as good as stable is shown to be within {@code promoteWithin}
     * @param fails until a version that is worse by {@code promoteWithin} fails the analysis
     */
    public record Metric(MetricRule rule, Optional<Duration> passes, Optional<Duration> fails) {}

    /** The least time, where nothing is known of the traffic: the pauses alone. */
    public static AnalysisForecast ofPauses(RegionPolicy policy) {
        Map<Integer, Duration> steps = new HashMap<>();
        for (OptionalInt step = Policies.nextWeightStep(policy, -1); step.isPresent(); step = Policies
                .nextWeightStep(policy, step.getAsInt())) {
            steps.put(step.getAsInt(), Duration.ofMillis(Policies.pauseAfter(policy, step.getAsInt())));
        }
        return new AnalysisForecast(steps, List.of());
    }

    /** @param usersPerSecond new ones, above 0: each user counts once in a step */
    public static AnalysisForecast of(RegionPolicy policy, double usersPerSecond) {
        boolean canary = Policies.nextWeightStep(policy, -1).stream()
                .anyMatch(first -> Policies.weightAt(policy, first) < StepStart.FULL);
        if (!canary || !AnalysisSettings.judges(policy)) {
            return ofPauses(policy);
        }
        var sound = new Run(policy, usersPerSecond, Optional.empty());
        sound.go();
        List<Metric> metrics = asked(policy).map(rule -> {
            var harmful = new Run(policy, usersPerSecond, Optional.of(rule));
            harmful.go();
            return new Metric(rule, Optional.ofNullable(sound.passed.get(rule.name())).map(at -> later(at, rule)),
                    harmful.failed.map(at -> later(at, rule)));
        }).toList();
        boolean goesOn = policy.analysis().onInconclusive() == RegionPolicy.OnInconclusive.PROMOTE;
        return new AnalysisForecast(goesOn ? withinMaxDuration(policy, sound.steps) : sound.steps, metrics);
    }

    /** Once the time for a result is up, steps last as long as their pauses. */
    private static Map<Integer, Duration> withinMaxDuration(RegionPolicy policy, Map<Integer, Duration> needed) {
        Map<Integer, Duration> steps = new HashMap<>();
        long left = policy.analysis().maxDurationMillis();
        OptionalInt next = Policies.nextWeightStep(policy, -1);
        while (next.isPresent() && Policies.weightAt(policy, next.getAsInt()) < StepStart.FULL) {
            int step = next.getAsInt();
            long stay = Math.max(Policies.pauseAfter(policy, step),
                    Math.min(left, needed.getOrDefault(step, LONGEST).toMillis()));
            steps.put(step, Duration.ofMillis(stay));
            left -= stay;
            next = Policies.nextWeightStep(policy, step);
        }
        return steps;
    }

    /** What a region's people should change, a sentence each, by what is known of the traffic. */
    public List<String> warnings(RegionPolicy policy) {
        var warnings = new ArrayList<String>();
        RegionPolicy.Analysis analysis = policy.analysis();
        Optional<Duration> whole = metrics.stream().map(Metric::passes).reduce(Optional.of(Duration.ZERO),
                (one, other) -> one.flatMap(a -> other.map(b -> a.compareTo(b) > 0 ? a : b)));
        if ((tooLate(whole, policy) || stepTooLong(policy))
                && analysis.onInconclusive() != RegionPolicy.OnInconclusive.EXTEND) {
            boolean goesOn = analysis.onInconclusive() == RegionPolicy.OnInconclusive.PROMOTE;
            warnings.add("the analysis ends after " + PolicyRanges.duration(analysis.maxDurationMillis())
                    + " (maxDuration), before a good version can pass"
                    + (goesOn ? ", and the rollout then goes on without a result" : "")
                    + "; make maxDuration longer or the first weights larger");
        }
        analysis.metrics().stream().filter(rule -> AnalysisSettings.decides(policy, rule))
                .flatMap(rule -> outrun(policy, rule)).forEach(warnings::add);
        return warnings;
    }

    /** A warning if a step that judges the metric may end before its first label is due. */
    private Stream<String> outrun(RegionPolicy policy, MetricRule rule) {
        long shortest = steps.keySet().stream().filter(step -> Policies.weightAt(policy, step) < StepStart.FULL)
                .filter(step -> ExpectedUsers.delay(rule, policy.steps().get(step) instanceof RegionPolicy.Step.Mirror)
                        .isPresent())
                .filter(step -> Policies.pauseAfter(policy, step) > 0 || !Policies.waitsForPerson(policy, step))
                .mapToLong(step -> Policies.pauseAfter(policy, step)).min().orElse(Long.MAX_VALUE);
        return rule.labelWindowMillis().stream().filter(window -> window >= shortest)
                .map(window -> rule.name() + " is known only after " + PolicyRanges.duration(window)
                        + " (labelWindow), but a step may end after " + PolicyRanges.duration(shortest)
                        + "; make its pause longer than labelWindow");
    }

    private static boolean tooLate(Optional<Duration> time, RegionPolicy policy) {
        return time.filter(needed -> needed.toMillis() <= policy.analysis().maxDurationMillis()).isEmpty();
    }

    /** Whether a step waits for its users for longer than any step may, whatever is proven by then. */
    private boolean stepTooLong(RegionPolicy policy) {
        return AnalysisSettings.judges(policy) && Stream
                .iterate(Policies.nextWeightStep(policy, -1), OptionalInt::isPresent,
                        step -> Policies.nextWeightStep(policy, step.getAsInt()))
                .map(OptionalInt::getAsInt).takeWhile(step -> Policies.weightAt(policy, step) < StepStart.FULL)
                .anyMatch(step -> tooLate(Optional.ofNullable(steps.get(step)), policy));
    }

    /** The metrics whose proof the last step waits for. */
    private static Stream<MetricRule> asked(RegionPolicy policy) {
        return policy.analysis().metrics().stream()
                .filter(rule -> AnalysisSettings.decides(policy, rule) && rule.promoteWithin().isPresent());
    }

    /** Labels are seen when they are due. */
    private static Duration later(Duration at, MetricRule rule) {
        return at.plusMillis(rule.labelWindowMillis().orElse(0L));
    }

    /** One rollout in the region. */
    private static final class Run {
        private final RegionPolicy policy;
        private final double usersPerSecond;
        private final boolean sound;
        private final CanaryAnalysis analysis;
        private final List<ExpectedUsers> ofCanary;
        private final List<ExpectedUsers> ofStable;
        private final Map<Integer, Duration> steps = new HashMap<>();
        private final Map<String, Duration> passed = new HashMap<>();
        private Optional<Duration> promotable = Optional.empty();
        private Optional<Duration> failed = Optional.empty();
        private Duration now = Duration.ZERO;
        /** A step has waited for its labels; later ones also count those of the step before. */
        private boolean labelled;

        /** @param worse the metric in which the canary does harm; empty if it is as good as stable */
        Run(RegionPolicy policy, double usersPerSecond, Optional<MetricRule> worse) {
            this.policy = policy;
            this.usersPerSecond = usersPerSecond;
            this.sound = worse.isEmpty();
            CanarySettings its = AnalysisSettings.settings(policy);
            this.analysis = new CanaryAnalysis(
                    new CanarySettings(its.alpha(), its.minSampleSize(), LONGEST, its.metrics(), its.tuning()));
            List<MetricRule> rules = policy.analysis().metrics();
            analysis.waive(rules.stream().filter(rule -> rule.mode() != MetricRule.Mode.DRY_RUN)
                    .filter(rule -> !AnalysisSettings.decides(policy, rule)).map(MetricRule::name).toList(), false);
            this.ofCanary = rules.stream().map(rule -> new ExpectedUsers(rule, Arm.CANARY,
                    worse.filter(rule::equals).flatMap(MetricRule::promoteWithin))).toList();
            this.ofStable = rules.stream().map(rule -> new ExpectedUsers(rule, Arm.STABLE, Optional.empty())).toList();
        }

        void go() {
            OptionalInt step = Policies.nextWeightStep(policy, -1);
            while (step.isPresent() && Policies.weightAt(policy, step.getAsInt()) < StepStart.FULL
                    && stay(step.getAsInt())) {
                step = Policies.nextWeightStep(policy, step.getAsInt());
            }
        }

        /** Whether the canary gets on from the step. */
        private boolean stay(int step) {
            Duration since = now;
            Duration ends = since.plusMillis(Policies.pauseAfter(policy, step));
            int weight = Policies.weightAt(policy, step);
            boolean copies = policy.steps().get(step) instanceof RegionPolicy.Step.Mirror;
            Optional<Duration> delay = delay(copies);
            analysis.beginStep(new StepStart(step, weight, Instant.EPOCH.plus(now)));
            while (now.compareTo(LONGEST) < 0 && failed.isEmpty()) {
                Check check = check(weight / (double) StepStart.FULL, copies, ends);
                boolean enough = Math.min(check.totals().stepCanary(), check.totals().stepStable()) >= policy.analysis()
                        .minSampleSize();
                if (enough && !labelled && delay.isPresent()) {
                    labelled = true;
                    ends = Collections.max(List.of(ends, now.plus(delay.get())));
                }
                if (now.compareTo(ends) >= 0 && enough && mayLeave(step)) {
                    steps.put(step, now.minus(since));
                    return true;
                }
            }
            return false;
        }

        /** How long after their requests users count for the size of a step; empty if a metric counts them at once. */
        private Optional<Duration> delay(boolean copies) {
            return policy.analysis().metrics().stream().filter(rule -> rule.mode() != MetricRule.Mode.DRY_RUN)
                    .map(rule -> ExpectedUsers.delay(rule, copies).orElse(Duration.ZERO)).min(Duration::compareTo)
                    .filter(Duration::isPositive);
        }

        private boolean mayLeave(int step) {
            OptionalInt next = Policies.nextWeightStep(policy, step);
            boolean last = next.isPresent() && Policies.weightAt(policy, next.getAsInt()) == StepStart.FULL;
            boolean judged = asked(policy).findAny().isPresent();
            return !last || !judged || promotable.filter(at -> at.compareTo(now) <= 0).isPresent();
        }

        /** @param pauseEnds when a check is taken in any case */
        private Check check(double share, boolean copies, Duration pauseEnds) {
            Duration later = now.plusMillis(Math.max(policy.analysis().intervalMillis(), now.toMillis() / CHECKS));
            Duration next = now.compareTo(pauseEnds) < 0 && later.compareTo(pauseEnds) > 0 ? pauseEnds : later;
            ofCanary.forEach(shown -> shown.arrive(analysis, usersPerSecond, until(next, share), copies));
            ofStable.forEach(shown -> shown.arrive(analysis, usersPerSecond, until(next, 1 - share), copies));
            now = next;
            Check check = analysis.closeCheck(Instant.EPOCH.plus(now));
            note(check);
            return check;
        }

        private DoubleToLongFunction until(Duration next, double share) {
            return counted -> arrivals(share * counted, next) - arrivals(share * counted, now);
        }

        private long arrivals(double share, Duration until) {
            return Math.round(share * usersPerSecond * until.toMillis() / 1000);
        }

        private void note(Check check) {
            LogWealth bound = LogWealth.of(-StrictMath.log(policy.analysis().alphaPromote().doubleValue()));
            asked(policy).filter(rule -> check.evidence().of(rule.name()).peak().promote().atLeast(bound))
                    .forEach(rule -> passed.putIfAbsent(rule.name(), now));
            if (check.verdict() instanceof Verdict.Promote && promotable.isEmpty()) {
                promotable = Optional.of(now.plusMillis(asked(policy)
                        .flatMap(rule -> rule.labelWindowMillis().stream()).max(Long::compare).orElse(0L)));
            }
            if (check.verdict() instanceof Verdict.Rollback && !sound) {
                failed = Optional.of(now);
            }
        }
    }
}
