package io.althing.http;

import io.althing.registry.values.Blob;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which trace of OpenTelemetry a request belongs to, as everybody who reads the audit log can tell from the request's id. A caller who sends a
 * {@code traceparent} (W3C Trace Context) and no {@code Idempotency-Key} gets an id that names the caller's trace and span; the trace of any
 * other id follows from its digest.
 *
 * @param trace 32 hexadecimal digits
 * @param parent the caller's span, 16 hexadecimal digits
 */
public record TraceContext(String trace, Optional<String> parent) {
    /** Zeros alone name nothing; collectors refuse them. */
    private static final String PLACE = "(?!0{32})([0-9a-f]{32})-(?!0{16})([0-9a-f]{16})";
    private static final Pattern HEADER = Pattern.compile("(?!ff)[0-9a-f]{2}-" + PLACE + "-[0-9a-f]{2}(-.*)?");
    private static final Pattern ID = Pattern.compile(PLACE + "-[0-9A-Z]{26}");
    private static final int TRACE_DIGITS = 32;

    /** The request's place. */
    public static TraceContext of(String requestId) {
        Matcher named = ID.matcher(requestId);
        return named.matches()
                ? new TraceContext(named.group(1), Optional.of(named.group(2)))
                : new TraceContext(Blob.of(requestId.getBytes(StandardCharsets.UTF_8)).digest().value()
                        .substring(0, TRACE_DIGITS), Optional.empty());
    }

    /** A new request id with the caller's trace before it; empty if the header is none. */
    static Optional<String> requestId(String traceparent, Supplier<String> ids) {
        Matcher caller = HEADER.matcher(traceparent);
        return caller.matches()
                ? Optional.of(caller.group(1) + "-" + caller.group(2) + "-" + ids.get())
                : Optional.empty();
    }
}
