package io.althing.history;

import io.althing.page.Words;
import io.althing.registry.VersionRef;
import io.althing.registry.command.Event;
import io.althing.registry.values.Region;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One entry of the audit log, in words.
 *
 * @param region the region that reported it, or the only one it concerns
 */
public record Happened(long auditIndex, Instant time, Optional<Region> region, String who, List<String> what) {
    public Happened {
        what = List.copyOf(what);
    }

    /** A copy that begins with the models it concerns, unless its first sentence names them. */
    public Happened about(Set<String> models) {
        if (Arrays.asList(what.getFirst().split(": ", 2)[0].split(" ", -1)).containsAll(models)) {
            return this;
        }
        List<String> named = new ArrayList<>(what);
        named.set(0, String.join(", ", models) + ": " + what.getFirst());
        return new Happened(auditIndex, time, region, who, named);
    }

    /** The entry in words. */
    public static Happened of(LogEntry entry) {
        return of(entry, event -> Optional.empty());
    }

    /** @param subject the version with which an event's sentence begins */
    public static Happened of(LogEntry entry, Function<Event, Optional<VersionRef>> subject) {
        List<String> words = Words.ofEntry(entry.events(), subject);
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

    /** An event and when it happened. */
    public record Dated(Instant at, Event event) {}
}
