package io.althing.raft.member;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a leader stamps entries with: its own clock, as long as that agrees with most members'. The time of the log never goes back, so one stamp
 * from a clock that is days ahead would hold it still for days. A clock that differs from most by more than ten seconds is corrected by the difference,
 * and one that leaps between two comparisons is not followed before the next. Any thread.
 */
public final class ClusterClock implements InstantSource {
    /** How often members' clocks are compared. */
    public static final Duration EVERY = Duration.ofSeconds(5);
    static final long TOLERATED_MILLIS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(ClusterClock.class);

    private final InstantSource own;
    private final LongSupplier nanos;
    private volatile Compared last = Compared.NEVER;
    /** Stands in until the first comparison has ended, which waits for silent members. */
    private volatile Compared early = Compared.NEVER;

    /**
     * The outcome of a comparison.
     *
     * @param othersAhead what is to be added to the own clock, in milliseconds
     * @param millis the corrected clock then, and {@code nanos} the monotonic one
     */
    private record Compared(long othersAhead, long millis, long nanos) {
        static final Compared NEVER = new Compared(0, Long.MIN_VALUE, 0);
    }

    public ClusterClock(InstantSource own, LongSupplier nanos) {
        this.own = own;
        this.nanos = nanos;
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    @Override
    public long millis() {
        Compared then = last.equals(Compared.NEVER) ? early : last;
        long now = own.millis() + then.othersAhead();
        if (then.equals(Compared.NEVER)) {
            return now;
        }
        long expected = then.millis() + (nanos.getAsLong() - then.nanos()) / 1_000_000;
        return Math.abs(now - expected) > TOLERATED_MILLIS ? expected : now;
    }

    /** Whether entries would be dated by the own clock, whatever it says. */
    public boolean unchecked() {
        return last.equals(Compared.NEVER) && early.equals(Compared.NEVER);
    }

    /** Tells whether the own clock has leapt since this call, so that readings taken meanwhile no longer apply to it. */
    BooleanSupplier watchForLeap() {
        long before = own.millis() - nanos.getAsLong() / 1_000_000;
        return () -> Math.abs(own.millis() - nanos.getAsLong() / 1_000_000 - before) > TOLERATED_MILLIS;
    }

    /** As {@link #compared}, while more answers may come. */
    void heard(List<Long> ahead, int members) {
        outcome(ahead, members).ifPresent(soFar -> early = soFar);
    }

    /**
     * Takes note of other members' clocks. Fewer answers than make a majority with this node say nothing, and the time stays as long as the silent
     * members may agree with it.
     *
     * @param ahead how many milliseconds each that answered is ahead of this node's own clock
     * @param members how many there are, this one included
     */
    void compared(List<Long> ahead, int members) {
        outcome(ahead, members).ifPresent(this::adopt);
    }

    private Optional<Compared> outcome(List<Long> ahead, int members) {
        if (2 * (ahead.size() + 1) <= members) {
            return Optional.empty();
        }
        long[] sorted = Stream.concat(ahead.stream(), Stream.of(0L)).mapToLong(Long::longValue).sorted().toArray();
        // the middle of all members' clocks lies between these two, whatever the silent ones show
        long earliest = sorted[sorted.length - 1 - members / 2];
        long latest = sorted[(members - 1) / 2];
        // of two in the middle, and with nothing to go by, the earlier: a time that is behind heals by itself
        long middle = last.equals(Compared.NEVER) ? earliest : Math.clamp(millis() - own.millis(), earliest, latest);
        long correction = Math.abs(middle) > TOLERATED_MILLIS ? middle : 0;
        return Optional.of(new Compared(correction, own.millis() + correction, nanos.getAsLong()));
    }

    private void adopt(Compared outcome) {
        long correction = outcome.othersAhead();
        long before = last.othersAhead();
        last = outcome;
        if (correction != 0 && before == 0) {
            LOG.warn(
                    "this machine's clock is {} s {} those of most other nodes; while this node leads, entries are dated"
                            + " by theirs. Set the clock",
                    Math.abs(correction) / 1000, correction < 0 ? "ahead of" : "behind");
        } else if (correction == 0 && before != 0) {
            LOG.info("this machine's clock agrees with those of the other nodes again");
        }
    }

    /** By how much the own clock is ahead of most members' (negative: behind); zero up to ten seconds. */
    Duration ahead() {
        return Duration.ofMillis(-last.othersAhead());
    }
}
