package io.althing.registry;

import io.althing.registry.values.Told;
import java.util.Optional;

/**
 * Why a policy that was proposed is not part of the next policy set, while everybody else's changes go on.
 *
 * @param cause the objections, or the fields at fault
 * @param objected whether regions objected to it; then it is tried again under the next active policy set or once an objecting region has another file, else with the next candidate
 * @param policySet the policy set that was active when it was left out
 * @param undecided the try in which too few regions voted, or objected to this very policy, to decide on it; then it is tried again as soon as nobody else has a change
 *        to agree on
 */
public record LeftOut(@Told Cause cause, boolean objected, long policySet, Optional<Long> undecided) {
    /** Left out for a fault or by a decision. */
    public LeftOut(Cause cause, boolean objected, long policySet) {
        this(cause, objected, policySet, Optional.empty());
    }

    /** Its cause in words. */
    public String why() {
        return Sentences.of(cause);
    }
}
