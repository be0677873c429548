package io.althing.agent.plan;

import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.command.Command;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Signature;
import io.althing.registry.values.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Trying a version before it gets traffic, placing testers, and telling of signals that the policy has a reaction to. */
final class FindingPlan {
    private static final int MOST_WORDS = 1000;

    private FindingPlan() {}

    static List<AgentAction> actions(AgentPlan.Situation now) {
        return now.eachRollout(part -> {
            var actions = new ArrayList<>(rehearse(now, part));
            actions.addAll(testers(now, part));
            Optional.ofNullable(now.local().analyses().get(part.rollout().id()))
                    .filter(state -> part.part().compares() && part.rollout().state().analysed())
                    .ifPresent(state -> signals(part, state)
                            .forEach(signal -> actions.addAll(tell(now, part, signal.getKey(), signal.getValue()))));
            return actions;
        });
    }

    private static Stream<Map.Entry<Finding, String>> signals(RegionView.Part part, AnalysisState state) {
        return state.signals().entrySet().stream()
                .filter(signal -> part.policy().reaction(signal.getKey()).isPresent());
    }

    /** Whether the registry may have yet to hear of a signal. It hears none once the region has promoted. */
    static boolean untold(RegionView.Part part, AnalysisState state) {
        return state.signalsDue()
                || signals(part, state).anyMatch(signal -> !part.part().findings().contains(signal.getKey()));
    }

    private static List<AgentAction> rehearse(AgentPlan.Situation now, RegionView.Part part) {
        Optional<RegionPolicy.Validation> due = part.policy().validation()
                .filter(v -> part.part().phase() == RegionRollout.Phase.WAITING && !part.part().validated()
                        && part.rollout().state() == Rollout.State.RUNNING);
        LocalState.Rehearsed known = now.local().rehearsed().get(part.rollout().id());
        if (due.isEmpty() || now.local().asked().lanes().contains("rehearse/" + part.rollout().id())) {
            return List.of();
        }
        return known == null
                ? List.of(new AgentAction.Rehearse(part.rollout().model(), part.rollout().version(),
                        part.rollout().id(), due.get()))
                : tell(now, part, known.valid() ? Finding.VALID : Finding.INVALID, known.basis());
    }

    /** Whoever asks for the stable version is also kept from a canary that leaves in steps. */
    private static List<AgentAction> testers(AgentPlan.Situation now, RegionView.Part part) {
        boolean leaving = GradualRollback.of(now, part.rollout().model()).isPresent();
        List<RegionPolicy.Tester> wanted = part.part().serves() && part.rollout().state().analysed()
                ? part.policy().testers()
                : part.policy().testers().stream().filter(tester -> leaving && !tester.canary()).toList();
        return now.local().testers().getOrDefault(part.rollout().model(), List.of()).equals(wanted)
                ? List.of()
                : List.of(new AgentAction.PlaceTesters(part.rollout().model(), wanted));
    }

    private static boolean asksPerson(RegionPolicy policy, Finding finding) {
        return switch (finding) {
            case VALID, INVALID, SETBACK -> false;
            case INCONCLUSIVE -> policy.analysis().onInconclusive() == RegionPolicy.OnInconclusive.PAUSE;
            case NO_DATA -> policy.analysis().onNoData() == RegionPolicy.OnNoData.INCONCLUSIVE
                    && asksPerson(policy, Finding.INCONCLUSIVE);
            case DRIFT, ANOMALY, EARLY_WARNING, RISK ->
                policy.reaction(finding).equals(Optional.of(RegionPolicy.Reaction.PAUSE));
        };
    }

    /** A paused rollout refuses a question to a person, and each refusal is an audit entry. It does take a signal against a step that has passed,
     * or that a waiver would pass. An analysis that a person has extended asks nobody meanwhile. */
    private static boolean refused(RegionView.Part part, Finding finding) {
        boolean signal = part.policy().reaction(finding).isPresent();
        boolean answered = part.extendedUntil().isPresent() && !finding.signal();
        return (answered || part.rollout().state() == Rollout.State.PAUSED) && asksPerson(part.policy(), finding)
                && !(signal && (part.part().stepPassed()
                        || (part.waivable().isPresent() && part.part().phase() == RegionRollout.Phase.CANARY)));
    }

    /** Tells the registry what was found until it knows. */
    static List<AgentAction> tell(AgentPlan.Situation now, RegionView.Part part, Finding finding, String basis) {
        if ((part.part().findings().contains(finding) && !part.again().equals(Optional.of(finding)))
                || refused(part, finding)) {
            return List.of();
        }
        String words = Texts.beginning(basis, MOST_WORDS);
        return now.tell(
                Ids.request("finding", part.rollout().id(), now.view().region(), finding.name(), part.revision(),
                        Ids.digest(words)),
                "finding/" + part.rollout().id(), new Command.ReportFinding(part.rollout().id(), now.view().region(),
                        finding, words, Signature.UNSIGNED));
    }
}
