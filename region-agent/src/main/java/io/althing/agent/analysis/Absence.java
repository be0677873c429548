package io.althing.agent.analysis;

import io.althing.agent.plan.AgentTime;
import io.althing.canary.Check;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.Visits;
import io.althing.telemetry.prometheus.PrometheusSource;
import java.util.Optional;

/**
 * Notices that nothing is reported of one version any more while the other has users. No check closes then, so the verdict stays what it was, whatever the
 * canary does. Where the gateway splits the traffic, its arrivals show that. Not thread-safe.
 */
final class Absence {
    /** Chance leaves out so many expected requests about once in a million times. */
    private static final double EXPECTED = 14;

    private final Gap canary = new Gap();
    private final Gap stable = new Gap();

    /** For each version that has ceased to report, how many requests the other had since; else 0. */
    record Gaps(long canary, long stable) {}

    /** The time since a version's last request. */
    private static final class Gap {
        private Optional<AgentTime> since = Optional.empty();
        /** Whether a late scrape does not explain it. */
        private boolean lasting;
        private long requestsOfOther;

        void check(long own, long other, AgentTime now) {
            since = own > 0 ? Optional.of(now) : since;
            requestsOfOther = own > 0 ? 0 : requestsOfOther + other;
            lasting = since.filter(at -> now.since(at.nanos()).compareTo(PrometheusSource.LATEST) < 0).isEmpty();
        }

        long missed() {
            return lasting ? requestsOfOther : 0;
        }

        void resume(long missed) {
            lasting = true;
            requestsOfOther = missed;
        }

        Optional<String> lacking(String version, long ownInStep, long otherInStep) {
            return lasting && otherInStep > 0 && (double) requestsOfOther * ownInStep >= EXPECTED * otherInStep
                    ? Optional.of("no request of " + version + " was counted during the other version's last "
                            + requestsOfOther + "; check that it still gets requests, and that they are reported")
                    : Optional.empty();
        }
    }

    void check(ArmWindows windows, Visits visits, AgentTime now) {
        long ofCanary = requests(windows.canary(), visits.canary());
        long ofStable = requests(windows.stable(), visits.stable());
        canary.check(ofCanary, ofStable, now);
        stable.check(ofStable, ofCanary, now);
    }

    /** What must outlast a restart; empty while both versions report. */
    Optional<Gaps> kept() {
        return Optional.of(new Gaps(canary.missed(), stable.missed()))
                .filter(gaps -> gaps.canary() + gaps.stable() > 0);
    }

    void resume(Gaps kept) {
        canary.resume(kept.canary());
        stable.resume(kept.stable());
    }

    /** Regular users are in the visits alone, a metrics server's requests in the window alone. */
    static long requests(ArmWindow window, Visits.Count visits) {
        return Math.max(window.requests(), visits.arrivals());
    }

    /** Why the versions are not compared any more; empty if they are, or if one had no users in the step. */
    Optional<String> lacking(Check.Totals step) {
        return canary.lacking("the canary", step.stepCanary(), step.stepStable())
                .or(() -> stable.lacking("the stable version", step.stepStable(), step.stepCanary()));
    }
}
