package io.althing.registry.rules.core;

import io.althing.registry.RegistryState;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import java.util.ArrayList;
import java.util.List;

/** What a command makes happen, event by event, beside the state as the events so far leave it. */
public final class PendingEvents {
    private final Draft draft;
    private final DecisionContext context;
    private final List<Event> events = new ArrayList<>();

    public PendingEvents(DecisionContext context) {
        this.draft = new Draft(context.state());
        this.context = context;
    }

    /** The state after the events so far. */
    public RegistryState state() {
        return draft;
    }

    public void add(Event event) {
        events.add(event);
        context.evolver().apply(draft, event, context.at());
    }

    public void addAll(List<? extends Event> more) {
        more.forEach(this::add);
    }

    public List<Event> events() {
        return List.copyOf(events);
    }

    public Outcome accepted() {
        return DecisionContext.accept(events());
    }
}
