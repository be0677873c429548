package io.althing.router.verdict;

/**
 * Whether a version may have a weight.
 *
 * @param reason for people
 */
record Verdict(Kind kind, String reason) {
    enum Kind {
        PASS,
        /** Not yet: the controller keeps its weight and asks again. */
        WAIT,
        /** The version must lose its traffic. */
        FAIL
    }
}
