package io.althing.agent.plan;

import io.althing.agent.journal.JournalAct;
import io.althing.agent.journal.Outbox;
import io.althing.policy.PolicyFile;
import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.Texts;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.FenceStore;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the agent knows besides the registry's view: a snapshot, from which it plans.
 *
 * @param policy the region's own file as it lies on disk, if it is a good one
 * @param placed what the router serves, per model
 * @param hosted the versions that are loaded and warm
 * @param unservable versions that cannot be served here, and why
 * @param failing versions whose last try failed for a reason that may pass
 * @param unproven stable versions that have the users, although their server has not said that it has them
 * @param analyses analyses by rollout, finished ones of running rollouts included
 * @param recovering regions' users being watched after going back
 * @param blobs what was fetched from the registry
 * @param rehearsed how versions answered recorded requests
 * @param testers callers who choose their version, as the router has them
 */
public record LocalState(Region region, Optional<PolicyFile.Result.ForRegion> policy, Contact contact,
        Map<ModelName, Placed> placed, Set<Hosted> hosted, Map<Hosted, String> unservable, Set<Hosted> failing,
        Set<Hosted> unproven, Map<RolloutId, AnalysisState> analyses, Outbox outbox,
        Map<RolloutId, Recovery> recovering, Map<Sha256, Blob> blobs, Asked asked,
        Map<RolloutId, Rehearsed> rehearsed, Map<ModelName, List<RegionPolicy.Tester>> testers, RollCall rollCall) {
    /** A state that has tried no version before its traffic and placed no testers. */
    public LocalState(Region region, Optional<PolicyFile.Result.ForRegion> policy, Contact contact,
            Map<ModelName, Placed> placed, Set<Hosted> hosted, Map<Hosted, String> unservable,
            Map<RolloutId, AnalysisState> analyses, Outbox outbox, Map<RolloutId, Recovery> recovering,
            Map<Sha256, Blob> blobs, Asked asked) {
        this(region, policy, contact, placed, hosted, unservable, Set.of(), Set.of(), analyses, outbox, recovering,
                blobs, asked,
                Map.of(), Map.of(), new RollCall(Optional.empty(), "", Duration.ZERO, Map.of()));
    }

    public LocalState {
        placed = Map.copyOf(placed);
        hosted = Set.copyOf(hosted);
        unservable = Map.copyOf(unservable);
        failing = Set.copyOf(failing);
        unproven = Set.copyOf(unproven);
        analyses = Map.copyOf(analyses);
        recovering = Map.copyOf(recovering);
        blobs = Map.copyOf(blobs);
        rehearsed = Map.copyOf(rehearsed);
        testers = Map.copyOf(testers);
    }

    /** How long a linearizable view allows moves forward. */
    public static final Duration FRESH = Duration.ofSeconds(5);
    private static final int MOST_WORDS = 1000;

    /**
     * When the registry was last heard.
     *
     * @param freshAt monotonic time at which the newest linearizable view was asked for, or the registry was known to pause for a hand-over; the start of the agent before the first
     * @param linearizable whether the newest question to the quorum was answered
     * @param written log index of the newest command of this agent that the registry took; an older view does not show what it changed
     */
    public record Contact(long freshAt, boolean linearizable, long written) {
        /** Whether the view at hand allows moves forward. */
        public boolean allowsForward(AgentTime now) {
            return linearizable && now.since(freshAt).compareTo(FRESH) <= 0;
        }
    }

    /** Whether a version showed what the policy requires before any traffic, with the figures. */
    public record Rehearsed(boolean valid, String basis) {}

    /**
     * What is served for a model, and since when.
     *
     * @param readAt monotonic time at which the router was last asked; empty for the agent's own gateway, which nobody else changes
     * @param fence what the router remembered at that moment
     */
    public record Placed(ActualWeights actual, AgentTime since, Optional<Long> readAt,
            Optional<FenceStore.Fence> fence) {
        /** By the agent's own gateway. */
        public Placed(ActualWeights actual, AgentTime since) {
            this(actual, since, Optional.empty(), Optional.empty());
        }

        /** The router was asked again. */
        public Placed read(AgentTime now) {
            return new Placed(actual, since, Optional.of(now.nanos()), fence);
        }
    }

    /**
     * The newest roll call among the region's agents.
     *
     * @param name this agent's, and {@code journal} the id of its journal
     * @param age for how long the quorum has shown it as the newest
     * @param rolledBackBy the other agent that rolled a canary back, even if it has been replaced or forgotten since
     * @param address at which the others read this agent's gateway
     * @param led the weights of the canaries at the leader's gateway, if that is another one and answers
     */
    public record RollCall(Optional<String> name, String journal, Duration age, Map<RolloutId, String> rolledBackBy,
            Optional<String> address, Map<RolloutId, Integer> led) {
        public RollCall {
            rolledBackBy = Map.copyOf(rolledBackBy);
            led = Map.copyOf(led);
        }

        /** Of an agent that reads no other gateway. */
        public RollCall(Optional<String> name, String journal, Duration age, Map<RolloutId, String> rolledBackBy) {
            this(name, journal, age, rolledBackBy, Optional.empty(), Map.of());
        }
    }

    /** A version that is loaded and warm. */
    public record Hosted(ModelName model, VersionId version) {}

    /**
     * Requests on the way and requests answered for good. The sets are the agent's own, read while it plans.
     *
     * @param lanes in which a request is on the way: one at a time each
     * @param settled ids of requests that were accepted or refused
     */
    public record Asked(Set<String> lanes, Set<String> settled) {
        /** Keeps the plan from changing the sets. */
        public Asked {
            lanes = Collections.unmodifiableSet(lanes);
            settled = Collections.unmodifiableSet(settled);
        }
    }

    /** For each of these models and each that it knows, a state with no other model's traffic, versions and analyses. */
    Map<ModelName, LocalState> byModel(List<ModelName> models) {
        var versions = hosted.stream().collect(Collectors.groupingBy(Hosted::model, Collectors.toSet()));
        var judged = analyses.values().stream().collect(
                Collectors.groupingBy(AnalysisState::model, Collectors.toMap(AnalysisState::rollout, state -> state)));
        return Stream.of(models, placed.keySet(), versions.keySet(), judged.keySet()).flatMap(Collection::stream)
                .distinct()
                .collect(Collectors.toMap(model -> model, model -> new LocalState(region, policy, contact,
                        placed.containsKey(model) ? Map.of(model, placed.get(model)) : Map.of(),
                        versions.getOrDefault(model, Set.of()), unservable, failing, unproven,
                        judged.getOrDefault(model, Map.of()), outbox, recovering, blobs, asked, rehearsed, testers,
                        rollCall)));
    }

    public ActualWeights actual(ModelName model) {
        return actual(placed, model);
    }

    public static ActualWeights actual(Map<ModelName, Placed> placed, ModelName model) {
        Placed known = placed.get(model);
        return known != null
                ? known.actual()
                : new ActualWeights(model, -1, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Whether the region itself took the rollout's canary back, at any time. */
    public boolean wentBack(RolloutId rollout) {
        return outbox.all().stream().anyMatch(letter -> letter.act().rollout().equals(rollout));
    }

    /** Whether it did so because of a minor metric alone. */
    boolean wentBackForLittle(RolloutId rollout) {
        return outbox.all().stream().map(Outbox.Letter::act).filter(act -> act.rollout().equals(rollout))
                .anyMatch(act -> act.failedAnalysis().filter(Command.OpenRollbackVote::minor).isPresent());
    }

    /** What a person must look into since the region took the rollout's canary back; empty if there is nothing. */
    String concern(RolloutId rollout) {
        return outbox.all().stream().map(Outbox.Letter::act)
                .filter(act -> act.rollout().equals(rollout) && act.cause() == JournalAct.Cause.BROKEN_COMPARISON)
                .map(act -> Texts.beginning(act.why(), MOST_WORDS)).findFirst().orElse("");
    }

    /** Whether the registry still has to be told that the region's analysis of the model failed. */
    boolean failedAnalysisWaits(ModelName model) {
        return outbox.waiting().stream().map(Outbox.Letter::act)
                .anyMatch(act -> act.model().equals(model) && act.failedAnalysis().isPresent());
    }

    /** Whether the registry still has to be told that this version failed here. */
    boolean harmWaits(ModelName model, VersionId version) {
        return outbox.waiting().stream().map(Outbox.Letter::act).anyMatch(act -> act.model().equals(model)
                && act.version().equals(version) && act.failedAnalysis().isPresent());
    }

    /** Whether an act of the region on the model still waits to be taken in by the registry. */
    boolean actWaits(ModelName model) {
        return outbox.waiting().stream().anyMatch(letter -> letter.act().model().equals(model));
    }

    /** Whether an act of the region against that version still waits to be taken in by the registry. */
    boolean actWaits(ModelName model, VersionId version) {
        return outbox.waiting().stream().map(Outbox.Letter::act)
                .anyMatch(act -> act.model().equals(model) && act.version().equals(version));
    }
}
