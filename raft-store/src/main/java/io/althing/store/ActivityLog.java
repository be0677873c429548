package io.althing.store;

import io.althing.registry.command.Activity;
import io.althing.registry.command.Bounds;
import io.althing.registry.command.Proposal;
import io.althing.registry.command.RecordActivity;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects a node's {@link Activity} in memory until the audit log has it. Noting never blocks or fails. Any thread. */
public final class ActivityLog {
    private static final Logger LOG = LoggerFactory.getLogger(ActivityLog.class);
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    /** Whoever is refused adds at most one entry in this time. */
    private static final Duration JOINED = Duration.ofMinutes(1);
    private static final int MOST_REFUSALS_OF_CALLER = 20;
    private static final int MOST_WAITING = 10_000;

    private final RegistryStore store;
    private final NodeId node;
    private final Actor actor;
    private final InstantSource clock;
    private final Supplier<String> ids;
    private final LinkedHashMap<Key, Activity> waiting = new LinkedHashMap<>();
    private final Map<Optional<String>, Integer> refusalsByCaller = new HashMap<>();
    /** It is repeated under its id until it is answered, so that nothing is recorded twice. */
    private Optional<Proposal> unanswered = Optional.empty();
    private CompletableFuture<Void> writing = CompletableFuture.completedFuture(null);
    private boolean urgent;
    private final UnrecordedActivity disk;
    private final ConcurrentSkipListMap<String, Activity> onDisk;
    private CompletableFuture<Void> fromDisk = CompletableFuture.completedFuture(null);

    private record Key(Activity.Kind kind, Optional<String> caller, Optional<ModelName> model,
            String what) {
        Key(Activity.Kind kind, Optional<String> caller, String what) {
            this(kind, caller, Optional.empty(), what);
        }
    }

    /**
     * @param ids never repeats one, even after a restart
     * @param directory for what {@link #record} cannot commit at once
     */
    public ActivityLog(RegistryStore store, NodeId node, Region region, InstantSource clock, Supplier<String> ids,
            Path directory) {
        this.disk = new UnrecordedActivity(directory);
        this.onDisk = new ConcurrentSkipListMap<>(disk.all());
        this.store = store;
        this.node = node;
        this.actor = new Actor("node-" + node, Actor.Kind.NODE, Optional.of(region), List.of(Actor.Role.NODE), "node",
                Optional.empty());
        this.clock = clock;
        this.ids = ids;
    }

    /** @param what at most 300 characters, none of them chosen by a caller */
    public synchronized void note(Activity.Kind kind, Optional<String> caller, String what) {
        add(new Key(kind, caller, what));
        urgent |= kind == Activity.Kind.LEADER_ELECTED;
    }

    /**
     * For what must not happen unrecorded. Blocks until the audit log has it; without a quorum or room there, until this node's disk has it.
     *
     * @throws IOException if neither takes it
     */
    public void record(Activity.Kind kind, Optional<String> caller, String what) throws IOException {
        Instant now = now();
        var activity = new Activity(kind, caller, Optional.empty(), what, 1, now, now);
        String id = ids.get();
        if (!commit(id, activity).join()) {
            disk.keep(id, activity);
            onDisk.put(id, activity);
        }
    }

    /** Says whether the audit log has taken it. Repeating it under its id adds nothing. */
    public CompletableFuture<Boolean> commit(String id, Activity activity) {
        return store.propose(proposal(id, List.of(activity)), PATIENCE)
                .thenApply(receipt -> receipt.rejection().isEmpty()).exceptionally(_ -> false);
    }

    private Proposal proposal(String id, List<Activity> activities) {
        return new Proposal("activity/" + id, actor, node, Optional.empty(), new RecordActivity(activities));
    }

    /** Commits the oldest of what waits on disk. */
    public synchronized CompletableFuture<Void> writeFromDisk() {
        Map.Entry<String, Activity> oldest = onDisk.firstEntry();
        if (fromDisk.isDone() && oldest != null) {
            fromDisk = commit(oldest.getKey(), oldest.getValue()).thenAcceptAsync(taken -> {
                if (taken) {
                    forget(oldest.getKey());
                }
            });
        }
        return fromDisk;
    }

    private void forget(String id) {
        onDisk.remove(id);
        try {
            disk.forget(id);
        } catch (IOException e) {
            LOG.warn("the audit log may get an entry twice after a restart: {}", e.toString());
        }
    }

    private Instant now() {
        return Bounds.within(clock.instant()).truncatedTo(ChronoUnit.MILLIS);
    }

    /** One caller's many different refusals hide no other caller's. */
    public synchronized void refused(Optional<String> caller, Optional<ModelName> model,
            String what) {
        var key = new Key(Activity.Kind.ATTEMPTS_REFUSED, caller, model, what);
        add(waiting.containsKey(key) || refusalsByCaller.merge(caller, 1, Integer::sum) <= MOST_REFUSALS_OF_CALLER
                ? key
                : new Key(key.kind, caller, "further requests"));
    }

    private void add(Key wanted) {
        Key key = waiting.size() < MOST_WAITING || waiting.containsKey(wanted)
                ? wanted
                : new Key(wanted.kind, Optional.empty(), "more than the node could list");
        Instant now = now();
        waiting.merge(key, new Activity(key.kind, key.caller, key.model, key.what, 1, now, now),
                Activity::and);
    }

    /** Writes everything if the oldest has waited a minute, or this node has become the leader. Call it every second. */
    public synchronized void writeDue() {
        var _ = writeFromDisk();
        if (urgent || unanswered.isPresent() || (!waiting.isEmpty() && Duration
                .between(waiting.firstEntry().getValue().first(), clock.instant()).abs().compareTo(JOINED) >= 0)) {
            var _ = write();
        }
    }

    /** Writes what waits now. If that fails, it waits on. */
    public synchronized CompletableFuture<Void> write() {
        if (writing.isDone()) {
            writing = write(Math.ceilDiv(waiting.size(), RecordActivity.MOST) + (unanswered.isPresent() ? 1 : 0));
        }
        return writing;
    }

    private synchronized CompletableFuture<Void> write(int entries) {
        if (entries == 0) {
            refusalsByCaller.clear();
            return CompletableFuture.completedFuture(null);
        }
        if (unanswered.isEmpty()) {
            List<Activity> batch = Stream.generate(waiting::pollFirstEntry)
                    .limit(Math.min(waiting.size(), RecordActivity.MOST)).map(Map.Entry::getValue).toList();
            unanswered = Optional.of(proposal(ids.get(), batch));
            urgent &= !waiting.isEmpty();
        }
        return store.propose(unanswered.get(), PATIENCE).thenAcceptAsync(this::answered)
                .thenCompose(done -> write(entries - 1));
    }

    private synchronized void answered(Receipt receipt) {
        receipt.rejection().ifPresent(
                why -> LOG.warn("the audit log did not take {}: {}", unanswered.orElseThrow().command(), why.detail()));
        unanswered = Optional.empty();
    }
}
