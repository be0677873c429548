package io.althing.telemetry;

import io.althing.registry.CanaryShare;
import io.althing.serving.route.Bucketing;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Which users of earlier steps prove something new in this one. A user's place in the split never changes, so whoever was on the canary stays
 * there, and a user who always fails would count against it in every step. New is only what chance decides anew: of the users whose
 * places lie between the nearest earlier weights, the current weight puts some on the canary and leaves the others on stable. So many
 * of either count that the canary has the same share of them as of users who are new, and both can be compared together. Not thread-safe.
 */
final class Placement {
    private static final int NONE = -1;

    private final TreeSet<Integer> earlier = new TreeSet<>();
    private @Nullable String salt;
    private int weight = NONE;
    private int atStep = NONE;
    private boolean mirrored;

    /** The traffic is split like this from now on; says whether that is news. */
    boolean split(CanaryShare share) {
        boolean news = weight != share.weightBasisPoints() || goesLive(share);
        if (goesLive(share)) {
            earlier.clear();
            atStep = NONE;
        } else if (news && weight != NONE) {
            earlier.add(weight);
        }
        weight = share.weightBasisPoints();
        salt = share.salt();
        mirrored = share.mirrored();
        return news;
    }

    /** Whether users get the canary's answers from now on, and only copies of their requests reached it before. */
    boolean goesLive(CanaryShare share) {
        return mirrored && !share.mirrored();
    }

    /** Whether the traffic is split like this now; also where nobody told how it is. */
    boolean under(CanaryShare share) {
        return weight == NONE || (weight == share.weightBasisPoints() && mirrored == share.mirrored());
    }

    /** The canary's share of the users, if it is known and both versions have some. */
    OptionalDouble share() {
        return weight > 0 && weight < Bucketing.BUCKETS
                ? OptionalDouble.of(weight / (double) Bucketing.BUCKETS)
                : OptionalDouble.empty();
    }

    /** Whether the gateway splits the traffic, and has told how. */
    boolean known() {
        return salt != null;
    }

    boolean mirrored() {
        return mirrored;
    }

    /** Whether users are known to get the canary's answers. */
    boolean live() {
        return weight != NONE && !mirrored;
    }

    /** A step begins, under the split told last. */
    void newStep() {
        if (atStep != NONE) {
            earlier.add(atStep);
        }
        atStep = weight;
    }

    /** Whether a user who was seen in an earlier step counts once more; always where somebody else splits the traffic, for harm must be found. */
    boolean anew(String unit) {
        if (salt == null) {
            return true;
        }
        int from = Optional.ofNullable(earlier.floor(weight)).orElse(0);
        int to = Optional.ofNullable(earlier.ceiling(weight)).orElse(Bucketing.BUCKETS);
        int place = Bucketing.bucket(salt, unit);
        if (place < from || place >= to || from == to) {
            return false;
        }
        double canary = weight == 0 ? 1 : (weight - from) / (double) weight;
        double stable = weight == Bucketing.BUCKETS ? 1 : (to - weight) / (double) (Bucketing.BUCKETS - weight);
        double kept = Math.min(canary, stable) / (place < weight ? canary : stable);
        return Bucketing.bucket(salt + ":" + weight, unit) < kept * Bucketing.BUCKETS;
    }

    void save(DataOutput out) throws IOException {
        out.writeInt(atStep);
        out.writeInt(earlier.size());
        for (int each : earlier) {
            out.writeInt(each);
        }
    }

    void load(DataInput in) throws IOException {
        atStep = in.readInt();
        for (int left = in.readInt(); left > 0; left--) {
            earlier.add(in.readInt());
        }
    }

    /** The weight told last. */
    int weight() {
        return weight;
    }

    /** Before a restart the weight was this; a bandit may never choose it again. */
    void was(int stored) {
        if (weight != NONE && stored != NONE && stored != weight) {
            earlier.add(stored);
        }
    }

    /** Remembers the weights of a stored one; the split itself is told by the gateway. */
    void resume(Placement stored, boolean wasMirrored) {
        atStep = stored.atStep;
        earlier.addAll(stored.earlier);
        mirrored |= wasMirrored;
    }
}
