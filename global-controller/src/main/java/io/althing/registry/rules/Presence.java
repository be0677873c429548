package io.althing.registry.rules;

import io.althing.registry.RegionRecord;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.values.Region;
import java.util.List;

/** Which regions there are, and which of them take part. */
final class Presence {
    private Presence() {}

    static boolean takesPart(RegistryState state, Region region) {
        return state.get(Table.REGIONS, region.value()).filter(r -> !r.paused()).isPresent();
    }

    /** Neither absent nor removed. */
    static boolean present(RegistryState state, Region region) {
        return state.get(Table.REGIONS, region.value()).filter(r -> !r.absent()).isPresent();
    }

    static List<Region> all(RegistryState state) {
        return state.all(Table.REGIONS, "").stream().map(RegionRecord::region).toList();
    }
}
