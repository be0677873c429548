package io.althing.chaos.promise;

import io.althing.registry.Clock;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.values.Actor;
import io.althing.registry.values.RolloutId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * An accepted command, as the log tells it afterwards.
 *
 * @param at the leader's clock then
 * @param action the command's name, for example {@code rollback-model}
 * @param command as it was given; empty where only the audit log is known
 * @param changed the tables in which it changed rows
 * @param state what the registry was after it
 * @param past what was before it
 */
public record Moment(long index, Instant at, String action, Actor actor, Optional<Command> command, List<Event> events,
        Set<Table<?>> changed, RegistryState state, Past past) {
    <E extends Event> void each(Class<E> type, Consumer<E> then) {
        events.stream().filter(type::isInstance).map(type::cast).forEach(then);
    }

    <E extends Event> boolean has(Class<E> type) {
        return events.stream().anyMatch(type::isInstance);
    }

    boolean tick() {
        return action.equalsIgnoreCase("tick");
    }

    /** The steps that the controller took; the end of a region's monitoring is none. */
    void eachStep(Consumer<Event.RegionAdvanced> then) {
        if (action.equals("AdvanceRegion") || action.equals("advance-region")) {
            each(Event.RegionAdvanced.class, then);
        }
    }

    /** Whether the step changes what the region's users are to get. */
    boolean movesUsers(Event.RegionAdvanced step) {
        return state.get(Table.ROLLOUTS, step.rollout().value())
                .flatMap(rollout -> past.target(rollout.model(), step.region())
                        .filter(t -> t.canary().isEmpty() && t.stable().equals(Optional.of(rollout.version()))))
                .isEmpty();
    }

    /** Whether the rollout is to give its version to all users at once; {@link UrgencyIsGranted} checks that it may. */
    public boolean urgent(RolloutId rollout) {
        return state.get(Table.ROLLOUTS, rollout.value()).filter(Rollout::urgent).isPresent();
    }

    /** Agreed time, milliseconds. */
    long agreed() {
        return state.get(Table.CLOCK, Table.ONLY).map(Clock::agreedMillis).orElse(0L);
    }
}
