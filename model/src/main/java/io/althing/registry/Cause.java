package io.althing.registry;

import io.althing.registry.policy.Finding;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.refusal.Reason;
import io.althing.registry.refusal.Refusal;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why something happened, as data. Events and rows store causes, so no wording enters the audit log or a digest; {@link Sentences} puts them into
 * words. The names of a cause and of its components are stored.
 */
public sealed interface Cause {
    /** Words that no rule reads: a person's or an agent's, or a sentence that an earlier release stored. */
    record Text(String text) implements Cause {}

    /** A sentence that an earlier release stored, and what the conversion of its state found in it. */
    record Converted(String text, List<Cause> meanings) implements Cause {}

    /** A command was refused because of what a region waits for. */
    record Waits(Wait reason) implements Cause {}

    /** How a person can take a region out of a rollout. */
    record WayOut(Wait.Exit exit) implements Cause {}

    /** Why a command was refused. */
    record Refused(String kind, List<Cause> facts) implements Cause {
        /** @param facts causes, names and numbers; a collection of names is one fact, and an empty {@code Optional} says nothing */
        public static Refused of(Refusal kind, Object... facts) {
            return new Refused(kind.name(), Stream.of(facts).map(Refused::fact).toList());
        }

        public static Refused of(Reason reason) {
            return of(reason.kind(), reason.facts().toArray());
        }

        /** One after the other; empty if there is none. */
        public static Optional<Cause> all(List<Reason> reasons) {
            return reasons.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Several(reasons.stream().<Cause>map(Refused::of).toList()));
        }

