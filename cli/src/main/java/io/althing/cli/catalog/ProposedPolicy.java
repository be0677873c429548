package io.althing.cli.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.client.Answers;
import io.althing.client.ApiClient;
import io.althing.client.Listing;
import io.althing.registry.GlobalPolicyFile;
import io.althing.registry.LeftOut;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.GitCommit;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A policy file as the registry lists it: a region's, or the global one.
 *
 * @param ofRegion empty for the global policy
 * @param digest of the policy
 * @param file digest of its text
 */
public record ProposedPolicy(Optional<RegionPolicy> ofRegion, String owner, Sha256 digest, Sha256 file,
        Optional<LeftOut> leftOut, Optional<GitCommit> commit) {
    /** The API lists both kinds together, and only a region's policy names a region. */
    private record Kind(Named policy) {}

    private record Named(Optional<Region> region) {}

    public static ProposedPolicy read(JsonNode document) {
        if (Answers.read(Kind.class, document).policy().region().isPresent()) {
            RegionPolicyFile own = Answers.read(RegionPolicyFile.class, document);
            return new ProposedPolicy(Optional.of(own.policy()), own.policy().owner(), own.digest(), own.file(),
                    own.leftOut(), own.commit());
        }
        GlobalPolicyFile global = Answers.read(GlobalPolicyFile.class, document);
        return new ProposedPolicy(Optional.empty(), global.policy().owner(), global.digest(), global.file(),
                global.leftOut(), global.commit());
    }

    /** Its region, or {@code global}. */
    public String of() {
        return ofRegion.map(policy -> policy.region().value()).orElse("global");
    }

    /** The digests of the policies that are active now. */
    public static Set<Sha256> activeDigests(ApiClient client) {
        return activeDigests(Listing.of(client, "/v1/policy-sets", PolicySet.class));
    }

    public static Set<Sha256> activeDigests(List<PolicySet> sets) {
        return sets.stream().filter(set -> set.state() == PolicySet.State.ACTIVE)
                .flatMap(set -> Stream.concat(Stream.of(set.global()), set.files().values().stream()))
                .collect(Collectors.toSet());
    }
}
