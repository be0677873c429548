package io.althing.store;

import io.althing.registry.Rejection;
import java.util.Optional;

/**
 * What became of a proposal, as whoever made it is told.
 *
 * @param index its log index; for a repeated request that of the first
 * @param auditIndex its position in the audit log, if it has one
 * @param rejection why it was refused; empty if it holds
 * @param repeated whether the request had been answered before
 */
public record Receipt(long index, Optional<Long> auditIndex, Optional<Rejection> rejection, boolean repeated) {
    /** Whether the proposal was accepted. */
    public boolean accepted() {
        return rejection.isEmpty();
    }
}
