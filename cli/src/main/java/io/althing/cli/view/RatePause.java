package io.althing.cli.view;

import io.althing.client.ApiProblemException;
import io.althing.client.UserError;
import java.time.Duration;

/** How long a command that polls stays away from a rate limit. A limit may count refused requests too, so steady polling would keep it shut. */
public final class RatePause {
    /** In units of the first pause. */
    private static final int LONGEST = 60;
    /** A proxy also answers 503 while its node restarts, and the command should notice the node's return soon. */
    private static final int LONGEST_IF_UNAVAILABLE = 8;

    private final Duration first;
    private Duration due = Duration.ZERO;

    public RatePause(Duration first) {
        this.first = first;
    }

    /** Whether the error is surely a rate limit's; a 503 may also be an outage. */
    public static boolean isLimit(UserError error) {
        return error instanceof ApiProblemException said && said.pause().isPresent() && !said.problem().unavailable();
    }

    public void met(UserError error) {
        if (error instanceof ApiProblemException said && said.pause().isPresent()) {
            long unit = first.toNanos();
            long doubled = Math.clamp(2 * due.toNanos(), unit,
                    unit * (said.problem().unavailable() ? LONGEST_IF_UNAVAILABLE : LONGEST));
            Duration asked = said.pause().orElseThrow();
            due = asked.compareTo(first.multipliedBy(LONGEST)) > 0
                    ? first.multipliedBy(LONGEST)
                    : Duration.ofNanos(Math.max(doubled, asked.toNanos()));
        } else {
            over();
        }
    }

    public void over() {
        due = Duration.ZERO;
    }

    /** Zero unless the last read met a rate limit. */
    public Duration due() {
        return due;
    }
}
