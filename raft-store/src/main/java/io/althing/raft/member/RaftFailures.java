package io.althing.raft.member;

import java.util.concurrent.CompletionException;

/** Takes the wrapping off failures that have passed through futures. */
public final class RaftFailures {
    private RaftFailures() {}

    public static Throwable cause(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }
}
