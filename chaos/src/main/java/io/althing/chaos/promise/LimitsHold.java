package io.althing.chaos.promise;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.command.Event;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Nothing that a token limited to some models or regions does changes what others serve, or may serve. */
final class LimitsHold implements Promise {
    private final List<Region> allRegions;

    LimitsHold(List<Region> allRegions) {
        this.allRegions = allRegions;
    }

    @Override
    public String name() {
        return "a-limited-token-changes-nothing-beyond";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.actor().limits().ifPresent(limits -> moment.events().forEach(event -> {
            switch (event) {
                case Event.TargetChanged e -> judge(moment, limits, e.model(), List.of(e.region()), wrong);
                case Event.RegionAdvanced e -> part(moment, limits, e.rollout(), e.region(), wrong);
                case Event.RegionRolledBack e -> part(moment, limits, e.rollout(), e.region(), wrong);
                case Event.VersionCleared e -> judge(moment, limits, e.model(), allRegions, wrong);
                // the verdict is a region's, whoever ends the rollout
                case Event.VersionQuarantined e when !(e.cause() instanceof Cause.UndecidedHarm) -> judge(moment,
                        limits, e.model(), allRegions.stream()
                                .filter(region -> moment.past().target(e.model(), region)
                                        .filter(t -> t.names(e.version())).isPresent())
                                .toList(),
                        wrong);
                default -> {
                }
            }
        }));
    }

    private static void part(Moment moment, Actor.Limits limits, RolloutId rollout, Region region,
            Consumer<String> wrong) {
        Optional<ModelName> model = moment.past().rollout(rollout).map(Rollout::model);
        model.filter(m -> moment.past().part(rollout, region).filter(RegionRollout::serves).isPresent())
                .ifPresent(m -> judge(moment, limits, m, List.of(region), wrong));
    }

    private static void judge(Moment moment, Actor.Limits limits, ModelName model, List<Region> regions,
            Consumer<String> wrong) {
        boolean models = limits.models().isEmpty() || limits.models().contains(model.value());
        if (!models || !(limits.regions().isEmpty() || limits.regions().containsAll(regions))) {
            wrong.accept(moment.actor().id() + " (" + limits.words() + ") changed something beyond by "
                    + moment.action());
        }
    }
}
