package io.althing.telemetry;

import io.althing.canary.Arm;
import io.althing.serving.Bucketing;
import io.althing.serving.CanaryShare;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * The users of a step who gave up their first request in a queue. They buy nothing and label nothing, whatever the version, so they are not judged; in the
 * canary's queue only as far as stable loses users, too. The shorter queue ends first, so stable's may come later, until the canary's are judged. Not thread-safe.
 */
final class Leavers {
    /** The canary may lose so many times stable's share of users before that is its own doing. */
    private static final double ALLOWED = 2;
    /** Of excuses and of users who wait for one: an overload of long ago excuses few. */
    private static final int MOST = 256;

    private final Deque<JoinedRequest> unexcused = new ArrayDeque<>();
    private double excuses;

    /** @param share by which the request was placed; without one, and in a mirrored step, every caller waits for stable */
    void add(JoinedRequest request, Optional<CanaryShare> share) {
        if (request.prediction.arm() == Arm.CANARY && share.filter(own -> own.live() > 0).isPresent()) {
            unexcused.addLast(request);
            settle();
        } else {
            request.excuse();
            share.ifPresent(this::stableLost);
        }
    }

    /** A user of stable gave up, or was turned away: a full queue loses no more users by their giving up, while the canary's still fills. */
    void stableLost(CanaryShare share) {
        excuses += ALLOWED * share.live() / Math.max(1, Bucketing.BUCKETS - share.live());
        settle();
    }

    private void settle() {
        while (excuses >= 1 && !unexcused.isEmpty() && !unexcused.getLast().decided()) {
            unexcused.removeLast().excuse();
            excuses--;
        }
        excuses = Math.min(MOST, excuses);
        if (unexcused.size() > MOST) {
            unexcused.removeFirst();
        }
    }

    void clear() {
        unexcused.clear();
        excuses = 0;
    }
}
