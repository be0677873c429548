package io.althing.history;

import io.althing.audit.entry.EntryRecord;
import io.althing.codec.AuditEntryCodec;
import io.althing.registry.command.Event;
import io.althing.registry.values.Actor;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** An entry of the audit log and its place there. */
public record LogEntry(long auditIndex, AuditEntryCodec.Entry entry) {
    private static final AuditEntryCodec CODEC = new AuditEntryCodec();
    private static final Function<EntryRecord, LogEntry> DECODED = LogEntry::decoded;

    private static LogEntry decoded(EntryRecord found) {
        return new LogEntry(found.index(), CODEC.read(found.bytes()));
    }

    public static LogEntry of(EntryRecord found) {
        return found.derived(DECODED);
    }

    /** When it took effect. */
    public Instant time() {
        return entry.at().time();
    }

    /** What happened, in order. */
    public List<Event> events() {
        return entry.events();
    }

    /** The events of one kind. */
    public <E extends Event> Stream<E> events(Class<E> type) {
        return entry.events().stream().filter(type::isInstance).map(type::cast);
    }

    /** A copy with only these events. */
    LogEntry only(Predicate<Event> kept) {
        return with(events().stream().filter(kept).toList());
    }

    /** A copy with these events in place of its own. */
    LogEntry with(List<Event> others) {
        return new LogEntry(auditIndex, new AuditEntryCodec.Entry(entry.at(), entry.requestId(), entry.actor(),
                entry.action(), others, entry.blobs(), entry.before(), entry.after()));
    }

    /** Who asked, as people read it. */
    public String who() {
        Actor actor = entry.actor();
        return actor.onBehalfOf().map(person -> person + " by ").orElse("") + actor.id();
    }
}
