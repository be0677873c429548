package io.althing.registry.command;

import io.althing.registry.FeatureLevel;
import io.althing.registry.Lineage;
import io.althing.registry.RegionEvidence;
import io.althing.registry.ServingTarget;
import io.althing.registry.Vote;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.command.CommandRule.By;
import io.althing.registry.command.CommandRule.Effect;
import io.althing.registry.command.CommandScope.InRegions;
import io.althing.registry.command.CommandScope.OfRegion;
import io.althing.registry.command.CommandScope.OnModel;
import io.althing.registry.command.CommandScope.OnRollout;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.AgentReport;
import io.althing.registry.region.Genesis;
import io.althing.registry.region.JournalRef;
import io.althing.registry.region.LocalRollback;
import io.althing.registry.values.Actor;
import io.althing.registry.values.AddedLater;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.Blob;
import io.althing.registry.values.GitCommit;
import io.althing.registry.values.MaxSize;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.Signature;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Everything that can be asked of the registry. Every command of a release stays decodable, since a log's tail may hold it. */
public sealed interface Command {
    /** The bulky parts it carries, kept under their digests while the audit entry holds only those. */
    default List<Blob> blobs() {
        return List.of();
    }

    sealed interface OfCluster extends Command {}

    sealed interface OfCatalog extends Command permits CatalogCommand {}

    /** What concerns a model's versions and tags. */
    sealed interface OfModel extends Command, OnModel {}

    /** Whether a region belongs to the cluster and takes part in rollouts. */
    sealed interface OfPresence extends Command {
        Region region();
    }

    /** What regions agree on before any rollout. */
    sealed interface OfPolicies extends Command {}

    sealed interface OfNodes extends Command permits RecordActivity {}

    sealed interface OfAlarms extends Command permits ReportAlarm, AcceptAlarms {}

    sealed interface OfFreezes extends Command permits FreezeRollouts, UnfreezeRollouts {}

    /**
     * The cluster's first act.
     *
     * @param level of the build that proposed it
     */
    @CommandRule(by = By.FOUNDER, effect = Effect.SAFE)
    record FormCluster(Genesis genesis, Optional<Integer> level) implements OfCluster {
        /** A cluster whose seeds all run this build. */
        public FormCluster(Genesis genesis) {
            this(genesis, Optional.of(FeatureLevel.ofBuild()));
        }
    }

    /** Records a change of the replicas' membership after it took effect. */
    @CommandRule(by = By.ADMIN, effect = Effect.SAFE)
    record RecordMembership(NodeId node, Region region, String peer, MembershipChange change,
            @MaxSize(1000) String reason) implements OfCluster {}

    /** Gives the model's targets this entry's index, so that gateways that followed a lost part of the log take them. */
    @CommandRule(by = By.ADMIN, effect = Effect.FORWARD)
    record RenewTargets(ModelName model, @MaxSize(1000) String reason) implements OfCluster {}

    /** What happened to a member. */
    enum MembershipChange {
        LEARNER_ADDED, VOTER_MADE, REMOVED
    }

    /** The action of the audit entry that records a conversion of the state. Earlier releases proposed it; in the log it is refused. */
    @CommandRule(by = By.NODE, effect = Effect.SAFE)
    record RaiseFeatureLevel(int to) implements OfCluster {}

    /**
     * Lets agreed time pass and fires what is due.
     *
     * @param elapsedMillis since the last tick by the leader's monotonic clock; the state machine caps it
     */
    @CommandRule(by = By.CONTROLLER, effect = Effect.SAFE)
    record Tick(long elapsedMillis) implements OfCluster {}

    /**
     * Gives a person or service a token, which every node then knows.
     *
     * @param sha256 of the token's UTF-8 bytes; the token itself is kept nowhere
     * @param holder a pseudonymous id
     * @param expiresMillis when it ends, milliseconds since 1970; empty if never
     */
    @CommandRule(by = By.ADMIN, effect = Effect.GROWS)
    record IssueToken(Sha256 sha256, @MaxSize(128) String holder, Actor.Kind kind, List<Actor.Role> roles,
            Optional<Actor.Limits> limits, Optional<Long> expiresMillis) implements OfCluster {}

