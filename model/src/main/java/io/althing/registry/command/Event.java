package io.althing.registry.command;

import io.althing.registry.Alarm;
import io.althing.registry.CanaryShare;
import io.althing.registry.Cause;
import io.althing.registry.Conflict;
import io.althing.registry.Deadline;
import io.althing.registry.Dependency;
import io.althing.registry.Freeze;
import io.althing.registry.LeftOut;
import io.althing.registry.Lineage;
import io.althing.registry.RegionEvidence;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegionRollout;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Sentences;
import io.althing.registry.ServingTarget;
import io.althing.registry.TagText;
import io.althing.registry.Urgency;
import io.althing.registry.Vote;
import io.althing.registry.access.AccessToken;
import io.althing.registry.access.Subscription;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.artifact.Origin;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.Genesis;
import io.althing.registry.region.JournalRef;
import io.althing.registry.region.LocalRollback;
import io.althing.registry.region.RegionAgents;
import io.althing.registry.values.AddedLater;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.GitCommit;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.Signature;
import io.althing.registry.values.Told;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * Everything that can have happened. An accepted command yields one or more events; watchers, the event stream and the audit
 * log read the same ones, and replaying them rebuilds the audited state.
 */
public sealed interface Event {
    /** The events that stand in no audit log. */
    Set<Class<? extends Event>> HOUSEKEEPING = Set.of(TimePassed.class, DeliveryNoted.class, RegionHeard.class,
            AgentsHeard.class, WebhookStored.class);

    /** An event with a cause. */
    sealed interface Caused extends Event {
        Cause cause();

        /** Its cause in words. */
        default String why() {
            return Sentences.of(cause());
        }
    }

    record ClusterFormed(Genesis genesis) implements Event {}

    record MembershipChanged(NodeId node, Region region, String peer, Command.MembershipChange change, String reason)
            implements
                Event {}

    /** The state was formed at this {@link FeatureLevel}, or converted to it. */
    record FeatureLevelRaised(int level) implements Event {}

    record RegionKeysSet(Region region, List<String> publicKeys) implements Event {}

    record RegionAdded(Region region, String publicKey, @Told Cause cause) implements Caused {}

    record RegionRemoved(Region region, @Told Cause cause) implements Caused {}

    /** @param declaration empty if it is withdrawn */
    record AbsenceRequested(Region region, Optional<RegionRecord.Declaration> declaration) implements Event {}

    /** @param silent whether the region was given up, rather than declared absent by people */
    record RegionAbsent(Region region, boolean silent, @Told Cause cause) implements Caused {}

    /** @param conflicts what the others promoted meanwhile */
    record RegionReturned(Region region, List<Conflict> conflicts, @Told Cause cause) implements Caused {}

    record RegionHeld(Region region, @Told Cause cause) implements Caused {}

    record RegionReleased(Region region, @Told Cause cause) implements Caused {}

    /** See {@link Excuse}. */
    record RegionExcused(RolloutId rollout, Region region, boolean absent) implements Event {}

    record VoterExcused(RollbackVoteId rollbackVote, RolloutId rollout, Region region) implements Event {}

    /** Housekeeping: a heartbeat came. */
    record RegionHeard(Region region) implements Event {}

    record AgentsHeard(RegionAgents agents) implements Event {}

    /** A named agent joined, lost its lease or was forgotten, or another leads. */
    record AgentsChanged(Region region, Optional<String> leader, long term, @Told Cause cause) implements Caused {}

    /**
     * @param conflicts regions in which the version was promoted before this was reported
     * @param signature by the region's key
     */
    record LocalRollbackReported(RolloutId rollout, Region region, LocalRollback rollback, List<Region> conflicts,
            Signature signature) implements Event {}

    /** What becomes of an {@link Alarm}. */
    sealed interface OfAlarm extends Event {
        ModelName model();

        Region region();

        VersionId version();

        Alarm.Metric metric();
    }

    /** @param revision of the alarm before; 0 if there was none */
    record AlarmRaised(ModelName model, Region region, VersionId version, Alarm.Metric metric, String basis,
            long revision, Signature signature, @AddedLater Optional<Boolean> failsProbation) implements OfAlarm {}

    /** @param signature by the region's key, if the region ended it */
    record AlarmEnded(ModelName model, Region region, VersionId version, Alarm.Metric metric, Alarm.End end, String why,
            long revision, Optional<Signature> signature) implements OfAlarm {}

