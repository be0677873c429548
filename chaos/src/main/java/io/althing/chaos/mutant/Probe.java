package io.althing.chaos.mutant;

import io.althing.chaos.fuzz.Fuzzer;
import io.althing.chaos.sim.Library;
import io.althing.chaos.sim.Simulator;
import io.althing.chaos.sim.promise.Breach;
import io.althing.chaos.single.OrdersDrill;
import io.althing.chaos.users.Afterlives;
import io.althing.chaos.users.ProbationLife;
import io.althing.chaos.users.UserLives;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Looks for a broken promise, life after life. Called by name in a class loader that may have planted a bug, so its arguments and its
 * answer are plain.
 */
public final class Probe {
    private Probe() {}

    /** What this thread has had of the processor, nanoseconds: on a busy machine a hunt takes longer, but not less. */
    static long cpu() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    /**
     * Lives from the seed on.
     *
     * @param millis how much of the processor's time at most
     * @return lives lived, and, if a promise was broken, the seed, the promise and what was seen
     */
    public static String[] hunt(long seed, long lives, long millis) {
        var simulator = new Simulator();
        return check(one -> simulator.run(one).life().breach(), seed, lives, millis);
    }

    /** The same, with lives of users. */
    public static String[] users(long seed, long lives, long millis) {
        return check(new UserLives()::broken, seed, lives, millis);
    }

    /** The same, with lives on probation. */
    public static String[] probation(long seed, long lives, long millis) {
        var library = new Library();
        return check(one -> ProbationLife.broken(one, library), seed, lives, millis);
    }

    /** The same, with what follows rollouts. These promises are about all lives so far, so the seed in the answer is the first. */
    public static String[] afterRollouts(long seed, long lives, long millis) {
        String[] found = check(new Afterlives(Afterlives.USUAL_REQUESTS)::live, seed, lives, millis);
        return found.length == 1 ? found : new String[]{found[0], "" + seed, found[2], found[3]};
    }

    /** The same, with late orders to a fence in place of lives. */
    public static String[] orders(long seed, long runs, long millis) {
        return check(OrdersDrill::run, seed, runs, millis);
    }

    /** The same with commands of all kinds for the state machine alone. */
    public static String[] commands(long seed, long lives, long millis) {
        return check(Fuzzer.broken(), seed, lives, millis);
    }

    /** The same with weeks in which regions come and go. */
    public static String[] regions(long seed, long lives, long millis) {
        return check(Fuzzer.brokenByRegions(), seed, lives, millis);
    }

    private static String[] check(LongFunction<Optional<Breach>> life, long seed, long lives, long millis) {
        long end = cpu() + millis * 1_000_000;
        long lived = 0;
        while (lived < lives && (lived == 0 || cpu() < end)) {
            Optional<Breach> breach = life.apply(seed + lived);
            lived++;
            if (breach.isPresent()) {
                return new String[]{"" + lived, "" + (seed + lived - 1), breach.get().promise(), breach.get().what()};
            }
        }
        return new String[]{"" + lived};
    }
}
