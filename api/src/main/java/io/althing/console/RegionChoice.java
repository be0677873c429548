package io.althing.console;

import io.althing.registry.Actor;
import io.althing.registry.ModelName;
import io.althing.registry.Region;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegistryState;
import io.althing.registry.Segment;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import java.util.List;

/**
 * The regions that "Roll out" offers the reader.
 *
 * @param unserved those of them that serve nothing of the model
 * @param away the cluster's regions that are absent or on hold
 * @param ends the freezes, and what a rollout's beginning would end of the one before, in words

 */
public record RegionChoice(List<String> offered, List<String> unserved, List<String> away, String ends) {
    public RegionChoice {
        offered = List.copyOf(offered);
        unserved = List.copyOf(unserved);
        away = List.copyOf(away);
    }

    static RegionChoice of(RegistryState state, ModelName model, PageLayout layout) {
        List<Region> own = layout.actor().limits().map(Actor.Limits::regions).orElse(List.of());
        List<Region> present = state.all(Table.REGIONS, "").stream()
                .filter(region -> !region.absent() && !region.paused()).map(RegionRecord::region).toList();
        List<Region> ofMain = Segment.heldBy(state, model).map(segment -> serving(state, segment.model()))
                .orElse(present);
        List<Region> offered = present.stream()
                .filter(region -> (own.isEmpty() || own.contains(region))
                        && ofMain.contains(region))
                .toList();
        List<Region> served = serving(state, model);
        return new RegionChoice(offered.stream().map(Region::value).toList(),
                offered.stream().filter(region -> !served.contains(region)).map(Region::value)
                        .toList(),
                state.all(Table.REGIONS, "").stream().map(RegionRecord::region)
                        .filter(region -> !present.contains(region)).map(Region::value).toList(),
                new Preview(state, layout.actor()).nextRollout(model, offered));
    }

    private static List<Region> serving(RegistryState state, ModelName model) {
        return state.all(Table.TARGETS, model + "/").stream().filter(target -> target.stable().isPresent())
                .map(ServingTarget::region).toList();
    }
}
