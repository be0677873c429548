package io.althing.history;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryFilter;
import io.althing.audit.entry.EntryRecord;

import io.althing.search.AuditSearch;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Several searches of the audit log as one. Any thread; blocks while it reads. */
public record JoinedSearch(AuditSearch search, List<Part> parts) implements AuditSearch {
    public JoinedSearch {
        parts = List.copyOf(parts);
    }

    /**
     * One of the searches.
     *
     * @param filter makes its filter of the one that is asked for
     * @param first the oldest audit entry that it may find, and {@code last} the newest
     */
    public record Part(UnaryOperator<EntryFilter> filter, long first, long last, Predicate<EntryRecord> kept) {
        /** What is asked for. */
        public static final Part ASKED = new Part(UnaryOperator.identity(), 0, Long.MAX_VALUE, _ -> true);

        private boolean has(long index) {
            return first <= index && index <= last;
        }

        private static Part under(Names.Former name) {
            return new Part(asked -> {
                EntryFilter filter = asked.with(EntryField.MODEL, name.model().value()).between(
                        asked.from().filter(name.from()::isBefore).or(() -> Optional.of(name.from())), asked.until());
                return name.version().map(version -> filter.with(EntryField.VERSION, version.value())).orElse(filter);
            }, name.first(), name.last(), _ -> true);
        }
    }

    /** A search for a model or a version that also finds the entries under these names. */
    public static AuditSearch following(AuditSearch search, List<Names.Former> names) {
        return names.isEmpty()
                ? search
                : new JoinedSearch(search,
                        Stream.concat(Stream.of(Part.ASKED), names.stream().map(Part::under)).toList());
    }

    @Override
    public Page find(Query query) {
        boolean newest = query.order() == Order.NEWEST_FIRST;
        Comparator<Long> order = newest ? Comparator.reverseOrder() : Comparator.naturalOrder();
        var found = new TreeMap<Long, EntryRecord>(order);
        var unread = new TreeSet<>(order);
        for (Part part : parts) {
            long edge = newest ? part.last() : part.first();
            long start = Collections.max(List.of(edge, query.start().orElse(edge)), order);
            if (part.has(start)) {
                Page page = search.find(new Query(part.filter().apply(query.filter()), query.order(),
                        Optional.of(start), query.limit()));
                page.entries().stream().filter(entry -> part.has(entry.index())).filter(part.kept())
                        .forEach(entry -> found.put(entry.index(), entry));
                page.next().filter(part::has).ifPresent(unread::add);
            }
        }
        // from the first entry on that one search has not read, the others' would leave gaps
        Optional<Long> next = unread.stream().findFirst();
        List<EntryRecord> whole = List.copyOf(next.map(found::headMap).orElse(found).values());
        return whole.size() > query.limit()
                ? new Page(whole.subList(0, query.limit()), Optional.of(whole.get(query.limit()).index()))
                : new Page(whole, next);
    }
}
