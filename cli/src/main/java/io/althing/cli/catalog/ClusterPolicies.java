package io.althing.cli.catalog;

import io.althing.answer.RegionStatus;
import io.althing.client.Answers;
import io.althing.client.ApiClient;
import io.althing.client.Listing;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.ActivePolicies;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The active policies, and the regions that take part in no rollout.
 *
 * @param active with those of absent regions, since the registry checks files against them, too
 * @param idle the regions that are absent or on hold
 */
public record ClusterPolicies(ActivePolicies active, List<Region> absent, List<Region> idle) {

    /** @param warn told of each absent region whose active policy the API does not give */
    public static ClusterPolicies read(ApiClient client, Consumer<String> warn) {
        ActivePolicies present = Answers.get(client, "/v1/policy-sets/active", ActivePolicies.class);
        List<RegionStatus> regions = Listing.of(client, "/v1/regions?models=", RegionStatus.class);
        List<Region> absent = marked(regions, RegionStatus::absent);
        List<RegionPolicy> all = new ArrayList<>(present.regions());
        for (Region region : absent) {
            if (all.stream().noneMatch(policy -> policy.region().equals(region))) {
                all.add(proposedIfActive(client, region).orElseGet(() -> {
                    warn.accept(region + " is absent and its last file is not active;"
                            + " the built-in policy stands for its active one here");
                    return Policies.builtIn(region);
                }));
            }
        }
        return new ClusterPolicies(new ActivePolicies(present.policySet(), present.global(), all), absent,
                marked(regions, RegionStatus::idle));
    }

    private static List<Region> marked(List<RegionStatus> regions, Predicate<RegionStatus> which) {
        return regions.stream().filter(which).map(RegionStatus::region).toList();
    }

    private static Optional<RegionPolicy> proposedIfActive(ApiClient client, Region region) {
        Set<Sha256> active = ProposedPolicy.activeDigests(client);
        return Answers.items(Listing.all(client, "/v1/policies")).map(ProposedPolicy::read)
                .filter(file -> active.contains(file.digest()))
                .flatMap(file -> file.ofRegion().stream()).filter(policy -> policy.region().equals(region)).findFirst();
    }

    /** A sentence for each of the regions that is idle; for each idle one if none is named. */
    public List<String> idleAmong(List<Region> named) {
        return idle.stream().filter(region -> named.isEmpty() || named.contains(region))
                .map(region -> region + (absent.contains(region) ? " is absent" : " is on hold") + (named.isEmpty()
                        ? ", so the rollout leaves it out"
                        : ", so this rollout is refused until it is released"))
                .toList();
    }
}
