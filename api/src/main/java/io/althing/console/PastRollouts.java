package io.althing.console;

import io.althing.registry.ModelName;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Each model's rollouts. The state has them by id alone and keeps them for ever, so they are read once, and only if asked for. One thread. */
final class PastRollouts {
    /** So many requests in a row are looked past: each costs a read of its regions. */
    private static final int REQUESTS = 20;
    private static final Set<Rollout.State> TAKEN_BACK = Set.of(Rollout.State.ABORTED, Rollout.State.ROLLING_BACK,
            Rollout.State.ROLLED_BACK);

    private final RegistryState state;
    private Optional<Map<ModelName, List<Rollout>>> byModel = Optional.empty();

    PastRollouts(RegistryState state) {
        this.state = state;
    }

    Stream<Rollout> of(ModelName model) {
        if (byModel.isEmpty()) {
            byModel = Optional
                    .of(state.all(Table.ROLLOUTS, "").stream().collect(Collectors.groupingBy(Rollout::model)));
        }
        return byModel.orElseThrow().getOrDefault(model, List.of()).stream();
    }

    /** The model's rollout that ended last, if this one is only a request: it waits for approval, or was taken back before any step. */
    Optional<Rollout> before(Rollout rollout) {
        return began(rollout)
                ? Optional.empty()
                : of(rollout.model())
                        .sorted(Comparator.comparing(Rollout::requestedAt).thenComparing(Rollout::revision).reversed())
                        .limit(REQUESTS).filter(this::began).findFirst().filter(last -> last.ended(state));
    }

    private boolean began(Rollout rollout) {
        return TAKEN_BACK.contains(rollout.state())
                ? state.all(Table.REGION_ROLLOUTS, rollout.id() + "/").stream().anyMatch(part -> part.step() >= 0)
                : rollout.state() != Rollout.State.AWAITING_APPROVAL;
    }
}
