package io.althing.catalog;

import java.time.Instant;
import java.util.Optional;

/**
 * When something was created.
 *
 * @param since at that time or later
 * @param until before that time
 */
public record Period(Optional<Instant> since, Optional<Instant> until) {
    public static final Period ALWAYS = new Period(Optional.empty(), Optional.empty());

    public boolean has(Instant time) {
        return meets(time, time);
    }

    /** Whether it has a time from the first to the last. */
    boolean meets(Instant first, Instant last) {
        return since.filter(last::isBefore).isEmpty() && until.filter(end -> !first.isBefore(end)).isEmpty();
    }
}
