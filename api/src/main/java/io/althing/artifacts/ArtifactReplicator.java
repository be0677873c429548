package io.althing.artifacts;

import io.althing.audit.json.CanonicalJson;
import io.althing.audit.json.Json;
import io.althing.registry.ModelName;
import io.althing.registry.RegistryState;
import io.althing.registry.Sha256;
import io.althing.registry.Table;
import io.althing.registry.VersionId;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import io.althing.web.Peers;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sees to it that this node holds the artifacts of every registered version, and the recorded requests that policies name, fetching what it lacks from the other regions, and then
 * says so in the registry, so that a version becomes ready. Looks through all versions at the start, and again when a rollout, an alias or a
 * policy may need one whose files were deleted; works off every registration as it is applied.
 *
 * <p>A source that lacks an artifact is asked again after pauses that double up to {@link Plan#longest},
 * or at once when an artifact arrives here. Confirming twice is harmless: the request's id is derived from the version and its revision.
 */
public final class ArtifactReplicator implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ArtifactReplicator.class);
    private static final String REGISTERED = "version-registered";
    private static final String FORGOTTEN = "artifacts-forgotten";
    private static final int AT_ONCE = 256;
    /** Changes after which a region may need a version that it had forgotten. */
    private static final Set<Table<?>> NEEDS = Set.of(Table.ROLLOUTS, Table.TARGETS, Table.ALIASES,
            Table.POLICY_STATE);
    /** Looking through all versions takes at most one part in so many of the time. */
    private static final int REST = 20;
    private static final Duration CONNECTING = Duration.ofSeconds(5);
    private static final Duration FOREVER = Duration.ofDays(36_500);

    private final RegistryStore registry;
    private final Json region;
    private final Confirmation confirmation;
    private final Wake wake = new Wake();
    private final Wake arrivals = new Wake();
    private final RegistryStore.Registration registration;
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final Set<String> underWay = ConcurrentHashMap.newKeySet();
    private final Plan plan;
    private final Queue<Span> unread = new ConcurrentLinkedQueue<>();
    /** Whether all versions are to be looked through. */
    private final AtomicBoolean all = new AtomicBoolean(true);
    /** Whether a policy may name recorded requests that none named before. */
    private final AtomicBoolean proposed = new AtomicBoolean();
    private final Semaphore turns = new Semaphore(8);
    /** For the first try of a version that the log has just told of, so that it does not wait behind old ones. */
    private final Semaphore firstTurns = new Semaphore(8);
    private long told;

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

    /** Audit entries that may tell of a version. */
    private record Span(long from, long to) {}

    /** Begins at once. */
    public ArtifactReplicator(RegistryStore registry, ArtifactStore store, Confirmation.Reporter reporter, Plan plan) {
        this.registry = registry;
        this.region = Json.string(reporter.region().value());
        this.plan = plan;
        HttpClient client = plan.sources().client(CONNECTING);
        this.confirmation = new Confirmation(registry, store, reporter,
                new ArtifactSources(client, plan.sources(), plan.timeout()));
        store.onStored(digest -> arrivals.signal());
        this.told = registry.audit().size();
        this.registration = registry.onApplied(this::applied);
        start("artifact-watch", this::watch);
        start("artifact-patrol", this::patrol);
        // reading files never parks a virtual thread, and on one processor no other would run: no webhook, no cosigning
        start(Thread.ofPlatform().daemon().name("artifact-scrub"),
                () -> scrub(new Scrub(store, InstantSource.system(), this::lookAgain)));
    }

    /** Nobody tells of a file that is deleted. */
    private void patrol() throws InterruptedException {
        while (true) {
            Thread.sleep(plan.longest());
            lookAgain();
        }
    }

    private void lookAgain() {
        all.set(true);
        wake.signal();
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
        boolean installed = notice.changed().containsAll(Table.all());
        boolean needs = !Collections.disjoint(notice.changed(), NEEDS);
        if (needs) {
            all.set(true);
        }
        // a snapshot brings more entries than are worth reading, and some may lie in another node's cold store
        if (notice.changed().contains(Table.VERSIONS) && !installed) {
            unread.add(new Span(told, notice.auditSize()));
        }
        boolean policy = notice.changed().contains(Table.REGION_POLICIES);
        if (policy) {
            proposed.set(true);
        }
        if (needs || policy || notice.changed().contains(Table.VERSIONS)) {
            wake.signal();
        }
        told = notice.auditSize();
    }

    private void watch() throws InterruptedException {
        Duration pause = plan.shortest();
        long rested = System.nanoTime();
        while (true) {
            long seen = wake.now();
            try {
                for (Span span = unread.poll(); span != null; span = unread.poll()) {
                    scan(span);
                }
                boolean everything = System.nanoTime() - rested >= 0 && all.getAndSet(false);
                if (proposed.getAndSet(false) || everything) {
                    read(state -> Datasets.named(state).toList()).forEach(this::see);
                }
                if (everything) {
                    rested = lookThroughAll();
                }
                pause = plan.shortest();
                wake.await(seen, all.get() ? Duration.ofNanos(rested - System.nanoTime()) : FOREVER);
            } catch (IOException | RuntimeException | Error e) {
                LOG.warn("cannot tell which artifacts this node lacks, trying again in {}: {}", pause, e.toString());
                all.set(true);
                Thread.sleep(pause);
                pause = longer(pause);
            }
        }
    }

    /** Gives the time from which on it may be done again. */
    private long lookThroughAll() throws IOException {
        long began = System.nanoTime();
        confirmation.unfinished().forEach(key -> see(key, () -> inTurn(key)));
        long ended = System.nanoTime();
        return ended + Math.max(plan.shortest().toNanos(), REST * (ended - began));
    }

    /**
     * An empty node lacks everything: a few at a time arrive sooner than all at once, which might take too long for each.
     * A version that only waits for a silent node gives its turn away.
     */
    private boolean inTurn(Key key) throws IOException, InterruptedException {
        turns.acquire();
        return withTurnOf(turns, key);
    }

    private boolean withTurnOf(Semaphore taken, Key key) throws IOException, InterruptedException {
        var held = new AtomicBoolean(true);
        Runnable giveAway = () -> {
            if (held.getAndSet(false)) {
                taken.release();
            }
        };
        try {
            return confirmation.attempt(key, plan.timeout(), giveAway);
        } finally {
            giveAway.run();
        }
    }

    private <T> T read(Function<RegistryState, T> query) {
        return registry.read(new Consistency.Local(), query).join().value();
    }

    private void scan(Span span) {
        long next = span.from();
        while (next < span.to()) {
            List<byte[]> entries = registry.audit().entries(next, (int) Math.min(AT_ONCE, span.to() - next));
            if (entries.isEmpty()) {
                return;
            }
            entries.stream().filter(ArtifactReplicator::mentionsVersion).forEach(this::seeVersionsOf);
            next += entries.size();
        }
    }

    private static boolean mentionsVersion(byte[] entry) {
        String text = new String(entry, StandardCharsets.ISO_8859_1);
        return text.contains(REGISTERED) || text.contains(FORGOTTEN);
    }

    private void seeVersionsOf(byte[] entry) {
        if (CanonicalJson.parse(entry) instanceof Json.JObject object
                && object.fields().get("events") instanceof Json.JArray events) {
            events.items().forEach(event -> key(event).ifPresent(this::see));
        }
    }

    /** A node reports a loss for its whole region. Until another one that has the files corrects that, nothing guards its copy. */
    private boolean concerns(Json.JObject event) {
        Json type = event.fields().get("type");
        return Json.string(REGISTERED).equals(type)
                || (Json.string(FORGOTTEN).equals(type) && region.equals(event.fields().get("region")));
    }

    private Optional<Key> key(Json event) {
        return event instanceof Json.JObject object && concerns(object)
                && object.fields().get("model") instanceof Json.JString model
                && object.fields().get("version") instanceof Json.JString version
                        ? Optional.of(new Key(new ModelName(model.value()), new VersionId(version.value())))
                        : Optional.empty();
    }

    /** A node that catches up by the log is told of all versions within moments. */
    private void see(Key key) {
        var first = new AtomicBoolean(true);
        see(key, () -> (first.getAndSet(false) && firstTurns.tryAcquire()) ? withTurnOf(firstTurns, key) : inTurn(key));
    }

    private void see(Key key, Attempt attempt) {
        see(Table.key(key.model(), key.version()), attempt);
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
            start("artifact-" + what, () -> {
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

    private interface Work {
        void run() throws InterruptedException;
    }

    private void start(String name, Work work) {
        start(Thread.ofVirtual().name(name), work);
    }

    private void start(Thread.Builder builder, Work work) {
        Thread thread = builder.unstarted(() -> {
            try {
                work.run();
            } catch (InterruptedException stopped) {
                LOG.debug("{} was told to stop", Thread.currentThread().getName());
            } finally {
                threads.remove(Thread.currentThread());
            }
        });
        threads.add(thread);
        thread.start();
    }

    @Override
    public void close() {
        registration.close();
        threads.forEach(Thread::interrupt);
    }
}
