package io.althing.telemetry.meter;

import io.althing.registry.CanaryShare;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.route.Bucketing;

/**
 * {@link Delays} for requests that count each by itself: while a version turns some away, the same share of the other's is left out. Else a slow spell of both
 * would weigh more in the version that had room. Safe for use by several threads.
 */
public final class Thinning {
    private final Delays delays = new Delays();

    /** Takes note of a request, and says whether it counts. */
    public boolean keeps(RequestOutcome request, Arm arm) {
        int weight = request.part().share().map(CanaryShare::weightBasisPoints).orElse(0);
        if (weight == 0 || weight == Bucketing.BUCKETS) {
            return request.counts();
        }
        double odds = (Bucketing.BUCKETS - weight) / (double) weight;
        synchronized (delays) {
            if (!request.counts()) {
                delays.turnedAway(arm, odds);
            }
            return request.counts() && !delays.delays(arm, odds);
        }
    }
}
