package io.althing.chaos.sim;

/** What somebody of a region may do to the others with its own token and key. */
enum MaliciousAct {
    /** Says that it serves a version which was never rolled out there. */
    FALSE_REPORT,
    /** Proposes its own policy beside the text of another region's file. */
    OTHERS_FILE,
    /** Proposes a policy whose pauses cancel each other. */
    NEGATIVE_PAUSE,
    /** Opens a vote on a rollback under the id of an earlier one. */
    OLD_ROLLBACK_VOTE,
    /** Votes with one metric listed three times. */
    METRIC_THRICE,
    /** Approves, through a service, what the same person asked for. */
    APPROVES_ITSELF,
    /** Rolls a model back twice in a row. */
    ROLLS_BACK_TWICE
}