    /**
     * Says with which keys a region signs from now on.
     *
     * @param publicKeys Ed25519, raw 32 bytes in base64, the newest first; two while one follows the other
     */
    @CommandRule(by = By.ADMIN, effect = Effect.SAFE)
    record SetRegionKeys(Region region, @MaxSize(2) List<String> publicKeys) implements OfCluster {}

    /** @param holder whose it is, if it may be a token that the registry did not issue */
    @CommandRule(by = By.ADMIN, effect = Effect.SAFE)
    record RevokeToken(Sha256 sha256, @MaxSize(128) Optional<String> holder) implements OfCluster {
        public RevokeToken(Sha256 sha256) {
            this(sha256, Optional.empty());
        }
    }

    /**
     * The leader notes how far a webhook's receiver has been told, so that the next leader goes on from there.
     *
     * @param next the first audit entry that it was not told of
     */
    @CommandRule(by = By.NODE, effect = Effect.SAFE)
    record NoteDelivery(@MaxSize(64) String webhook, long next) implements OfCluster {}

    @CommandRule(by = By.OPERATOR, effect = Effect.GROWS)
    record CreateModel(ModelName model, String description, String owner) implements OfModel {}

    @CommandRule(by = By.OPERATOR, effect = Effect.GROWS)
    record SetTag(ModelName model, String key, String value) implements OfModel {}

    @CommandRule(by = By.OPERATOR, effect = Effect.SAFE)
    record DeleteTag(ModelName model, String key) implements OfModel {}

    @CommandRule(by = By.OPERATOR, effect = Effect.GROWS)
    record RegisterVersion(ModelName model, VersionId version, String description,
            @MaxSize(400) List<Artifact> artifacts, IoSchema ioSchema, Lineage lineage,
            SortedMap<String, String> metrics) implements OfModel {}

    /** A region says that it holds every artifact of the version and checked the digests. */
    @CommandRule(by = By.REGION, effect = Effect.GROWS)
    record ConfirmArtifacts(ModelName model, VersionId version, Region region) implements OfModel, OfRegion {}

    /** A region no longer holds the version's artifacts, as its policy lets it. */
    @CommandRule(by = By.REGION, effect = Effect.SAFE)
    record ForgetArtifacts(ModelName model, VersionId version, Region region) implements OfModel, OfRegion {}

    /** A region's node lacks artifacts of the version that the region had confirmed, and cannot fetch them now. */
    @CommandRule(by = By.REGION, effect = Effect.SAFE)
    record ReportArtifactsLost(ModelName model, VersionId version, Region region) implements OfModel, OfRegion {}

    /** A version that failed may be rolled out and gone back to again. */
    @CommandRule(by = By.OPERATOR, effect = Effect.FORWARD)
    record LiftQuarantine(ModelName model, VersionId version, @MaxSize(1000) String reason) implements OfModel {}

    @CommandRule(by = By.OPERATOR, effect = Effect.FORWARD)
    record MoveAlias(ModelName model, AliasName alias, VersionId version) implements OfModel {}

    @CommandRule(by = By.OPERATOR, effect = Effect.SAFE)
    record DeleteAlias(ModelName model, AliasName alias) implements OfModel {}

    /**
     * A region proposes its own policy.
     *
     * @param policy what is to hold; policy sets name it by its own digest
     * @param file the text it was read from, kept for people
     * @param replaces revision of the region's present policy file, 0 if it has none, so that a signed file is taken once
     * @param commit the commit that has the file as it is
     */
    @CommandRule(by = By.REGION, effect = Effect.GROWS)
    record ProposeRegionPolicy(RegionPolicy policy, Blob file, long replaces, Signature signature,
            Optional<GitCommit> commit) implements OfPolicies, OfRegion {
        /** A proposal of a file that is in no commit. */
        public ProposeRegionPolicy(RegionPolicy policy, Blob file, long replaces, Signature signature) {
            this(policy, file, replaces, signature, Optional.empty());
        }

        @Override
        public Region region() {
            return policy.region();
        }

        @Override
        public List<Blob> blobs() {
            return List.of(file);
        }
    }

