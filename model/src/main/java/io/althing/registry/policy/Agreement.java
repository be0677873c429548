package io.althing.registry.policy;

import java.math.BigDecimal;
import java.util.Optional;

/**
 * When two versions' answers to the same request agree. What a policy leaves out follows from the kind of answer.
 *
 * @param tolerance by how much numbers may differ: this share of the stable version's number, or of 1 if that is smaller
 * @param cosine the lowest cosine similarity of two vectors
 */
public record Agreement(Optional<BigDecimal> tolerance, Optional<BigDecimal> cosine) {
    /** Where a policy says nothing. */
    public static final Agreement USUAL = new Agreement(Optional.empty(), Optional.empty());
}
