package io.althing.serving;

import io.althing.registry.ModelName;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/**
 * Whether a server still has a version. A rollback asks for the way back and at once for the present version, and again every few seconds while the
 * server has only that one. One wrong answer moves the users for good. Safe for use by several threads.
 */
final class Presence {
    /** Longer than the time between two rounds of a rollback's questions, a slow answer about the present version included. */
    private static final Duration SAME_ROLLBACK = Duration.ofMinutes(2);

    private final UpstreamRuntime runtime;
    private final ModelName model;
    private final URI at;
    private volatile Optional<Lack> last = Optional.empty();

    /**
     * The server's word that it lacks the version.
     *
     * @param asked when it was asked last, with or without an answer
     */
    private record Lack(int status, long asked) {}

    Presence(UpstreamRuntime runtime, ModelName model, URI at) {
        this.runtime = runtime;
        this.model = model;
        this.at = at;
    }

    /**
     * Why the server does not have it now; empty if it does. Where it is too busy to tell, its last word holds, and without one the version counts as
     * there. A 503 is taken for a rate limit once another status has said that this version or the way back is missing; any other may come from a proxy
     * whose server is down.
     */
    Optional<String> missing() {
        Optional<Integer> before = last.filter(lack -> runtime.now() - lack.asked() < SAME_ROLLBACK.toNanos())
                .map(Lack::status);
        Optional<Integer> certain = before.filter(status -> status != 503);
        boolean limited = certain.isPresent() || runtime.justLackedAnother(model, at);
        try {
            int status = runtime.ready(at);
            if (status == 429) {
                return noted(before);
            }
            if (status == 503 && limited) {
                return noted(certain);
            }
            return noted(status == 200 ? Optional.empty() : Optional.of(status));
        } catch (ConnectException e) {
            return Optional.of("its server does not answer (" + e.getMessage() + "); check that it runs");
        } catch (IOException e) {
            return noted(before);
        }
    }

    private Optional<String> noted(Optional<Integer> lacking) {
        last = lacking.map(status -> new Lack(status, runtime.now()));
        if (lacking.filter(status -> status != 503).isPresent()) {
            runtime.lacks(model, at);
        }
        return lacking.map(status -> "its server answers " + status + " to GET " + at.getPath()
                + "/ready; load the version there again");
    }
}
