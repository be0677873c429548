package io.althing.agent.plan;

import io.althing.canary.StepStart;
import io.althing.registry.Rollout;
import io.althing.registry.command.Command;
import io.althing.registry.policy.Windows;
import io.althing.registry.rules.ModelView;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a region's agent does next, as a value: a pure function of the registry's view, the agent's own state and the time. The
 * actions are in the order in which they are to be done; the safe ones come first.
 *
 * @param faults what nothing could be planned for, and why; the others have their actions all the same
 * @param resting the models that need no plan until there is news of them
 */
public record AgentPlan(List<AgentAction> actions, Map<String, RuntimeException> faults, Set<ModelName> resting) {
    public AgentPlan {
        actions = List.copyOf(actions);
        faults = Map.copyOf(faults);
        resting = Set.copyOf(resting);
    }

    /** The plan for all models of the view and the state. */
    public static AgentPlan plan(RegionView view, LocalState local, AgentTime now) {
        return plan(view, local, now, Set.of());
    }

    /** @param others further models, of which both may have nothing */
    public static AgentPlan plan(RegionView view, LocalState local, AgentTime now, Set<ModelName> others) {
        var actions = new ArrayList<AgentAction>();
        var situation = new Situation(view, local, now, new TreeMap<>());
        SortedMap<ModelName, Situation> models = situation.byModel(others);
        Set<ModelName> resting = new HashSet<>(models.keySet());
        Consumer<Function<Situation, List<AgentAction>>> forEachModel = part -> models.forEach((model, own) -> {
            if (actions.addAll(part.apply(own))) {
                resting.remove(model);
            }
        });
        forEachModel.accept(SafetyPlan::actions);
        forEachModel.accept(TargetPlan::actions);
        actions.addAll(
                situation.each(List.of("the journal's reports"), name -> name, name -> OutboxPlan.actions(situation)));
        actions.addAll(RollbackVotePlan.actions(situation));
        forEachModel.accept(AnalysisPlan::actions);
        forEachModel.accept(FindingPlan::actions);
        actions.addAll(situation.each(List.of("policy files"), name -> name, name -> PolicyPlan.actions(situation)));
        forEachModel.accept(RecoveryPlan::actions);
        actions.addAll(ReportPlan.actions(situation));
        actions.addAll(RollCallPlan.actions(situation));
        actions.addAll(RouterPlan.actions(situation));
        return new AgentPlan(actions, situation.faults(), models.entrySet().stream()
                .filter(own -> situation.faults().isEmpty() && resting.contains(own.getKey())
                        && Rest.reached(own.getValue(), own.getKey()))
                .map(Map.Entry::getKey).collect(Collectors.toSet()));
    }

    /** The rollouts that may not go on in the region now, whatever their analyses find: paused, voted on, frozen, without a dependency, or outside its windows. */
    public static Set<RolloutId> held(RegionView view, Instant at) {
        return view.rollouts().stream()
                .filter(part -> halted(view, part.rollout()) || part.frozen().isPresent() || part.lacking().isPresent()
                        || (!part.part().mayPass(at)
                                && Windows.closed(part.policy().gates().windows(), at).isPresent()))
                .map(part -> part.rollout().id()).collect(Collectors.toSet());
    }

    /** The rollouts whose analyses lose no time now: those that are {@link #held}, and those that wait for a step in which they go on. */
    public static Set<RolloutId> waiting(RegionView view, Instant at) {
        return Stream.concat(held(view, at).stream(),
                view.rollouts().stream().filter(AgentPlan::betweenSteps).map(part -> part.rollout().id()))
                .collect(Collectors.toSet());
    }

    /** Whether the step has passed, and the next one is analysed too. */
    static boolean betweenSteps(RegionView.Part part) {
        int step = part.part().step();
        return part.part().passed() >= step && Policies.nextWeightStep(part.policy(), step).stream()
                .anyMatch(next -> Policies.weightAt(part.policy(), next) < StepStart.FULL);
    }

    private static boolean halted(RegionView view, Rollout rollout) {
        boolean goes = rollout.state() == Rollout.State.RUNNING || rollout.state() == Rollout.State.MONITORING;
        return !goes || votedOn(view, rollout);
    }

    static boolean votedOn(RegionView view, Rollout rollout) {
        return view.rollbackVotes().stream().anyMatch(vote -> vote.rollbackVote().rollout().equals(rollout.id()));
    }

    /**
     * What a plan is made from.
     *
     * @param faults grows while the plan is made
     */
    record Situation(RegionView view, LocalState local, AgentTime now, Map<String, RuntimeException> faults) {
        Team team() {
            return Team.of(view, local.rollCall().name(), local.rollCall().journal());
        }

        /** The situation of each model by itself, so that no plan searches through the others. */
        SortedMap<ModelName, Situation> byModel(Set<ModelName> others) {
            Map<ModelName, ModelView> views = view.byModel();
            Map<ModelName, LocalState> states = local
                    .byModel(Stream.concat(views.keySet().stream(), others.stream()).toList());
            SortedMap<ModelName, Situation> models = new TreeMap<>();
            states.forEach((model, own) -> models.put(model, new Situation(
                    view.with(new TreeMap<>(Map.of(model, views.getOrDefault(model, ModelView.NONE)))), own, now,
                    faults)));
            return models;
        }

        /** Plans for each item by itself, so that a fault in one leaves the others their actions. */
        <T> List<AgentAction> each(Iterable<T> items, Function<T, String> name, Function<T, List<AgentAction>> plan) {
            var actions = new ArrayList<AgentAction>();
            for (T item : items) {
                try {
                    actions.addAll(plan.apply(item));
                } catch (RuntimeException e) {
                    faults.putIfAbsent(name.apply(item), e);
                }
            }
            return actions;
        }

        /** Plans for each rollout that the region takes part in. */
        List<AgentAction> eachRollout(Function<RegionView.Part, List<AgentAction>> plan) {
            return each(view.rollouts(), part -> "rollout " + part.rollout().id() + " of model "
                    + part.rollout().model(), plan);
        }

        /** Whether no region may give the rollout's version more traffic, because it is paused or the regions vote on it. */
        boolean halted(Rollout rollout) {
            return AgentPlan.halted(view, rollout);
        }

        /** See {@link AgentPlan#held}. */
        boolean held(Rollout rollout) {
            return AgentPlan.held(view, now.wall()).contains(rollout.id());
        }

        /** Says something unless it is on the way, was answered for good, or nobody would hear it. */
        List<AgentAction> tell(String requestId, String lane, Command command) {
            return tell(requestId, lane, command, 0);
        }

        List<AgentAction> tell(String requestId, String lane, Command command, long letter) {
            boolean pointless = !local.contact().linearizable() || local.asked().lanes().contains(lane)
                    || local.asked().settled().contains(requestId);
            return pointless ? List.of() : List.of(new AgentAction.Tell(requestId, lane, command, letter));
        }

        /** Gets a blob unless it is here or on the way. */
        List<AgentAction> fetch(Sha256 digest) {
            return local.blobs().containsKey(digest) || local.asked().lanes().contains("blob/" + digest)
                    ? List.of()
                    : List.of(new AgentAction.Fetch(digest));
        }
    }
}
