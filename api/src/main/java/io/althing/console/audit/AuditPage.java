package io.althing.console.audit;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryFilter;
import io.althing.codec.AuditEntryCodec;
import io.althing.console.layout.PageLayout;
import io.althing.console.layout.Search;
import io.althing.console.layout.StoryLine;
import io.althing.registry.values.ModelName;
import io.althing.search.AuditSearch;
import java.util.List;
import java.util.Optional;

/**
 * The audit log, newest first.
 *
 * @param next the address of the next page
 */
public record AuditPage(PageLayout layout, Search search, List<StoryLine> entries, Optional<String> next) {
    /** What one can search by. */
    public static final List<String> FIELDS = List.of("model", "version", "region", "rollout", "actor", "action",
            "event");
    private static final int PAGE = 50;

    public AuditPage {
        entries = List.copyOf(entries);
    }

    /** The fields of the search form. */
    public List<String> fields() {
        return FIELDS;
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
        return search.wanted().keySet().stream().anyMatch(field -> !offered(field).contains(search.text(field)));
    }

    public static AuditSearch.Query query(Search search) {
        EntryFilter filter = EntryFilter.ALL;
        for (String field : search.wanted().keySet()) {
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
