package io.althing.console.rollout;

import io.althing.registry.ActiveRollout;
import io.althing.registry.Index;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.values.ModelName;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Each model's rollouts. The state keeps them for ever, so they are read again only after the model's next one began. Any thread. */
public final class PastRollouts {
    /** So many requests in a row are looked past: each costs a read of its regions. */
    private static final int REQUESTS = 20;
    private static final Set<Rollout.State> TAKEN_BACK = Set.of(Rollout.State.ABORTED, Rollout.State.ROLLING_BACK,
            Rollout.State.ROLLED_BACK);

    /**
    * A model's rollouts, newest first, as they were while this was its latest.
    *
    * @param recent the newest, without those that have ended before their first step
    */
    private record Known(Optional<ActiveRollout> latest, List<Rollout> rollouts, List<Rollout> recent) {
        static Known of(RegistryState state, ModelName model, Stream<Rollout> all) {
            List<Rollout> sorted = all
                    .sorted(Comparator.comparing(Rollout::requestedAt).thenComparingLong(Rollout::revision).reversed())
                    .toList();
            return new Known(state.get(Table.LATEST_ROLLOUTS, model.value()), sorted,
                    sorted.stream().limit(REQUESTS).filter(rollout -> !rollout.state().ended() || began(state, rollout))
                            .toList());
        }
    }

    private final Map<ModelName, Known> known = new ConcurrentHashMap<>();

    /** The model's rollouts that fit, newest first and as they are now. What is asked for must not change until the next rollout begins. */
    public Stream<Rollout> of(RegistryState state, ModelName model, Predicate<Rollout> fits) {
        return current(state, known(state, model).rollouts().stream().filter(fits));
    }

    private static Stream<Rollout> current(RegistryState state, Stream<Rollout> rollouts) {
        return rollouts.flatMap(rollout -> state.get(Table.ROLLOUTS, rollout.id().value()).stream());
    }

    private Known known(RegistryState state, ModelName model) {
        Known last = known.get(model);
        if (last != null && last.latest().equals(state.get(Table.LATEST_ROLLOUTS, model.value()))) {
            return last;
        }
        // without the index, one pass serves all models
        Map<ModelName, Known> read = new HashMap<>();
        (Index.ORIGINS.complete(state) ? Index.rollouts(state, model) : state.all(Table.ROLLOUTS, "").stream())
                .collect(Collectors.groupingBy(Rollout::model))
                .forEach((name, all) -> read.put(name, Known.of(state, name, all.stream())));
        Known own = read.computeIfAbsent(model, name -> Known.of(state, name, Stream.empty()));
        known.putAll(read);
        return own;
    }

    /** The model's rollout that ended last, if this one is only a request: it waits for approval, or was taken back before any step. */
    public Optional<Rollout> before(RegistryState state, Rollout rollout) {
        Known last = known.get(rollout.model());
        boolean none = last != null && last.recent().isEmpty()
                && last.latest().equals(state.get(Table.LATEST_ROLLOUTS, rollout.model().value()));
        return none || began(state, rollout)
                ? Optional.empty()
                : current(state, known(state, rollout.model()).recent().stream()).filter(former -> began(state, former))
                        .findFirst().filter(former -> former.ended(state));
    }

    private static boolean began(RegistryState state, Rollout rollout) {
        return TAKEN_BACK.contains(rollout.state())
                ? state.all(Table.REGION_ROLLOUTS, rollout.id() + "/").stream().anyMatch(part -> part.step() >= 0)
                : rollout.state() != Rollout.State.AWAITING_APPROVAL;
    }
}
