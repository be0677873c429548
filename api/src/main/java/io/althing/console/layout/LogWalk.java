package io.althing.console.layout;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryFilter;
import io.althing.codec.AuditEntryCodec;
import io.althing.history.Happened;
import io.althing.history.LogEntry;
import io.althing.registry.ModelVersion;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.search.AuditSearch;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Walks back through the audit log, and reads only the entries that are asked for. Any thread; blocks. */
public record LogWalk(AuditSearch search) {
    /** An event, and the entry that has it. */
    public record Found<E extends Event>(E event, LogEntry entry) {
        public Happened happened() {
            return Happened.of(entry);
        }
    }

    /**
     * The events of one type in the entries that pass the filter, newest first.
     *
     * @param start the newest entry to look at; empty for the end of the log
     */
    public <E extends Event> Stream<Found<E>> back(Class<E> type, EntryFilter filter, Optional<Long> start) {
        EntryFilter typed = filter.with(EntryField.EVENT, AuditEntryCodec.eventType(type));
        Function<Optional<Long>, AuditSearch.Page> from = at -> search
                .find(new AuditSearch.Query(typed, AuditSearch.Order.NEWEST_FIRST, at, 1));
        return Stream.iterate(Optional.of(from.apply(start)), Optional::isPresent,
                page -> page.flatMap(AuditSearch.Page::next).map(next -> from.apply(Optional.of(next))))
                .flatMap(page -> page.orElseThrow().entries().stream())
                .map(LogEntry::of)
                .flatMap(entry -> entry.events(type).map(event -> new Found<>(event, entry)));
    }

    /** The entry that registered the version. It is found by its time, since the version and its model may have had other names; an imported one by its name. */
    public Optional<Found<Event.VersionRegistered>> registration(ModelVersion version) {
        Instant at = version.createdAt().truncatedTo(ChronoUnit.MILLIS);
        return back(Event.VersionRegistered.class,
                EntryFilter.ALL.between(Optional.of(at), Optional.of(at.plusMillis(1))), Optional.empty())
                .filter(found -> found.event().artifacts().equals(version.artifacts()))
                .max(Comparator.comparingInt(found -> (found.event().model().equals(version.model()) ? 1 : 0)
                        + (found.event().version().equals(version.version()) ? 1 : 0)))
                .or(() -> back(Event.VersionRegistered.class,
                        about(version.model()).with(EntryField.VERSION, version.version().value()), Optional.empty())
                        .filter(found -> found.event().version().equals(version.version())
                                && found.event().artifacts().equals(version.artifacts()))
                        .findFirst());
    }

    /** The entries about the model. */
    public static EntryFilter about(ModelName model) {
        return EntryFilter.ALL.with(EntryField.MODEL, model.value());
    }
}
