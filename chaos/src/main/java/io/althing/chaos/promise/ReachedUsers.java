package io.althing.chaos.promise;

import io.althing.registry.CanaryShare;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Which versions users got: a region was to answer them with it, and did not say that it cannot. Copies of requests are answered to nobody. */
final class ReachedUsers {
    private record Brought(ModelName model, VersionId version, Set<Region> regions) {}

    /** In the order in which they were asked for. */
    private final Map<RolloutId, Brought> rollouts = new LinkedHashMap<>();

    void after(Moment moment) {
        moment.each(Event.RolloutRequested.class,
                e -> rollouts.put(e.rollout(), new Brought(e.model(), e.version(), new HashSet<>())));
        moment.each(Event.RegionAdvanced.class, e -> Optional.ofNullable(rollouts.get(e.rollout()))
                .filter(r -> !copied(moment, r.model(), e.region())).ifPresent(r -> r.regions().add(e.region())));
        moment.each(Event.RegionCannotServe.class, e -> moment.state().get(Table.LATEST_ROLLOUTS, e.model().value())
                .flatMap(latest -> Optional.ofNullable(rollouts.get(latest.rollout())))
                .filter(r -> r.version().equals(e.version()) && !answered(moment, e))
                .ifPresent(r -> r.regions().remove(e.region())));
    }

    /** The version of the model's newest rollout that users got. */
    Optional<VersionId> newest(ModelName model) {
        return rollouts.values().stream().filter(r -> r.model().equals(model) && !r.regions().isEmpty())
                .reduce((one, later) -> later).map(Brought::version);
    }

    private static boolean copied(Moment moment, ModelName model, Region region) {
        return moment.state().get(Table.TARGETS, Table.key(model, region)).flatMap(ServingTarget::canary)
                .filter(CanaryShare::mirrored).isPresent();
    }

    private static boolean answered(Moment moment, Event.RegionCannotServe e) {
        return moment.past().target(e.model(), e.region()).flatMap(ServingTarget::actual)
                .filter(a -> a.stable().equals(Optional.of(e.version()))
                        || (a.weightBasisPoints() > 0 && a.canary().equals(Optional.of(e.version()))))
                .isPresent();
    }
}