    record TokenIssued(AccessToken token) implements Event {}

    record TokenRevoked(Sha256 sha256, String holder) implements Event {}

    /** Housekeeping: a webhook's receiver knows of all audit entries before this one. */
    record DeliveryNoted(String webhook, long next) implements Event {}

    /** Housekeeping: agreed time moved on. */
    record TimePassed(long agreedMillis) implements Event {}

    record ModelCreated(ModelName model, String description, String owner) implements Event {}

    record TagSet(ModelName model, String key, String value) implements Event {}

    record TagDeleted(ModelName model, String key) implements Event {}

    /** @param number its number, if its name only looks like one */
    record VersionRegistered(ModelName model, VersionId version, String description, List<Artifact> artifacts,
            IoSchema ioSchema, Lineage lineage, SortedMap<String, String> metrics,
            Optional<Long> number) implements Event {}

    record ArtifactsVerified(ModelName model, VersionId version, Region region) implements Event {}

    /** @param ready whether enough regions still hold them */
    record ArtifactsForgotten(ModelName model, VersionId version, Region region, boolean ready) implements Event {}

    record VersionReady(ModelName model, VersionId version) implements Event {}

    record VersionQuarantined(ModelName model, VersionId version, @Told Cause cause) implements Caused {}

    /** A person said so, or a later rollout brought the version into service in every region: it counts as failed no more. */
    record VersionCleared(ModelName model, VersionId version, @Told Cause cause) implements Caused {}

    record AliasMoved(ModelName model, AliasName alias, VersionId version) implements Event {}

    record AliasDeleted(ModelName model, AliasName alias) implements Event {}

    record SegmentCreated(ModelName model, String name, String attribute, List<String> values) implements Event {}

    record SegmentDeleted(ModelName model, String name) implements Event {}

    /**
     * @param digest of the policy itself, by which policy sets name it
     * @param file digest of the text it was read from
     * @param signature by the region's key, so that anybody can check whose word it is
     * @param commit the commit that has the file as it is
     */
    record RegionPolicyProposed(RegionPolicy policy, Sha256 digest, Sha256 file, long replaces, Signature signature,
            Optional<GitCommit> commit) implements Event {}

    /**
     * @param digest of the policy itself, by which policy sets name it
     * @param file digest of the text it was read from
     * @param commit the commit that has the file as it is
     */
    record GlobalPolicyProposed(GlobalPolicy policy, Sha256 digest, Sha256 file, Optional<GitCommit> commit)
            implements
                Event {}

    record CandidateAssembled(long policySet, long attempt, SortedMap<Region, Sha256> files, Sha256 global,
            List<Region> changed,
            long deadline) implements Event {}

    /**
     * A proposed policy is not part of the next candidate, so that it does not keep everybody else's from being agreed.
     *
     * @param region whose policy; empty for the global one
     * @param digest of the policy
     */
    record PolicyLeftOut(Optional<Region> region, Sha256 digest, LeftOut leftOut) implements Event {}

    record CandidateVoted(long policySet, PolicySet.PolicyVote vote) implements Event {}

    record CandidateRejected(long policySet, @Told Cause cause) implements Caused {}

    record PolicySetActivated(long policySet) implements Event {}

    /**
     * @param artifacts digests of what is to be served
     * @param policySet the policies it goes by
     * @param requesters the people behind the request
     * @param approvalDeadline agreed time, milliseconds, by which it must be approved, if it needs that
     * @param commit the commit that has the file which asks for it
     * @param quarantineCause why the version is quarantined, if the request overrides that
     */
    record RolloutRequested(RolloutId rollout, ModelName model, VersionId version, List<Sha256> artifacts,
            Rollout.Kind kind, long policySet, List<Region> scope, Rollout.State state, String salt, String requestedBy,
            List<String> requesters, Optional<Long> approvalDeadline, String reason, Optional<GitCommit> commit,
            @Told("despiteQuarantine") Optional<Cause> quarantineCause) implements Event {
        /** The quarantine in words. */
        public Optional<String> despiteQuarantine() {
            return quarantineCause.map(Sentences::of);
        }
    }

    record RolloutApproved(RolloutId rollout, Rollout.Approval approval) implements Event {}

