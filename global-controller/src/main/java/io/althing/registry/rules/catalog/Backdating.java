package io.althing.registry.rules.catalog;

import io.althing.registry.Index;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.VersionDetails;
import io.althing.registry.command.Event;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.values.ModelName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Searches rely on a model's times to enclose the creation of its versions, to the millisecond. */
final class Backdating {
    private Backdating() {}

    /** A model's event with times that do so, found in the index. */
    static Event.Backdated enclosing(DecisionContext context, Event.Backdated event) {
        if (event.version().isPresent()) {
            return event;
        }
        RegistryState state = context.state();
        var times = new TreeSet<>(List.of(event.createdAt(), event.updatedAt()));
        (Index.covers(state, event.model() + "/")
                ? Stream.of(newest(state, event.model(), Long.MAX_VALUE), oldest(state, event.model()))
                        .flatMap(Optional::stream).flatMap(key -> state.get(Table.VERSION_DETAILS, key).stream())
                : TableScan.of(state, Table.VERSION_DETAILS, event.model() + "/")).map(VersionDetails::createdAt)
                .forEach(times::add);
        return new Event.Backdated(event.model(), event.version(), times.first(), times.last());
    }

    private static Optional<String> newest(RegistryState state, ModelName model, long until) {
        return Index.versions(state, Index.Time.CREATED, Optional.of(model), until).findFirst().map(Index.Dated::key);
    }

    /** The list runs only backwards, so its end is found by bisection. */
    private static Optional<String> oldest(RegistryState state, ModelName model) {
        long low = 0;
        long high = Index.millis(Instant.MAX);
        while (low < high) {
            long middle = low + (high - low) / 2;
            if (newest(state, model, middle).isPresent()) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return newest(state, model, low);
    }
}
