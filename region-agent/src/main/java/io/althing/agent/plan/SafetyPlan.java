package io.althing.agent.plan;

import io.althing.agent.journal.JournalAct;
import io.althing.registry.CanaryShare;
import io.althing.registry.Probation;
import io.althing.registry.RegionRollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.RegionView;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.RouteTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** When a region goes back without asking anybody. */
public final class SafetyPlan {
    private SafetyPlan() {}

    static List<AgentAction> actions(AgentPlan.Situation now) {
        var actions = new ArrayList<AgentAction>();
        unfinished(now).forEach(actions::add);
        actions.addAll(now.each(now.view().targets(), target -> "probation of model " + target.model(),
                target -> failedProbation(now, target).stream().toList()));
        actions.addAll(now.eachRollout(part -> {
            ActualWeights actual = now.local().actual(part.rollout().model());
            boolean running = actual.canary().filter(share -> share.rollout().equals(part.rollout().id())).isPresent();
            return running && !now.local().wentBack(part.rollout().id())
                    ? analysis(now, part).or(() -> partition(now, part, actual)).map(List::of).orElse(List.of())
                    : List.of();
        }));
        return actions;
    }

    /** What the region took back and the router, which did not answer then, still serves: it is told again, whatever the target says by now. */
    private static Stream<AgentAction> unfinished(AgentPlan.Situation now) {
        LocalState local = now.local();
        return local.placed().values().stream().map(LocalState.Placed::actual)
                .filter(actual -> actual.canary().filter(share -> local.wentBack(share.rollout())).isPresent())
                .filter(actual -> GradualRollback.of(now, actual.model()).isEmpty())
                .sorted(Comparator.comparing(actual -> actual.model().value()))
                .map(actual -> new AgentAction.ApplyTarget(new RouteTarget(actual.model(),
                        Math.max(0, actual.index()), actual.stable(), Optional.empty())));
    }

    /** The way back from a stable version that has failed its probation here, until the registry has taken that in. */
    private static Optional<AgentAction> failedProbation(AgentPlan.Situation now, ServingTarget target) {
        ActualWeights actual = now.local().actual(target.model());
        return target.probation().map(Probation::version)
                .filter(version -> actual.stable().equals(Optional.of(version))
                        && now.local().harmWaits(target.model(), version))
                .flatMap(version -> Optional.ofNullable(now.view().back().get(target.model()))
                        .filter(back -> !back.equals(version)))
                .flatMap(back -> {
                    var way = new RouteTarget(target.model(), Math.max(0, actual.index()), Optional.of(back),
                            Optional.empty());
                    return TargetPlan.whenHosted(now, way).stream().findFirst();
                });
    }

    private static Optional<AgentAction> analysis(AgentPlan.Situation now, RegionView.Part part) {
        return Optional.ofNullable(now.local().analyses().get(part.rollout().id()))
                .flatMap(state -> rollback(state, part.policy(), now.local().actual(state.model())));
    }

    /** The way back that an analysis demands of its canary, which is served like this; empty if it demands none. */
    public static Optional<AgentAction.LocalRollback> rollback(AnalysisState state, RegionPolicy policy,
            ActualWeights actual) {
        return actual.canary().flatMap(
                share -> cause(state).map(cause -> new AgentAction.LocalRollback(state.model(), state.rollout(),
                        share.version(), cause,
                        cause == JournalAct.Cause.FAILED_ANALYSIS ? state.basis() : state.words(),
                        state.minor() ? GradualRollback.below(policy, actual) : 0)));
    }

    /** A canary that cannot be compared is as little watched as one without a majority. */
    static Optional<JournalAct.Cause> cause(AnalysisState state) {
        return switch (state.result()) {
            case ROLLBACK -> Optional.of(JournalAct.Cause.FAILED_ANALYSIS);
            case INVALID -> Optional.of(JournalAct.Cause.BROKEN_COMPARISON);
            case NONE, PROMOTE, CONTINUE, INCONCLUSIVE, NO_DATA, PARTIAL, DOUBTFUL -> Optional.empty();
        };
    }

    /** Whether the policy wants a rollback after so long without a quorum. */
    static boolean aloneTooLong(AgentPlan.Situation now, RegionPolicy.Partition rule) {
        return rule.onPartition() == RegionPolicy.OnPartition.ROLLBACK
                && now.now().since(now.local().contact().freshAt()).toMillis() >= rule.afterMillis();
    }

    /** After a monitoring or a rollback the target decides, since a healing partition brings that news before the contact is fresh. */
    private static Optional<AgentAction> partition(AgentPlan.Situation now, RegionView.Part part,
            ActualWeights actual) {
        RegionPolicy.Partition rule = part.policy().partition();
        Duration silence = now.now().since(now.local().contact().freshAt());
        boolean unwatched = part.part().open()
                || (part.part().phase() == RegionRollout.Phase.PROMOTED && part.policy().monitoring().isEmpty());
        boolean due = unwatched && aloneTooLong(now, rule) && actual.canaryWeight() > 0
                && now.view().targets().stream().noneMatch(
                        target -> target.model().equals(actual.model()) && TargetPlan.displaced(now, target, actual));
        return due
                ? actual.canary().map(CanaryShare::version)
                        .map(version -> new AgentAction.LocalRollback(part.rollout().model(), part.rollout().id(),
                                version, JournalAct.Cause.PARTITION,
                                "no quorum for " + silence.toMillis() + " ms; the policy lets a canary run alone for "
                                        + rule.afterMillis() + " ms",
                                0))
                : Optional.empty();
    }
}
