package io.althing.artifacts;

import io.althing.registry.PolicyState;
import io.althing.registry.RegionPolicy;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Sha256;
import io.althing.registry.Table;
import io.althing.registry.rules.Policies;
import java.util.List;
import java.util.stream.Stream;

/** Artifacts with recorded requests that policies have versions tried with. */
public final class Datasets {
    private Datasets() {}

    /** Each digest once. */
    public static Stream<Sha256> named(RegistryState state) {
        return policies(state).flatMap(policy -> policy.validation().stream()).map(RegionPolicy.Validation::dataset)
                .distinct();
    }

    /** The policies whose recorded requests are needed: those proposed last, voted on, active, or followed by a rollout. */
    public static Stream<RegionPolicy> policies(RegistryState state) {
        PolicyState sets = state.get(Table.POLICY_STATE, Table.ONLY).orElseGet(PolicyState::initial);
        Stream<Long> followed = state.all(Table.ACTIVE_ROLLOUTS, "").stream()
                .flatMap(active -> state.get(Table.ROLLOUTS, active.rollout().value()).stream())
                .map(Rollout::policySet);
        List<RegionRecord> regions = state.all(Table.REGIONS, "");
        Stream<RegionPolicy> pinned = Stream.concat(Stream.of(sets.active(), sets.candidate()), followed).distinct()
                .flatMap(set -> regions.stream().map(region -> Policies.region(state, set, region.region())));
        return Stream.concat(state.all(Table.REGION_POLICIES, "").stream().map(RegionPolicyFile::policy), pinned)
                .flatMap(policy -> Stream.concat(Stream.of(policy), policy.forModels().stream()));
    }
}
