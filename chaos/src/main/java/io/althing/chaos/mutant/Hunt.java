package io.althing.chaos.mutant;

import io.althing.chaos.cluster.Scratch;
import io.althing.chaos.power.PowerDrill;
import io.althing.chaos.sim.promise.Breach;
import io.althing.chaos.sim.time.Dice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What became of one planted bug.
 *
 * @param seconds of the processor (of a clock, in a process of its own) it took to catch it, or to hunt it in vain
 * @param lives how many simulated lives, or runs of a drill, that took
 * @param caught by what; empty if it got away
 */
record Hunt(Mutant mutant, double seconds, long lives, Optional<Catch> caught) {
    private static final int POWER_MORE = 3;

    /** The life and the broken promise that gave a bug away. */
    record Catch(long seed, String promise, String what) {
        static Catch of(long seed, Breach breach) {
            return new Catch(seed, breach.promise(), breach.what());
        }
    }

    /** Hunts for a bug, or, without one, for whatever is there: from a seed on, for at most so many lives and so much of the processor. */
    static Hunt of(Mutant mutant, boolean planted, long seed, long lives, long millis) {
        return switch (mutant.where()) {
            case Where.Lives _ -> simulated("hunt", mutant, planted, seed, lives, millis);
            case Where.Users _ -> simulated("users", mutant, planted, seed, lives, millis);
            case Where.Probation _ -> simulated("probation", mutant, planted, seed, lives, millis);
            case Where.Commands _ -> simulated("commands", mutant, planted, seed, lives, millis);
            case Where.Regions _ -> simulated("regions", mutant, planted, seed, lives, millis);
            case Where.AfterRollouts _ -> simulated("afterRollouts", mutant, planted, seed, lives, millis);
            case Where.Orders _ -> simulated("orders", mutant, planted, seed, lives, millis);
            case Where.Stores stores -> inAProcess(mutant, planted,
                    (directory, flags) -> stores.drill().run(directory, flags).map(b -> Catch.of(seed, b)));
            case Where.Power power -> inAProcess(mutant, planted,
                    (directory, flags) -> new PowerDrill(power.work(), flags)
                            .run(directory, new Dice(seed).of(mutant.name()).below(POWER_MORE))
                            .map(b -> Catch.of(seed, b)));
        };
    }

    /** A drill in a process of its own, on a directory and with flags for the virtual machine. */
    private interface Drill {
        Optional<Catch> run(Path directory, List<String> flags) throws IOException, InterruptedException;
    }

    private static Hunt inAProcess(Mutant mutant, boolean planted, Drill drill) {
        long start = System.nanoTime();
        try (Scratch scratch = Scratch.in(Path.of("chaos", "drill"), mutant.name(), false)) {
            List<String> flags = planted ? List.of(PlantingAgent.flag(mutant, scratch.directory())) : List.of();
            Optional<Catch> caught = drill.run(scratch.directory(), flags);
            return new Hunt(mutant, (System.nanoTime() - start) / 1e9, 1, caught);
        } catch (IOException e) {
            throw new UncheckedIOException("the drill for mutant " + mutant.name() + " failed: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the drill for mutant " + mutant.name() + " was interrupted", e);
        }
    }

    private static Hunt simulated(String probe, Mutant mutant, boolean planted, long seed, long lives, long millis) {
        long start = Probe.cpu();
        String[] found = probe(Optional.of(mutant).filter(_ -> planted), probe, seed, lives, millis);
        Optional<Catch> caught = found.length == 1
                ? Optional.empty()
                : Optional.of(new Catch(Long.parseLong(found[1]), found[2], found[3]));
        return new Hunt(mutant, (Probe.cpu() - start) / 1e9, Long.parseLong(found[0]), caught);
    }

    private static String[] probe(Optional<Mutant> bug, String what, long seed, long lives, long millis) {
        try {
            return (String[]) MutantLoader.with(bug, Probe.class, probe -> probe
                    .getMethod(what, long.class, long.class, long.class).invoke(null, seed, lives, millis));
        } catch (InvocationTargetException e) {
            throw new IllegalStateException("an exception, no broken promise: the bug no longer fits its class",
                    e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the probe is gone: " + e.getMessage(), e);
        }
    }
}
