package io.althing.history;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryFilter;
import io.althing.codec.AuditEntryCodec;
import io.althing.registry.command.Event;
import io.althing.search.AuditSearch;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds all entries about something by the index of the audit log. Any thread; blocks while it reads. */
record EntryReader(AuditSearch search) {
    private static final int AT_ONCE = 1000;
    private static final int FEW = 8;

    /** All entries that pass the filter, oldest first. */
    List<LogEntry> all(EntryFilter filter) {
        return from(0, filter);
    }

    /** Those of them in which an event of one of these types happened. */
    List<LogEntry> all(EntryFilter filter, List<Class<? extends Event>> types) {
        return from(0, filter, types);
    }

    /** The entries from this place on that pass the filter, oldest first. Without an index, a filter's times keep no entry from being read. */
    List<LogEntry> from(long auditIndex, EntryFilter filter) {
        return walk(filter, AuditSearch.Order.OLDEST_FIRST, Optional.of(auditIndex), AT_ONCE).toList();
    }

    /** Those of them in which an event of one of these types happened. */
    List<LogEntry> from(long auditIndex, EntryFilter filter, List<Class<? extends Event>> types) {
        var found = new TreeMap<Long, LogEntry>();
        for (Class<? extends Event> type : types) {
            from(auditIndex, with(filter, type)).forEach(entry -> found.put(entry.auditIndex(), entry));
        }
        return List.copyOf(found.values());
    }

    /** The entries with such an event, oldest first, for one who reads them all and keeps none. */
    Stream<LogEntry> each(EntryFilter filter, Class<? extends Event> type) {
        return walk(with(filter, type), AuditSearch.Order.OLDEST_FIRST, Optional.empty(), AT_ONCE);
    }

    /** So many of the entries that pass the filter, newest first. */
    List<LogEntry> newest(EntryFilter filter, int most) {
        return walk(filter, AuditSearch.Order.NEWEST_FIRST, Optional.empty(), most).limit(most).toList();
    }

    /** The entries with such an event, newest first; only those that are asked for are read. */
    Stream<LogEntry> newest(EntryFilter filter, Class<? extends Event> type) {
        return walk(with(filter, type), AuditSearch.Order.NEWEST_FIRST, Optional.empty(), FEW);
    }

    /** The entries with such an event, oldest first. */
    Stream<LogEntry> oldest(EntryFilter filter, Class<? extends Event> type) {
        return walk(with(filter, type), AuditSearch.Order.OLDEST_FIRST, Optional.empty(), FEW);
    }

    /** The entries with such an event that follow this one, oldest first; only those that are asked for are read. */
    Stream<LogEntry> after(LogEntry entry, EntryFilter filter, Class<? extends Event> type) {
        return walk(with(filter, type), AuditSearch.Order.OLDEST_FIRST, Optional.of(entry.auditIndex() + 1), 1);
    }

    /** Like {@link #after}, for one who may read far. */
    Stream<LogEntry> farAfter(LogEntry entry, EntryFilter filter, Class<? extends Event> type) {
        return walk(with(filter, type), AuditSearch.Order.OLDEST_FIRST, Optional.of(entry.auditIndex() + 1), FEW);
    }

    /** The entries with such an event from this place back, newest first; only those that are asked for are read. */
    Stream<LogEntry> upTo(long auditIndex, EntryFilter filter, Class<? extends Event> type) {
        return walk(with(filter, type), AuditSearch.Order.NEWEST_FIRST, Optional.of(auditIndex), 1);
    }

    private Stream<LogEntry> walk(EntryFilter filter, AuditSearch.Order order, Optional<Long> start, int atOnce) {
        Function<Optional<Long>, AuditSearch.Page> from = at -> search
                .find(new AuditSearch.Query(filter, order, at, atOnce));
        return Stream.iterate(Optional.of(from.apply(start)), Optional::isPresent,
                page -> page.flatMap(AuditSearch.Page::next).map(next -> from.apply(Optional.of(next))))
                .flatMap(page -> page.orElseThrow().entries().stream())
                .map(LogEntry::of);
    }

    private static EntryFilter with(EntryFilter filter, Class<? extends Event> type) {
        return filter.with(EntryField.EVENT, AuditEntryCodec.eventType(type));
    }
}
