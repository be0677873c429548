package io.althing.registry.rules.policy;

import io.althing.registry.Cause;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Table;
import io.althing.registry.refusal.PolicyRefusal;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;

/** No rollout begins before the first policy set is active: until then nobody knows which approvals a region asks for. */
public final class FirstPolicies {
    private FirstPolicies() {}

    /** Why no rollout may be requested yet, with the step that is missing. Once it is empty, it stays so. */
    public static Optional<Rejection> refusal(RegistryState state) {
        if (Policies.active(state) > 0) {
            return Optional.empty();
        }
        List<Region> present = Presence.all(state).stream().filter(region -> Presence.present(state, region)).toList();
        List<Cause> missing = new CandidateFiles(state, present).missing();
        return Optional.of(new Rejection.NotNow("no-policy", Cause.Refused.of(
                state.get(Table.GLOBAL_POLICIES, Table.ONLY).isEmpty()
                        ? PolicyRefusal.NO_FIRST_GLOBAL_POLICY
                        : PolicyRefusal.NO_FIRST_AGREEMENT,
                missing.isEmpty() ? Cause.Refused.of(PolicyRefusal.REGIONS_ARE_VOTING) : new Cause.Several(missing))));
    }
}
