package io.althing.cli.policy;

import io.althing.client.UserError;
import io.althing.policy.PolicyFile;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.ActivePolicies;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.values.Region;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Policies from files that a person named, beside those that are active. */
record GivenPolicies(List<RegionPolicy> regions, Optional<GlobalPolicy> global) {
    /** @throws UserError naming every fault of every file */
    static GivenPolicies read(List<Path> files) {
        return of(files.stream().map(PolicyFile::read).toList());
    }

    /** @throws UserError naming every fault of every file */
    static GivenPolicies of(List<PolicyFile.Result> files) {
        var regions = new ArrayList<RegionPolicy>();
        var globals = new ArrayList<GlobalPolicy>();
        var faults = new ArrayList<String>();
        for (PolicyFile.Result file : files) {
            switch (file) {
                case PolicyFile.Result.ForRegion region -> regions.add(region.policy());
                case PolicyFile.Result.ForAll all -> globals.add(all.policy());
                case PolicyFile.Result.ForRollout rollout -> faults.add("the file of rollout "
                        + rollout.rollout().name() + " holds no policy; leave it out");
                case PolicyFile.Result.Faulty faulty -> faults.add(faulty.text());
            }
        }
        if (globals.stream().distinct().count() > 1) {
            faults.add("two of the files are a GlobalPolicy; name one");
        }
        if (!faults.isEmpty()) {
            throw UserError.usage(String.join("\n", faults));
        }
        return new GivenPolicies(regions, globals.stream().findFirst());
    }

    /** The active ones with these in their place. */
    ActivePolicies over(ActivePolicies active) {
        return new ActivePolicies(active.policySet(), global.orElse(active.global()), Stream.concat(
                active.regions().stream().filter(policy -> regions.stream()
                        .noneMatch(given -> given.region().equals(policy.region()))),
                regions.stream()).toList());
    }

    /** What is wrong with these alone taken together, a line each; nothing is known of that without a global policy. */
    List<String> faults() {
        return global.map(all -> faults(new ActivePolicies(0, all, regions), Stream
                .concat(all.waves().stream().flatMap(List::stream), regions.stream().map(RegionPolicy::region))
                .distinct().toList())).orElseGet(List::of);
    }

    /** Whether a line of {@link #faults} is about one of these policies: it begins with its region, unless it is about the global one. */
    boolean hasFileOf(String fault, List<Region> all) {
        return all.stream().filter(region -> fault.startsWith(region + ": ")).findFirst()
                .map(region -> regions.stream().anyMatch(policy -> policy.region().equals(region)))
                .orElseGet(global::isPresent);
    }

    /** What these regions have against each other's policies; empty without a global policy. */
    List<PolicyDiff.Objection> objections() {
        return global.isEmpty()
                ? List.of()
                : regions.stream().flatMap(policy -> PolicyDiff.Objection.to(policy, regions).stream()).distinct()
                        .toList();
    }

    /** What is wrong with the policies taken together, a line each. */
    static List<String> faults(ActivePolicies together, List<Region> regions) {
        Stream<String> unknown = together.regions().stream().map(RegionPolicy::region)
                .filter(region -> !regions.contains(region)).map(region -> region + ": there is no such region");
        Stream<String> twice = together.regions().stream()
                .filter(one -> together.regions().stream()
                        .anyMatch(other -> other.region().equals(one.region()) && !other.equals(one)))
                .map(one -> one.region() + ": two files give this region different policies; name one of them");
        return Stream
                .concat(Stream.concat(unknown, twice),
                        PolicyRules.faults(together.regions(), together.global(), regions).stream()
                                .map(fault -> fault.field() + " is " + fault.value() + ": " + fault.problem()))
                .distinct()
                .collect(Collectors.toList());
    }
}
