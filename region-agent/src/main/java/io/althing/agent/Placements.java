package io.althing.agent;

import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.LocalState;
import io.althing.registry.values.ModelName;
import io.althing.serving.route.ActualWeights;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** What the routers serve of each model, as far as the agent knows. Only on the agent's own thread. */
final class Placements {
    private final SortedMap<ModelName, LocalState.Placed> placed = new TreeMap<>();
    /** Those at routers that have to be read, the longest unread first. */
    private final NavigableSet<LocalState.Placed> toRead = new TreeSet<>(
            Comparator.<LocalState.Placed>comparingLong(own -> own.readAt().orElseThrow())
                    .thenComparing(own -> own.actual().model()));
    private Optional<List<ActualWeights>> serving = Optional.empty();

    void put(LocalState.Placed now) {
        Optional<LocalState.Placed> before = Optional.ofNullable(placed.put(now.actual().model(), now));
        before.filter(own -> own.readAt().isPresent()).ifPresent(toRead::remove);
        now.readAt().ifPresent(_ -> toRead.add(now));
        if (before.filter(own -> own.actual().equals(now.actual())).isEmpty()) {
            serving = Optional.empty();
        }
    }

    Map<ModelName, LocalState.Placed> all() {
        return Collections.unmodifiableMap(placed);
    }

    Map<ModelName, LocalState.Placed> of(Set<ModelName> models) {
        Map<ModelName, LocalState.Placed> some = new HashMap<>();
        models.forEach(model -> Optional.ofNullable(placed.get(model)).ifPresent(own -> some.put(model, own)));
        return some;
    }

    /** By model; the same list while nothing changes. */
    List<ActualWeights> serving() {
        if (serving.isEmpty()) {
            serving = Optional.of(List.copyOf(placed.values().stream().map(LocalState.Placed::actual).toList()));
        }
        return serving.get();
    }

    /** The model whose router is to be read next, if that is due. */
    Optional<ModelName> longestUnread(AgentTime now) {
        return toRead.stream().findFirst()
                .filter(own -> now.since(own.readAt().orElseThrow()).compareTo(LocalState.FRESH) > 0)
                .map(own -> own.actual().model());
    }
}
