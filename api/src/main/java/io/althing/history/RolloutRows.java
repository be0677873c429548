package io.althing.history;

import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.Vote;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What the registry's rows say of a rollout.
 *
 * @param policies each region's, as agreed when the rollout was requested; {@code global} likewise
 * @param vote the latest rollback vote, and {@code votes} what regions said in it
 * @param hadBefore the regions that served the version before the rollout, to more than a holdback
 */
public record RolloutRows(Rollout rollout, List<RegionRollout> parts, Map<Region, RegionPolicy> policies,
        GlobalPolicy global, Optional<RollbackVote> vote, List<Vote> votes, Optional<Difference> difference,
        List<Region> hadBefore) {
    public RolloutRows {
        parts = List.copyOf(parts);
        policies = Map.copyOf(policies);
        votes = List.copyOf(votes);
        hadBefore = List.copyOf(hadBefore);
    }

    /** The rows of the rollout, if there is one. */
    public static Optional<RolloutRows> of(RegistryState state, RolloutId id) {
        return state.get(Table.ROLLOUTS, id.value()).map(rollout -> {
            List<RegionRollout> parts = state.all(Table.REGION_ROLLOUTS, id + "/");
            Optional<RollbackVote> vote = rollout.rollbackVote()
                    .flatMap(latest -> state.get(Table.ROLLBACK_VOTES, latest.value()));
            return new RolloutRows(rollout, parts,
                    parts.stream().collect(Collectors.toMap(RegionRollout::region,
                            part -> ModelPolicies.of(state, rollout, part))),
                    Policies.global(state, rollout.policySet()), vote,
                    vote.map(v -> state.all(Table.VOTES, v.id() + "/")).orElseGet(List::of),
                    Difference.of(state, rollout), hadBefore(state, rollout, parts));
        });
    }

    /** The region's step in which a bandit chooses the share, if it has one. */
    public Optional<RegionPolicy.Step.Explore> bandit(Region region) {
        return Optional.ofNullable(policies.get(region)).stream().flatMap(policy -> policy.steps().stream())
                .filter(RegionPolicy.Step.Explore.class::isInstance).map(RegionPolicy.Step.Explore.class::cast)
                .findFirst();
    }

    private static List<Region> hadBefore(RegistryState state, Rollout rollout, List<RegionRollout> parts) {
        return parts.stream().map(RegionRollout::region)
                .filter(region -> rollout.version().equals(Difference.servedBefore(state, rollout).get(region)))
                .toList();
    }
}
