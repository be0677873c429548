package io.althing.router;

import java.util.Optional;

/**
 * A request as a proxy logged it.
 *
 * @param tag names the split by which the proxy routed it
 * @param upstream the proxy's name for the servers that it was sent to
 * @param status 0 or less without an answer
 * @param brokeOff whether either side left, or time ran out, before the answer was whole
 */
public record LoggedRequest(String method, String model, String tag, String upstream, int status, boolean brokeOff,
        long millis,
        Optional<String> unit, Optional<String> requestId, Optional<String> prediction) {
    /** Probes and questions for metadata say nothing of a version's answers. */
    boolean infers() {
        return method.equals("POST");
    }

    /** No other version is asked, so a refusal may be the version's fault. Callers' mistakes come to both versions alike. */
    boolean failed() {
        return brokeOff || status < 100 || status >= 400;
    }
}
