package io.althing.registry.rules.core;

import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.values.RolloutId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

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

    /** A rollout that exists, as the events so far leave it. */
    public Rollout rollout(RolloutId id) {
        return Rollouts.of(draft, id).orElseThrow();
    }

    public void add(Event event) {
        events.add(event);
        context.evolver().apply(draft, event, context.at());
    }

    public void addAll(List<? extends Event> more) {
        more.forEach(this::add);
    }

    /** Adds one event after the other, each asked for in the state that the one before has left. */
    public void addWhileAny(Supplier<Optional<Event>> next) {
        for (Optional<Event> event = next.get(); event.isPresent(); event = next.get()) {
            add(event.get());
        }
    }

    public List<Event> events() {
        return List.copyOf(events);
    }

    public Outcome accepted() {
        return DecisionContext.accept(events());
    }
}
