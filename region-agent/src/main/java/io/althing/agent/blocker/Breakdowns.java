package io.althing.agent.blocker;

import io.althing.agent.plan.AnalysisState.Health;
import io.althing.canary.MetricCounts;
import io.althing.registry.Probation;
import io.althing.registry.policy.RegionPolicy;
import io.althing.serving.evidence.Margin;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.Visits;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A {@link Breakdown} among the users whom the agent sees, or among a router's requests that a metrics server counts. Either source may lack the
 * failures, so neither ends what the other has found.
 */
final class Breakdowns implements Detector {
    private final Breakdown users;
    private final Breakdown requests;
    private boolean hasServer;
    private boolean monitoring;

    Breakdowns(RegionPolicy.Analysis analysis) {
        long patience = analysis.maxDurationMillis() / analysis.intervalMillis();
        Margin margin = Margin.ofFailures(Probation.margin(analysis));
        users = new Breakdown(Breakdown.Counted.USERS, patience, margin);
        requests = new Breakdown(Breakdown.Counted.REQUESTS, patience, margin);
    }

    @Override
    public void resume(StepBlockers.Kept kept) {
        monitoring = kept.failures().isPresent();
        users.resume(kept.breakdown(), kept.silent());
        requests.resume(kept.breakdown(), kept.silent());
    }

    @Override
    public void newStep(boolean monitors, boolean interrupted) {
        monitoring = monitors;
    }

    @Override
    public void check(Seen seen) {
        hasServer = seen.scraped() && !seen.placed();
        users.check(seen.visits().sinceRestart().orElse(seen.visits()));
        if (hasServer) {
            requests.check(new Visits(count(seen.windows().stable()), count(seen.windows().canary())));
        } else {
            requests.resume(Optional.empty(), false);
        }
    }

    private static Visits.Count count(ArmWindow arm) {
        return new Visits.Count(arm.requests(), 0, 0, 0, Math.min(arm.errors(), arm.requests()), 0);
    }

    /** Beside a metrics server, observations may be sent for labels alone, so they do not show that the version answers. */
    Health health() {
        return hasServer && users.health() == Health.ANSWERS
                ? requests.health()
                : Collections.max(List.of(users.health(), requests.health()));
    }

    Optional<Breakdown.Found> found() {
        return users.found().or(requests::found);
    }

    boolean silent() {
        return monitoring && health() == Health.SILENT;
    }

    @Override
    public void find(List<MetricCounts> totals, Map<Blocker, String> found) {
        found().ifPresent(breakdown -> found.put(Blocker.BREAKDOWN, breakdown.words()));
        if (silent()) {
            found.put(Blocker.SILENCE, "the version answered none of a check's users, and has not recovered since");
        }
    }

    @Override
    public boolean needsUsers() {
        return found().isPresent();
    }
}
