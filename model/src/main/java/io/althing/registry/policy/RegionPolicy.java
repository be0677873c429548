package io.althing.registry.policy;

import io.althing.registry.values.Actor;
import io.althing.registry.values.AddedLater;
import io.althing.registry.values.MaxSize;
import io.althing.registry.values.RecordText;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A region's policy file, read and with every default filled in. The region itself owns it; weights are in basis points
 * (hundredths of a percent), durations in milliseconds.
 *
 * @param testers callers who choose a version by a header
 * @param monitoring what follows once a version has all traffic; empty if it is then the stable one at once
 * @param signals what besides the metrics may move a rollout
 * @param selector which models it is for
 * @param forModels the region's policies for certain models; they name no others themselves
 * @param safeguards empty if they are the usual ones
 */
public record RegionPolicy(Region region, String owner, Strategy strategy, List<Step> steps, Analysis analysis,
        Gates gates, Rollback rollback, Partition partition, Accepts accepts, Optional<Validation> validation,
        List<Tester> testers, Optional<Monitoring> monitoring, Optional<Retention> retention,
        List<SignalRule> signals, Selector selector, List<RegionPolicy> forModels,
        @AddedLater Optional<Safeguards> safeguards) {
    public RegionPolicy {
        steps = List.copyOf(steps);
        testers = List.copyOf(testers);
        signals = List.copyOf(signals);
        forModels = List.copyOf(forModels);
    }

    /** A policy with the usual safeguards. */
    public RegionPolicy(Region region, String owner, Strategy strategy, List<Step> steps, Analysis analysis,
            Gates gates, Rollback rollback, Partition partition, Accepts accepts, Optional<Validation> validation,
            List<Tester> testers, Optional<Monitoring> monitoring, Optional<Retention> retention,
            List<SignalRule> signals, Selector selector, List<RegionPolicy> forModels) {
        this(region, owner, strategy, steps, analysis, gates, rollback, partition, accepts, validation, testers,
                monitoring, retention, signals, selector, forModels, Optional.empty());
    }

    /** A policy for all models, without the optional parts. */
    public RegionPolicy(Region region, String owner, Strategy strategy, List<Step> steps, Analysis analysis,
            Gates gates, Rollback rollback, Partition partition, Accepts accepts) {
        this(region, owner, strategy, steps, analysis, gates, rollback, partition, accepts, Optional.empty(),
                List.of(), Optional.empty(), Optional.empty(), List.of(), Selector.ALL, List.of());
    }

    /** A copy with policies for certain models. */
    public RegionPolicy with(List<RegionPolicy> others) {
        return new RegionPolicy(region, owner, strategy, steps, analysis, gates, rollback, partition, accepts,
                validation, testers, monitoring, retention, signals, selector, others, safeguards);
    }

    public RegionPolicy with(Monitoring afterwards) {
        return new RegionPolicy(region, owner, strategy, steps, analysis, gates, rollback, partition, accepts,
                validation, testers, Optional.of(afterwards), retention, signals, selector, forModels, safeguards);
    }

    public RegionPolicy with(Validation beforehand) {
        return new RegionPolicy(region, owner, strategy, steps, analysis, gates, rollback, partition, accepts,
                Optional.of(beforehand), testers, monitoring, retention, signals, selector, forModels, safeguards);
    }

    public RegionPolicy with(Retention rule) {
        return new RegionPolicy(region, owner, strategy, steps, analysis, gates, rollback, partition, accepts,
                validation, testers, monitoring, Optional.of(rule), signals, selector, forModels, safeguards);
    }

    public RegionPolicy withSteps(List<Step> others) {
        return new RegionPolicy(region, owner, strategy, others, analysis, gates, rollback, partition, accepts,
                validation, testers, monitoring, retention, signals, selector, forModels, safeguards);
    }

    public RegionPolicy with(Gates others) {
        return new RegionPolicy(region, owner, strategy, steps, analysis, others, rollback, partition, accepts,
                validation, testers, monitoring, retention, signals, selector, forModels, safeguards);
    }

    /** The usual safeguards are left out, so that a policy has one digest whether or not its file spells them out. */
    public RegionPolicy with(Safeguards others) {
        return new RegionPolicy(region, owner, strategy, steps, analysis, gates, rollback, partition, accepts,
                validation, testers, monitoring, retention, signals, selector, forModels,
                Optional.of(others).filter(any -> !any.equals(Safeguards.USUAL)));
    }

    /** How long the previous version stays ready once a new one has all users; zero for not at all. */
    public Duration probation() {
        return Duration.ofMillis(safeguards.orElse(Safeguards.USUAL).probationMillis());
    }

    /** What the region does when its stable version has got worse than its own past. */
    public OnAlarm onAlarm() {
        return safeguards.orElse(Safeguards.USUAL).onAlarm();
    }

    /** When the answers to a mirrored request agree. */
    public Agreement agreement() {
        return safeguards.flatMap(Safeguards::agreement).orElse(Agreement.USUAL);
    }

    /** Whether the policy itself says what the signal does. */
    public boolean names(Finding signal) {
        return signals.stream().anyMatch(rule -> rule.signal() == signal);
    }

    /** What the signal does. Drift pauses the rollout unless the policy says otherwise; other signals are only shown. */
    public Optional<Reaction> reaction(Finding signal) {
        return signals.stream().filter(rule -> rule.signal() == signal).map(SignalRule::reaction).findFirst()
                .or(() -> signal == Finding.DRIFT ? Optional.of(Reaction.PAUSE) : Optional.empty());
    }

    /** Whether an urgent rollout may go past the region's steps. */
    public boolean allowsUrgent() {
        return safeguards.orElse(Safeguards.USUAL).allowUrgent();
    }

    /** The name by which policy sets refer to this policy: the digest of everything it says, however its file was written. */
    public Sha256 digest() {
        return RecordText.digest(this);
    }

    /** How a new version takes over. */
    public enum Strategy {
        CANARY, ALL_AT_ONCE, BLUE_GREEN, SHADOW, AB_TEST, BANDIT
    }

    /** One rung of the ladder. */
    public sealed interface Step {
        /** The greatest share of traffic the new version gets; 0 for a pause. */
        default int basisPoints() {
            return 0;
        }

        /** Send this share of traffic to the canary. */
        record SetWeight(int basisPoints) implements Step {}

        /** Send the canary a copy of this share of traffic. Its answers are compared, and no caller gets one. */
        record Mirror(int basisPoints) implements Step {}

        /**
         * Let the region's agent choose the share, the more the better the canary does by the metric.
         *
         * @param least the share the canary always has
         * @param metric a rate of the analysis
         */
        record Explore(int least, int basisPoints, String metric) implements Step {}

        /** Wait that long, or, without a duration, for a person. */
        record Pause(Optional<Long> durationMillis) implements Step {}
    }

    /** How the canary is judged. */
    public record Analysis(long intervalMillis, long minSampleSize, long maxDurationMillis, BigDecimal alphaRollback,
            BigDecimal alphaPromote, OnInconclusive onInconclusive, OnNoData onNoData, List<MetricRule> metrics) {
        public Analysis {
            metrics = List.copyOf(metrics);
        }
    }

    /** What to do when the analysis runs out of time without a verdict. */
    public enum OnInconclusive {
        PAUSE, EXTEND, ROLLBACK, PROMOTE
    }

    /** What to do when no data comes. */
    public enum OnNoData {
        WAIT, INCONCLUSIVE, ROLLBACK
    }

    /**
     * What must hold before the region moves.
     *
     * @param approverRole the role whose approvals count
     * @param requiresPromoted regions that must have given the version all traffic
     * @param requiresMonitored regions in which it must be the stable version, so that their monitoring is over
     * @param maxVersionSkew how many other versions all regions together may serve besides the new one
     */
    public record Gates(int approvals, long approvalDeadlineMillis, List<Region> requiresPromoted,
            Actor.Role approverRole, List<Region> requiresMonitored, Optional<Integer> maxVersionSkew,
            List<Window> windows) {
        public Gates {
            requiresPromoted = List.copyOf(requiresPromoted);
            requiresMonitored = List.copyOf(requiresMonitored);
            windows = List.copyOf(windows);
        }

        /** Approvals by approvers, and other regions first. */
        public Gates(int approvals, long approvalDeadlineMillis, List<Region> requiresPromoted) {
            this(approvals, approvalDeadlineMillis, requiresPromoted, Actor.Role.APPROVER, List.of(),
                    Optional.empty(), List.of());
        }

        /** Every region that the region waits for. */
        public List<Region> requires() {
            return Stream.concat(requiresPromoted.stream(), requiresMonitored.stream()).distinct().toList();
        }
    }

    /**
     * How the region goes back and how long it watches afterwards.
     *
     * @param minor falling shares of traffic at which a version stops on its way out when only a minor metric failed; empty to take it out
     *        at once
     */
    public record Rollback(long recoveryWindowMillis, List<Integer> minor) {
        public Rollback {
            minor = List.copyOf(minor);
        }

        /** Always at once. */
        public Rollback(long recoveryWindowMillis) {
            this(recoveryWindowMillis, List.of());
        }
    }

    /** What the region does with a canary when it is cut off. */
    public record Partition(OnPartition onPartition, long afterMillis) {}

    /** The two ways to sit out a partition. */
    public enum OnPartition {
        ROLLBACK, STAY
    }

    /** Bounds this region sets on the other regions' files. */
    public record Accepts(Optional<Integer> maxFirstWeightBasisPoints, Optional<Long> minFirstPauseMillis,
            Optional<BigDecimal> maxRollbackAlpha, List<Strategy> forbidStrategies, boolean requireApproval) {
        public Accepts {
            forbidStrategies = forbidStrategies.stream().sorted().distinct().toList();
        }
    }

    /**
     * What a version must show before it gets any traffic.
     *
     * @param dataset artifact with recorded requests and their labels
     */
    public record Validation(Sha256 dataset, @MaxSize(32) List<Requirement> require) {
        public Validation {
            require = List.copyOf(require);
        }
    }

    /**
     * One figure with its bound, which is allowed itself.
     *
     * @param metric {@code accuracy}, {@code error_rate} or {@code latency_p95}, whose bound is in milliseconds
     * @param least whether the bound is the least that is allowed, else the most
     */
    public record Requirement(String metric, boolean least, BigDecimal bound) {}

    /** Callers whose header has the value get this version, and are left out of the analysis. */
    public record Tester(String header, String value, boolean canary) {}

    /**
     * The time after a version got all traffic.
     *
     * @param holdbackBasisPoints users who stay on the version before, so that the comparison goes on
     */
    public record Monitoring(int holdbackBasisPoints, long durationMillis) {}

    /** What protects users outside the steps of a rollout. */
    public record Safeguards(long probationMillis, OnAlarm onAlarm, boolean allowUrgent,
            Optional<Agreement> agreement) {
        /** With the usual rule for answers that agree. */
        public Safeguards(long probationMillis, OnAlarm onAlarm, boolean allowUrgent) {
            this(probationMillis, onAlarm, allowUrgent, Optional.empty());
        }

        /** What holds where a file says nothing. */
        public static final Safeguards USUAL = new Safeguards(3_600_000, OnAlarm.ALERT, true);
    }

    /** What follows an alarm about the stable version. Each one also alerts. */
    public enum OnAlarm {
        ALERT, VOTE, ROLLBACK
    }

    /** Which versions' files the region keeps: the newest so many, and all that are younger. */
    public record Retention(int versions, long durationMillis) {}

    /** What a signal does to the rollout. */
    public enum Reaction {
        NOTIFY, PAUSE, SLOW, VOTE
    }

    /** What one signal does. */
    public record SignalRule(Finding signal, Reaction reaction) {}

    /**
     * The models a policy is for: those named, or, with {@code *}, those whose names fit, and those with one of the tags.
     *
     * @param tags {@code KEY} or {@code KEY=VALUE}
     */
    public record Selector(List<String> models, List<String> tags) {
        /** Every model. */
        public static final Selector ALL = new Selector(List.of("*"), List.of());

        public Selector {
            models = List.copyOf(models);
            tags = List.copyOf(tags);
        }
    }
}
