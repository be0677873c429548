package io.althing.serving.gateway;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.TrafficSplit;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One request that was answered, or failed by the gateway's or the model's fault; mistakes of the caller are not reported.
 *
 * @param requestId the id returned to the caller, by which labels refer to it
 * @param unit whom it was for; the request id where the caller did not say
 * @param cause how it was placed
 * @param failed whether the version it was meant for failed, even if stable answered in its place; also where that does not count
 * @param nanos from the whole request received to the answer ready, in nanoseconds
 * @param servedBy the version whose answer the caller got; empty if there is none
 * @param prediction what was predicted, where one row was asked for: the place of the largest number of the first output, or
 * the output itself if it is a single whole number or text
 * @param name the {@code id} in its body, by which labels may refer to it, too
 * @param metrics what else it says
 * @param part what besides the version had a part in it
 */
public record RequestOutcome(String requestId, String unit, TrafficSplit.Cause cause, boolean failed, long nanos,
        Optional<VersionId> servedBy, Optional<String> prediction, Optional<String> name, RequestMetrics metrics,
        Part part) {
    /**
     * What says nothing of a version.
     *
     * @param counts whether the request says anything of the version it was meant for; else too many were waiting for that version or it was
     * restarting, and only the arrival counts
     * @param waited nanoseconds that it waited for the requests of others, or for stable's answer in the canary's place: neither says how fast the version is
     * @param share by which it was placed; the traffic may be split otherwise by now
     * @param refused whether it does not count because stable refused it
     * @param left whether its caller gave up while it waited for others: its failure and time count, but seldom what its user does
     * @param gone whether its caller gave up, in a queue or not
     * @param age how many nanoseconds ago it came, where another serving stack reports it and says so
     * @param brokeOff whether it failed in the middle of a stream, where no other version can be asked
     */
    public record Part(boolean counts, long waited, Optional<CanaryShare> share, boolean refused, boolean left,
            boolean gone, OptionalLong age, boolean brokeOff) {
        /** Of a request that was asked at once, under the present split. */
        public static final Part NONE = new Part(true, 0, Optional.empty());

        /** Of a request that is no broken stream. */
        public Part(boolean counts, long waited, Optional<CanaryShare> share, boolean refused, boolean left,
                boolean gone, OptionalLong age) {
            this(counts, waited, share, refused, left, gone, age, false);
        }

        /** Of a request that the gateway saw itself, and that was given up in a queue or not at all. */
        public Part(boolean counts, long waited, Optional<CanaryShare> share, boolean refused, boolean left) {
            this(counts, waited, share, refused, left, left, OptionalLong.empty());
        }

        /** Of a request that was neither refused nor given up. */
        public Part(boolean counts, long waited, Optional<CanaryShare> share) {
            this(counts, waited, share, false, false);
        }
    }

    /** An outcome that counts. */
    public RequestOutcome(String requestId, String unit, TrafficSplit.Cause cause, boolean failed, long nanos,
            Optional<VersionId> servedBy, Optional<String> prediction, Optional<String> name, RequestMetrics metrics) {
        this(requestId, unit, cause, failed, nanos, servedBy, prediction, name, metrics, Part.NONE);
    }

    /** An outcome without the optional details. */
    public RequestOutcome(String requestId, String unit, TrafficSplit.Cause cause, boolean failed, long nanos,
            Optional<VersionId> servedBy, Optional<String> prediction, Optional<String> name) {
        this(requestId, unit, cause, failed, nanos, servedBy, prediction, name, RequestMetrics.NONE);
    }

    /** Whether it says anything of the version it was meant for. */
    public boolean counts() {
        return part.counts();
    }

    /** How long the version itself took, in nanoseconds. */
    public long worked() {
        return Math.max(0, nanos - part.waited());
    }
}
