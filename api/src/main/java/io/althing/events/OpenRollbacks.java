package io.althing.events;

import io.althing.codec.AuditEntryCodec.Entry;
import io.althing.registry.Cause;
import io.althing.registry.Rollout;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * The versions that were taken back without a rollout or whose rollout was aborted, until the regions have confirmed it. A region confirms by
 * reporting the rollback's target or any later one.
 * Follows the audit log entry by entry; after a jump, as under a new leader, it reads the recent entries again. One thread.
 */
final class OpenRollbacks {
    private static final int RECENT_ENTRIES = 10_000;
    private static final Duration RECENT = Duration.ofDays(7);

    private final LongFunction<Optional<Entry>> log;
    private final Function<Entry, List<TakenBack>> takenBack;
    private final Present present;
    private final Map<RolloutId, Event.RolloutMoved> aborted = new LinkedHashMap<>();
    private final Map<String, Open> open = new LinkedHashMap<>();
    private long next = -1;
    private long knownFrom = Long.MAX_VALUE;

    /**
     * @param byPerson otherwise one region found the harm after the rollout, and the others still serve the version
     * @param unmoved the regions that a person's rollback names without changing their targets; they may have yet to confirm an earlier change
     */
    record TakenBack(ModelName model, VersionId version, Cause cause, boolean byPerson, List<Region> unmoved) {}

    /**
     * @param harmful whether a region found harm, so that the version must leave all regions or be cleared
     * @param awaited the index of the log that each region has yet to report
     */
    private record Open(TakenBack last, boolean harmful, Map<Region, Long> awaited, Set<Region> unmoved) {}

    OpenRollbacks(LongFunction<Optional<Entry>> log, Function<Entry, List<TakenBack>> takenBack, Present present) {
        this.log = log;
        this.takenBack = takenBack;
        this.present = present;
    }

    /** The rollbacks that are over with the entry at this place of the audit log. */
    List<TakenBack> endedBy(long place, Entry entry) {
        if (place != next) {
            if (!confirms(entry)) {
                return List.of();
            }
            recall(place, entry);
        }
        // a failure in between must lead to a new beginning
        next = -1;
        List<TakenBack> ended = follow(entry, this::stillServed);
        next = place + 1;
        return ended;
    }

    /** The aborts that are confirmed with this entry, its own among them. To be called after {@link #endedBy}, which recalls earlier ones. */
    List<Event.RolloutMoved> abortsConfirmedBy(Entry entry) {
        List<Event.RolloutMoved> own = noteAborts(entry);
        List<Event.RolloutMoved> confirmed = (confirms(entry) ? aborted.values() : own).stream()
                .filter(abort -> !present.lingers().test(abort.rollout())).toList();
        confirmed.forEach(abort -> aborted.remove(abort.rollout()));
        return confirmed;
    }

    private List<Event.RolloutMoved> noteAborts(Entry entry) {
        List<Event.RolloutMoved> aborts = entry.events().stream().filter(Event.RolloutMoved.class::isInstance)
                .map(Event.RolloutMoved.class::cast).filter(moved -> moved.state() == Rollout.State.ABORTED).toList();
        aborts.forEach(abort -> aborted.put(abort.rollout(), abort));
        return aborts;
    }

    /** Whether {@link #endedBy} knows of a rollback at this index of the log. */
    boolean covers(long index) {
        return index >= knownFrom;
    }

    private static boolean confirms(Entry entry) {
        return entry.events().stream()
                .anyMatch(event -> event instanceof Event.ActualReported || event instanceof Event.RegionRemoved
                        || event instanceof Event.VersionCleared);
    }

    private void recall(long place, Entry entry) {
        next = -1;
        open.clear();
        knownFrom = entry.at().index();
        Instant oldest = entry.at().time().minus(RECENT);
        Deque<Entry> recent = new ArrayDeque<>();
        for (long at = place - 1; at >= Math.max(0, place - RECENT_ENTRIES); at--) {
            Optional<Entry> earlier = log.apply(at).filter(found -> found.at().time().isAfter(oldest));
            if (earlier.isEmpty()) {
                break;
            }
            knownFrom = earlier.get().at().index();
            noteAborts(earlier.get());
            earlier.filter(found -> confirms(found) || !takenBack.apply(found).isEmpty()).ifPresent(recent::addFirst);
        }
        // what was served then is not known: ending an incident twice does no harm
        recent.forEach(earlier -> follow(earlier, each -> each.harmful() || !each.unmoved().isEmpty()));
    }

    private boolean stillServed(Open rollback) {
        TakenBack back = rollback.last();
        return (rollback.harmful() && present.served().test(back.model(), back.version()))
                || present.lingersIn(back.model(), back.version(), rollback.unmoved());
    }

    private List<TakenBack> follow(Entry entry, Predicate<Open> stillServed) {
        takenBack.apply(entry).forEach(back -> begin(back, entry));
        if (!confirms(entry)) {
            return List.of();
        }
        for (Event event : entry.events()) {
            open.values().forEach(each -> confirm(each, event));
            if (event instanceof Event.VersionCleared cleared) {
                open.computeIfPresent(key(cleared.model(), cleared.version()),
                        (key, each) -> new Open(each.last(), false, each.awaited(), each.unmoved()));
            }
        }
        List<TakenBack> ended = open.values().stream()
                .filter(each -> each.awaited().isEmpty() && !stillServed.test(each))
                .map(Open::last).toList();
        ended.forEach(back -> open.remove(key(back)));
        return ended;
    }

    private void begin(TakenBack back, Entry entry) {
        Open before = open.getOrDefault(key(back), new Open(back, false, new HashMap<>(), new HashSet<>()));
        before.unmoved().addAll(back.unmoved());
        for (Event event : entry.events()) {
            if (event instanceof Event.TargetChanged target && target.model().equals(back.model())) {
                before.awaited().put(target.region(), entry.at().index());
            }
        }
        open.put(key(back), new Open(back, before.harmful() || !back.byPerson(), before.awaited(), before.unmoved()));
    }

    private static void confirm(Open rollback, Event event) {
        if (event instanceof Event.RegionRemoved removed) {
            rollback.awaited().remove(removed.region());
        } else if (event instanceof Event.ActualReported report && report.model().equals(rollback.last().model())
                && report.actual().index() >= rollback.awaited().getOrDefault(report.region(), Long.MAX_VALUE)) {
            rollback.awaited().remove(report.region());
        }
    }

    private static String key(TakenBack back) {
        return key(back.model(), back.version());
    }

    private static String key(ModelName model, VersionId version) {
        return model + "/" + version;
    }
}
