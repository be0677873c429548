package io.althing.registry.rules.policy;

import io.althing.registry.policy.FieldFault;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.PolicyRefusal;
import io.althing.registry.refusal.Refusal;
import io.althing.registry.values.Region;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Whether policies fit the cluster's regions and each other.  */
final class PolicyFit {
    private static final String WAVES = "spec.waves";
    private static final String VOTES = "spec.rollbackVote.votes";

    private final GlobalPolicy global;
    private final List<Region> regions;
    private final List<FieldFault> faults = new ArrayList<>();

    private PolicyFit(GlobalPolicy global, List<Region> regions) {
        this.global = global;
        this.regions = regions;
    }

    /** @param regions all there are */
    static List<FieldFault> faults(List<RegionPolicy> files, GlobalPolicy global, List<Region> regions) {
        var fit = new PolicyFit(global, regions);
        fit.waves();
        fit.votes();
        files.forEach(file -> fit.requirements(file, files));
        return fit.faults;
    }

    private void waves() {
        if (global.waves().stream().anyMatch(List::isEmpty)) {
            fault(WAVES, "[]", PolicyRefusal.EMPTY_WAVE);
        }
        var placed = new TreeSet<Region>();
        for (Region region : global.waves().stream().flatMap(List::stream).toList()) {
            if (known(WAVES, region) && !placed.add(region)) {
                fault(WAVES, region, PolicyRefusal.IN_TWO_WAVES);
            }
        }
        regions.stream().filter(region -> !placed.contains(region))
                .forEach(region -> fault(WAVES, region, PolicyRefusal.IN_NO_WAVE));
    }

    private void votes() {
        GlobalPolicy.RollbackVoteRules rules = global.rollbackVote();
        // the honest regions must be more than those that may lie
        int most = Math.max(0, (regions.size() - 1) / 2);
        if (rules.untrustedRegions() > most) {
            fault("spec.rollbackVote.untrustedRegions", rules.untrustedRegions(),
                    PolicyRefusal.TOO_MANY_UNTRUSTED, regions.size(), most);
        }
        rules.votes().keySet().forEach(region -> known(VOTES, region));
        rules.veto().forEach(region -> known("spec.rollbackVote.veto", region));
        int votes = regions.stream().mapToInt(rules::votesOf).sum();
        if (votes <= 0) {
            fault(VOTES, 0, PolicyRefusal.NO_VOTES);
        }
        rules.needed().filter(needed -> needed > votes)
                .ifPresent(
                        needed -> fault("spec.rollbackVote.quorum.votes", needed, PolicyRefusal.QUORUM_UNREACHABLE,
                                votes));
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
                fault(field, needed,
                        later > 0 ? PolicyRefusal.REQUIRED_GOES_LATER : PolicyRefusal.REQUIRED_GOES_IN_LOCKSTEP,
                        file.region());
            }
        }
        if (reaches(file.region(), file.region(), files, new TreeSet<>())) {
            fault(field, file.region(), PolicyRefusal.REQUIRES_IN_A_CIRCLE);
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
            fault(field, region, PolicyRefusal.UNKNOWN_REGION);
        }
        return regions.contains(region);
    }

    private void fault(String field, Object value, Refusal kind, Object... facts) {
        faults.add(new FieldFault(field, value, kind, facts));
    }
}
