package io.althing.console.rollout;

import io.althing.console.layout.LogWalk;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.store.ColdStoreFault;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Each model's newest rollout. The state does not name a request that ended while it waited beside another rollout, so the audit log is asked.
 * Any thread; blocks.
 */
public final class LatestRequests {
    private final LogWalk log;
    private final RegistryStore store;
    /** By model. Nothing waits beside a rollout that has ended, so what the log says then holds until the state names another. */
    private final Map<ModelName, Known> known = new ConcurrentHashMap<>();

    private record Known(RolloutId named, RolloutId newest) {}

    public LatestRequests(LogWalk log, RegistryStore store) {
        this.log = log;
        this.store = store;
    }

    /** @param labelled the model's rollout that the state names */
    Labelled after(Labelled labelled) {
        Rollout named = labelled.rollout();
        RolloutId newest = Optional.ofNullable(known.get(named.model())).filter(last -> last.named().equals(named.id()))
                .map(Known::newest).orElseGet(() -> find(named));
        return newest.equals(named.id())
                ? labelled
                : read(state -> state.get(Table.ROLLOUTS, newest.value()).map(rollout -> Labelled.of(state, rollout)))
                        .orElse(labelled);
    }

    private RolloutId find(Rollout named) {
        boolean ended = read(named::ended);
        try {
            RolloutId newest = log.back(Event.RolloutRequested.class, LogWalk.about(named.model()), Optional.empty())
                    .findFirst().map(found -> found.event().rollout()).orElse(named.id());
            if (ended) {
                known.put(named.model(), new Known(named.id(), newest));
            }
            return newest;
        } catch (ColdStoreFault away) {
            return named.id();
        }
    }

    private <T> T read(Function<RegistryState, T> query) {
        return store.read(new Consistency.Local(), query).join().value();
    }
}
