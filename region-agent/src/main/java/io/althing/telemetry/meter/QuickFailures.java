package io.althing.telemetry.meter;

import io.althing.serving.gateway.RequestOutcome;
import java.time.Duration;

/**
 * Tells the failures that came sooner than an answer usually does. Their time is no latency: a version that fails at once would look faster than one that
 * answers. Later failures, such as time-outs, kept their users waiting. Both arms share one, so that they have the same limit. Safe for use by several threads.
 */
public final class QuickFailures {
    /** The shortest time-out of a gateway; the limit while no answer is known, and its most. */
    private static final double LONGEST = Duration.ofSeconds(1).toNanos();
    private static final int REMEMBERED = 256;

    private double usual = LONGEST;
    private int answers;

    /** Takes note of a request that counts, and says whether its time is a latency. */
    public synchronized boolean timed(RequestOutcome request) {
        if (request.failed()) {
            return request.worked() >= usual;
        }
        answers = Math.min(REMEMBERED, answers + 1);
        usual += (Math.min(LONGEST, (double) request.worked()) - usual) / answers;
        return true;
    }
}
