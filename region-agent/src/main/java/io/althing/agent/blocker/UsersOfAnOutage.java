package io.althing.agent.blocker;

import io.althing.agent.plan.Gating;
import io.althing.canary.MetricCounts;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.telemetry.count.Visits;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A business metric without a margin asks for no proof, so its step would pass unjudged once an outage has taken the values of its users. */
final class UsersOfAnOutage implements Detector {
    private final Optional<MetricRule> withoutMargin;
    private final long needed;
    private boolean monitoring;
    private Optional<Visits.Unvalued> unvalued = Optional.empty();

    UsersOfAnOutage(RegionPolicy policy) {
        withoutMargin = Gating.metrics(policy).stream()
                .filter(rule -> MetricNames.ofUsersActions(rule) && rule.promoteWithin().isEmpty()).findFirst();
        needed = policy.analysis().minSampleSize();
    }

    @Override
    public void newStep(boolean monitors, boolean interrupted) {
        monitoring = monitors;
        unvalued = Optional.empty();
    }

    @Override
    public void check(Seen seen) {
        unvalued = seen.visits().unvalued().filter(lost -> !monitoring && lost.others() < needed);
    }

    @Override
    public void find(List<MetricCounts> totals, Map<Blocker, String> found) {
        unvalued.ifPresent(lost -> withoutMargin.ifPresent(rule -> found.put(Blocker.USERS_OF_AN_OUTAGE, lost.users()
                + " users of the canary came while the stable version turned users away, and are no evidence for "
                + rule.name() + "; the step waits for " + (needed - lost.others())
                + " new ones: if too few come, start the rollout again")));
    }
}
