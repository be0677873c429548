package io.althing.registry.policy;

import io.althing.registry.refusal.PolicyRefusal;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The least and the most that each number of a policy file may be. The registry refuses files by them, and the published schema and the
 * agent's messages name the same numbers. All ends are included; durations are in milliseconds.
 */
public final class PolicyRanges {
    /** The longest duration any policy names: 30 days. */
    public static final long LONGEST = TimeUnit.DAYS.toMillis(30);

    /** How often a canary is checked. */
    public static final Span INTERVAL = new Span(100, TimeUnit.DAYS.toMillis(1));
    /** How long a canary is analysed at most. */
    public static final Span MAX_DURATION = new Span(1_000, TimeUnit.DAYS.toMillis(90));
    /** The age at which a request is counted with the label it has. */
    public static final Span LABEL_WINDOW = new Span(100, LONGEST);
    /** A pause between weights, also the least one that others must keep, and the time between waves. */
    public static final Span PAUSE = new Span(0, LONGEST);
    /** How long approvals are waited for. */
    public static final Span APPROVAL_DEADLINE = new Span(1_000, LONGEST);
    /** How long users are watched after a rollback. */
    public static final Span RECOVERY_WINDOW = new Span(100, TimeUnit.DAYS.toMillis(1));
    /** How long a region is without a quorum before its canary goes. */
    public static final Span PARTITION_AFTER = new Span(1_000, TimeUnit.DAYS.toMillis(1));
    /** How long a rollback vote is open. */
    public static final Span VOTE_DEADLINE = new Span(1_000, TimeUnit.DAYS.toMillis(1));

    /** How long a version with all traffic is compared with the one before. */
    public static final Span MONITORING = new Span(1_000, TimeUnit.DAYS.toMillis(90));

    /** How long the previous version stays ready for what a new one fails. */
    public static final Span PROBATION = new Span(0, TimeUnit.DAYS.toMillis(90));

    /** How long a window is open. */
    public static final Span WINDOW = new Span(60_000, TimeUnit.DAYS.toMillis(31));

    /** How long versions' files are kept at least. */
    public static final Span RETENTION = new Span(0, TimeUnit.DAYS.toMillis(3_650));

    /** How long a rollout waits for a silent region. */
    public static final Span REGION_LOST = new Span(1_000, TimeUnit.DAYS.toMillis(1));

    /** Users of each arm before a step may pass. */
    public static final Count MIN_SAMPLE_SIZE = new Count(0, 1_000_000);
    /** Approvals that a rollout needs. */
    public static final Count APPROVALS = new Count(0, 100);
    /** Steps of a canary. */
    public static final Count STEPS = new Count(1, 100);
    /** The most that others may begin with, in hundredths of a percent. */
    public static final Count FIRST_WEIGHT = new Count(1, 10_000);
    /** Users who keep the version before, in hundredths of a percent. */
    public static final Count HOLDBACK = new Count(0, 5_000);

    /** Versions whose files are kept. */
    public static final Count RETAINED = new Count(1, 1_000);

    /** Other versions that all regions may serve together. */
    public static final Count SKEW = new Count(1, 100);

    /** Windows of a policy. */
    public static final Count WINDOWS = new Count(0, 50);

    /** Metrics of an analysis. */
    public static final Count METRICS = new Count(0, 32);
    /** Rollouts at once. */
    public static final Count CONCURRENT_ROLLOUTS = new Count(1, 1_000);
    /** Regions that may lie. */
    public static final Count UNTRUSTED_REGIONS = new Count(0, 100);
    /** Votes of one region. */
    public static final Count VOTES = new Count(0, 1_000);

    /** Votes that decide. */
    public static final Count NEEDED = new Count(1, 100_000);

    /** A probability of being wrong. */
    public static final Amount ALPHA = new Amount("0.000000000001", "0.5");
    /** By how much two numbers that agree may differ. */
    public static final Amount TOLERANCE = new Amount("0", "1000000");
    /** How alike two vectors that agree are. */
    public static final Amount COSINE = new Amount("0", "1");
    /** Which quantile a metric judges. */
    public static final Amount QUANTILE = new Amount("0.001", "0.9999");
    /** A bound on the canary alone. */
    public static final Amount SLO = new Amount("0.000001", "0.999999");
    /** A metric's part of alpha. */
    public static final Amount SHARE = new Amount("0.0001", "1");
    /** The value as which larger ones count. */
    public static final Amount CAP = new Amount("0.000001", "1000000000000");
    /** A difference in the metric's own unit. */
    public static final Amount ABSOLUTE = new Amount("0", "1000000000000");
    /** A difference as a share of the stable arm's value. */
    public static final Amount RELATIVE = new Amount("0", "1000");
    /** A quotient of the arms' values. */
    public static final Amount RATIO = new Amount("0.001", "1000");
    /** A quotient of the arms' odds. */
    public static final Amount ODDS_RATIO = new Amount("1", "1000");

