package io.althing.serving.runtime;

/** What a loaded version does for its model's traffic, from least to most. */
public enum Role {
    /** It has no traffic, like a rollback target. */
    RESERVE, STABLE, PROBATION,
    /** A canary, or the stable version beside one. */
    COMPARED
}
