package io.althing.planner;

import io.althing.registry.GlobalPolicyFile;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.policy.PolicyState;
import java.util.Optional;
import java.util.stream.LongStream;

/** Puts the proposed policies to the vote; the state machine knows which of them, and refuses if there is nothing new. */
final class PolicyConsensus {
    private final long deadlineMillis;

    PolicyConsensus(long deadlineMillis) {
        this.deadlineMillis = deadlineMillis;
    }

    /** The next candidate, unless one is being voted on or nobody ever proposed a policy. */
    Optional<Plan.Due> due(RegistryState state) {
        PolicyState policies = state.get(Table.POLICY_STATE, Table.ONLY).orElseGet(PolicyState::initial);
        long newest = LongStream.concat(
                state.all(Table.REGION_POLICIES, "").stream().mapToLong(RegionPolicyFile::revision),
                state.get(Table.GLOBAL_POLICIES, Table.ONLY).stream().mapToLong(GlobalPolicyFile::revision)).max()
                .orElse(0);
        long next = policies.active() + 1;
        return policies.candidate() != 0 || newest == 0
                ? Optional.empty()
                : Optional.of(new Plan.Due("assemble/" + next + "/" + policies.attempts() + "/" + newest,
                        new Command.AssembleCandidate(next, deadlineMillis)));
    }
}