        private static Cause fact(Object fact) {
            return switch (fact) {
                case Cause cause -> cause;
                case Optional<?> maybe -> maybe.map(Refused::fact).orElseGet(() -> new Text(""));
                case Collection<?> names -> new Text(String.join(", ", names.stream().map(String::valueOf).toList()));
                default -> new Text(fact.toString());
            };
        }
    }

    /** A cause, followed by its circumstances. */
    record Several(List<Cause> causes) implements Cause {}

    /** What a rollout is paused for, the newest first; one answer ends all. */
    record Pauses(List<Cause> causes) implements Cause {}

    /** The cause concerns this version, and not that of the rollout. */
    record BecauseOf(VersionId version, Cause cause) implements Cause {}

    /** What a person did. A reason may be empty. */
    sealed interface OfPerson extends Cause {}

    /** A pause, a resume or another act that its event names. */
    record ByPerson(String by, String reason) implements OfPerson {}

    record Approved(String by) implements OfPerson {}

    record Rejected(String by, String reason) implements OfPerson {}

    record NotApproved(int given, int needed) implements OfPerson {}

    /** @param unconfirmed the regions that had yet to confirm a rollback of the rollout */
    record Aborted(String by, String reason, List<Region> unconfirmed) implements OfPerson {}

    /** An emergency rollback; an alarm or a segment's main model may have asked for it in a person's place. */
    record RolledBack(String by, Cause grounds) implements OfPerson {}

    record Stopped(String by, Cause grounds) implements OfPerson {}

    record PromotedInFull(String by, String reason) implements OfPerson {}

    /** A pause withdraws the request for a full promotion. */
    record PausedSinceRequest() implements OfPerson {}

    /** What a region's agent found. A basis has the agent's figures. */
    sealed interface OfAgent extends Cause {}

    /** The region's own verdict, in time for a vote. */
    record AnalysisFailed(String basis, boolean minor) implements OfAgent {}

    /** A region's verdict that could open no vote. */
    record LateHarm(Region region, Lateness lateness, String basis) implements OfAgent {}

    enum Lateness {
        REGION_HAD_LEFT, ROLLOUT_HAD_ENDED, ONLY_IN_JOURNAL, REGION_ABSENT
    }

    /** A region's verdict on which neither a vote nor a person decided. */
    record UndecidedHarm(Region region, RolloutId rollout) implements OfAgent {}

    record FailedInRollout(RolloutId rollout) implements OfAgent {}

    record ProbationFailed(VersionId version, Region region) implements OfAgent {}

    record Found(Region region, Finding finding, String basis) implements OfAgent {}

    record Invalid(Region region, VersionId version, String basis) implements OfAgent {}

    record CannotServe(Region region, ModelName model, VersionId version, String basis) implements OfAgent {}

    /** @param concern empty if the region was cut off */
    record WentBackAlone(Region region, String concern) implements OfAgent {}

    record Alarmed(List<Region> regions, String basis) implements OfAgent {}

    /** What the regions' votes came to. */
    sealed interface OfVote extends Cause {}

    /** @param minor whether only minor metrics failed */
    record Voted(RollbackVoteId rollbackVote, Cause count, boolean minor) implements OfVote {}

    /** @param absent whether the regions that {@code abortScope} takes back are absent; otherwise there are none */
    record VotedWithoutEffect(RollbackVoteId rollbackVote, Cause count, boolean absent) implements OfVote {}

    record Veto(Region region) implements OfVote {}

    /** @param quorum empty if the policy gives a number */
    record VotesForRollback(int votes, int total, int needed,
            Optional<GlobalPolicy.QuorumRule> quorum) implements OfVote {}

    record CombinedEvidence(BigDecimal alpha) implements OfVote {}

    record VotesToKeep(int votes, int total, int needed) implements OfVote {}

    /** @param votes those for a rollback */
    record TooFewVotes(int votes, int total, int needed, boolean atDeadline) implements OfVote {}

    /** The votes suffice, but {@code untrustedRegions} asks for more regions. */
    record TooFewVoters(int voters, int needed) implements OfVote {}

    record VotersAwaited(List<Region> regions) implements OfVote {}

    record Objected(Region voter, PolicySet.Objection objection) implements OfVote {}

    record PoliciesUndecided(int voters, int regions) implements OfVote {}

    /** A field of a policy that does not fit the cluster or the other policies. */
    record PolicyFault(String field, String value, Cause problem) implements Cause {}

    /** What became of a region or its agents. */
    sealed interface OfRegion extends Cause {}

    record Added(String by, String reason) implements OfRegion {}

    /** A removal or a release. */
    record Ordered(String by, String reason) implements OfRegion {}

    record DeclaredAbsent(ByPerson first, ByPerson second) implements OfRegion {}

    record AgentSilent(long millis) implements OfRegion {}

    record AgentReports() implements OfRegion {}

    record BroughtBack(String by, String reason) implements OfRegion {}

    record RegionGone(Region region, Gone gone) implements OfRegion {}

    enum Gone {
        REMOVED, DECLARED_ABSENT, ABSENT, ON_HOLD
    }

    record RegionPutOnHold(Region region, String by) implements OfRegion {}

    /** @param absent false for the last region that is present, which only leaves its rollouts */
    record RegionSilent(Region region, long millis, boolean absent) implements OfRegion {}

    record AgentJoined(String agent, boolean again) implements OfRegion {}

    record LeaseLost(String agent) implements OfRegion {}

    record AgentForgotten(String agent, String by) implements OfRegion {}

    record LeaderUnused() implements OfRegion {}

    /** Why a region waits in vain. */
    sealed interface OfOrder extends Cause {}

    record AwaitedLeft(List<Region> regions) implements OfOrder {}

    record AwaitedMonitoringEnded(Region region) implements OfOrder {}

    record VersionSkew(Region region, ModelName model, int most, List<VersionId> others) implements OfOrder {}

    record WaveRolledBack(Region region, ModelName model, VersionId version, List<Region> wave) implements OfOrder {}

    record RequiredWentBack(Region region, Region required, VersionId version) implements OfOrder {}

    record NoneCanBegin(Region without, Cause cause) implements OfOrder {}

    /** How far a rollout has come. */
    sealed interface OfProgress extends Cause {}

    record Requested() implements OfProgress {}

    /** A region that has not left its rollout. */
    record Waiting() implements OfProgress {}

    record Step(int step, int weightBasisPoints, boolean mirrored) implements OfProgress {}

    record Promoted() implements OfProgress {}

    record HasAllTraffic(VersionId version) implements OfProgress {}

    /** @param without regions outside the rollout that are absent or on hold */
    record Confirmed(VersionId version, List<Region> without) implements OfProgress {}

    record ServedWherePresent(VersionId version) implements OfProgress {}

    /** @param serving regions that left the rollout and serve its version all the same */
    record Partly(VersionId version, List<Left> lacking, List<Left> serving) implements OfProgress {}

    record Left(Region region, Cause cause) implements OfProgress {}

    record NotConfirmedInTime(List<Region> regions) implements OfProgress {}

    record FellSilent(List<Region> regions) implements OfProgress {}

    record MonitoringReplaced(RolloutId next) implements OfProgress {}

    /** How far a rollback has come. */
    sealed interface OfRecovery extends Cause {}

    record RollbackConfirmed() implements OfRecovery {}

    record RollbackUnconfirmed(List<LateRegion> regions, VersionId version) implements OfRecovery {}

    record RecoveryUnreported(List<LateRegion> regions) implements OfRecovery {}

    /** A region whose report is overdue, and what it cannot serve. */
    record LateRegion(Region region, Optional<ServingTarget.Fault> fault) {}

    /** @param unserved regions that serve nothing of the model */
    record Recovered(List<Region> regions, List<Region> unserved) implements OfRecovery {}

    record NotRecovered(List<Region> regions) implements OfRecovery {}

    /** @param regions empty in the event of one region */
    record StoppedBeforeRecovery(List<Region> regions) implements OfRecovery {}

    /** @param unconfirmed the regions that had yet to confirm the rollback; empty if only their users were still watched */
    record RecoveryCutShort(RolloutId next, List<Region> unconfirmed) implements OfRecovery {}

    /** Why a segment follows its main model. */
    sealed interface OfMainModel extends Cause {}

    record SameFiles(ModelName model, VersionId version) implements OfMainModel {}

    /** A copy is quarantined with its original. */
    record SameFilesQuarantined(ModelName model, VersionId version, Cause cause) implements OfMainModel {}

    record MainModelUnserved() implements OfMainModel {}

    /** @param many whether the segment had too many copies of micro-versions to roll each back */
    record MainModelWentBack(boolean many) implements OfMainModel {}

    /** What is left of a version that was withdrawn. */
    sealed interface OfRemains extends Cause {}

    /** The region had no rollback target. */
    record ServesNothing(ModelName model, Region region) implements OfRemains {}

    /** The regions keep the version for want of a rollback target. */
    record Kept(ModelName model, VersionId version, List<Region> regions) implements OfRemains {}

    /** The region stays on the version that it was about to leave, for want of another. */
    record KeptPrevious(VersionId version) implements OfRemains {}

    record ServedAsBefore() implements OfRemains {}

    /** An earlier rollout brought the version to the regions. */
    record StillServed(ModelName model, VersionId version, List<Region> regions, Remedy remedy) implements OfRemains {}

    enum Remedy {
        ROLL_BACK, ROLL_BACK_IF_HARMFUL, STOP_IF_HARMFUL
    }

    /** @param vetoes regions with a veto and no checks of the version */
    record Spared(ModelName model, VersionId version, List<Region> regions, List<Region> vetoes) implements OfRemains {}

    record OnlySlower(VersionId version) implements OfRemains {}

    record AwaitsApproval(RolloutId rollout, VersionId version, List<Region> regions) implements OfRemains {}

    record MayTryAgain(ModelName model, VersionId version, List<Region> regions) implements OfRemains {}

    /** What a person has to decide in a paused rollout; its sentence names the commands. */
    sealed interface ToDecide extends Cause {}

    /** @param people who asked for the rollout or the vote; empty if a signal did */
    record ResumeOrAbort(RolloutId rollout, List<String> people) implements ToDecide {}

    /** @param waived whether the region may already go on without evidence */
    record MeasureOn(RolloutId rollout, boolean waived) implements ToDecide {}

    record HarmOfOwnVersion(RolloutId rollout, ModelName model, VersionId version, Cause harm) implements ToDecide {}

    /** @param comparing the regions that compare the rollout's version with the failed one; empty if it brings that itself */
    record HarmOfEarlierRollout(RolloutId rollout, ModelName model, VersionId version, VersionId failed,
            List<Region> comparing, Cause harm) implements ToDecide {}

    /** A region has a concern. */
    record LookIntoIt() implements Cause {}

    /** This cause, followed by circumstances. */
    default Cause and(List<? extends Cause> more) {
        List<Cause> all = Stream.concat(Stream.of(this), more.stream())
                .flatMap(cause -> cause instanceof Several(List<Cause> causes) ? causes.stream() : Stream.of(cause))
                .toList();
        return all.size() == 1 ? all.getFirst() : new Several(all);
    }

    default Cause and(Cause more) {
        return and(List.of(more));
    }

    default Cause and(Optional<? extends Cause> more) {
        return and(more.stream().toList());
    }

    /** The single causes that this one consists of; the first is the main one. */
    default Stream<Cause> parts() {
        return switch (this) {
            case Several(List<Cause> causes) -> causes.stream().flatMap(Cause::parts);
            case Pauses(List<Cause> causes) -> causes.stream().flatMap(Cause::parts);
            case Converted(_, List<Cause> meanings) -> meanings.stream();
            default -> Stream.of(this);
        };
    }

    /** The first of its {@link #parts}. */
    default Cause main() {
        return parts().findFirst().orElse(this);
    }
}
