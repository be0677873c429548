package io.althing.cli;

import io.althing.client.ApiProblemException;
import io.althing.client.UserError;
import java.time.Duration;

/** How long a command that polls stays away from a rate limit. A limit may count refused requests too, so steady polling would keep it shut. */
final class RatePause {
    private static final int TOO_MANY = 429;
    /** In units of the first pause. */
    private static final int LONGEST = 60;

    private final Duration first;
    private int units;

    RatePause(Duration first) {
        this.first = first;
    }

    void met(UserError error) {
        boolean limited = error instanceof ApiProblemException said && said.problem().status() == TOO_MANY;
        units = limited ? Math.clamp(2L * units, 1, LONGEST) : 0;
    }

    void over() {
        units = 0;
    }

    /** Zero unless the last read met a rate limit. */
    Duration due() {
        return first.multipliedBy(units);
    }
}
