package io.althing.cli.audit;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryFilter;
import io.althing.cli.options.TimeOption;
import io.althing.client.UserError;
import io.althing.codec.AuditEntryCodec;
import io.althing.registry.command.Command;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

final class FilterOptions {
    @Option(names = "--since", paramLabel = "TIME", description = "not before this time or day in UTC, like 2026-01-31 or 2026-01-31T12:00:00Z")
    private Optional<String> since = Optional.empty();

    @Option(names = "--until", paramLabel = "TIME", description = "before this time or day")
    private Optional<String> until = Optional.empty();

    @Option(names = "--model", paramLabel = "MODEL", description = "only entries about this model")
    private Optional<String> model = Optional.empty();

    @Option(names = "--model-version", paramLabel = "VERSION", description = "only entries about this version")
    private Optional<String> version = Optional.empty();

    @Option(names = "--region", paramLabel = "REGION", description = "only entries about this region")
    private Optional<String> region = Optional.empty();

    @Option(names = "--actor", paramLabel = "ID", description = "only entries by or on behalf of this actor")
    private Optional<String> actor = Optional.empty();

    @Option(names = "--action", paramLabel = "ACTION", description = "only entries of this action, such as request-rollout")
    private Optional<String> action = Optional.empty();

    @Option(names = "--event", paramLabel = "TYPE", description = "only entries with this event, such as region-rolled-back")
    private Optional<String> event = Optional.empty();

    @Option(names = "--rollout", paramLabel = "ID", description = "only entries about this rollout")
    private Optional<String> rollout = Optional.empty();

    @Option(names = "--request-id", paramLabel = "ID", description = "only the entry of this request")
    private Optional<String> requestId = Optional.empty();

    /** The filter the options make. */
    EntryFilter filter() {
        Optional<Instant> from = since.map(text -> TimeOption.read("--since", text));
        Optional<Instant> to = until.map(text -> TimeOption.read("--until", text));
        if (from.isPresent() && to.isPresent() && from.get().isAfter(to.get())) {
            throw UserError.usage("--since must be before --until; swap them");
        }
        EntryFilter filter = EntryFilter.ALL.between(from, to);
        for (var field : fields().entrySet()) {
            if (field.getValue().isPresent()) {
                filter = filter.with(field.getKey(), field.getValue().get());
            }
        }
        return filter;
    }

    /** A misspelt name finds nothing, which reads as if it had never happened. A log of another build may have it all the same. */
    void warnOfUnknown(PrintWriter err) {
        action.ifPresent(name -> warnUnlessAmong(actions(Command.class).toList(), "--action", name, err));
        event.ifPresent(name -> warnUnlessAmong(AuditEntryCodec.eventTypes(), "--event", name, err));
    }

    /** Actions are named after their commands as events are after their classes. */
    private static Stream<String> actions(Class<?> commands) {
        return commands.isSealed()
                ? Stream.of(commands.getPermittedSubclasses()).flatMap(FilterOptions::actions)
                : Stream.of(AuditEntryCodec.eventType(commands));
    }

    private static void warnUnlessAmong(List<String> known, String option, String name, PrintWriter err) {
        if (!known.contains(name)) {
            err.println("warning: " + option + " " + name + " is none that this build knows; there are "
                    + String.join(", ", new TreeSet<>(known)));
            err.flush();
        }
    }

    private Map<EntryField, Optional<String>> fields() {
        var fields = new EnumMap<EntryField, Optional<String>>(EntryField.class);
        fields.put(EntryField.MODEL, model);
        fields.put(EntryField.VERSION, version);
        fields.put(EntryField.REGION, region);
        fields.put(EntryField.ACTOR, actor);
        fields.put(EntryField.ACTION, action);
        fields.put(EntryField.EVENT, event);
        fields.put(EntryField.ROLLOUT, rollout);
        fields.put(EntryField.REQUEST_ID, requestId);
        return fields;
    }
}
