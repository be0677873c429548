package io.althing.console;

import io.althing.registry.ActiveRollout;
import io.althing.registry.ModelName;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Each model's rollouts. The state has them by id alone and keeps them for ever, so they are read again only after another one began. Any thread. */
final class PastRollouts {
    /** So many requests in a row are looked past: each costs a read of its regions. */
    private static final int REQUESTS = 20;
    private static final Set<Rollout.State> TAKEN_BACK = Set.of(Rollout.State.ABORTED, Rollout.State.ROLLING_BACK,
            Rollout.State.ROLLED_BACK);

    /** The rollouts of each model, newest first, as they were while these were the latest. */
    private record Known(Set<ActiveRollout> latest, Map<ModelName, List<Rollout>> byModel) {}

    private volatile Known known = new Known(Set.of(), Map.of());

    /** The model's rollouts that fit, newest first and as they are now. What is asked for must not change until the next rollout begins. */
    Stream<Rollout> of(RegistryState state, ModelName model, Predicate<Rollout> fits) {
        Known last = known;
        if (state.get(Table.LATEST_ROLLOUTS, model.value()).filter(Predicate.not(last.latest()::contains))
                .isPresent()) {
            last = new Known(Set.copyOf(state.all(Table.LATEST_ROLLOUTS, "")), state.all(Table.ROLLOUTS, "").stream()
                    .sorted(Comparator.comparing(Rollout::requestedAt).thenComparing(Rollout::revision).reversed())
                    .collect(Collectors.groupingBy(Rollout::model)));
            known = last;
        }
        return last.byModel().getOrDefault(model, List.of()).stream().filter(fits)
                .flatMap(rollout -> state.get(Table.ROLLOUTS, rollout.id().value()).stream());
    }

    /** The model's rollout that ended last, if this one is only a request: it waits for approval, or was taken back before any step. */
    Optional<Rollout> before(RegistryState state, Rollout rollout) {
        return began(state, rollout)
                ? Optional.empty()
                : of(state, rollout.model(), any -> true).limit(REQUESTS).filter(former -> began(state, former))
                        .findFirst().filter(last -> last.ended(state));
    }

    private static boolean began(RegistryState state, Rollout rollout) {
        return TAKEN_BACK.contains(rollout.state())
                ? state.all(Table.REGION_ROLLOUTS, rollout.id() + "/").stream().anyMatch(part -> part.step() >= 0)
                : rollout.state() != Rollout.State.AWAITING_APPROVAL;
    }
}
