package io.althing.chaos.fuzz;

import io.althing.chaos.sim.Library;
import io.althing.chaos.sim.promise.Breach;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Lives one life after another, on every processor, until so many commands were sent. */
public final class Fuzzer {
    private static final int SHRINKING = 400;

    private static final long PROGRESS = 10_000_000_000L;

    private final AtomicLong next;
    private final Predicate<FuzzRun> which;
    private final boolean replicated;
    private final AtomicLong commands = new AtomicLong();
    private final AtomicLong refusedAtTheEdge = new AtomicLong();
    private final AtomicLong told = new AtomicLong(System.nanoTime());
    private final Map<String, FuzzFinding> findings = new TreeMap<>();

    /** @param seed of the first life; the next has the next */
    Fuzzer(long seed) {
        this(seed, life -> true);
    }

    /** @param which lives are lived; the others are passed over */
    Fuzzer(long seed, Predicate<FuzzRun> which) {
        this(seed, which, false);
    }

    private Fuzzer(long seed, Predicate<FuzzRun> which, boolean replicated) {
        this.replicated = replicated;
        this.next = new AtomicLong(seed);
        this.which = which;
    }

    /** Only the weeks in which regions come and go, each on two replicas. */
    static Fuzzer ofRegions(long seed) {
        return new Fuzzer(seed, FuzzRun::ofRegions, true);
    }

    long commands() {
        return commands.get();
    }

    long refusedAtTheEdge() {
        return refusedAtTheEdge.get();
    }

    /** The first find of each kind. */
    synchronized List<FuzzFinding> findings() {
        return List.copyOf(findings.values());
    }

    /** Goes on until so many commands were applied in all. */
    void run(long most, int threads) throws InterruptedException, ExecutionException {
        run(most, threads, line -> {});
    }

    /** @param progress gets a line every ten seconds, from any thread */
    void run(long most, int threads, Consumer<String> progress) throws InterruptedException, ExecutionException {
        try (ExecutorService workers = Executors.newFixedThreadPool(threads)) {
            List<Future<?>> all = IntStream.range(0, threads)
                    .<Future<?>>mapToObj(i -> workers.submit(() -> work(most, progress)))
                    .toList();
            for (Future<?> one : all) {
                one.get();
            }
        }
    }

    private void work(long most, Consumer<String> progress) {
        var library = new Library();
        while (commands.get() < most) {
            FuzzRun life = new FuzzRun(next.getAndIncrement(), library.codecs());
            if (!which.test(life)) {
                continue;
            }
            if (replicated) {
                life.replicate();
            }
            life.live();
            commands.addAndGet(life.commands());
            refusedAtTheEdge.addAndGet(life.refusedAtTheEdge());
            life.findings().forEach(this::take);
            long last = told.get();
            if (System.nanoTime() - last > PROGRESS && told.compareAndSet(last, System.nanoTime())) {
                progress.accept("%d of %d commands, %d promises broken".formatted(commands.get(), most,
                        findings().size()));
            }
        }
    }

    private synchronized void take(FuzzFinding finding) {
        findings.merge(finding.kind(), finding, (one, other) -> one.seed() <= other.seed() ? one : other);
    }

    /** The first promise broken in the life of a seed. */
    public static LongFunction<Optional<Breach>> broken() {
        var library = new Library();
        return seed -> broken(new FuzzRun(seed, library.codecs()));
    }

    /** The same for each seed in whose life regions come and go; the others are passed over. */
    public static LongFunction<Optional<Breach>> brokenByRegions() {
        var library = new Library();
        return seed -> Optional.of(new FuzzRun(seed, library.codecs())).filter(FuzzRun::ofRegions)
                .flatMap(life -> broken(life));
    }

    private static Optional<Breach> broken(FuzzRun life) {
        return life.firstFind()
                .map(f -> new Breach(f.promise(), f.what(), f.commands().size()));
    }

    /** The same find with commands left out as long as it is still found. */
    static FuzzFinding shortened(FuzzFinding finding) {
        FuzzRun life = new FuzzRun(finding.seed(), new Library().codecs()).live();
        List<Sent> accepted = finding.commands().stream().filter(one -> !life.refused().contains(one)).toList();
        List<Sent> smallest = found(life, finding, accepted) ? accepted : finding.commands();
        int left = SHRINKING;
        for (int chunk = Math.max(1, smallest.size() / 2); chunk >= 1; chunk /= 2) {
            for (int from = 0; from < smallest.size() && left > 0; left--) {
                List<Sent> fewer = new ArrayList<>(smallest);
                fewer.subList(from, Math.min(smallest.size(), from + chunk)).clear();
                if (found(life, finding, fewer)) {
                    smallest = fewer;
                } else {
                    from += chunk;
                }
            }
        }
        return new FuzzFinding(finding.promise(), finding.what(), finding.seed(), smallest);
    }

    private static boolean found(FuzzRun life, FuzzFinding wanted, List<Sent> commands) {
        return life.again(commands, wanted.promise()).findings().stream()
                .anyMatch(f -> f.kind().equals(wanted.kind()));
    }
}
