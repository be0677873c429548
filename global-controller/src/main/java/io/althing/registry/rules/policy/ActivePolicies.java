package io.althing.registry.rules.policy;

import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import java.util.List;

/**
 * The policies that rollouts go by if they are requested now.
 *
 * @param policySet its number; 0 before the regions have agreed on any
 * @param regions one of each region that is not absent
 */
public record ActivePolicies(long policySet, GlobalPolicy global, List<RegionPolicy> regions) {
    public ActivePolicies {
        regions = List.copyOf(regions);
    }

    /** Reads them out of the state. */
    public static ActivePolicies of(RegistryState state) {
        long active = Policies.active(state);
        return new ActivePolicies(active, Policies.global(state, active), state.all(Table.REGIONS, "").stream()
                .filter(region -> !region.absent()).map(region -> Policies.region(state, active, region.region()))
                .toList());
    }
}
