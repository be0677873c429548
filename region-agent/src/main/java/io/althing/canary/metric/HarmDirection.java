package io.althing.canary.metric;

/** Which way a metric hurts. */
public enum HarmDirection {
    /** More is worse: errors, latency. */
    INCREASE,
    /** Less is worse: accuracy, conversion, revenue. */
    DECREASE
}
