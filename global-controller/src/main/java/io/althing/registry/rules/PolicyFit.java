package io.althing.registry.rules;

import io.althing.registry.Cause;
import io.althing.registry.Cause.PolicyFault;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Region;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Whether policies fit the cluster's regions and each other. The faults are causes, since a policy that is left out for one stores it. */
final class PolicyFit {
    private static final String WAVES = "spec.waves";
    private static final String VOTES = "spec.rollbackVote.votes";

    private final GlobalPolicy global;
    private final List<Region> regions;
    private final List<PolicyFault> faults = new ArrayList<>();

    private PolicyFit(GlobalPolicy global, List<Region> regions) {
        this.global = global;
        this.regions = regions;
    }

    /** @param regions all there are */
    static List<PolicyFault> faults(List<RegionPolicy> files, GlobalPolicy global, List<Region> regions) {
        var fit = new PolicyFit(global, regions);
        fit.waves();
        fit.votes();
        files.forEach(file -> fit.requirements(file, files));
        return fit.faults;
    }

    private void waves() {
        if (global.waves().stream().anyMatch(List::isEmpty)) {
            fault(WAVES, "[]", new Cause.EmptyWave());
        }
        var placed = new TreeSet<Region>();
        for (Region region : global.waves().stream().flatMap(List::stream).toList()) {
            if (known(WAVES, region) && !placed.add(region)) {
                fault(WAVES, region, new Cause.InTwoWaves());
            }
        }
        regions.stream().filter(region -> !placed.contains(region))
                .forEach(region -> fault(WAVES, region, new Cause.InNoWave()));
    }

    private void votes() {
        GlobalPolicy.RollbackVoteRules rules = global.rollbackVote();
        // the honest regions must be more than those that may lie
        int most = Math.max(0, (regions.size() - 1) / 2);
        if (rules.untrustedRegions() > most) {
            fault("spec.rollbackVote.untrustedRegions", rules.untrustedRegions(),
                    new Cause.TooManyUntrusted(regions.size(), most));
        }
        rules.votes().keySet().forEach(region -> known(VOTES, region));
        rules.veto().forEach(region -> known("spec.rollbackVote.veto", region));
        int votes = regions.stream().mapToInt(rules::votesOf).sum();
        if (votes <= 0) {
            fault(VOTES, 0, new Cause.NoVotes());
        }
        rules.needed().filter(needed -> needed > votes)
                .ifPresent(
                        needed -> fault("spec.rollbackVote.quorum.votes", needed, new Cause.QuorumUnreachable(votes)));
    }

    /** No promotions may wait for each other for ever. */
    private void requirements(RegionPolicy file, List<RegionPolicy> files) {
        String field = file.region() + ": spec.gates.requires";
        for (Region needed : requires(file).toList()) {
            int later = PolicyRules.wave(global, needed) - PolicyRules.wave(global, file.region());
            boolean waits = later > 0
                    ? global.barrier() != GlobalPolicy.Barrier.FREE
                    : later == 0 && global.barrier() == GlobalPolicy.Barrier.LOCKSTEP;
            if (known(field, needed) && waits) {
                fault(field, needed, new Cause.RequiredWaits(file.region(), later > 0));
            }
        }
        if (reaches(file.region(), file.region(), files, new TreeSet<>())) {
            fault(field, file.region(), new Cause.RequiresItself());
        }
    }

    private static Stream<Region> requires(RegionPolicy file) {
        return Stream.concat(Stream.of(file), file.forModels().stream()).flatMap(p -> p.gates().requires().stream())
                .distinct();
    }

    private static boolean reaches(Region from, Region goal, List<RegionPolicy> files, Set<Region> seen) {
        return files.stream().filter(f -> f.region().equals(from)).flatMap(PolicyFit::requires)
                .anyMatch(next -> next.equals(goal) || (seen.add(next) && reaches(next, goal, files, seen)));
    }

    /** Notes a fault if the region is not. */
    private boolean known(String field, Region region) {
        if (!regions.contains(region)) {
            fault(field, region, new Cause.UnknownRegion());
        }
        return regions.contains(region);
    }

    private void fault(String field, Object value, Cause.OfPolicy problem) {
        faults.add(new PolicyFault(field, value.toString(), problem));
    }
}