    record UrgencyRequested(RolloutId rollout, Urgency urgency) implements Event {}

    record UrgencyApproved(RolloutId rollout, Rollout.Approval approval) implements Event {}

    /** @param granted false if an approver has rejected it, so that the rollout goes on in its steps */
    record UrgencySettled(RolloutId rollout, boolean granted, @Told Cause cause) implements Caused {}

    record RolloutMoved(RolloutId rollout, Rollout.State state, @Told Cause cause) implements Caused {}

    /** A rollout waits for nothing but regions' reports, and not for ever. */
    record ReportsAwaited(RolloutId rollout, long deadline) implements Event {}

    /** @param phase where the region is with that: in its canary, monitoring, or promoted, so that the version is its stable one */
    record RegionAdvanced(RolloutId rollout, Region region, int step, int weightBasisPoints, long agreedMillis,
            RegionRollout.Phase phase) implements Event {
        /** Whether the version is the region's stable one with that. */
        public boolean promoted() {
            return phase == RegionRollout.Phase.PROMOTED;
        }
    }

    /**
     * @param basis the figures, for people
     * @param signature by the region's key
     */
    record StepPassed(RolloutId rollout, Region region, int step, RegionEvidence evidence, boolean promotable,
            String basis, Signature signature)
            implements
                Event {}

    /** What a finding changes for the region; what else follows from it stands in further events. */
    enum FindingEffect {
        NONE,
        /** The version may get traffic. */
        VALIDATED,
        /** Pauses take twice as long. */
        SLOWED,
        /** The region may go on without further evidence. */
        LET_GO,
        /** The region has to pass its step again, and to report a signal again once the rollout goes on. */
        POSTPONED,
        /** A person decides whether the region goes on measuring: see {@link Question}. */
        ASKED
    }

    /**
     * @param basis the figures, for people
     * @param signature by the region's key
     */
    record FindingReported(RolloutId rollout, Region region, Finding finding, FindingEffect effect, String basis,
            Signature signature)
            implements
                Event {}

    /** @param until agreed time, milliseconds, before which the region does not ask a person again */
    record AnalysisExtended(RolloutId rollout, Region region, long until) implements Event {}

    /** A person lets the region go on without a result of its analysis. */
    record EvidenceWaived(RolloutId rollout, Region region) implements Event {}

    record RolloutsFrozen(Freeze freeze) implements Event {}

    /** @param models those for which the freeze is lifted; empty if it ends */
    record RolloutsUnfrozen(FreezeId freeze, List<String> models, @Told Cause cause) implements Caused {}

    record PauseLifted(RolloutId rollout, Region region, int step, @Told Cause cause) implements Caused {}

    /**
     * A person lets the region take its next step outside its windows.
     *
     * @param until when the window that was closed then opens; empty if not within a year
     */
    record WindowPassed(RolloutId rollout, Region region, @Told Cause cause,
            Optional<Instant> until) implements Caused {}

    /** @param gradual whether the version leaves in the steps that the region's policy has for minor failures */
    record RegionRolledBack(RolloutId rollout, Region region, boolean watching, boolean gradual, long check,
            @Told Cause cause)
            implements
                Caused {}

    /** @param signature by the region's key; empty if the registry itself ended the watch */
    record RegionRecovery(RolloutId rollout, Region region, boolean recovered, @Told("basis") Cause cause,
            Optional<Signature> signature, @AddedLater Optional<Long> canaryUsers) implements Caused {
        public RegionRecovery(RolloutId rollout, Region region, boolean recovered, Cause cause,
                Optional<Signature> signature) {
            this(rollout, region, recovered, cause, signature, Optional.empty());
        }
    }

    record TargetChanged(ModelName model, Region region, Optional<VersionId> stable,
            Optional<CanaryShare> canary, @Told Cause cause) implements Caused {}

    /** @param signature by the region's key */
    record ActualReported(ModelName model, Region region, ServingTarget.Actual actual, Signature signature)
            implements
                Event {}

    /**
     * The region's agent cannot serve the version of its target.
     *
     * @param signature by the region's key
     */
    record RegionCannotServe(ModelName model, Region region, VersionId version, String why, Signature signature)
            implements
                Event {}

