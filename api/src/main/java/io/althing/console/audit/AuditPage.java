package io.althing.console.audit;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryFilter;
import io.althing.audit.entry.EntryRecord;
import io.althing.audit.entry.RolloutSubjects;
import io.althing.codec.AuditEntryCodec;
import io.althing.console.layout.PageLayout;
import io.althing.console.layout.Search;
import io.althing.console.layout.StoryLine;
import io.althing.console.layout.Total;
import io.althing.history.JoinedSearch;
import io.althing.history.Names;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.search.AuditSearch;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The audit log, newest first.
 *
 * @param next the address of the next page
 * @param former the other names whose entries it includes
 * @param total known only without conditions
 */
public record AuditPage(PageLayout layout, Search search, List<StoryLine> entries, Optional<String> next,
        List<Names.Former> former, Optional<Total> total) {
    /** What one can search by, beside the time. */
    private static final List<String> NAMED = List.of("model", "version", "region", "rollout", "actor", "action",
            "event");
    public static final List<String> FIELDS = Stream.concat(NAMED.stream(), Stream.of("until")).toList();
    private static final int PAGE = 50;

    public AuditPage {
        entries = List.copyOf(entries);
    }

    /** The fields of the search form. */
    public List<String> fields() {
        return NAMED;
    }

    /** What the browser offers in a field. */
    public List<String> offered(String field) {
        return switch (field) {
            case "action" -> AuditEntryCodec.actions().stream().sorted().toList();
            case "event" -> AuditEntryCodec.eventTypes().stream().sorted().toList();
            default -> List.of();
        };
    }

    /** Whether the search has a value that no field offers. */
    public boolean typed() {
        return NAMED.stream().filter(search.wanted()::containsKey)
                .anyMatch(field -> !offered(field).contains(search.text(field)));
    }

    /** An approval names no region, and concerns each one of its rollout. */
    public static AuditSearch withApprovals(AuditSearch log, Search search, RegistryStore store) {
        Predicate<EntryRecord> inRegion = entry -> entry.fields(RolloutSubjects.NONE)
                .getOrDefault(EntryField.ROLLOUT, Set.of()).stream()
                .flatMap(id -> store.read(new Consistency.Local(), state -> state.get(Table.ROLLOUTS, id)).join()
                        .value().stream())
                .flatMap(rollout -> rollout.scope().stream()).map(Region::value)
                .anyMatch(search.text("region")::equals);
        Stream<JoinedSearch.Part> approvals = Stream.of(Event.RolloutApproved.class, Event.UrgencyApproved.class)
                .map(AuditEntryCodec::eventType).filter(type -> search.get("event").orElse(type).equals(type))
                .map(type -> new JoinedSearch.Part(asked -> anywhere(asked).with(EntryField.EVENT, type), 0,
                        Long.MAX_VALUE, inRegion));
        return search.get("region").isEmpty()
                ? log
                : new JoinedSearch(log, Stream.concat(Stream.of(JoinedSearch.Part.ASKED), approvals).toList());
    }

    private static EntryFilter anywhere(EntryFilter filter) {
        Map<EntryField, String> fields = new HashMap<>(filter.fields());
        fields.remove(EntryField.REGION);
        return new EntryFilter(filter.from(), filter.until(), fields);
    }

    /** The second that the reader names counts whole, since pages show no fractions. */
    public static AuditSearch.Query query(Search search, Instant now) {
        EntryFilter filter = EntryFilter.ALL.between(Optional.empty(),
                search.time("until", now).map(last -> last.plusSeconds(1)));
        for (String field : NAMED.stream().filter(search.wanted()::containsKey).toList()) {
            filter = filter.with(EntryField.ofLabel(field).orElseThrow(),
                    switch (field) {
                        case "model" -> ModelName.of(search.text(field)).value();
                        // as "Who" names a person for whom a service has acted
                        case "actor" -> search.text(field).replaceFirst(" by \\S+$", "");
                        default -> search.text(field);
                    });
        }
        return new AuditSearch.Query(filter, AuditSearch.Order.NEWEST_FIRST, search.fromIndex(), PAGE);
    }
}
