package io.althing.chaos.promise;

import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.values.Region;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The regions' votes on the present candidate for a policy set. One thread. */
public final class PolicyTally {
    private final Map<Region, Boolean> votes = new HashMap<>();

    /** A new candidate: earlier votes count no more. */
    public void assembled() {
        votes.clear();
    }

    /** Each region votes once on a candidate. */
    public void voted(Region region, boolean accept, Consumer<String> wrong) {
        if (votes.put(region, accept) != null) {
            wrong.accept(region + " voted twice on one candidate");
        }
    }

    /**
     * The candidate became active, which takes the quorum's yes.
     *
     * @param present the regions that are not absent
     */
    public void activated(Collection<Region> present, GlobalPolicy.QuorumRule quorum, Consumer<String> wrong) {
        List<Region> yes = present.stream().filter(region -> votes.getOrDefault(region, false)).toList();
        long needed = needed(quorum, present.size());
        if (yes.size() < needed) {
            wrong.accept("a policy set became active with the votes of " + yes + ", " + needed + " are needed");
        }
    }

    static long needed(GlobalPolicy.QuorumRule quorum, long total) {
        return switch (quorum) {
            case ALL -> total;
            case MAJORITY -> total / 2 + 1;
            case ANY -> 1;
        };
    }
}
