package io.althing.history;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryFilter;
import io.althing.audit.entry.EntryRecord;
import io.althing.catalog.Order;
import io.althing.search.AuditSearch;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Several searches of the audit log as one, newest first. Any thread; blocks while it reads. */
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

    /** @throws IllegalArgumentException if the oldest entries are asked for first */
    @Override
    public Page find(Query query) {
        if (query.order() != Order.NEWEST_FIRST) {
            throw new IllegalArgumentException("joined searches go from the newest entry back");
        }
        long start = query.start().orElse(Long.MAX_VALUE);
        var found = new TreeMap<Long, EntryRecord>(Comparator.reverseOrder());
        long unread = -1;
        for (Part part : parts.stream().filter(each -> each.first() <= start).toList()) {
            Page page = search.find(new Query(part.filter().apply(query.filter()), query.order(),
                    Optional.of(Math.min(start, part.last())), query.limit()));
            page.entries().stream().filter(entry -> entry.index() >= part.first()).filter(part.kept())
                    .forEach(entry -> found.put(entry.index(), entry));
            unread = Math.max(unread, page.next().filter(next -> next >= part.first()).orElse(-1L));
        }
        // from the newest entry on that one search has not read, the others' would leave gaps
        List<EntryRecord> whole = List.copyOf(found.headMap(unread).values());
        return whole.size() > query.limit()
                ? new Page(whole.subList(0, query.limit()), Optional.of(whole.get(query.limit()).index()))
                : new Page(whole, Optional.of(unread).filter(next -> next >= 0));
    }
}