    /**
     * @param calledBy the person who asked for it
     * @param reason that person's
     */
    record RollbackVoteOpened(RollbackVoteId rollbackVote, RolloutId rollout, Optional<Region> opener,
            List<Region> voters,
            long deadline, Optional<Sha256> checkCounts, boolean minor, Optional<JournalRef> journal,
            Optional<String> calledBy, Optional<String> reason)
            implements
                Event {}

    /** @param rollout what the rollback vote is about, so that a rollout's story can be found by its id */
    record VoteCast(RolloutId rollout, Vote vote) implements Event {}

    record RollbackVoteSettled(RollbackVoteId rollbackVote, RollbackVote.Result result,
            RollbackVote.Counts counts) implements Event {}

    /** It was due and is over, whatever came of it; what did stands in the events after it. */
    record DeadlinePassed(Deadline deadline) implements Event {}

    /**
     * @param regions those that are rid of the version: it was served there, was leaving in steps, or would have come next
     * @param kept those that serve the version on for want of another
     */
    record ModelRolledBack(ModelName model, VersionId version, List<Region> regions, @Told("reason") Cause cause,
            Optional<List<Region>> kept) implements Caused {
        /** One after which no named region keeps the version. */
        public ModelRolledBack(ModelName model, VersionId version, List<Region> regions, Cause cause) {
            this(model, version, regions, cause, Optional.empty());
        }
    }

    record ServingStopped(ModelName model, List<Region> regions, @Told("reason") Cause cause) implements Caused {}

    /** See {@link ModelDetails#title}. */
    record ModelTitled(ModelName model, String title) implements Event {}

    record ModelEdited(ModelName model, Optional<String> description, Optional<String> owner) implements Event {}

    record ModelRenamed(ModelName model, ModelName to) implements Event {}

    record ModelDeleted(ModelName model, String reason) implements Event {}

    /** One step of the {@link Moves}. */
    record CatalogTidied() implements Event {}

    /** @param by who registered the version */
    record OriginRecorded(ModelName model, VersionId version, Origin origin, String by) implements Event {}

    record VersionDescribed(ModelName model, VersionId version, String description) implements Event {}

    /** @param deleted keys */
    record VersionTagged(ModelName model, VersionId version, List<TagText.Recorded> tags, List<String> deleted)
            implements
                Event {}

    /** @param archived the versions that had the stage, and are archived now */
    record StageDeclared(ModelName model, VersionId version, DeclaredStage stage, List<VersionId> archived)
            implements
                Event {}

    record VersionRenamed(ModelName model, VersionId version, VersionId to) implements Event {}

    record VersionDeleted(ModelName model, VersionId version, String reason) implements Event {}

    record Backdated(ModelName model, Optional<VersionId> version, Instant createdAt,
            Instant updatedAt) implements Event {}

    /** What a node reports of itself. It changes no row. */
    sealed interface OfNode extends Event {
        Activity activity();
    }

    record AttemptsRefused(Activity activity) implements OfNode {}

    record ArtifactUploaded(Activity activity) implements OfNode {}

    record ArtifactDeleted(Activity activity) implements OfNode {}

    record LeaderElected(Activity activity) implements OfNode {}

    record SnapshotTaken(Activity activity) implements OfNode {}

    record StateExported(Activity activity) implements OfNode {}

    record EntriesArchived(Activity activity) implements OfNode {}

    record SplitRepaired(Activity activity) implements OfNode {}

    record FeaturesServed(Dependency features, List<Region> regions, String by) implements Event {}

    record FeaturesWithdrawn(Dependency features, List<Region> regions, String reason) implements Event {}

    record FileStored(String path, Sha256 digest, long size, String by) implements Event {}

    /** @param files how many; a folder that had {@link StoredFile#AT_ONCE} may have more */
    record FilesDeleted(String path, int files) implements Event {}

    /** @param updatedAt its earlier time of update, if it was only encrypted anew */
    record WebhookStored(Subscription subscription, Optional<Instant> updatedAt) implements Event {}

    /** What the audit log has of a {@link WebhookStored}. */
    record WebhookChanged(String id, String name, String host, List<String> events, boolean active) implements Event {}

    record WebhookDeleted(String id, String name) implements Event {}

    /** Whether the event belongs in the audit log; what only keeps the machine running does not. */
    default boolean audited() {
        return !HOUSEKEEPING.contains(getClass());
    }
}
