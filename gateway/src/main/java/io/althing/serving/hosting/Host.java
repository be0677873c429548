package io.althing.serving.hosting;

import io.althing.serving.oip.BodyRoom;
import io.althing.serving.oip.OipMessage;
import io.althing.serving.oip.RequestFit;
import io.althing.serving.protocol.Served;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.function.LongSupplier;

/**
 * What the requests of one version share.
 *
 * @param threads a few for each version, so that one that hangs cannot hold up another
 * @param room for the bodies of all versions
 */
record Host(Served served, VersionAnswers answers, Pace pace, ExecutorService threads, BodyRoom room,
        LongSupplier nanoClock) {
    /** Longer messages would hold up an event loop while they are read. */
    static final int SHORT = 1 << 14;
    /** Timers count whole milliseconds. A version that gave up before its caller would be blamed for the time in the queue. */
    static final Duration MARGIN = Duration.ofMillis(10);
    private static final int SHORT_FILLS = 1 << 20;

    long now() {
        return nanoClock.getAsLong();
    }

    /** Whether an event loop may fit and read it. */
    static boolean isShort(OipMessage message, RequestFit fit) {
        return message.bytes().length <= SHORT && fit.mostAdded(message) <= SHORT_FILLS;
    }
}
