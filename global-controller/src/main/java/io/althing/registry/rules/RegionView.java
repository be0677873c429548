package io.althing.registry.rules;

import io.althing.registry.Clock;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegisteredFiles;
import io.althing.registry.RegistryState;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Segment;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Vote;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.Genesis;
import io.althing.registry.region.JournalMark;
import io.althing.registry.region.RegionAgents;
import io.althing.registry.rules.core.PerModel;
import io.althing.registry.rules.gate.Silence;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.rollback.RollbackVoteDecisions;
import io.althing.registry.values.Blob;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Everything a region's agent acts upon, read at one moment.
 *
 * @param index log index of the moment
 * @param targets what the region is meant to serve, one per model
 * @param rollouts the region's part of each model's latest rollout
 * @param rollbackVotes open rollback votes in whose voters the region is
 * @param candidate the set of policy files being voted on, if there is one
 * @param proposed the candidate's policies, one of each region; empty if there is no candidate
 * @param file the region's policy file as last proposed
 * @param back which version each model would go back to if the one served now were taken back
 * @param reports what the registry has heard of the region
 * @param segments those whose models have a target in the region, in the order in which a gateway tries them
 * @param files of the versions that the targets and {@code back} name
 * @param changes present if the view has only some models, for a reader that has the others
 */