    /**
     * An administrator proposes the global policy.
     *
     * @param policy what is to hold; policy sets name it by its own digest
     * @param file the text it was read from, kept for people
     * @param commit the commit that has the file as it is
     */
    @CommandRule(by = By.ADMIN, effect = Effect.GROWS)
    record ProposeGlobalPolicy(GlobalPolicy policy, Blob file, Optional<GitCommit> commit) implements OfPolicies {
        /** A proposal of a file that is in no commit. */
        public ProposeGlobalPolicy(GlobalPolicy policy, Blob file) {
            this(policy, file, Optional.empty());
        }

        @Override
        public List<Blob> blobs() {
            return List.of(file);
        }
    }

    /** The controller puts the proposed files to the vote as one candidate. */
    @CommandRule(by = By.CONTROLLER, effect = Effect.GROWS)
    record AssembleCandidate(long policySet, long deadlineMillis) implements OfPolicies {}

    /** A region's word on the candidate. */
    @CommandRule(by = By.REGION, effect = Effect.SAFE)
    record VoteOnCandidate(long policySet, long attempt, Region region, boolean accept,
            @MaxSize(PolicySet.Objection.MOST) List<PolicySet.Objection> objections,
            Signature signature) implements OfPolicies, OfRegion {}

    /**
     * Asks for a rollout.
     *
     * @param regions empty for every region
     * @param commit the commit that has the file which asks for it
     * @param urgent true if all users are to get the version at once; never false
     * @param despiteQuarantine true if the version may be a quarantined one; never false
     */
    @CommandRule(by = By.OPERATOR, effect = Effect.FORWARD)
    record RequestRollout(RolloutId rollout, ModelName model, VersionId version, List<Region> regions,
            @MaxSize(1000) String reason, Optional<GitCommit> commit, Optional<Boolean> urgent,
            Optional<Boolean> despiteQuarantine) implements Command, OnModel, InRegions {
        public RequestRollout {
            urgent = urgent.filter(Boolean::booleanValue);
            despiteQuarantine = despiteQuarantine.filter(Boolean::booleanValue);
        }

        /** An ordinary request. */
        public RequestRollout(RolloutId rollout, ModelName model, VersionId version, List<Region> regions,
                String reason, Optional<GitCommit> commit) {
            this(rollout, model, version, regions, reason, commit, Optional.empty(), Optional.empty());
        }

        /** An ordinary request that comes from no committed file. */
        public RequestRollout(RolloutId rollout, ModelName model, VersionId version, List<Region> regions,
                String reason) {
            this(rollout, model, version, regions, reason, Optional.empty());
        }

        public RequestRollout urgently() {
            return new RequestRollout(rollout, model, version, regions, reason, commit, Optional.of(true),
                    despiteQuarantine);
        }

        public RequestRollout evenIfQuarantined() {
            return new RequestRollout(rollout, model, version, regions, reason, commit, urgent, Optional.of(true));
        }
    }

    /**
     * An approver's word on a rollout that waits for it.
     *
     * @param comment why; a rejection needs one
     */
    @CommandRule(by = By.APPROVER, effect = Effect.FORWARD)
    record ApproveRollout(RolloutId rollout, ApprovalMeaning meaning, String comment) implements Command, OnRollout {}

    /** What an approver says: yes, or no, which ends the rollout. */
    enum ApprovalMeaning {
        APPROVE, REJECT
    }

    /** The controller moves a region to the given step of its policy. */
    @CommandRule(by = By.CONTROLLER, effect = Effect.FORWARD)
    record AdvanceRegion(RolloutId rollout, Region region, int step) implements Command {}

    /**
     * A region's agent says that its canary passed the step.
     *
     * @param step the number of steps if it passed the time of monitoring after them
     * @param basis the figures, for people
     */
    @CommandRule(by = By.REGION, effect = Effect.FORWARD)
    record ReportStepPassed(RolloutId rollout, Region region, int step, RegionEvidence evidence, boolean promotable,
            @MaxSize(1000) String basis, Signature signature) implements Command, OfRegion {
        /** A report without figures. */
        public ReportStepPassed(RolloutId rollout, Region region, int step, RegionEvidence evidence,
                boolean promotable, Signature signature) {
            this(rollout, region, step, evidence, promotable, "", signature);
        }
    }

