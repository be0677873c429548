package io.althing.telemetry;

import io.althing.registry.CanaryShare;
import io.althing.serving.evidence.Arm;
import io.althing.serving.evidence.LongSet;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.telemetry.count.Visits;
import io.althing.telemetry.feedback.Snapshot;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Notices users who get both versions under one weight, as from a router that draws for each request. What they buy makes any two versions look alike.
 * In a mirrored step it notices requests that are reported for both versions, of which only the first report counts.
 * Safe for use by several threads; it follows the first {@value #MOST} users of each version.
 */
final class Crossings {
    private static final int MOST = 1 << 15;
    /** So much of a hash is kept: enough to tell these users apart, and little to store. */
    private static final int DROPPED_BITS = 24;
    private static final int UNKNOWN = -1;
    private static final long LATEST_REPORT = Duration.ofMinutes(1).toNanos();

    private Side stable = new Side();
    private Side canary = new Side();
    private Optional<CanaryShare> share = Optional.empty();
    private long toldAt;
    private OptionalLong changed = OptionalLong.empty();

    /** The users whose first request went to one version. */
    private static final class Side {
        private final LongSet seen = new LongSet();
        private final LongSet crossed = new LongSet();
        private long users;
        private long both;

        double share() {
            return both / (double) Math.max(1, users);
        }
    }

    /** Another weight moves users rightly, and reports of the former one may come for a while. */
    synchronized void split(CanaryShare next, long now) {
        if (share.isPresent() && share.get().live() != next.live()) {
            changed = OptionalLong.of(now);
            for (Side side : new Side[]{stable, canary}) {
                side.seen.clear();
                side.crossed.clear();
            }
        }
        share = Optional.of(next);
        toldAt = now;
    }

    synchronized void came(RequestOutcome request, Arm arm, long now) {
        if (changed.isPresent() && now - changed.getAsLong() < LATEST_REPORT) {
            return;
        }
        long id = LongSet.hash(mirrored() ? request.requestId() : request.unit()) >>> DROPPED_BITS | 1;
        Side own = arm == Arm.CANARY ? canary : stable;
        Side other = arm == Arm.CANARY ? stable : canary;
        if (other.seen.contains(id)) {
            if (!other.crossed.contains(id)) {
                other.crossed.add(id);
                other.both++;
            }
        } else if (!own.seen.contains(id) && own.seen.size() < MOST) {
            own.seen.add(id);
            own.users++;
        }
    }

    private boolean mirrored() {
        return share.filter(CanaryShare::mirrored).isPresent();
    }

    synchronized void newStep() {
        stable = new Side();
        canary = new Side();
    }

    /** Of the version whose users cross more often. */
    synchronized Visits.Crossed count() {
        if (mirrored()) {
            return new Visits.Crossed(canary.users + stable.both, stable.both, true);
        }
        Side more = canary.share() > stable.share() ? canary : stable;
        return new Visits.Crossed(more.users, more.both, false);
    }

    synchronized void save(DataOutput out) throws IOException {
        for (Side side : new Side[]{stable, canary}) {
            out.writeLong(side.users);
            out.writeLong(side.both);
        }
    }

    synchronized void resume(DataInput in) throws IOException {
        for (Side side : new Side[]{stable, canary}) {
            side.users += in.readLong();
            side.both += in.readLong();
        }
    }

    /** Who the users are; else one who returns after a restart would count once more, and lower the share. */
    synchronized void saveUsers(Snapshot to) throws IOException {
        to.out.writeInt(share.map(CanaryShare::live).orElse(UNKNOWN));
        for (Side side : new Side[]{stable, canary}) {
            to.add(side.seen);
            to.add(side.crossed);
        }
    }

    /** If the weight is another by now, that is a change as in {@link #split}. */
    synchronized void resumeUsers(DataInput in) throws IOException {
        boolean same = in.readInt() == share.map(CanaryShare::live).orElse(UNKNOWN);
        if (!same && share.isPresent()) {
            changed = OptionalLong.of(toldAt);
        }
        for (Side side : same ? new Side[]{stable, canary} : new Side[]{new Side(), new Side()}) {
            side.seen.load(in);
            side.crossed.load(in);
        }
    }
}
