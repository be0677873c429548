package io.althing.console;

import io.althing.history.Happened;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The audit log, newest first.
 *
 * @param wanted what is searched for, by field
 * @param next the address of the next page
 */
public record AuditPage(PageLayout layout, Map<String, String> wanted, List<Happened> entries, Optional<String> next) {
    /** What one can search by. */
    static final List<String> FIELDS = List.of("model", "version", "region", "rollout", "actor", "action");

    public AuditPage {
        wanted = Map.copyOf(wanted);
        entries = List.copyOf(entries);
    }

    /** The fields of the search form. */
    public List<String> fields() {
        return FIELDS;
    }
}