    @CommandRule(by = By.OPERATOR, effect = Effect.SAFE)
    record PauseRollout(RolloutId rollout, @MaxSize(1000) String reason) implements Command, OnRollout {}

    @CommandRule(by = By.OPERATOR, effect = Effect.FORWARD)
    record ResumeRollout(RolloutId rollout, @MaxSize(1000) String reason) implements Command, OnRollout {}

    /** Resumes a rollout, and lets regions whose analysis ran out of time go on without its result. */
    @CommandRule(by = By.OPERATOR, effect = Effect.FORWARD)
    record ResumeWithoutEvidence(RolloutId rollout, @MaxSize(1000) String reason) implements Command, OnRollout {}

    /** A person passes the untimed pauses in which regions of the rollout wait. */
    @CommandRule(by = By.OPERATOR, effect = Effect.FORWARD)
    record PromoteRollout(RolloutId rollout, @MaxSize(1000) String reason) implements Command, OnRollout {}

    /** A person asks that all users get the version of a rollout under way at once. The policies' approvals are needed once more. */
    @CommandRule(by = By.OPERATOR, effect = Effect.FORWARD)
    record PromoteFully(RolloutId rollout, @MaxSize(1000) String reason,
            boolean despiteQuarantine) implements Command, OnRollout {}

    /** Stops an unfinished rollout and returns to stable. */
    @CommandRule(by = By.OPERATOR, effect = Effect.SAFE)
    record AbortRollout(RolloutId rollout, @MaxSize(1000) String reason) implements Command, OnRollout {}

    /**
     * Emergency rollback: takes one version of the model back at once, with or without a rollout, without a vote.
     *
     * @param version what is taken back and quarantined; empty for the newest that users of the model got
     * @param to empty for the newest version each region served that never failed; a region without one keeps what it has
     * @param regions empty for every region; the others go on
     */
    @CommandRule(by = By.OPERATOR, effect = Effect.SAFE)
    record RollbackModel(ModelName model, Optional<VersionId> version, Optional<VersionId> to, List<Region> regions,
            @MaxSize(1000) String reason) implements Command, OnModel, InRegions {}

    /** Serves nothing of the model any more, until a version is rolled out again. */
    @CommandRule(by = By.OPERATOR, effect = Effect.SAFE)
    record StopServing(ModelName model, List<Region> regions,
            @MaxSize(1000) String reason) implements Command, OnModel, InRegions {}

    /**
     * A region says what its gateways serve.
     *
     * @param concern why it took the canary back by itself, if a person must look into that before the rollout goes on; else empty
     */
    @CommandRule(by = By.REGION, effect = Effect.SAFE)
    record ReportActual(ModelName model, Region region, ServingTarget.Actual actual, @MaxSize(1000) String concern,
            Signature signature) implements Command, OfRegion {}

    /**
     * A region's agent cannot serve a version of its target.
     *
     * @param index the target's index
     * @param why what is wrong and what to do, for people
     */
    @CommandRule(by = By.REGION, effect = Effect.SAFE)
    record ReportUnservable(ModelName model, Region region, long index, VersionId version, @MaxSize(1000) String why,
            Signature signature) implements Command, OfRegion {}

    /**
     * A region found out something that its policy has an answer to.
     *
     * @param basis the figures, for people
     */
    @CommandRule(by = By.REGION, effect = Effect.SAFE)
    record ReportFinding(RolloutId rollout, Region region, Finding finding, @MaxSize(1000) String basis,
            Signature signature) implements Command, OfRegion {}

    /**
     * The canary failed a region's analysis; the region rolled back by itself and asks the others.
     *
     * @param minor whether the failure is one of a minor metric
     */
    @CommandRule(by = By.REGION, effect = Effect.SAFE)
    record OpenRollbackVote(RollbackVoteId rollbackVote, RolloutId rollout, Region region, RegionEvidence evidence,
            String basis, boolean minor, Blob checkCounts, JournalRef journal,
            Signature signature) implements Command, OfRegion {
        /** A vote about a critical metric. */
        public OpenRollbackVote(RollbackVoteId rollbackVote, RolloutId rollout, Region region, RegionEvidence evidence,
                String basis, Blob checkCounts, JournalRef journal, Signature signature) {
            this(rollbackVote, rollout, region, evidence, basis, false, checkCounts, journal, signature);
        }

        @Override
        public List<Blob> blobs() {
            return List.of(checkCounts);
        }
    }

