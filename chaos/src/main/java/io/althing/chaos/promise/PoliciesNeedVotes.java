package io.althing.chaos.promise;

import io.althing.registry.RegionRecord;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.function.Consumer;

/** A policy set becomes active by as many regions' votes as the one before it asks for; the first needs them all. */
final class PoliciesNeedVotes implements Promise {
    private final PolicyTally tally = new PolicyTally();
    private long active;

    @Override
    public String name() {
        return "a-policy-set-becomes-active-by-its-votes";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        for (Event event : moment.events()) {
            if (event instanceof Event.CandidateAssembled e) {
                tally.assembled();
                if (e.policySet() != active + 1) {
                    wrong.accept("candidate " + e.policySet() + " follows policy set " + active);
                }
            } else if (event instanceof Event.CandidateVoted e) {
                tally.voted(e.vote().region(), e.vote().accept(), wrong);
            } else if (event instanceof Event.PolicySetActivated e) {
                tally.activated(present(moment), quorum(moment), wrong);
                active = e.policySet();
            }
        }
    }

    private GlobalPolicy.QuorumRule quorum(Moment moment) {
        return active == 0 ? GlobalPolicy.QuorumRule.ALL : Policies.global(moment.state(), active).policyQuorum();
    }

    private static List<Region> present(Moment moment) {
        return moment.state().all(Table.REGIONS, "").stream().filter(r -> !r.absent()).map(RegionRecord::region)
                .toList();
    }
}
