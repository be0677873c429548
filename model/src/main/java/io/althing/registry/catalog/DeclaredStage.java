package io.althing.registry.catalog;

/** The stage that a person gave a version, as MLflow has them. It changes nothing that a region serves. */
public enum DeclaredStage {
    NONE, STAGING, PRODUCTION, ARCHIVED;

    /** Whether programs load versions by it. */
    public boolean inUse() {
        return this == STAGING || this == PRODUCTION;
    }
}
