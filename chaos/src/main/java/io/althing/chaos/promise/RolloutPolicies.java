package io.althing.chaos.promise;

import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.Policies;
import java.util.List;

/** The policies by which a rollout goes, as it was requested. */
public final class RolloutPolicies {
    private RolloutPolicies() {}

    /** The policy of one region's part. */
    public static RegionPolicy of(RegistryState state, Rollout rollout, RegionRollout part) {
        RegionPolicy all = Policies.region(state, rollout.policySet(), part.region());
        return part.policy() == 0 ? all : all.forModels().get(part.policy() - 1);
    }

    /** The part of each region. */
    public static List<RegionRollout> parts(RegistryState state, Rollout rollout) {
        return state.all(Table.REGION_ROLLOUTS, rollout.id() + "/");
    }

    static List<RegionPolicy> all(RegistryState state, Rollout rollout) {
        return parts(state, rollout).stream().map(part -> of(state, rollout, part)).toList();
    }
}
