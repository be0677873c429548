package io.althing.agent.blocker;

import io.althing.agent.plan.AnalysisState.Health;
import io.althing.canary.CanaryAnalysis;
import io.althing.canary.MetricCounts;
import io.althing.canary.metric.ArmCounts;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.ModelName;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.Visits;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What keeps a canary from going forward although no harm is proven: a list of {@link Detector}s. Not thread-safe. */
public final class StepBlockers {
    private final DistortedValues values;
    private final IncomparableLabels labels;
    private final Breakdowns breakdowns;
    private final MonitoredFailures failures;
    private final List<Detector> detectors;
    private boolean scraped;
    /** Whether the canary turned nobody away in the last check, and failed nobody. */
    private boolean calm;

    /**
     * What must outlast a restart.
     *
     * @param why is only shown, until the next check
     * @param failures of a monitored version, whose regular users do not count again
     * @param breakdown holds until the version answers again, and so does its being {@code silent}
     */
    public record Kept(Optional<String> why, Optional<ArmCounts> failures, Optional<Breakdown.Found> breakdown,
            boolean silent) {
        public static final Kept NONE = new Kept(Optional.empty(), Optional.empty(), Optional.empty(), false);
    }

    public StepBlockers(ModelName model, RegionPolicy policy, CanaryAnalysis analysis, LabelTrust trust) {
        values = new DistortedValues(policy, analysis);
        labels = new IncomparableLabels(model, policy, trust);
        breakdowns = new Breakdowns(policy.analysis());
        failures = new MonitoredFailures(policy);
        detectors = List.of(new MissingNumbers(policy), new CanaryOverload(), new MixedUsers(policy), values, labels,
                new UsersOfAnOutage(policy), breakdowns, failures);
    }

    /**
     * Notes what the source of the numbers says of them.
     *
     * @param byServer whether a metrics server counts the requests
     * @param unequal a label that was not its prediction, for people
     * @param lastBucket the latency above which requests cannot be told apart
     */
    public void source(boolean byServer, Optional<String> unequal, Optional<Duration> lastBucket) {
        scraped = byServer;
        labels.unequal(unequal);
        values.lastBucket(lastBucket);
    }

    /** Takes in a check, before the analysis does. The arguments are those of {@link Detector.Seen}. */
    public void check(ArmWindows windows, Visits visits, boolean placed, Optional<String> lacking) {
        var seen = new Detector.Seen(windows, visits, placed, scraped, lacking);
        detectors.forEach(detector -> detector.check(seen));
        calm = visits.canary().unanswered() + visits.canary().failed() + windows.canary().errors() == 0;
    }

    /** @param interrupted whether the step goes on after a restart */
    public void newStep(boolean monitoring, boolean interrupted) {
        detectors.forEach(detector -> detector.newStep(monitoring, interrupted));
    }

    /** All that are there beside the counts so far, in their order, each with its words for people. */
    public Map<Blocker, String> found(List<MetricCounts> totals) {
        Map<Blocker, String> found = new EnumMap<>(Blocker.class);
        detectors.forEach(detector -> detector.find(totals, found));
        return found;
    }

    /** Whether an overload or a breakdown may be over, but too few users have come to show it. */
    public boolean awaitsUsers() {
        return calm && detectors.stream().anyMatch(Detector::needsUsers);
    }

    public Health health() {
        return breakdowns.health();
    }

    public LabelTrust labels() {
        return labels.trust();
    }

    /** @param why the step is blocked, for people */
    public Kept kept(String why) {
        return new Kept(Optional.of(why), failures.latest(), breakdowns.found(), breakdowns.silent());
    }

    /** Goes on after a restart. */
    public void resume(Kept kept) {
        detectors.forEach(detector -> detector.resume(kept));
    }
}
