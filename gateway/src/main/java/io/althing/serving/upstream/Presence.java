package io.althing.serving.upstream;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.protocol.Outbound;
import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Optional;

/**
 * Whether a server still has a version. A rollback asks for the way back and at once for the present version, and again every few seconds while the
 * server has only that one. One wrong answer moves the users for good. Safe for use by several threads.
 */
final class Presence {
    /** Longer than the time between two rounds of a rollback's questions, a slow answer about the present version included. */
    private static final Duration SAME_ROLLBACK = Duration.ofMinutes(2);

    private final Upstream upstream;
    private final Dialect dialect;
    private final Servers servers;
    private final ModelName model;
    private final VersionId version;
    private volatile Optional<Lack> last = Optional.empty();

    /**
     * Why the version counts as missing.
     *
     * @param certain not after a 503 or without a connection
     * @param asked when it was asked last, with or without an answer
     */
    private record Lack(String why, boolean certain, long asked) {}

    Presence(Upstream upstream, Dialect dialect, ModelName model, VersionId version) {
        this.upstream = upstream;
        this.dialect = dialect;
        this.servers = upstream.servers();
        this.model = model;
        this.version = version;
    }

    /** The status of the server's word on whether the version is ready. */
    int ask() throws IOException {
        return dialect.readiness(upstream.ask(dialect.ready(), upstream.endpoint().timeout()));
    }

    /** That word, as a clause. */
    String answered(int status) {
        Outbound question = dialect.ready();
        return "its server answers " + status + " to " + question.method() + " " + upstream.path(question);
    }

    /**
     * Why the server does not have it now; empty if it does. Where it is too busy to tell, its last word holds, and without one the version counts as
     * there. A 503 or a lost connection is taken for a rate limit or a restart once another status has said that this version or the way back is missing;
     * otherwise for a server that is down.
     */
    Optional<String> missing() {
        Optional<Lack> before = last.filter(lack -> servers.now() - lack.asked() < SAME_ROLLBACK.toNanos());
        Optional<Lack> certain = before.filter(Lack::certain);
        boolean waiting = certain.isPresent() || servers.justLackedAnother(model, version);
        try {
            int status = ask();
            if (status == 429) {
                return noted(before);
            }
            if (status == 503 && waiting) {
                return noted(certain);
            }
            return status == 200
                    ? noted(Optional.empty())
                    : lacking(answered(status) + "; load the version there again" + TensorConnector.KEEP_ALL,
                            status != 503);
        } catch (HttpTimeoutException e) {
            return noted(before);
        } catch (IOException e) {
            return waiting
                    ? noted(certain)
                    : lacking("its server does not answer (" + e.getMessage() + "); check that it runs", false);
        }
    }

    private Optional<String> lacking(String why, boolean certain) {
        return noted(Optional.of(new Lack(why, certain, servers.now())));
    }

    private Optional<String> noted(Optional<Lack> lack) {
        last = lack.map(known -> new Lack(known.why(), known.certain(), servers.now()));
        if (lack.filter(Lack::certain).isPresent()) {
            servers.lacks(model, version);
        }
        return lack.map(Lack::why);
    }
}
