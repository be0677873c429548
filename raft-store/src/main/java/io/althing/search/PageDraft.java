package io.althing.search;

import io.althing.audit.entry.EntryRecord;
import io.althing.audit.entry.RolloutSubjects;
import io.althing.store.state.RecentValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A page that fills up. */
final class PageDraft {
    private final AuditSearch.Query query;
    private final RolloutSubjects subjects;
    private final List<EntryRecord> found = new ArrayList<>();
    private final RecentValues<Long, EntryRecord> recent;
    private final Literals literals;
    private long bytes;

    PageDraft(AuditSearch.Query query, RolloutSubjects subjects, RecentValues<Long, EntryRecord> recent) {
        this.recent = recent;
        this.literals = Literals.of(query.filter());
        this.query = query;
        this.subjects = subjects;
    }

    /** Takes the entry if it passes the filter. */
    void offer(long index, byte[] stored) {
        EntryRecord known = recent.get(index);
        if (known != null) {
            offer(known);
        } else if (literals.in(stored)) {
            EntryRecord entry = EntryRecord.of(index, stored);
            recent.offer(index, stored.length, () -> entry.kept(subjects));
            offer(entry);
        }
    }

    private void offer(EntryRecord entry) {
        if (query.filter().test(entry, subjects)) {
            found.add(entry);
            bytes += entry.length();
        }
    }

    AuditSearch.Query query() {
        return query;
    }

    boolean full() {
        return found.size() >= query.limit() || bytes >= AuditSearch.PAGE_BYTES;
    }

    /** The page; it has a next one if there is more to look at. */
    AuditSearch.Page upTo(long next, boolean more) {
        return new AuditSearch.Page(found, more ? Optional.of(next) : Optional.empty());
    }
}
