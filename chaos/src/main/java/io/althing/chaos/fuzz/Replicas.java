package io.althing.chaos.fuzz;

import io.althing.chaos.promise.Promise;
import io.althing.chaos.promise.Watch;
import io.althing.codec.Codecs;
import io.althing.registry.BuildTooOld;
import io.althing.registry.Clock;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.SignedStatement;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.Signature;
import io.althing.store.Applier;
import io.althing.store.LogRecord;
import io.althing.store.Receipt;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Two replicas that apply the same log, one command by command, the other in batches, and all that must hold after each command. What a
 * replica cannot apply is left out of the log, so that a life goes on after a find. One thread.
 */
final class Replicas implements Judge {
    /** What the controller lets pass at once, milliseconds. */
    static final long TICK = 500;
    private static final int BATCH = 16;
    /** What a command may take of the processor. */
    static final long MOST_NANOS = 300_000_000;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final Codecs codecs;
    private final Seals seals;
    private final BiConsumer<String, String> broken;
    private final Watched store = new Watched();
    private final List<LogRecord> behind = new ArrayList<>();
    private final Watch watch;
    private final Set<List<String>> requests = new HashSet<>();
    private final Set<List<String>> personal = new HashSet<>();
    private final Set<Signature> counted = new HashSet<>();
    private final Applier second;
    private final Remembered state = new Remembered(() -> first().state(store));
    private Applier first;

    /** @param broken is told the name of each broken promise and what was seen */
    Replicas(Codecs codecs, Seals seals, List<Promise> promises, BiConsumer<String, String> broken) {
        this.codecs = codecs;
        this.seals = seals;
        this.broken = broken;
        this.watch = new Watch(promises, broken);
        this.first = new Applier(store, new Registry(seals), codecs);
        this.second = new Applier(new Watched(), new Registry(seals), codecs);
    }

    @Override
    public RegistryState state() {
        return state;
    }

    private Applier first() {
        return first;
    }

    private void unless(boolean holds, String promise, String what) {
        if (!holds) {
            broken.accept(promise, what);
        }
    }

    @Override
    public boolean apply(Sent sent) {
        long agreed = agreed();
        long entries = first.auditSize();
        long start = THREADS.getCurrentThreadCpuTime();
        Optional<Applier.Result> result = applied(sent.record());
        long nanos = THREADS.getCurrentThreadCpuTime() - start;
        if (result.isEmpty()) {
            return false;
        }
        String name = sent.proposal().command().getClass().getSimpleName();
        behind.add(sent.record());
        if (nanos > MOST_NANOS) {
            slow(name);
        } else if (behind.size() == BATCH) {
            level();
        }
        request(sent, result.get().receipt());
        time(sent, result.get(), agreed);
        if (result.get().outcome() instanceof Outcome.Rejected rejected
                && rejected.rejection() instanceof Rejection.NotNow why && why.rule().equals("cannot-be-done")) {
            broken.accept("whatever-is-asked-is-understood", name + " made the registry fail within");
        }
        boolean accepted = result.get().outcome() instanceof Outcome.Accepted;
        unless(accepted || (store.lastTold().isEmpty() && first.auditSize() == entries), "a-refusal-writes-nothing",
                name + " was refused and wrote " + store.lastTold());
        if (!result.get().receipt().repeated()) {
            if (accepted) {
                signature(sent.proposal().command());
            }
            watch.sees(sent.proposal(), sent.record(), result.get().outcome(), first.changed(), state());
        }
        return accepted;
    }

    /** The first replica took long over a command, perhaps because it was the first of its kind: the second decides. */
    private void slow(String name) {
        long start = THREADS.getCurrentThreadCpuTime();
        level();
        long millis = (THREADS.getCurrentThreadCpuTime() - start) / 1_000_000;
        unless(millis * 1_000_000 < MOST_NANOS, "a-command-is-quick",
                name + " took " + millis + " ms of the processor");
    }

    private long agreed() {
        return state().get(Table.CLOCK, Table.ONLY).map(Clock::agreedMillis).orElse(0L);
    }

    private Optional<Applier.Result> applied(LogRecord record) {
        try {
            Optional<Applier.Result> result = first.apply(List.of(record)).get(0);
            state.changed(first.changed());
            state.changed(List.of(Table.CLOCK));
            return result;
        } catch (BuildTooOld levelOfNewerBuilds) {
            first = new Applier(store, new Registry(seals), codecs);
            return Optional.empty();
        } catch (RuntimeException | StackOverflowError e) {
            broken.accept("whatever-is-asked-is-answered", e.getClass().getSimpleName() + " at " + place(e) + ": "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
            first = new Applier(store, new Registry(seals), codecs);
            return Optional.empty();
        }
    }

    private static String place(Throwable e) {
        return Arrays.stream(e.getStackTrace()).filter(f -> f.getClassName().startsWith("io.althing.")).findFirst()
                .map(f -> f.getClassName().replaceAll(".*\\.", "") + "." + f.getMethodName()).orElse("the platform");
    }

    /** Brings the second replica as far as the first; digests are chained, so equal now means equal after each. */
    @Override
    public void level() {
        second.apply(behind);
        behind.clear();
        unless(second.chainDigest().equals(first.chainDigest()) && second.auditHead().equals(first.auditHead()),
                "replicas-agree", "the replicas differ at index " + first.appliedIndex());
    }

    private void request(Sent sent, Receipt receipt) {
        if (sent.proposal().command() instanceof Command.Tick) {
            return;
        }
        boolean news = requests.add(List.of(sent.proposal().actor().id(), sent.proposal().requestId()));
        boolean known = receipt.repeated()
                || receipt.rejection().filter(Rejection.RequestIdReused.class::isInstance).isPresent();
        unless(!news || !known, "request-ids-of-callers-do-not-meet",
                "a caller's first request was taken for another's");
        boolean firstOfPerson = personal.add(List.of(sent.proposal().actor().id(), sent.proposal().requestId(),
                sent.proposal().actor().onBehalfOf().orElse("")));
        unless(!firstOfPerson || !receipt.repeated(),
                "a-request-id-is-for-one-person", "a request for one person got the answer of that for another");
    }

    private void time(Sent sent, Applier.Result result, long before) {
        if (sent.proposal().command() instanceof Command.Tick tick && tick.elapsedMillis() == TICK
                && sent.proposal().expectedRevision().isEmpty()
                && sent.proposal().actor().equals(Callers.CONTROLLER)) {
            unless(result.outcome() instanceof Outcome.Accepted
                    && agreed() == before + TICK, "agreed-time-passes",
                    "a tick did not move agreed time: " + result.outcome());
        }
    }

    private void signature(Command command) {
        seals.madeForAnother(command).ifPresent(original -> broken.accept("a-signature-is-for-one-command",
                "a changed " + command.getClass().getSimpleName() + " passed with the signature of the original"));
        SignedStatement.signature(command)
                .ifPresent(signature -> unless(counted.add(signature), "a-signature-counts-once",
                        "an old " + command.getClass().getSimpleName() + " was accepted again"));
    }
}
