package io.althing.registry;

import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;

/**
 * What a rollout has come to, for whoever waits for it.
 *
 * @param awaiting empty once there is nothing left to wait for; a monitoring may still go on then
 */
public record RolloutOutcome(Result outcome, Optional<Awaiting> awaiting) {
    public enum Result {
        PENDING,
        /** Every region of the rollout has confirmed that its users get the version, except for any holdback. */
        SUCCEEDED,
        /** It has gone wrong for good, at least in one region. */
        FAILED
    }

    /** @param regions those that are waited for; empty if it is people, or a vote */
    public record Awaiting(Kind kind, List<Region> regions) {
        public Awaiting {
            regions = List.copyOf(regions);
        }
    }

    public enum Kind {
        APPROVAL,
        /** A person resumes or aborts a paused rollout. */
        PERSON, VOTE, STEPS,
        /** Regions confirm that they serve the version, and that it answers. */
        CONFIRMATION,
        /** Regions confirm that they have left the version. */
        ROLLBACK,
        /** Regions report whether their users have recovered. */
        RECOVERY
    }

    /** Whether it awaits that. */
    public boolean awaits(Kind kind) {
        return awaiting.filter(what -> what.kind() == kind).isPresent();
    }
}
