package io.althing.cli.canary;

import io.althing.agent.analysis.MetricWords;
import io.althing.canary.CanaryAnalysis;
import io.althing.canary.Check;
import io.althing.canary.Verdict;
import io.althing.canary.metric.CanarySettings;
import io.althing.canary.metric.MetricSettings;
import io.althing.registry.policy.RegionPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** What an agent would make of the verdicts on a recording that begins at {@link Instant#EPOCH}. */
final class FollowedVerdicts {
    private static final String UNPROVEN = "no metric has a promoteWithin, so a step would pass after its pause, with nothing proven safe";

    private final RegionPolicy policy;
    private final CanaryAnalysis analysis;
    private final CanarySettings settings;
    /** An analysis that has had its result gets its whole time again. */
    private Instant lastResult = Instant.EPOCH;

    FollowedVerdicts(RegionPolicy policy, CanaryAnalysis analysis) {
        this.policy = policy;
        this.analysis = analysis;
        this.settings = analysis.settings();
    }

    /** An agent takes no step while a metric looks worse than allowed, or has values that could hide harm. */
    Verdict of(Check check) {
        if (!(check.verdict() instanceof Verdict.Promote) && !passesWithoutProof(check)) {
            return check.verdict();
        }
        Optional<String> doubt = analysis.cutAtZero().or(analysis::offGrid).or(() -> MetricWords.doubt(policy, check));
        if (doubt.isEmpty()) {
            lastResult = check.closedAt();
            return check.verdict() instanceof Verdict.Inconclusive late
                    ? new Verdict.Continue(UNPROVEN + "; " + late.missing())
                    : check.verdict();
        }
        return Duration.between(lastResult, check.closedAt()).compareTo(settings.maxDuration()) < 0
                ? new Verdict.Continue(doubt.get())
                : new Verdict.Inconclusive("maxDuration", doubt.get());
    }

    private boolean passesWithoutProof(Check check) {
        return (check.verdict() instanceof Verdict.Continue || check.verdict() instanceof Verdict.Inconclusive)
                && settings.metrics().stream().filter(MetricSettings::gating)
                        .allMatch(metric -> metric.limits().promoteWithin().isEmpty())
                && Math.min(check.totals().stepCanary(), check.totals().stepStable()) >= settings.minSampleSize();
    }
}
