package io.althing.telemetry;

/** Whether the requests that take the place of those that a restart lost are judged by their values. Safe for use by several threads. */
final class StandIns {
    private boolean uneven;
    private boolean anyLeftOut;

    /** Whether their units cannot stand for all at present: they come back unevenly, or lack values. */
    synchronized void uneven(boolean now) {
        uneven = now;
    }

    /** One is judged now; whether it is left out. Once one was, the rest cannot stand for all, even if everybody comes back in the end. */
    synchronized boolean leavesOut() {
        anyLeftOut |= uneven;
        return anyLeftOut;
    }

    synchronized boolean anyLeftOut() {
        return anyLeftOut;
    }

    synchronized void clear() {
        uneven = false;
        anyLeftOut = false;
    }
}
