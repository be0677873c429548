package io.althing.registry.rules.gate;

import io.althing.registry.Cause;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ShortCauses;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Stopping a rollout until a person decides. */
public final class Pauses {
    private Pauses() {}

    /** A pause keeps so many of its newest and of its oldest causes; the audit log has those between. */
    private static final int KEPT_CAUSES = 3;
    /** Bytes of each earlier cause. */
    private static final int EARLIER_CAUSE = 1_000;

    /** The rollout stops until a person decides. What it is paused for already stays part of the reason: one word will answer both. */
    public static Event paused(RegistryState state, RolloutId id, Cause cause) {
        List<Cause> earlier = state.get(Table.ROLLOUTS, id.value()).filter(r -> r.state() == Rollout.State.PAUSED)
                .map(r -> r.cause() instanceof Cause.Pauses(List<Cause> all) ? all : List.of(r.cause()))
                .orElse(List.of());
        Stream<Cause> kept = IntStream.range(0, earlier.size())
                .filter(i -> i < KEPT_CAUSES || i >= earlier.size() - KEPT_CAUSES)
                .mapToObj(i -> i == 0 ? ShortCauses.of(earlier.get(i), EARLIER_CAUSE) : earlier.get(i));
        return new Event.RolloutMoved(id, Rollout.State.PAUSED,
                earlier.isEmpty() ? cause : new Cause.Pauses(Stream.concat(Stream.of(cause), kept).toList()));
    }

    /** Whether a person paused the rollout, and nothing has asked for an answer since. */
    static boolean pausedByPersonAlone(Rollout rollout) {
        return rollout.cause().main() instanceof Cause.ByPerson;
    }
}
