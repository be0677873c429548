package io.althing.registry;

/** What a version counts for in one region, and so whether a rollback may return to it. The best comes first. */
public enum Standing {
    /** The region has confirmed it as its stable version, and nothing speaks against it. */
    GOOD,
    /** It was good, and now a vote, a person or an agent's report has yet to decide about it. */
    DOUBTED,
    /** It was good, and too few regions hold its files. */
    UNAVAILABLE,
    /** It was never the region's stable version. */
    UNTRIED,
    /** It did harm there, could not be served, or people took it back. It is good again once the region has served it again. */
    WITHDRAWN,
    /** It failed for all regions. */
    QUARANTINED;

    /** Whether a rollback may return to it. */
    public boolean eligible() {
        return this == GOOD || this == DOUBTED;
    }
}
