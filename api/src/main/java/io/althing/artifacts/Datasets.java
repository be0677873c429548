package io.althing.artifacts;

import io.althing.registry.RegionPolicyFile;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import java.util.List;
import java.util.stream.Stream;

/** Artifacts with recorded requests that policies have versions tried with. */
public final class Datasets {
    private Datasets() {}

    /** Those of the policies in force, and of each policy set that a rollout follows; each digest once. */
    public static Stream<Sha256> named(RegistryState state) {
        return policies(state, rollouts(state).map(Rollout::policySet)).flatMap(policy -> policy.validation().stream())
                .map(RegionPolicy.Validation::dataset)
                .distinct();
    }

    /** The policies that were proposed last, are voted on, or are active. */
    public static Stream<RegionPolicy> inForce(RegistryState state) {
        return policies(state, Stream.empty());
    }

    /** Recorded requests with which a region has yet to try a rollout's version. */
    public record Awaited(Sha256 dataset, RolloutId rollout, Region region) {}

    /** What rollouts wait for, by the policies that they began with. */
    public static Stream<Awaited> awaited(RegistryState state) {
        return rollouts(state).flatMap(rollout -> state.all(Table.REGION_ROLLOUTS, rollout.id() + "/").stream()
                .filter(part -> part.phase() == RegionRollout.Phase.WAITING && !part.validated())
                .flatMap(part -> ModelPolicies.of(state, rollout, part).validation().stream()
                        .map(validation -> new Awaited(validation.dataset(), rollout.id(), part.region()))));
    }

    private static Stream<Rollout> rollouts(RegistryState state) {
        return state.all(Table.ACTIVE_ROLLOUTS, "").stream()
                .flatMap(active -> state.get(Table.ROLLOUTS, active.rollout().value()).stream());
    }

    private static Stream<RegionPolicy> policies(RegistryState state, Stream<Long> furtherSets) {
        PolicyState sets = state.get(Table.POLICY_STATE, Table.ONLY).orElseGet(PolicyState::initial);
        List<RegionRecord> regions = state.all(Table.REGIONS, "");
        Stream<RegionPolicy> pinned = Stream.concat(Stream.of(sets.active(), sets.candidate()), furtherSets).distinct()
                .flatMap(set -> regions.stream().map(region -> Policies.region(state, set, region.region())));
        return Stream.concat(state.all(Table.REGION_POLICIES, "").stream().map(RegionPolicyFile::policy), pinned)
                .flatMap(policy -> Stream.concat(Stream.of(policy), policy.forModels().stream()));
    }
}
