package io.althing.history;

import io.althing.codec.AuditEntryCodec;
import io.althing.page.Words;
import io.althing.registry.Event;
import io.althing.registry.Region;
import io.althing.search.AuditSearch;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One entry of the audit log, in words.
 *
 * @param region the region that reported it, or the only one it concerns
 */
public record Happened(long auditIndex, Instant time, Optional<Region> region, String who, List<String> what) {
    /** Copies the list. */
    public Happened {
        what = List.copyOf(what);
    }

    /** The entries of a page. */
    public static Stream<Happened> in(AuditSearch.Page page, AuditEntryCodec codec) {
        return page.entries().stream().map(entry -> of(new LogEntry(entry.index(), codec.read(entry.bytes()))));
    }

    /** The entry in words. */
    public static Happened of(LogEntry entry) {
        List<String> words = Words.of(entry.events());
        return new Happened(entry.auditIndex(), entry.time(), region(entry), entry.who(),
                words.isEmpty() ? List.of(entry.entry().action().replace('-', ' ')) : words);
    }

    private static Optional<Region> region(LogEntry entry) {
        List<Region> concerned = entry.events().stream().flatMap(event -> switch (event) {
            case Event.TargetChanged e -> Stream.of(e.region());
            case Event.RegionRolledBack e -> Stream.of(e.region());
            case Event.PauseLifted e -> Stream.of(e.region());
            default -> Stream.empty();
        }).distinct().toList();
        return entry.entry().actor().region()
                .or(() -> concerned.size() == 1 ? Optional.of(concerned.getFirst()) : Optional.empty());
    }

    /** The events of an entry, each with its time. */
    public static Stream<Dated> events(LogEntry entry) {
        return entry.events().stream().map(event -> new Dated(entry.time(), event));
    }

    /** An event and when it happened. */
    public record Dated(Instant at, Event event) {}
}
