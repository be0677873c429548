package io.althing.registry.policy;

/**
 * Which policy set is active, which is being voted on, and how many candidates there have been.
 *
 * @param active 0 is the built-in policy set
 * @param candidate 0 if none is being voted on
 */
public record PolicyState(long active, long candidate, long attempts) {
    /** Nothing agreed yet. */
    public static PolicyState initial() {
        return new PolicyState(0, 0, 0);
    }
}