    @CommandRule(by = By.REGION, effect = Effect.SAFE)
    record CastVote(RollbackVoteId rollbackVote, Region region, Vote.Choice choice, RegionEvidence evidence,
            String basis, Signature signature) implements Command, OfRegion {}

    /**
     * A region says what became of its users after it went back.
     *
     * @param canaryUsers how many users its analysis had counted for the canary; empty if none
     */
    @CommandRule(by = By.REGION, effect = Effect.SAFE)
    record ReportRecovery(RolloutId rollout, Region region, boolean recovered, String basis, Signature signature,
            @AddedLater Optional<Long> canaryUsers) implements Command, OfRegion {
        public ReportRecovery(RolloutId rollout, Region region, boolean recovered, String basis, Signature signature) {
            this(rollout, region, recovered, basis, signature, Optional.empty());
        }
    }

    /** A person asks the regions to vote on a rollback, each by its own checks. */
    @CommandRule(by = By.OPERATOR, effect = Effect.SAFE)
    record CallRollbackVote(RolloutId rollout, @MaxSize(1000) String reason) implements Command, OnRollout {}

    /** A region reports the next rollback of its journal. */
    @CommandRule(by = By.REGION, effect = Effect.SAFE)
    record ReportLocalRollback(Region region, LocalRollback rollback,
            Signature signature) implements Command, OfRegion {}

    /**
     * Adds a region. It is absent until its agent reports, then on hold.
     *
     * @param publicKey Ed25519, raw 32 bytes in base64
     */
    @CommandRule(by = By.ADMIN, effect = Effect.GROWS)
    record AddRegion(Region region, @MaxSize(256) String publicKey,
            @MaxSize(1000) String reason) implements OfPresence {}

    /** Removes a region that has no nodes, and is absent or drained. */
    @CommandRule(by = By.ADMIN, effect = Effect.SAFE)
    record RemoveRegion(Region region, @MaxSize(1000) String reason) implements OfPresence {}

    /** One of the two people's statements that make a region absent. */
    @CommandRule(by = By.OPERATOR, effect = Effect.SAFE)
    record DeclareRegionAbsent(Region region, @MaxSize(1000) String reason) implements OfPresence {}

    /** A rollout has waited for a silent region as long as the global policy allows, or a region that is absent or on hold has rollouts still to leave. */
    @CommandRule(by = By.CONTROLLER, effect = Effect.SAFE)
    record GiveUpRegion(Region region) implements OfPresence {}

    /** An absent region counts again and is on hold; for any other, a request to make it absent is withdrawn. */
    @CommandRule(by = By.ADMIN, effect = Effect.SAFE)
    record ReturnRegion(Region region, @MaxSize(1000) String reason) implements OfPresence {}

    /** The region keeps its stable versions and takes part in no rollout. */
    @CommandRule(by = By.OPERATOR, effect = Effect.SAFE)
    record HoldRegion(Region region, @MaxSize(1000) String reason) implements OfPresence {}

    @CommandRule(by = By.OPERATOR, effect = Effect.FORWARD)
    record ReleaseRegion(Region region, @MaxSize(1000) String reason) implements OfPresence {}

    /** An agent of the region runs and reaches a quorum. */
    @CommandRule(by = By.REGION, effect = Effect.SAFE)
    record SendHeartbeat(Region region) implements OfPresence, OfRegion {}

    /**
     * A named agent joins its region's others, makes a roll call or answers one.
     *
     * @param call the newest roll call to answer it, the next to make one
     * @param silent the revisions of the agents that have left a roll call unanswered for as long as a lease lasts
     */
    @CommandRule(by = By.REGION, effect = Effect.SAFE)
    record ReportAgent(Region region, AgentReport report, long call, @MaxSize(16) List<Long> silent,
            Signature signature) implements OfPresence, OfRegion {}

    /** A named agent is gone for good. */
    @CommandRule(by = By.OPERATOR, effect = Effect.SAFE)
    record ForgetAgent(Region region, @MaxSize(64) String name) implements OfPresence {}
}
