package io.althing.agent.blocker;

import io.althing.agent.plan.Gating;
import io.althing.canary.MetricCounts;
import io.althing.canary.metric.ArmCounts;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.RegionPolicy;
import io.althing.telemetry.count.ArmWindow;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** How often a monitored version has failed lately. Without a holdback nothing is compared with it, so no evidence shows that. */
final class MonitoredFailures implements Detector {
    private static final double MOST = 0.1;
    private static final int FEW = 10;

    private final RegionPolicy policy;
    /** Present while the version is monitored. */
    private Optional<ArmCounts> latest = Optional.empty();
    private long users;
    private long failed;

    MonitoredFailures(RegionPolicy policy) {
        this.policy = policy;
    }

    Optional<ArmCounts> latest() {
        return latest;
    }

    @Override
    public void resume(StepBlockers.Kept kept) {
        latest = kept.failures();
    }

    @Override
    public void newStep(boolean monitoring, boolean interrupted) {
        latest = Optional.of(latest.filter(_ -> interrupted).orElse(ArmCounts.NONE)).filter(_ -> monitoring);
        users = 0;
        failed = 0;
    }

    /** Checks with few users are joined. */
    @Override
    public void check(Seen seen) {
        ArmWindow version = seen.windows().canary();
        users += version.requests();
        failed += Math.min(version.errors(), version.requests());
        if (failed >= FEW || users >= FEW / MOST) {
            latest = latest.map(_ -> new ArmCounts(users, failed, List.of()));
            users = 0;
            failed = 0;
        }
    }

    @Override
    public void find(List<MetricCounts> totals, Map<Blocker, String> found) {
        latest.flatMap(version -> errorsOfStable(totals).flatMap(stable -> beside(version, stable)))
                .ifPresent(why -> found.put(Blocker.MONITORED_FAILURES, why));
    }

    private Optional<ArmCounts> errorsOfStable(List<MetricCounts> totals) {
        return Gating.metrics(policy).stream()
                .filter(rule -> MetricNames.source(rule) == MetricNames.Source.REQUESTS)
                .flatMap(rule -> totals.stream().filter(counts -> counts.metric().equals(rule.name())))
                .findFirst().map(MetricCounts::stable);
    }

    /** Empty unless they are many, and more than twice the share that the stable version had, if that is known. */
    private static Optional<String> beside(ArmCounts version, ArmCounts stable) {
        return version.bad() > version.n() * Math.max(MOST, 2.0 * stable.bad() / Math.max(1, stable.n()))
                ? Optional.of("the version failed for " + version.bad() + " of its last " + version.n()
                        + " counted users"
                        + (stable.n() > 0 ? ", the version before for " + stable.bad() + " of " + stable.n() : ""))
                : Optional.empty();
    }
}
