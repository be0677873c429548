package io.althing.resource.cluster;

import io.althing.audit.json.CanonicalJson;
import io.althing.audit.json.Json;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.store.RegistryStore;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Stream;

/**
 * {@code althing_rollouts_total}: how many rollouts reached each state since this node started, {@code althing_rollbacks_total}: how often
 * regions took a version back that did harm, and {@code althing_failed_recoveries_total}: how often a region's users were no better off after that.
 * Every node counts all, so take the highest. What happened before its start is not counted, though it catches up on that; nor is a large snapshot. Any thread.
 */
final class RolloutMeters {
    /** More entries than this at once came by a snapshot. */
    private static final long MOST = 10_000;

    private final RegistryStore store;
    private final Instant started;
    private final Map<String, Counter> reached = new HashMap<>();
    private final Counter rollbacks;
    private final Counter failedRecoveries;
    private final Deque<Span> unread = new ConcurrentLinkedDeque<>();
    private volatile long told;

    /** Entries read at once, and the widest gap between two spans that are kept as one. */
    private static final int AT_ONCE = 256;

    /** Audit entries that may tell of a rollout. */
    private record Span(long from, long to) {}

    /** Begins to count; the store ends it when it is closed. */
    RolloutMeters(RegistryStore store, MeterRegistry meters, Instant started) {
        this.store = store;
        this.started = started.truncatedTo(ChronoUnit.MILLIS);
        for (Rollout.State state : Rollout.State.values()) {
            String name = state.toString().replace(' ', '-');
            reached.put(name, Counter.builder("althing.rollouts").tag("state", name)
                    .description("Rollouts that reached a state, also their first. Labels: state.").register(meters));
        }
        this.rollbacks = Counter.builder("althing.rollbacks")
                .description("Rollbacks of harmful versions. Each node counts those of all regions.")
                .register(meters);
        this.failedRecoveries = Counter.builder("althing.failed.recoveries")
                .description("Regions' reports that their users did not recover after a rollback.")
                .register(meters);
        this.told = store.audit().size();
        var _ = store.onApplied(this::applied);
    }

    private void applied(RegistryStore.AppliedNotice notice) {
        if (Stream.of(Table.ROLLOUTS, Table.REGION_ROLLOUTS, Table.TARGETS, Table.REPORTED_JOURNALS)
                .anyMatch(notice.changed()::contains)
                && notice.auditSize() - told < MOST) {
            remember(new Span(told, notice.auditSize()));
        }
        told = notice.auditSize();
    }

    /** Few spans, however long nobody reads them. */
    private void remember(Span latest) {
        Optional<Span> before = Optional.ofNullable(unread.pollLast());
        boolean close = before.filter(span -> latest.from() - span.to() < AT_ONCE).isPresent();
        before.filter(span -> !close).ifPresent(unread::add);
        unread.add(close ? new Span(before.orElseThrow().from(), latest.to()) : latest);
    }

    /** Reads what was applied since the last time. */
    void count() {
        for (Span span = unread.poll(); span != null; span = unread.poll()) {
            for (long next = span.from(); next < span.to(); next += AT_ONCE) {
                store.audit().entries(next, (int) Math.min(AT_ONCE, span.to() - next)).forEach(this::count);
            }
        }
    }

    private void count(byte[] entry) {
        if (CanonicalJson.parse(entry) instanceof Json.JObject object
                && object.fields().get("time") instanceof Json.JString time
                && !Instant.parse(time.value()).isBefore(started)
                && object.fields().get("events") instanceof Json.JArray events) {
            List<SortedMap<String, Json>> all = events.items().stream().filter(Json.JObject.class::isInstance)
                    .map(event -> ((Json.JObject) event).fields()).toList();
            all.stream().filter(event -> is(event, "rollout-requested") || is(event, "rollout-moved"))
                    .filter(event -> !staysRolledBack(event, all)).forEach(this::reached);
            failedRecoveries.increment((double) all.stream().filter(RolloutMeters::unrecovered).count());
            if (all.stream().anyMatch(event -> is(event, "target-changed") || is(event, "local-rollback-reported"))
                    && all.stream().anyMatch(RolloutMeters::harmed)) {
                rollbacks.increment();
            }
        }
    }

    /** A watch of users that ends without a verdict repeats the state. */
    private static boolean staysRolledBack(SortedMap<String, Json> move, List<SortedMap<String, Json>> all) {
        return Json.string("rolled-back").equals(move.get("state")) && all.stream().anyMatch(
                event -> is(event, "region-recovery") && Objects.equals(event.get("rollout"), move.get("rollout")));
    }

    private void reached(SortedMap<String, Json> event) {
        if (event.get("state") instanceof Json.JString state) {
            Optional.ofNullable(reached.get(state.value())).ifPresent(Counter::increment);
        }
    }

    private static boolean harmed(SortedMap<String, Json> event) {
        return is(event, "model-rolled-back") || is(event, "version-quarantined")
                || (is(event, "region-rolled-back") && event.get("watching") instanceof Json.JBool watching
                        && watching.value());
    }

    /** Without a signature it is no report of the region: the next rollout has ended the watch. */
    private static boolean unrecovered(SortedMap<String, Json> event) {
        return is(event, "region-recovery") && event.containsKey("signature")
                && event.get("recovered") instanceof Json.JBool recovered && !recovered.value();
    }

    private static boolean is(SortedMap<String, Json> event, String type) {
        return event.get("type") instanceof Json.JString found && found.value().equals(type);
    }
}
