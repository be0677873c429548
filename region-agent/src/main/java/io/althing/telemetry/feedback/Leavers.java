package io.althing.telemetry.feedback;

import io.althing.registry.CanaryShare;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.route.Bucketing;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The users of a step who gave up their first request in a queue, or inside a version while callers were lost in a queue. They buy nothing and
 * label nothing, whatever the version, so they are not judged; the canary's only as far as stable loses users, too. The shorter queue ends first, so stable's may
 * come later, until the canary's are judged. Times are nanoseconds of a monotonic clock. Not thread-safe.
 */
final class Leavers {
    /** The canary may lose so many times stable's share of users before that is its own doing. */
    private static final double ALLOWED = 2;
    /** Of excuses and of users who wait for one: an overload of long ago excuses few. */
    private static final int MOST = 256;
    private static final int MANY = 64;

    private final Deque<JoinedRequest> unexcused = new ArrayDeque<>();
    /** A pause holds as many of these in either version as it has threads, whatever its weight. They end before the queue behind them does. */
    private final Deque<Leaver> unqueued = new ArrayDeque<>();
    private final Deque<Spell> behind = new ArrayDeque<>();
    private double excuses;

    /** @param share by which it was placed; none where every caller waits for stable */
    private record Leaver(JoinedRequest request, Optional<CanaryShare> share, long came) {}

    /** A time in which a caller always waited in vain, and how many were lost. Both versions share it: the one with more users has its queue first. */
    private record Spell(long from, long until, long lost) {
        /** A slow request causes the queue behind it, and would excuse itself only where one forms: so the arrival decides, unless it is one among many lost. */
        boolean has(Leaver leaver) {
            long latest = lost >= MANY ? leaver.request().assignedAt : leaver.came();
            return latest - from >= 0 && until - leaver.came() >= 0;
        }

        Spell after(Spell earlier) {
            return new Spell(earlier.from - from < 0 ? earlier.from : from, until, earlier.lost + lost);
        }
    }

    void add(JoinedRequest request, RequestOutcome told) {
        var leaver = new Leaver(request, told.part().share().filter(share -> share.live() > 0),
                request.assignedAt - told.nanos());
        if (told.part().left()
                || (leaver.share().isPresent() && behind.stream().anyMatch(spell -> spell.has(leaver)))) {
            add(leaver);
        } else if (leaver.share().isPresent()) {
            unqueued.addLast(leaver);
            if (unqueued.size() > MOST) {
                unqueued.removeFirst();
            }
        }
    }

    /** Users who prove nothing new neither earn excuses nor spend them, like those whom stable turns away. */
    private void add(Leaver leaver) {
        JoinedRequest request = leaver.request();
        if (leaver.share().isEmpty() || !request.live()) {
            request.excuse();
        } else if (request.prediction.arm() == Arm.CANARY) {
            unexcused.addLast(request);
            settle();
        } else {
            request.excuse();
            stableLost(leaver.share().get());
        }
    }

    /** Stable had no room for a request, or either version kept it in its queue for too long. */
    void waitedInVain(long came, long now) {
        var spell = new Spell(came, now, 1);
        while (!behind.isEmpty() && behind.getLast().until() - came >= 0) {
            spell = spell.after(behind.removeLast());
        }
        behind.addLast(spell);
        if (behind.size() > MOST) {
            behind.removeFirst();
        }
        List<Leaver> met = unqueued.stream().filter(spell::has).toList();
        unqueued.removeIf(spell::has);
        met.forEach(this::add);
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
        unqueued.clear();
        excuses = 0;
    }
}
