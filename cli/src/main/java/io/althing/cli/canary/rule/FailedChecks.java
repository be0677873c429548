package io.althing.cli.canary.rule;

import io.althing.canary.CheckCounts;
import io.althing.canary.metric.CanarySettings;
import java.util.List;

/**
 * Counts checks that fail the fixed thresholds, over the whole rollout; rolls back at a limit, in the manner of Flagger's
 * threshold and Argo Rollouts' failureLimit.
 *
 * @param limit
 *            failed checks at which it rolls back
 */
public record FailedChecks(CanarySettings settings, int limit) implements RollbackRule {
    @Override
    public Opinion judge(List<CheckCounts> checks) {
        FixedThresholds thresholds = new FixedThresholds(settings, Window.LAST);
        long failed = checks.stream().filter(check -> thresholds.judge(List.of(check)).rollback()).count();
        return new Opinion(failed >= limit, failed,
                failed + " of " + checks.size() + " checks failed their thresholds");
    }
}
