package io.althing.agent;

/** A cause that blocks a step although no harm is proven, other than missing numbers. An answer to one covers no other. */
enum Trouble {
    /** The canary fails for too many of its latest users. */
    BREAKDOWN,
    /** It turns more than 1, 10 and 50 % of its users away; each includes those before it. */
    OVERLOAD, BAD_OVERLOAD, SWAMPED,
    /** It fails while the stable version is overloaded or fails, too. */
    HIDDEN_FAILURES,
    /** Too many of its users got the stable version's answer. */
    REPLACED_ANSWERS,
    /** The router gave users both versions. */
    CROSSED_USERS,
    /** Its users came while the stable version turned users away. */
    USERS_OF_AN_OUTAGE, INCOMPARABLE_LABELS, BEYOND_LAST_BUCKET, NEGATIVE_VALUES, OFF_GRID
}