    /** Digits before or after the decimal point; what has more is no number that a person wrote. */
    private static final int MOST_DIGITS = 40;
    private static final long SECOND = 1_000;
    private static final long HOUR = 3_600_000;

    private PolicyRanges() {}

    /** A range of durations, in milliseconds. */
    public record Span(long least, long most) {
        /** For people: {@code from 100ms to 24h}. */
        public String words() {
            return "from " + duration(least) + " to " + duration(most);
        }

        private void check(String field, long millis, List<FieldFault> faults) {
            if (millis < least || millis > most) {
                faults.add(new FieldFault(field, duration(millis), PolicyRefusal.OUT_OF_RANGE, duration(least),
                        duration(most)));
            }
        }
    }

    /** A range of whole numbers. */
    public record Count(long least, long most) {
        /** For people: {@code from 0 to 100}. */
        public String words() {
            return "from " + least + " to " + most;
        }

        private void check(String field, long value, List<FieldFault> faults) {
            if (value < least || value > most) {
                faults.add(new FieldFault(field, value, PolicyRefusal.OUT_OF_RANGE, least, most));
            }
        }
    }

    /** A range of numbers with decimals. */
    public record Amount(BigDecimal least, BigDecimal most) {
        Amount(String least, String most) {
            this(new BigDecimal(least), new BigDecimal(most));
        }

        /** For people: {@code from 0.0001 to 1}. */
        public String words() {
            return "from " + least.toPlainString() + " to " + most.toPlainString();
        }

        private void check(String field, BigDecimal value, List<FieldFault> faults) {
            if (!written(value)) {
                faults.add(new FieldFault(field, "", PolicyRefusal.TOO_MANY_DIGITS, MOST_DIGITS));
            } else if (value.compareTo(least) < 0 || value.compareTo(most) > 0) {
                faults.add(new FieldFault(field, value.toPlainString(), PolicyRefusal.OUT_OF_RANGE,
                        least.toPlainString(), most.toPlainString()));
            }
        }
    }

    /** Whether the number's plain text is short; {@code 1e-999999999} would need a gigabyte. */
    public static boolean written(BigDecimal value) {
        return value.precision() <= MOST_DIGITS && Math.abs((long) value.scale()) <= MOST_DIGITS;
    }

    /** The shortest writing of a duration, as policies have it: {@code 90s}, {@code 2h}. */
    public static String duration(long millis) {
        if (millis == 0 || millis % SECOND != 0) {
            return millis + "ms";
        }
        long seconds = millis / SECOND;
        return millis % HOUR == 0 ? millis / HOUR + "h" : seconds % 60 == 0 ? seconds / 60 + "m" : seconds + "s";
    }

    /** What lies outside its range in a region's file; empty if nothing. */
    public static List<FieldFault> faults(RegionPolicy policy) {
        var faults = new ArrayList<FieldFault>();
        STEPS.check("spec.strategy.steps", policy.steps().size(), faults);
        for (int i = 0; i < policy.steps().size(); i++) {
            if (policy.steps().get(i) instanceof RegionPolicy.Step.Pause pause && pause.durationMillis().isPresent()) {
                PAUSE.check("spec.strategy.steps[" + i + "].pause.duration", pause.durationMillis().get(), faults);
            }
        }
        analysis(policy.analysis(), faults);
        policy.agreement().tolerance()
                .ifPresent(value -> TOLERANCE.check("spec.analysis.agreement.tolerance", value, faults));
        policy.agreement().cosine().ifPresent(value -> COSINE.check("spec.analysis.agreement.cosine", value, faults));
        APPROVALS.check("spec.gates.approvals.count", policy.gates().approvals(), faults);
        if (policy.gates().approvals() > 0) {
            APPROVAL_DEADLINE.check("spec.gates.approvals.deadline", policy.gates().approvalDeadlineMillis(), faults);
        }
        policy.gates().maxVersionSkew().ifPresent(most -> SKEW.check("spec.gates.maxVersionSkew", most, faults));
        WINDOWS.check("spec.gates.windows", policy.gates().windows().size(), faults);
        for (int i = 0; i < policy.gates().windows().size(); i++) {
            WINDOW.check("spec.gates.windows[" + i + "].duration", policy.gates().windows().get(i).durationMillis(),
                    faults);
        }
        policy.monitoring().ifPresent(monitoring -> {
            HOLDBACK.check("spec.monitoring.holdback", monitoring.holdbackBasisPoints(), faults);
            MONITORING.check("spec.monitoring.duration", monitoring.durationMillis(), faults);
        });
        PROBATION.check("spec.probation.duration", policy.probation().toMillis(), faults);
        policy.retention().ifPresent(retention -> {
            RETAINED.check("spec.retention.versions", retention.versions(), faults);
            RETENTION.check("spec.retention.duration", retention.durationMillis(), faults);
        });
        RECOVERY_WINDOW.check("spec.rollback.recovery.window", policy.rollback().recoveryWindowMillis(), faults);
        PARTITION_AFTER.check("spec.partition.after", policy.partition().afterMillis(), faults);
        policy.accepts().minFirstPauseMillis()
                .ifPresent(pause -> PAUSE.check("spec.accepts.others.minFirstPause", pause, faults));
        policy.accepts().maxFirstWeightBasisPoints()
                .ifPresent(weight -> FIRST_WEIGHT.check("spec.accepts.others.maxFirstWeight", weight, faults));
        policy.accepts().maxRollbackAlpha()
                .ifPresent(alpha -> ALPHA.check("spec.accepts.others.maxRollbackAlpha", alpha, faults));
        return faults;
    }

