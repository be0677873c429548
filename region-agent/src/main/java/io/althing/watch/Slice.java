package io.althing.watch;

import io.althing.serving.evidence.LongSet;
import java.time.Duration;
import java.util.Arrays;

/**
 * The requests of ten seconds, or of longer where users are few. A slice is one observation, however many requests it has: a hiccup hits all of them at
 * once. Each user counts by their first request.
 */
final class Slice {
    /** Latencies are told apart at 5 ms, and at every factor of √2 up to a minute. */
    static final int EDGES = 28;
    static final int ANSWERS = 32;

    private static final long SHORTEST = Duration.ofSeconds(10).toMillis();
    private static final long LONGEST = Duration.ofMinutes(10).toMillis();
    private static final int FEW = 20;
    private static final int MOST = 256;
    private static final double FIRST_EDGE_MILLIS = 5;
    private static final int TENTHS = 10;

    private final long began;
    private final LongSet users = new LongSet();
    /** By the number of edges that they exceed. */
    private final long[] latencies = new long[EDGES + 1];
    private final long[] answers = new long[ANSWERS];
    private final String[] examples = new String[ANSWERS];
    private long requests;
    private long errors;

    Slice(long began) {
        this.began = began;
    }

    /** Whether the user's request is to be counted. */
    boolean admits(String user) {
        int before = users.size();
        if (!full()) {
            users.add(LongSet.hash(user));
        }
        return users.size() > before;
    }

    boolean full() {
        return requests >= MOST;
    }

    void count(long moreRequests, long moreErrors) {
        requests += moreRequests;
        errors += Math.min(moreErrors, moreRequests);
    }

    void took(double millis, long count) {
        latencies[(int) Math.clamp(Math.ceil(halfOctaves(millis / FIRST_EDGE_MILLIS)), 0, EDGES)] += count;
    }

    void answered(String prediction) {
        int kind = Math.floorMod(kind(prediction), ANSWERS);
        answers[kind]++;
        examples[kind] = prediction;
    }

    /** A class is its own kind, a probability that of its tenth, and any other number that of its size. */
    private static int kind(String prediction) {
        if (prediction.isEmpty() || (prediction.charAt(0) != '-' && !Character.isDigit(prediction.charAt(0)))) {
            return prediction.hashCode();
        }
        try {
            double number = Double.parseDouble(prediction);
            if (number == Math.rint(number) && Math.abs(number) < ANSWERS) {
                return ((int) number) * (TENTHS + 1);
            }
            return number > 0 && number < 1
                    ? (int) (number * TENTHS)
                    : (int) Math.floor(halfOctaves(Math.abs(number))) + (number < 0 ? ANSWERS / 2 : 0);
        } catch (NumberFormatException _) {
            return prediction.hashCode();
        }
    }

    private static double halfOctaves(double ratio) {
        return 2 * Math.log(ratio) / Math.log(2);
    }

    static double edgeMillis(int edge) {
        return FIRST_EDGE_MILLIS * Math.pow(2, edge / 2.0);
    }

    /** A clock that was set back ends a slice, too. */
    boolean over(long now) {
        return now < began || now >= end();
    }

    /** Unless more requests come. */
    long end() {
        return began + (requests >= FEW ? SHORTEST : LONGEST);
    }

    Share errors() {
        return new Share(errors, requests);
    }

    Share slowerThan(int edge) {
        return new Share(Arrays.stream(latencies, edge + 1, EDGES + 1).sum(), Arrays.stream(latencies).sum());
    }

    Share answers(int kind) {
        return new Share(answers[kind], Arrays.stream(answers).sum());
    }

    /** An answer of the kind; there must have been one. */
    String example(int kind) {
        return examples[kind];
    }

    /** One user is never evidence: the same one may be in every slice. */
    static double loss(Share share) {
        return Math.max(0, share.loss() - 1) / share.count();
    }

    /** The past takes a slice for a few observations only, since its requests are not independent. */
    static Share lesson(Share share) {
        double weight = Math.min(share.count(), FEW);
        return new Share(share.mean() * weight, weight);
    }
}
