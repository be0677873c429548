package io.althing.registry.rules.core;

import io.althing.registry.Cause;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.refusal.RegionRefusal;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;

/** Which regions there are, and which of them take part. */
public final class Presence {
    private Presence() {}

    public static boolean takesPart(RegistryState state, Region region) {
        return state.get(Table.REGIONS, region.value()).filter(r -> !r.paused()).isPresent();
    }

    /** Neither absent nor removed. */
    public static boolean present(RegistryState state, Region region) {
        return state.get(Table.REGIONS, region.value()).filter(r -> !r.absent()).isPresent();
    }

    public static List<Region> all(RegistryState state) {
        return state.all(Table.REGIONS, "").stream().map(RegionRecord::region).toList();
    }

    /** Why the region takes part in no rollout, and what ends that. */
    public static Optional<Cause> held(RegistryState state, RegionRecord record) {
        Region region = record.region();
        if (!record.absent()) {
            return record.paused()
                    ? Optional.of(Cause.Refused.of(RegionRefusal.IS_ON_HOLD, region, record.cause()))
                    : Optional.empty();
        }
        List<String> lingering = Targets.of(state, region).stream()
                .flatMap(t -> Targets.lingering(state, t).stream().map(v -> t.model() + " " + v)).limit(5).toList();
        return Optional.of(Cause.Refused.of(RegionRefusal.IS_ABSENT, region, record.cause(),
                Advice.when(!lingering.isEmpty(), RegionRefusal.MAY_STILL_SERVE, lingering),
                Cause.Refused.of(
                        record.declaration().isPresent() ? RegionRefusal.RETURN_IT : RegionRefusal.RETURNS_BY_ITSELF,
                        region)));
    }
}
