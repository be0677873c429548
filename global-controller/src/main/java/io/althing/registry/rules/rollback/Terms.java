package io.althing.registry.rules.rollback;

import io.althing.registry.Cause;

/**
 * The table of causes: what follows when a version is withdrawn. ARCHITECTURE.md shows it.
 *
 * @param watch whether the version did harm, so that regions of its rollout watch their users recover
 * @param gradual whether it leaves in the steps that the policy has for minor failures
 * @param requests whether the regions also leave a rollout of the version that waits for approvals
 */
record Terms(boolean watch, boolean gradual, NoTarget noTarget, Successor successor, boolean requests, End end,
        Mark mark) {
    static Terms of(Cause cause) {
        // @formatter:off
        return switch (cause.main()) {
            //                                       watch  gradual    noTarget           successor                requests  end          mark
            case Cause.AnalysisFailed c -> new Terms(true,  c.minor(), NoTarget.NOTHING,  Successor.GOES_ON,       true,  End.LATER,      Mark.BY_EVENT);
            case Cause.Voted c          -> new Terms(true,  c.minor(), NoTarget.NOTHING,  Successor.GOES_ON,       true,  End.AFTER_VOTE, Mark.BY_EVENT);
            case Cause.LateHarm _       -> new Terms(true,  false,     NoTarget.NOTHING,  Successor.ENDS_IF_MICRO, true,  End.AFTER_VOTE, Mark.BY_EVENT);
            case Cause.RolledBack _     -> new Terms(true,  false,     NoTarget.KEEP,     Successor.ENDS,          true,  End.AT_ONCE,    Mark.BY_EVENT);
            case Cause.Stopped _        -> new Terms(false, false,     NoTarget.NOTHING,  Successor.ENDS,          true,  End.AT_ONCE,    Mark.WITHDRAWN);
            case Cause.Aborted _        -> new Terms(false, false,     NoTarget.UNDO,     Successor.GOES_ON,       true,  End.LATER,      Mark.BY_EVENT);
            case Cause.CannotServe _    -> new Terms(false, false,     NoTarget.PREVIOUS, Successor.GOES_ON,       false, End.LATER,      Mark.BY_EVENT);
            case Cause.Invalid _        -> new Terms(false, false,     NoTarget.NOTHING,  Successor.GOES_ON,       false, End.LATER,      Mark.BY_EVENT);
            case Cause.Found _, Cause.WentBackAlone _, Cause.OfRegion _, Cause.OfProgress _, Cause.Text _
                                        -> new Terms(false, false,     NoTarget.NOTHING,  Successor.GOES_ON,       false, End.LATER,      Mark.NONE);
            default                     -> new Terms(false, false,     NoTarget.NOTHING,  Successor.GOES_ON,       false, End.LATER,      Mark.WITHDRAWN);
        };
        // @formatter:on
    }

    /** What a region without a rollback target serves. One that is not in the version's rollout keeps the version, unless it found the harm itself. */
    enum NoTarget {
        NOTHING,
        /** The version; a segment's users have the main model instead. */
        KEEP,
        /** The version, unless the region served nothing before the rollout. */
        UNDO,
        /** The version that its users still get, unless that was condemned meanwhile; else nothing. */
        PREVIOUS
    }

    /** What becomes of another version's rollout in a region whose stable version is withdrawn. It always ends there if no other version is left beside it. */
    enum Successor {
        GOES_ON,
        /** It ends if its version is a micro-version that continues the withdrawn one. */
        ENDS_IF_MICRO,
        /** It ends unless it is in its monitoring, and a micro-version's ends even then. */
        ENDS
    }

    /** What becomes of the standing of a version that a region's target stops naming. */
    enum Mark {
        /** The region does not return to it by itself. */
        WITHDRAWN,
        /** It depends on more than the cause: {@link StandingEvolution} decides it at the cause's own event. */
        BY_EVENT,
        /** The cause says nothing against the version. */
        NONE
    }

    /** When the version's rollout ends once its last region has left. */
    enum End {
        /** An open vote is closed without a result. */
        AT_ONCE,
        /** At once, unless a vote is open. */
        AFTER_VOTE,
        /** When the command has had its other effects, unless a vote is open by then. */
        LATER
    }
}
