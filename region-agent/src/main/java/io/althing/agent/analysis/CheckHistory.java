package io.althing.agent.analysis;

import io.althing.agent.plan.Gating;
import io.althing.agent.port.AgentStatus;
import io.althing.agent.port.SharedAlpha;
import io.althing.canary.Check;
import io.althing.canary.CheckCounts;
import io.althing.canary.EvidenceReplay;
import io.althing.canary.JoinedChecks;
import io.althing.earlywarning.Trace;
import io.althing.registry.RegionEvidence;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** An analysis' checks and the path that its evidence took. Older checks are joined, so it is bounded. Not thread-safe. */
final class CheckHistory {
    private final RegionPolicy policy;
    private final SharedAlpha alpha;
    private final List<CheckCounts> checks;
    private final long earlier;
    private final double toFailed;
    /** By the index of the check, as the next. */
    private final SortedMap<Long, AgentStatus.Point> path = new TreeMap<>();
    private final SortedMap<Long, LogWealth> wealth = new TreeMap<>();

    /**
     * @param earlier checks that were reported by somebody who does not remember them
     * @param peak the most evidence of harm that the checks gave; joined ones can give more if the canary's share changed between them
     */
    CheckHistory(RolloutAnalysis.Subject subject, List<CheckCounts> checks, long earlier, LogWealth peak) {
        this.policy = subject.policy();
        this.alpha = subject.alpha();
        this.checks = new ArrayList<>(checks);
        this.earlier = earlier;
        this.toFailed = RolloutHistory.FAILED.toDouble()
                - LogWealth.of(-StrictMath.log(subject.settings().alpha().rollback().doubleValue())).toDouble();
        EvidenceReplay.replay(subject.settings(), List.of(), checks).forEach(this::draw);
        LogWealth most = LogWealth.of(peak.toDouble() + toFailed);
        wealth.replaceAll((index, replayed) -> replayed.atLeast(most) ? most : replayed);
        path.replaceAll((index, point) -> new AgentStatus.Point(point.check(),
                Math.min(point.logRollback(), alpha.of(peak).toDouble()), point.bound(), point.logPromote()));
    }

    void add(CheckCounts counts) {
        checks.add(counts);
        if (JoinedChecks.join(checks)) {
            Set<Long> kept = checks.stream().map(CheckCounts::index).collect(Collectors.toSet());
            wealth.keySet().retainAll(kept);
            path.keySet().retainAll(kept);
        }
    }

    /** Draws the check's point, also in place of one that a replay of joined checks gave only roughly. Returns its evidence. */
    RegionEvidence draw(Check check) {
        RegionEvidence evidence = alpha.of(EvidenceReport.of(policy, check, earlier + check.counts().index()));
        wealth.put(check.counts().index(), LogWealth.of(check.evidence().rollback().toDouble() + toFailed));
        path.put(check.counts().index(), new AgentStatus.Point(evidence.check(), evidence.rollback().toDouble(),
                -StrictMath.log(policy.analysis().alphaRollback().doubleValue()), evidence.promote().toDouble()));
        return evidence;
    }

    List<CheckCounts> checks() {
        return List.copyOf(checks);
    }

    long earlier() {
        return earlier;
    }

    List<AgentStatus.Point> path() {
        return List.copyOf(path.values());
    }

    /** Without the metrics of a dry run, since signals are made of it. The evidence is scaled so that any alpha fails at {@link RolloutHistory#FAILED}. */
    Trace trace() {
        Set<String> gating = Gating.metrics(policy).stream().map(MetricRule::name).collect(Collectors.toSet());
        return new Trace(checks.stream().map(check -> check.only(gating)).toList(), List.copyOf(wealth.values()));
    }
}
