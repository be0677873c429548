package io.althing.console.rollout;

import io.althing.console.layout.PageLayout;
import io.althing.registry.RegistryState;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import java.util.List;

/**
 * The form that begins a freeze.
 *
 * @param regions those that the reader may freeze; empty if the reader may begin no freeze
 * @param everywhere whether the reader's roles hold in every region, later ones too
 * @param models the names to which the reader's roles are limited; empty for all
 */
public record FreezePage(PageLayout layout, List<String> regions, boolean everywhere, List<String> models) {
    public FreezePage {
        regions = List.copyOf(regions);
        models = List.copyOf(models);
    }

    public static FreezePage of(RegistryState state, PageLayout layout) {
        Actor.Limits limits = layout.actor().limits().orElseGet(() -> new Actor.Limits(List.of(), List.of()));
        return new FreezePage(layout, ModelList.regions(state).stream()
                .filter(region -> layout.has(Actor.Role.OPERATOR) && limits.include(List.of(new Region(region))))
                .toList(), limits.regions().isEmpty(), limits.models());
    }
}
