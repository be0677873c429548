package io.althing.chaos.promise;

import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Targets, rollouts and their parts as they were before the present moment. One thread. */
public final class Past {
    private final Map<String, ServingTarget> targets = new HashMap<>();
    private final Map<String, RegionRollout> parts = new HashMap<>();
    private final Map<String, Rollout> rollouts = new HashMap<>();

    Optional<ServingTarget> target(ModelName model, Region region) {
        return Optional.ofNullable(targets.get(Table.key(model, region)));
    }

    Optional<RegionRollout> part(RolloutId rollout, Region region) {
        return Optional.ofNullable(parts.get(Table.key(rollout, region)));
    }

    Optional<Rollout> rollout(RolloutId id) {
        return Optional.ofNullable(rollouts.get(id.value()));
    }

    /** What the moment changed is past from now on. */
    void take(Moment moment) {
        for (Event event : moment.events()) {
            switch (event) {
                case Event.TargetChanged e -> target(moment, e.model(), e.region());
                case Event.ActualReported e -> target(moment, e.model(), e.region());
                case Event.RegionCannotServe e -> target(moment, e.model(), e.region());
                case Event.RegionRemoved e -> targets.values().removeIf(target -> target.region().equals(e.region()));
                case Event.RolloutRequested e -> rollout(moment, e.rollout());
                case Event.RollbackVoteOpened e -> rollout(moment, e.rollout());
                case Event.RolloutMoved e -> rollout(moment, e.rollout());
                case Event.RegionAdvanced e -> rollout(moment, e.rollout());
                case Event.RegionRolledBack e -> rollout(moment, e.rollout());
                default -> {
                }
            }
        }
    }

    private void target(Moment moment, ModelName model, Region region) {
        String key = Table.key(model, region);
        moment.state().get(Table.TARGETS, key).ifPresent(target -> targets.put(key, target));
    }

    private void rollout(Moment moment, RolloutId id) {
        moment.state().get(Table.ROLLOUTS, id.value()).ifPresent(rollout -> {
            rollouts.put(id.value(), rollout);
            RolloutPolicies.parts(moment.state(), rollout)
                    .forEach(part -> parts.put(Table.key(id, part.region()), part));
        });
    }
}
