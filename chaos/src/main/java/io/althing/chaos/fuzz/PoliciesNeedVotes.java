package io.althing.chaos.fuzz;

import io.althing.registry.Event;
import io.althing.registry.GlobalPolicy;
import io.althing.registry.Region;
import io.althing.registry.RegionRecord;
import io.althing.registry.Table;
import io.althing.registry.rules.Policies;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A policy set becomes active by as many regions' votes as the one before it asks for; the first needs them all. */
final class PoliciesNeedVotes implements Promise {
    private final Set<Region> yes = new HashSet<>();
    private long active;

    @Override
    public String name() {
        return "a-policy-set-becomes-active-by-its-votes";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        for (Event event : moment.events()) {
            if (event instanceof Event.CandidateAssembled) {
                yes.clear();
            } else if (event instanceof Event.CandidateVoted e && e.vote().accept()) {
                yes.add(e.vote().region());
            } else if (event instanceof Event.PolicySetActivated e) {
                yes.retainAll(present(moment));
                int needed = needed(moment);
                if (yes.size() < needed) {
                    wrong.accept("policy set " + e.policySet() + " became active with the votes of " + yes + ", "
                            + needed + " are needed");
                }
                active = e.policySet();
            }
        }
    }

    private int needed(Moment moment) {
        int regions = present(moment).size();
        GlobalPolicy.QuorumRule rule = active == 0
                ? GlobalPolicy.QuorumRule.ALL
                : Policies.global(moment.state(), active).policyQuorum();
        return switch (rule) {
            case ALL -> regions;
            case MAJORITY -> regions / 2 + 1;
            case ANY -> 1;
        };
    }

    private static List<Region> present(Moment moment) {
        return moment.state().all(Table.REGIONS, "").stream().filter(r -> !r.absent()).map(RegionRecord::region)
                .toList();
    }
}
