package io.althing.registry;

import io.althing.registry.values.Actor;
import io.althing.registry.values.GitCommit;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Told;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One attempt to bring a version into service in a set of regions.
 *
 * @param policySet the policy set it is pinned to
 * @param scope the regions it is for, sorted
 * @param salt mixed, with the region, into sticky bucketing, so that different rollouts meet different users first
 * @param requesters the people behind the request, see {@link Actor#people}; none of them can approve it
 * @param approvals who said yes, in order
 * @param approvalDeadline agreed time, milliseconds, by which it must be approved, if it needs that
 * @param rollbackVote the rollback vote that is open or decided it
 * @param cause of its present state
 * @param commit the commit that has the file which asks for it
 * @param urgency the request to give the version to all users at once
 * @param revision log index of the last change, including the steps of its regions and those that leave it while it runs
 */
public record Rollout(RolloutId id, ModelName model, VersionId version, Kind kind, long policySet, List<Region> scope,
        String salt, State state, String requestedBy, List<String> requesters, String reason, List<Approval> approvals,
        Optional<Long> approvalDeadline,
        Optional<RollbackVoteId> rollbackVote, @Told Cause cause, Instant requestedAt, Optional<GitCommit> commit,
        Optional<Urgency> urgency, long revision) {
    public Rollout {
        scope = List.copyOf(scope);
        requesters = List.copyOf(requesters);
        approvals = List.copyOf(approvals);
    }

    /** A rollout that goes in its steps. */
    public Rollout(RolloutId id, ModelName model, VersionId version, Kind kind, long policySet, List<Region> scope,
            String salt, State state, String requestedBy, List<String> requesters, String reason,
            List<Approval> approvals, Optional<Long> approvalDeadline, Optional<RollbackVoteId> rollbackVote,
            Cause cause, Instant requestedAt, Optional<GitCommit> commit, long revision) {
        this(id, model, version, kind, policySet, scope, salt, state, requestedBy, requesters, reason, approvals,
                approvalDeadline, rollbackVote, cause, requestedAt, commit, Optional.empty(), revision);
    }

    /** Its cause in words. */
    public String why() {
        return Sentences.of(cause);
    }

    /** Whether it gives the version to all users at once. */
    public boolean urgent() {
        return urgency.filter(Urgency::granted).isPresent();
    }

    /** The request for a full promotion that waits for approvals. */
    public Optional<Urgency> urgencyAwaited() {
        return urgency.filter(asked -> !asked.granted() && state.analysed());
    }

    /** Whether there is anything to compare the version with. */
    public enum Kind {
        /** No region of the scope serves the model yet: it goes to 100 % unjudged. */
        INITIAL,
        /** A canary against the stable version. */
        CANARY
    }

    /** Where a rollout stands. */
    public enum State {
        AWAITING_APPROVAL, RUNNING, PAUSED,
        /** Every region gives the version all its traffic, and some still compare it with a holdback. */
        MONITORING, SUCCEEDED, SUCCEEDED_PARTLY, ROLLING_BACK, ROLLED_BACK, RECOVERED, ESCALATED, ABORTED;

        /** Whether traffic may still move forward. */
        public boolean active() {
            return this == AWAITING_APPROVAL || this == RUNNING || this == PAUSED;
        }

        /** Whether the version may still fail its analysis. */
        public boolean analysed() {
            return this == RUNNING || this == PAUSED || this == MONITORING;
        }

        /** Whether it has ended with its version in some regions or all. */
        public boolean succeeded() {
            return this == SUCCEEDED || this == SUCCEEDED_PARTLY;
        }

        /** Whether it has gone wrong for good. One that is monitored may have, too: see {@link RolloutOutcome}. */
        public boolean failed() {
            return !active() && this != MONITORING && this != SUCCEEDED;
        }

        /** Whether it moves no users any more; see {@link Rollout#ended}. A rollback that is left unanswered still escalates it. */
        public boolean ended() {
            return !active() && this != MONITORING && this != ROLLING_BACK && this != ROLLED_BACK;
        }

        /** As people write it. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /**
     * One person's yes.
     *
     * @param people who stand behind it, see {@link Actor#people}
     * @param role the role that it is the word of, if regions want others, too; empty if it counts for every region
     */
    public record Approval(String by, List<String> people, String comment, Instant at, Optional<Actor.Role> role) {
        public Approval {
            people = List.copyOf(people);
        }
    }

    /** Each model's latest rollout and the one that waits beside it. All others have ended. */
    public static Stream<Rollout> current(RegistryState at) {
        return Stream.concat(at.all(Table.ACTIVE_ROLLOUTS, "").stream(), at.all(Table.LATEST_ROLLOUTS, "").stream())
                .distinct().flatMap(named -> at.get(Table.ROLLOUTS, named.rollout().value()).stream());
    }

    /** The same of one model. */
    public static Stream<Rollout> current(RegistryState at, ModelName model) {
        return Stream.of(Table.ACTIVE_ROLLOUTS, Table.LATEST_ROLLOUTS)
                .flatMap(table -> at.get(table, model.value()).stream()).distinct()
                .flatMap(named -> at.get(Table.ROLLOUTS, named.rollout().value()).stream());
    }

    /** Whether nothing will change it any more: one that was rolled back has ended unless a region still watches its users. */
    public boolean ended(RegistryState at) {
        return ended(state == State.ROLLED_BACK ? at.all(Table.REGION_ROLLOUTS, id + "/") : List.of());
    }

    /** @param parts the rollout in each of its regions */
    public boolean ended(List<RegionRollout> parts) {
        return state.ended() || (state == State.ROLLED_BACK
                && parts.stream().noneMatch(part -> part.recovery() == RegionRollout.Recovery.WATCHING));
    }

    /** What {@code region} mixes into sticky bucketing: no two regions split their users alike, so that their evidence is independent. */
    public String saltIn(Region region) {
        return salt + "/" + region;
    }

    public Rollout in(State next, Cause because, long index) {
        return new Rollout(id, model, version, kind, policySet, scope, salt, next, requestedBy, requesters, reason,
                approvals, approvalDeadline, rollbackVote,
                because, requestedAt, commit, urgency, index);
    }

    public Rollout approvedBy(Approval approval, long index) {
        var all = new ArrayList<>(approvals);
        all.add(approval);
        return new Rollout(id, model, version, kind, policySet, scope, salt, state, requestedBy, requesters, reason,
                all,
                approvalDeadline, rollbackVote, cause,
                requestedAt, commit, urgency, index);
    }

    public Rollout withUrgency(Optional<Urgency> next, long index) {
        return new Rollout(id, model, version, kind, policySet, scope, salt, state, requestedBy, requesters, reason,
                approvals, approvalDeadline, rollbackVote, cause, requestedAt, commit, next, index);
    }

    public Rollout withRollbackVote(RollbackVoteId opened, long index) {
        return new Rollout(id, model, version, kind, policySet, scope, salt, state, requestedBy, requesters, reason,
                approvals, approvalDeadline,
                Optional.of(opened), cause, requestedAt, commit, urgency, index);
    }
}
