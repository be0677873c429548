package io.althing.artifacts;

import io.althing.registry.Index;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.catalog.StoredFile;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import io.althing.web.Peers;
import java.io.IOException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches what this node lacks from the other regions: the artifacts of versions, stored files, and the recorded requests that policies name.
 * Then it confirms a version in the registry, so that it becomes ready. It follows the audit log, and looks through everything only at the start,
 * after a snapshot, a change of policies or the loss of a file, and now and then.
 *
 * <p>A source that lacks an artifact is asked again after pauses that double up to {@link Plan#longest},
 * or at once when an artifact arrives here. Confirming twice is harmless: the request's id is derived from the version and its revision.
 */
public final class ArtifactReplicator implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ArtifactReplicator.class);

    private static final int AT_ONCE = 256;
    /** Changes after which a region may need a version that it had forgotten. */
    private static final Set<Table<?>> NEEDS = Set.of(Table.ROLLOUTS, Table.TARGETS, Table.POLICY_STATE);
    /** Beyond so many unread mentions, everything is looked through instead. */
    private static final int MOST_UNREAD = 10_000;

    /** So many versions and files are tried until they come. Further ones get one try at each look through everything. */
    private static final int PERSISTING = 2000;
    /** Looking through all versions takes at most one part in so many of the time. */
    private static final int REST = 20;
    /** The same while nothing calls for it. */
    private static final int IDLE_REST = 500;
    private static final Duration CONNECTING = Duration.ofSeconds(5);
    private static final Duration FOREVER = Duration.ofDays(36_500);

    private final RegistryStore registry;
    private final Region region;
    private final Confirmation confirmation;
    private final Wake wake = new Wake();
    private final Wake rounds = new Wake();
    private final Wake arrivals = new Wake();
    private final RegistryStore.Registration registration;
    private final Threads threads = new Threads();
    private final Set<String> underWay = ConcurrentHashMap.newKeySet();
    private final Set<Sha256> expected = ConcurrentHashMap.newKeySet();
    private final Plan plan;
    private final BlockingQueue<Mention> unread = new LinkedBlockingQueue<>(MOST_UNREAD);
    /** Whether all versions are to be looked through. */
    private final AtomicBoolean all = new AtomicBoolean(true);
    /** Whether rollouts may need other versions than before. */
    private final AtomicBoolean moved = new AtomicBoolean();
    /** Whether a policy may name recorded requests that none named before. */
    private final AtomicBoolean proposed = new AtomicBoolean();
    private final Semaphore turns = new Semaphore(8);
    /** For the first try of a version that the log has just told of, so that it does not wait behind old ones. */
    private final Semaphore firstTurns = new Semaphore(8);
    private final Semaphore singleTries = new Semaphore(8);

    /**
     * How artifacts are fetched.
     *
     * @param sources nodes in other regions, asked in this order, but last while they do not answer
     * @param shortest the first pause before a source is asked again
     * @param longest the longest such pause, and the pause between two checks of the files
     * @param timeout in which a source must get on with an artifact, and for each question to the registry
     */
    public record Plan(Peers sources, Duration shortest, Duration longest, Duration timeout) {
        /** Pauses from 250 ms to 30 s; a source must get on in a minute. */
        public static Plan from(Peers sources) {
            return new Plan(sources, Duration.ofMillis(250), Duration.ofSeconds(30), Duration.ofMinutes(1));
        }
    }

    record Key(ModelName model, VersionId version) {}

    /** Begins at once. */
    public ArtifactReplicator(RegistryStore registry, ArtifactStore store, Confirmation.Reporter reporter, Plan plan) {
        this.registry = registry;
        this.region = reporter.region();
        this.plan = plan;
        HttpClient client = plan.sources().client(CONNECTING);
        this.confirmation = new Confirmation(registry, store, reporter,
                new ArtifactSources(client, plan.sources(), plan.timeout()));
        store.onStored(digest -> arrivals.signal());
        store.onStored(expected::add);
        store.onWanted(digest -> see("wanted " + digest, () -> {
            confirmation.fetch(digest, () -> {});
            return true;
        }));
        this.registration = registry.onApplied(this::applied);
        threads.start("artifact-watch", this::watch);

        // reading files never parks a virtual thread, and on one processor no other would run: no webhook, no cosigning
        threads.start(Thread.ofPlatform().daemon().name("artifact-patrol"), () -> patrol(store));
        threads.start(Thread.ofPlatform().daemon().name("artifact-scrub"),
                () -> scrub(new Scrub(store, InstantSource.system(), this::lookAgain)));
    }

    /** Nobody tells of a file that is deleted, so it compares with what the node held at the last check or has stored since. */
    private void patrol(ArtifactStore store) throws InterruptedException {

        long due = System.nanoTime();
        Duration pause = plan.shortest();
        while (true) {
            long seen = rounds.now();
            try {
                Set<Sha256> held = store.held();
                boolean lost = expected.removeIf(digest -> !held.contains(digest) && !confirmation.holds(digest));
                expected.addAll(held);
                // a loss is looked into twice, since the first look passes over a version that is just being confirmed
                if (all.getAndSet(lost) || lost || System.nanoTime() - due >= 0) {
                    long took = lookThroughAll();
                    due = System.nanoTime() + (took < plan.shortest().toNanos() ? 0 : IDLE_REST * took);
                    Thread.sleep(Duration.ofNanos(Math.max(plan.shortest().toNanos(), REST * took)));
                }

                pause = plan.shortest();
                rounds.await(seen, plan.longest());
            } catch (IOException | RuntimeException | Error e) {
                pause = pauseAfter(e, pause);
            }
        }
    }

    private Duration pauseAfter(Throwable failure, Duration pause) throws InterruptedException {
        LOG.warn("cannot tell which artifacts this node lacks, trying again in {}: {}", pause, failure.toString());
        lookAgain();
        Thread.sleep(pause);
        return longer(pause);
    }

    private void lookAgain() {
        all.set(true);
        rounds.signal();
    }

    private void scrub(Scrub scrub) throws InterruptedException {
        while (true) {
            try {
                scrub.run();
            } catch (IOException | RuntimeException | Error e) {
                LOG.warn("the artifacts cannot be checked, trying again in {}: {}", plan.longest(), e.toString());
            }
            Thread.sleep(plan.longest());
        }
    }

    private void applied(RegistryStore.AppliedNotice notice) {
        boolean needs = !Collections.disjoint(notice.changed(), NEEDS);
        if (needs) {
            moved.set(true);
        }
        if (notice.changed().contains(Table.POLICY_STATE)) {
            lookAgain();
        }
        for (Event event : notice.events()) {
            if (Mention.in(event, region).filter(mention -> !unread.offer(mention)).isPresent()) {
                lookAgain();
            }
        }

        boolean policy = notice.changed().contains(Table.REGION_POLICIES);
        if (policy) {
            proposed.set(true);
        }
        if (needs || policy || !unread.isEmpty()) {
            wake.signal();
        }
    }

    private void watch() throws InterruptedException {
        Duration pause = plan.shortest();
        long rested = System.nanoTime();
        while (true) {
            long seen = wake.now();
            try {
                seeMentioned();
                boolean serving = System.nanoTime() - rested >= 0 && moved.getAndSet(false);
                if (proposed.getAndSet(false) || serving) {
                    read(state -> Datasets.named(state).toList()).forEach(this::see);
                }
                if (serving) {
                    long began = System.nanoTime();
                    read(state -> confirmation.unfinished(state, KeptVersions.inService(state)).toList())
                            .forEach(key -> see(job(key), true));
                    rested = System.nanoTime()
                            + Math.max(plan.shortest().toNanos(), REST * (System.nanoTime() - began));
                }
                pause = plan.shortest();
                wake.await(seen, moved.get() ? Duration.ofNanos(rested - System.nanoTime()) : FOREVER);
            } catch (RuntimeException | Error e) {
                pause = pauseAfter(e, pause);
            }
        }
    }

    /** Gives the nanoseconds spent on reading. */
    private long lookThroughAll() throws InterruptedException {
        read(state -> Datasets.named(state).toList()).forEach(this::see);
        return this.<ModelVersion>lookThrough((state, after) -> Index.Versions.WITH_FILES.rows(state, "", after),
                (state, versions) -> confirmation.unfinished(state, versions).map(this::job))
                + this.<StoredFile>lookThrough((state, after) -> TableScan.rows(state, Table.FILES, "", after),
                        (state, files) -> files.filter(file -> !confirmation.holds(file.digest()))
                                .map(file -> job(file.path(), file.digest())));
    }

    private <T> long lookThrough(BiFunction<RegistryState, Optional<String>, Stream<RegistryState.Row<T>>> table,
            BiFunction<RegistryState, Stream<T>, Stream<Job>> jobs)
            throws InterruptedException {
        long took = 0;
        Optional<String> last = Optional.empty();
        do {
            long began = System.nanoTime();
            Optional<String> after = last;
            var rows = read(state -> table.apply(state, after).limit(PERSISTING).toList());
            List<Job> found = read(state -> jobs.apply(state, rows.stream().map(RegistryState.Row::value)).toList());
            last = rows.size() < PERSISTING ? Optional.empty() : Optional.of(rows.getLast().key());
            took += System.nanoTime() - began;
            for (Job job : found) {
                if (underWay.size() < PERSISTING) {
                    see(job, false);
                } else if (!underWay.contains(job.name())) {
                    tryOnce(job);
                }
            }
        } while (last.isPresent());
        return took;
    }

    private void tryOnce(Job job) throws InterruptedException {
        all.set(true);
        singleTries.acquire();
        threads.start("artifact-" + job.name(), () -> {
            try {
                job.fetch().make(() -> {});
            } catch (IOException | RuntimeException e) {
                LOG.warn("the artifacts of {} could not be fetched or confirmed: {}", job.name(), e.toString());
            } finally {
                singleTries.release();
            }
        });
    }

    private record Job(String name, Fetch fetch) {}

    /** An {@link Attempt} that says when it only waits. */
    private interface Fetch {
        boolean make(Runnable idle) throws IOException, InterruptedException;
    }

    private Job job(Key key) {
        return new Job(Table.key(key.model(), key.version()), idle -> confirmation.attempt(key, plan.timeout(), idle));
    }

    private Job job(String path, Sha256 digest) {
        return new Job(path + " " + digest, idle -> confirmation.fetch(path, digest, idle));
    }

    /**
     * An empty node lacks everything: a few at a time arrive sooner than all at once, which might take too long for each.
     * A version that only waits for a silent node gives its turn away.
     */
    private boolean inTurn(Job job) throws IOException, InterruptedException {
        turns.acquire();
        return withTurnOf(turns, job);
    }

    private static boolean withTurnOf(Semaphore taken, Job job) throws IOException, InterruptedException {
        var held = new AtomicBoolean(true);
        Runnable giveAway = () -> {
            if (held.getAndSet(false)) {
                taken.release();
            }
        };
        try {
            return job.fetch().make(giveAway);
        } finally {
            giveAway.run();
        }
    }

    private <T> T read(Function<RegistryState, T> query) {
        return registry.read(new Consistency.Local(), query).join().value();
    }

    private void seeMentioned() {
        List<Mention> mentions = new ArrayList<>();
        while (unread.drainTo(mentions, AT_ONCE) > 0) {
            read(state -> mentions.stream().flatMap(mention -> jobs(state, mention)).toList())
                    .forEach(job -> see(job, true));
            mentions.clear();
        }
    }

    private Stream<Job> jobs(RegistryState state, Mention mention) {
        return switch (mention) {
            case Mention.OfFile file -> Stream.of(job(file.path(), file.digest()));
            case Mention.OfVersion named -> confirmation
                    .unfinished(state, state.get(Table.VERSIONS, Table.key(named.model(), named.version())).stream())
                    .map(this::job);
            case Mention.OfModel named ->
                confirmation.unfinished(state, KeptVersions.withFiles(state, named.model() + "/")).map(this::job);
        };
    }

    /** A node that catches up by the log is told of all versions within moments. */
    private void see(Job job, boolean news) {
        if (underWay.size() >= 2 * PERSISTING) {
            lookAgain();
            return;
        }
        var first = new AtomicBoolean(news);
        see(job.name(),
                () -> (first.getAndSet(false) && firstTurns.tryAcquire()) ? withTurnOf(firstTurns, job) : inTurn(job));
    }

    private void see(Sha256 dataset) {
        see(dataset.value(), () -> confirmation.fetch(dataset));
    }

    /** One try; true if there is nothing left to do. */
    private interface Attempt {
        boolean make() throws IOException, InterruptedException;
    }

    private void see(String what, Attempt attempt) {
        if (underWay.add(what)) {
            threads.start("artifact-" + what, () -> {
                try {
                    persist(attempt);
                } finally {
                    underWay.remove(what);
                }
            });
        }
    }

    private void persist(Attempt attempt) throws InterruptedException {
        Duration pause = plan.shortest();
        while (true) {
            long seen = arrivals.now();
            try {
                if (attempt.make()) {
                    return;
                }
            } catch (IOException | RuntimeException | Error e) {
                LOG.warn("artifacts could not be fetched or confirmed, trying again in {}: {}", pause, e.toString());
            }
            arrivals.await(seen, pause);
            pause = longer(pause);
        }
    }

    private Duration longer(Duration pause) {
        Duration twice = pause.multipliedBy(2);
        return twice.compareTo(plan.longest()) < 0 ? twice : plan.longest();
    }

    @Override
    public void close() {
        registration.close();
        threads.stop();
    }
}
