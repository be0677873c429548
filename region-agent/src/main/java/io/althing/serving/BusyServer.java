package io.althing.serving;

import io.althing.serving.InferenceException.Fault;
import java.time.Duration;

/**
 * Waits for another server that turns one of a series of the agent's own questions away. The series itself may have reached a rate limit, and
 * would reach it again each time that it began anew. One thread.
 */
final class BusyServer {
    /** Long enough to leave most of a limit to the server's other callers. */
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int MOST_PAUSES = 3;

    private final LoadedModel model;
    private int pauses;

    BusyServer(LoadedModel model) {
        this.model = model;
    }

    /** Whether the question is to be asked again; if so, the pause is over. */
    boolean waitedAfter(InferenceException refusal) {
        if (!(model instanceof UpstreamRelay) || refusal.fault() != Fault.BUSY || pauses == MOST_PAUSES) {
            return false;
        }
        pauses++;
        try {
            Thread.sleep(PAUSE);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    void answered() {
        pauses = 0;
    }
}