    private static void analysis(RegionPolicy.Analysis analysis, List<FieldFault> faults) {
        INTERVAL.check("spec.analysis.interval", analysis.intervalMillis(), faults);
        MIN_SAMPLE_SIZE.check("spec.analysis.minSampleSize", analysis.minSampleSize(), faults);
        MAX_DURATION.check("spec.analysis.maxDuration", analysis.maxDurationMillis(), faults);
        ALPHA.check("spec.analysis.alpha.rollback", analysis.alphaRollback(), faults);
        ALPHA.check("spec.analysis.alpha.promote", analysis.alphaPromote(), faults);
        METRICS.check("spec.analysis.metrics", analysis.metrics().size(), faults);
        for (int i = 0; i < analysis.metrics().size(); i++) {
            metric("spec.analysis.metrics[" + i + "]", analysis.metrics().get(i), faults);
        }
    }

    private static void metric(String field, MetricRule metric, List<FieldFault> faults) {
        metric.quantile().ifPresent(value -> QUANTILE.check(field + ".quantile", value, faults));
        metric.rollbackBeyond().ifPresent(value -> boundary(field + ".rollbackBeyond", value, faults));
        metric.promoteWithin().ifPresent(value -> boundary(field + ".promoteWithin", value, faults));
        metric.slo().ifPresent(value -> SLO.check(field + ".slo", value, faults));
        SHARE.check(field + ".share", metric.share(), faults);
        metric.labelWindowMillis().ifPresent(value -> LABEL_WINDOW.check(field + ".labelWindow", value, faults));
        metric.cap().ifPresent(value -> CAP.check(field + ".cap", value, faults));
    }

    private static void boundary(String field, Boundary boundary, List<FieldFault> faults) {
        switch (boundary) {
            case Boundary.Absolute b -> ABSOLUTE.check(field + ".absolute", b.value(), faults);
            case Boundary.Relative b -> RELATIVE.check(field + ".relative", b.value(), faults);
            case Boundary.Ratio b -> RATIO.check(field + ".ratio", b.value(), faults);
            case Boundary.OddsRatio b -> ODDS_RATIO.check(field + ".oddsRatio", b.value(), faults);
        }
    }

    /** What lies outside its range in the administrators' file; empty if nothing. */
    public static List<FieldFault> faults(GlobalPolicy policy) {
        var faults = new ArrayList<FieldFault>();
        PAUSE.check("spec.bakeTime", policy.bakeMillis(), faults);
        CONCURRENT_ROLLOUTS.check("spec.maxConcurrentRollouts", policy.maxConcurrentRollouts(), faults);
        REGION_LOST.check("spec.regionLostAfter", policy.regionLostAfterMillis(), faults);
        GlobalPolicy.RollbackVoteRules rollbackVote = policy.rollbackVote();
        rollbackVote.needed().ifPresent(votes -> NEEDED.check("spec.rollbackVote.quorum.votes", votes, faults));
        ALPHA.check("spec.rollbackVote.alpha", rollbackVote.alpha(), faults);
        ALPHA.check("spec.rollbackVote.alphaVote", rollbackVote.alphaVote(), faults);
        VOTE_DEADLINE.check("spec.rollbackVote.deadline", rollbackVote.deadlineMillis(), faults);
        UNTRUSTED_REGIONS.check("spec.rollbackVote.untrustedRegions", rollbackVote.untrustedRegions(), faults);
        rollbackVote.votes()
                .forEach((region, votes) -> VOTES.check("spec.rollbackVote.votes." + region, votes, faults));
        return faults;
    }
}
