package io.althing.registry;

import io.althing.registry.values.FreezeId;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What keeps a region from its next step in a rollout, as data. {@link WaitSentences} puts it into words. */
public sealed interface Wait {
    /** Rules that clients of the API look for. */
    String WINDOW = "window";
    String FROZEN = "frozen";
    String PERSON = "person";
    String AGENT_ROLLED_BACK = "agent-rolled-back";
    /** Only in the API: a resumed monitoring that has seen the version fail. */
    String FAILING = "failing";

    /** A stable word for programs; the API calls it {@code rule}. */
    default String rule() {
        return switch (this) {
            case NotInRollout _ -> "no-such-rollout";
            case Approval _ -> "approval";
            case OpenVote _ -> "open-rollback-vote";
            case NotRunning _ -> "not-running";
            case Finished _ -> "finished-here";
            case OnHold _ -> "region-paused";
            case OfReport _ -> "unconfirmed";
            case OfMonitoring _ -> "monitoring";
            case Validation _ -> "validation";
            case Frozen _ -> FROZEN;
            case Lacking _ -> "dependency";
            case ClosedWindow _ -> WINDOW;
            case NothingToCompare _ -> "unjudged";
            case Required _ -> "requires";
            case Wave _ -> "wave";
            case Bake _ -> "bake";
            case Skew _ -> "version-skew";
            case Room _ -> "too-many-rollouts";
            case AgentRolledBack _ -> AGENT_ROLLED_BACK;
            case Person _ -> PERSON;
            case Pause _ -> "pause";
            case Evidence _ -> "evidence";
            case Proof _ -> "promote-evidence";
            case Lockstep _ -> "lockstep";
            case OfSilence _ -> "silent";
        };
    }

    /** What to tell a person; not for the rules. */
    default String detail() {
        return WaitSentences.of(this);
    }

    /** Whether time alone ends it. */
    default boolean timed() {
        return this instanceof Pause || this instanceof Bake || byWallClock();
    }

    /** Whether it ends at a time of day, and not after some agreed time. */
    default boolean byWallClock() {
        return this instanceof ClosedWindow || this instanceof Frozen;
    }

    /** A region in a rollout, with the share of its requests that the version has. */
    record At(RolloutId rollout, ModelName model, VersionId version, Region region, int basisPoints, Share share) {}

    enum Share {
        ANSWERS, COPIES, CEILING
    }

    /**
     * What follows if a person takes the region out of the rollout.
     *
     * @param strands whether regions that wait for it leave, too
     * @param stop whether it has no rollback target, so that only a stop takes it out
     */
    record Exit(At at, boolean strands, boolean stop) {}

    record NotInRollout(RolloutId rollout, Region region) implements Wait {}

    /** @param millisLeft empty for a full promotion, which has no deadline */
    record Approval(RolloutId rollout, int admins, int approvers, List<String> requesters, Optional<Long> millisLeft)
            implements
                Wait {}

    record OpenVote(RollbackVoteId vote, long millisLeft, List<Region> silent, List<Region> mayVeto) implements Wait {}

    record NotRunning(RolloutId rollout, Rollout.State state, Cause cause) implements Wait {}

    record Finished(Region region, RegionRollout.Phase phase) implements Wait {}

    record OnHold(Region region) implements Wait {}

    /** The region has not confirmed its target. */
    sealed interface OfReport extends Wait {}

    /** @param exit empty if the version was the region's stable one before the rollout */
    record UnconfirmedStep(At at, Optional<Exit> exit) implements OfReport {}

    record UnconfirmedRollback(At at) implements OfReport {}

    /** It confirms no canary, because it cannot serve its stable version. */
    record NoStable(Exit exit, ServingTarget.Fault fault, Optional<VersionId> lingering) implements OfReport {}

    sealed interface OfMonitoring extends Wait {}

    record Monitoring(At at, boolean holdback, long durationMillis) implements OfMonitoring {}

    /** The monitoring stands still, because the region cannot serve the holdback's version. */
    record NoHoldback(At at, ServingTarget.Fault fault) implements OfMonitoring {}

    record Validation(At at) implements Wait {}

    /** @param freezes how many hold the region; this one ends last */
    record Frozen(At at, FreezeId freeze, Instant until, String by, String reason, int freezes) implements Wait {}

    /** The region lacks a feature set, a component or a base of the version. */
    record Lacking(At at, Cause what) implements Wait {}

    /** @param until empty if not within a year */
    record ClosedWindow(At at, Optional<Instant> until, boolean atLeast, List<String> descriptions) implements Wait {}

    record NothingToCompare(At at) implements Wait {}

    record Required(Region region, Region other, boolean monitored) implements Wait {}

    /** @param wave the region's own, from 1 */
    record Wave(Region region, int wave, Region other) implements Wait {}

    record Bake(Region region, Region other, long millisLeft) implements Wait {}

    record Skew(Cause cause) implements Wait {}

    /** @param most the global policy's {@code maxConcurrentRollouts} */
    record Room(int most) implements Wait {}

    /** @param exit here and below: empty while no region has promoted the version, so that an abort costs nothing */
    record AgentRolledBack(At at, String agent, Optional<Exit> exit) implements Wait {}

    record Person(At at) implements Wait {}

    record Pause(At at, long millisLeft, boolean thenPerson) implements Wait {}

    record Evidence(At at, Optional<Exit> exit) implements Wait {}

    /** The last step needs evidence that harm is within the promote bounds. */
    record Proof(At at, Optional<Exit> exit) implements Wait {}

    record Lockstep(At at, Region other, int otherBasisPoints) implements Wait {}

    sealed interface OfSilence extends Wait {}

    record Silent(Exit exit) implements OfSilence {}

    /** The region is heard again, and has some time to report what happened meanwhile. */
    record HeardAgain(Region region, long millisLeft) implements OfSilence {}
}