public record RegionView(Region region, String clusterId, long index, long agreedMillis, long policySet,
        List<ServingTarget> targets, List<Part> rollouts, List<RollbackVoteView> rollbackVotes,
        Optional<PolicySet> candidate,
        List<RegionPolicy> proposed, Optional<RegionPolicyFile> file, GlobalPolicy global,
        SortedMap<ModelName, VersionId> back, Reports reports, List<SegmentView> segments,
        List<RegisteredFiles> files, Optional<Changes> changes) {
    public RegionView {
        targets = List.copyOf(targets);
        rollouts = List.copyOf(rollouts);
        rollbackVotes = List.copyOf(rollbackVotes);
        proposed = List.copyOf(proposed);
        segments = List.copyOf(segments);
        files = List.copyOf(files);
        back = fixed(back);
    }

    /** One that is fixed already is shared, like the lists. */
    @SuppressWarnings("ReferenceEquality")
    private static <K, V> SortedMap<K, V> fixed(SortedMap<K, V> map) {
        return Collections.unmodifiableSortedMap(map) == map
                ? map
                : Collections.unmodifiableSortedMap(new TreeMap<>(map));
    }

    /** A view without reports, segments and files. */
    public RegionView(Region region, String clusterId, long index, long agreedMillis, long policySet,
            List<ServingTarget> targets, List<Part> rollouts, List<RollbackVoteView> rollbackVotes,
            Optional<PolicySet> candidate, List<RegionPolicy> proposed, Optional<RegionPolicyFile> file,
            GlobalPolicy global, SortedMap<ModelName, VersionId> back) {
        this(region, clusterId, index, agreedMillis, policySet, targets, rollouts, rollbackVotes, candidate, proposed,
                file, global, back,
                new Reports(Optional.empty(), List.of(), Optional.empty(), new WatchView(List.of(), List.of())),
                List.of(), List.of(), Optional.empty());
    }

    /**
     * Which part of a {@link ViewFeed} a view is.
     *
     * @param after the position after which it begins, and {@code upTo} the last that it has
     * @param more whether later positions had changes already
     * @param models those that changed; the region has no more to do with one that the view lacks
     */
    public record Changes(String feed, long after, long upTo, boolean more, List<ModelName> models) {
        public Changes {
            models = List.copyOf(models);
        }
    }

    /** @param sharedCanary the main model's rollout whose canary has files that the segment serves in the region */
    public record SegmentView(Segment segment, Optional<RolloutId> sharedCanary) {}

    /**
     * @param heartbeat a name for the heartbeat that is due
     * @param journals how far the rollbacks of each of the region's journals are in the log
     * @param agents empty if no agent of the region has a name
     */
    public record Reports(Optional<String> heartbeat, List<JournalMark> journals, Optional<RegionAgents> agents,
            WatchView watch) {
        public Reports {
            journals = List.copyOf(journals);
        }
    }

    /**
     * A rollout as it concerns the region, with the policy it is pinned to.
     *
     * @param again a finding that was reported at an earlier step, and counts once more in this one
     * @param extendedUntil agreed time, milliseconds, while a person gives the analysis more time than its policy does
     * @param frozen the freeze that holds the region up
     * @param lacking the dependency that the region's canary waits for, in words
     * @param waivable the region's finding that a person may answer with a waiver
     */
    public record Part(Rollout rollout, RegionRollout part, RegionPolicy policy, Optional<Finding> again,
            Optional<Long> extendedUntil, Optional<FreezeId> frozen, Optional<String> lacking,
            Optional<Finding> waivable) {
        /** A part that follows its policy alone. */
        public Part(Rollout rollout, RegionRollout part, RegionPolicy policy) {
            this(rollout, part, policy, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
                    Optional.empty());
        }

        Part under(RegionPolicy equal) {
            return new Part(rollout, part, equal, again, extendedUntil, frozen, lacking, waivable);
        }

        /** Log index of the last change to either: what was refused before it may be accepted after it. */
        public long revision() {
            return Math.max(rollout.revision(), part.revision());
        }
    }

    /**
     * A rollback vote and the papers so far.
     *
     * @param rules of the policy set by which the rollout goes
     * @param checkCounts the blob that the vote names, if it is small and the region has not voted: that saves the rollback a request
     */
    public record RollbackVoteView(RollbackVote rollbackVote, List<Vote> votes,
            Optional<GlobalPolicy.RollbackVoteRules> rules, Optional<Blob> checkCounts) {
        private static final int MOST_COUNTS_BYTES = 16 * 1024;

        public RollbackVoteView {
            votes = List.copyOf(votes);
        }

        /** Reads it out of the state. */
        public static RollbackVoteView of(RegistryState state, RollbackVote rollbackVote) {
            return new RollbackVoteView(rollbackVote, state.all(Table.VOTES, rollbackVote.id() + "/"),
                    Optional.of(RollbackVoteDecisions.rules(state, rollbackVote)), Optional.empty());
        }

        private RollbackVoteView withCountsFor(Region region, RegistryState state) {
            return new RollbackVoteView(rollbackVote, votes, rules,
                    rollbackVote.checkCounts().filter(named -> votes.stream().noneMatch(v -> v.region().equals(region)))
                            .flatMap(digest -> state.get(Table.BLOBS, digest.value()))
                            .filter(counts -> counts.size() <= MOST_COUNTS_BYTES));
        }
    }

    /** Reads the view out of the state. */
    public static RegionView of(RegistryState state, Region region, long index) {
        SortedMap<ModelName, ModelView> models = new TreeMap<>();
        PerModel.names(state).forEach(model -> models.put(model, ModelView.of(state, region, model)));
        return head(state, region, index,
                models.values().stream().flatMap(model -> model.part().stream()).map(Part::rollout).toList())
                .with(models);
    }

    /**
     * The view without any model.
     *
     * @param rollouts the region's; those that wait for no region may be left out
     */
    static RegionView head(RegistryState state, Region region, long index, List<Rollout> rollouts) {
        PolicyState policies = state.get(Table.POLICY_STATE, Table.ONLY).orElseGet(PolicyState::initial);
        Optional<PolicySet> candidate = state.get(Table.POLICY_SETS, Table.ordinal(policies.candidate()))
                .filter(e -> e.state() == PolicySet.State.CANDIDATE);
        return new RegionView(region, state.get(Table.GENESIS, Table.ONLY).map(Genesis::clusterId).orElse(""), index,
                Clock.of(state).agreedMillis(), policies.active(), List.of(), List.of(), rollbackVotes(state, region),
                candidate, candidate.stream().flatMap(e -> e.files().values().stream())
                        .flatMap(digest -> state.get(Table.PINNED_POLICIES, digest.value()).stream()).toList(),
                state.get(Table.REGION_POLICIES, region.value()), Policies.global(state, policies.active()),
                new TreeMap<>(), new Reports(Silence.heartbeatDue(state, region, rollouts),
                        state.all(Table.REPORTED_JOURNALS, region + "/"), state.get(Table.AGENTS, region.value()),
                        new WatchView(List.of(), List.of())),
                List.of(), List.of(), Optional.empty());
    }

    /** The same moment under another index. */
    public RegionView at(long other) {
        return new RegionView(region, clusterId, other, agreedMillis, policySet, targets, rollouts, rollbackVotes,
                candidate, proposed, file, global, back, reports, segments, files, changes);
    }

    RegionView as(Changes part) {
        return new RegionView(region, clusterId, index, agreedMillis, policySet, targets, rollouts, rollbackVotes,
                candidate, proposed, file, global, back, reports, segments, files, Optional.of(part));
    }

    /** The same moment with these models in place of its own. */
    public RegionView with(SortedMap<ModelName, ModelView> models) {
        var columns = new ModelColumns();
        models.forEach(columns::add);
        return with(columns);
    }

    RegionView withModelsOf(RegionView other) {
        return with(ModelColumns.of(other));
    }

    /** The same moment without the other models. */
    public RegionView only(Set<ModelName> models) {
        return with(ModelColumns.of(this).only(models));
    }

    private RegionView with(ModelColumns models) {
        return new RegionView(region, clusterId, index, agreedMillis, policySet, models.targets(), models.rollouts(),
                rollbackVotes, candidate, proposed, file, global, models.back(),
                new Reports(reports.heartbeat(), reports.journals(), reports.agents(),
                        new WatchView(models.alarms(), models.terms())),
                models.segments(), models.files(), Optional.empty());
    }

    /** What it has of each model. */
    public SortedMap<ModelName, ModelView> byModel() {
        return ModelColumns.of(this).byModel();
    }

    /** The models of which the other view has something else, or nothing. Quick if both share most of their objects. */
    public Set<ModelName> differences(RegionView other) {
        return ModelColumns.of(this).differences(ModelColumns.of(other));
    }

    private static List<RollbackVoteView> rollbackVotes(RegistryState state, Region region) {
        return state.all(Table.OPEN_ROLLBACK_VOTES, "").stream()
                .flatMap(ref -> state.get(Table.ROLLBACK_VOTES, ref.rollbackVote().value()).stream())
                .filter(b -> b.voters().contains(region))
                .map(b -> RollbackVoteView.of(state, b).withCountsFor(region, state)).toList();
    }
}
