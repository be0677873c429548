package io.althing.registry.rules;

import io.althing.registry.RegistryState;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.region.Applied;
import java.util.ArrayList;
import java.util.List;

/** What a command makes happen, event by event, beside the state as the events so far leave it. */
final class PendingEvents {
    private final Draft draft;
    private final Applied at;
    private final List<Event> events = new ArrayList<>();

    PendingEvents(DecisionContext context) {
        this.draft = new Draft(context.state());
        this.at = context.at();
    }

    /** The state after the events so far. */
    RegistryState state() {
        return draft;
    }

    void add(Event event) {
        events.add(event);
        Evolution.apply(draft, event, at);
    }

    void addAll(List<? extends Event> more) {
        more.forEach(this::add);
    }

    List<Event> events() {
        return List.copyOf(events);
    }

    Outcome accepted() {
        return DecisionContext.accept(events());
    }
}
