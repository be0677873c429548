package io.althing.cli.rollout;

import io.althing.cli.view.RatePause;
import io.althing.client.ApiProblemException;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** How long a watch waits for a cluster that does not answer, and what it says meanwhile. */
final class WatchOutage {
    private static final int SERVER_ERROR = 500;

    private final Consumer<String> progress;
    private final Duration patience;
    private final boolean oneRegion;
    /** Whether the last word on the cluster was that it does not answer. A second thread reads beside the stream. */
    private final AtomicBoolean told = new AtomicBoolean();
    /** The {@link System#nanoTime} at which no region answered any more; empty while one does. */
    private volatile OptionalLong lostAt = OptionalLong.empty();

    WatchOutage(Consumer<String> progress, Duration patience, boolean oneRegion) {
        this.oneRegion = oneRegion;
        this.progress = progress;
        this.patience = patience;
    }

    /** Whether the watch goes on after this error. A node that answers without a quorum costs no patience. */
    boolean outlasts(UserError error) {
        boolean first = lostAt.isEmpty();
        if (!withinPatience(error)) {
            return false;
        }
        if (first) {
            told.set(true);
            String silent = oneRegion ? "the region of --via gives no answer" : "no region answers";
            progress.accept(noQuorum(error)
                    ? (oneRegion ? "the region of --via has no quorum" : "no region has a quorum")
                            + " now; still watching"
                    : (RatePause.isLimit(error) ? "a rate limit or an overload refuses the reads" : silent)
                            + " now; trying again for " + patience.toSeconds() + " s");
        }
        return true;
    }

    /** Notes when the outage began. */
    private boolean withinPatience(UserError error) {
        boolean passing = error.exitCode() == ExitCode.UNREACHABLE
                || (error instanceof ApiProblemException said && said.problem().saysNothing());
        if (!passing) {
            return false;
        }
        long now = System.nanoTime();
        long since = noQuorum(error) ? now : lostAt.orElse(now);
        lostAt = OptionalLong.of(since);
        return now - since <= patience.toNanos();
    }

    private static boolean noQuorum(UserError error) {
        return error instanceof ApiProblemException said && said.problem().type().equals("no-quorum");
    }

    /** The usual exit codes would say that nothing was changed, or that the rollout has failed. */
    static UserError afterRequest(String rollout, UserError error) {
        boolean unreachable = error.exitCode() == ExitCode.UNREACHABLE;
        if (!unreachable && !(error instanceof ApiProblemException)) {
            return error;
        }
        return new UserError(ExitCode.OUTCOME_UNKNOWN, "rollout " + rollout + " was requested, but "
                + (unreachable
                        ? "no region with a quorum tells how it goes on"
                        : "the cluster does not tell how it goes on (" + error.text() + ")")
                + "; follow it with `althing rollout watch " + rollout + "`", error);
    }

    /**
     * Whether the watch goes on after a read has failed while the stream stays open. Only refusals cost patience then: the stream's node is alive,
     * and a load balancer answers a lost quorum as it does a dead node.
     */
    boolean outlastsBesideOpenStream(UserError error) {
        if (!(error instanceof ApiProblemException said && said.problem().status() <= SERVER_ERROR)) {
            over();
        } else if (!withinPatience(error)) {
            return false;
        }
        if (!told.getAndSet(true)) {
            String cause = noQuorum(error)
                    ? " for want of a quorum"
                    : RatePause.isLimit(error) ? " because of a rate limit or an overload" : "";
            progress.accept("the rollout cannot be read now" + cause + ", so the lines above may be out of date;"
                    + " still watching. To look at the regions: althing status");
            if (cause.isEmpty()) {
                progress.accept("the cause: " + error.text());
            }
        }
        return true;
    }

    void answered(String region) {
        if (told.getAndSet(false)) {
            progress.accept(region + " answers again");
        }
    }

    /** The watch has news of its rollout, so the next outage has its whole time. */
    void over() {
        lostAt = OptionalLong.empty();
    }
}
