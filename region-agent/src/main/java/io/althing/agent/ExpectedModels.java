package io.althing.agent;

import io.althing.registry.ServingTarget;
import io.althing.registry.values.ModelName;
import io.althing.serving.route.TrafficRouter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells the routers which models the region serves, whenever that or a model's router has changed. For the agent's thread. */
final class ExpectedModels {
    private final Map<ModelName, Expected> targeted = new HashMap<>();
    private boolean told;
    private boolean toldWithQuorum;

    private record Expected(TrafficRouter router, boolean served) {}

    void tell(Attention.Focus focus, TrafficRouter router, boolean quorum) {
        Map<ModelName, Expected> now = focus.view().targets().stream()
                .collect(Collectors.toMap(ServingTarget::model, target -> new Expected(router.of(target.model()),
                        target.stable().isPresent()
                                && target.actual().flatMap(ServingTarget.Actual::stable).isPresent())));
        for (ModelName model : focus.models()) {
            if (!Optional.ofNullable(now.get(model)).equals(Optional.ofNullable(targeted.get(model)))) {
                targeted.compute(model, (_, _) -> now.get(model));
                again();
            }
        }
        if (!told) {
            router.expect(served());
            told = true;
        }
        if (quorum && !toldWithQuorum) {
            router.awaitOnly(Set.copyOf(targeted.keySet()));
            toldWithQuorum = true;
        }
    }

    /** What the routers serve has changed. */
    void again() {
        told = false;
        toldWithQuorum = false;
    }

    private Set<ModelName> served() {
        return targeted.entrySet().stream().filter(model -> model.getValue().served()).map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
