package io.althing.agent.plan;

import io.althing.policy.AnalysisSettings;
import io.althing.registry.RegionEvidence;
import io.althing.registry.RegionRollout;
import io.althing.registry.command.Command;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Signature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Judging canaries step by step, and saying so when a step is passed. */
final class AnalysisPlan {
    private AnalysisPlan() {}

    static List<AgentAction> actions(AgentPlan.Situation now) {
        var actions = new ArrayList<>(now.eachRollout(part -> {
            return part.part().compares() && part.rollout().state().analysed() && actual(now, part)
                    && !now.local().wentBack(part.rollout().id())
                            ? step(now, part)
                            : List.of();
        }));
        now.local().analyses().values().stream().filter(state -> over(now, state))
                .forEach(state -> actions.add(new AgentAction.StopAnalysis(state.model(), state.rollout())));
        return actions;
    }

    private static boolean over(AgentPlan.Situation now, AnalysisState state) {
        return now.view().rollouts().stream().filter(part -> part.rollout().id().equals(state.rollout()))
                .allMatch(part -> part.rollout().ended(List.of(part.part()))
                        && part.part().recovery() != RegionRollout.Recovery.WATCHING);
    }

    /** Whether the router serves the step's weight, live or mirrored as the step says; an analysis under another split would be wrong. */
    private static boolean actual(AgentPlan.Situation now, RegionView.Part part) {
        boolean mirrored = TargetPlan.step(part, RegionPolicy.Step.Mirror.class).isPresent();
        return now.local().actual(part.rollout().model()).canary()
                .filter(share -> share.rollout().equals(part.rollout().id()) && share.mirrored() == mirrored)
                .filter(share -> share.weightBasisPoints() == part.part().weightBasisPoints()
                        || TargetPlan.explored(part).isPresent())
                .isPresent();
    }

    private static List<AgentAction> step(AgentPlan.Situation now, RegionView.Part part) {
        if (!AnalysisSettings.judges(part.policy())) {
            return unjudged(now, part);
        }
        return Optional.ofNullable(now.local().analyses().get(part.rollout().id()))
                .filter(state -> state.step() == part.part().step()
                        && state.weightBasisPoints() == part.part().weightBasisPoints())
                .map(state -> slowed(part, state) || part.extendedUntil().isPresent() ? state.extended() : state)
                .map(state -> part.part().phase() == RegionRollout.Phase.MONITORING
                        ? monitored(now, part, state)
                        : Stream.concat(setback(now, part, state).stream(),
                                undecided(now, part, state).orElseGet(() -> passed(now, part, state)).stream())
                                .toList())
                .orElseGet(() -> List.of(new AgentAction.StartAnalysis(part.rollout().model(), part.rollout().id(),
                        part.policy(), part.part().step(), part.part().weightBasisPoints(), part.part().lastCheck())));
    }

    /** A step may wait for days after its pass or its question. A person's answer covers what blocked the step all that time. */
    private static List<AgentAction> setback(AgentPlan.Situation now, RegionView.Part part, AnalysisState state) {
        boolean blocked = state.waiting().blocked()
                || (state.waiting().doubtful() && !letGo(part));
        boolean waived = letGo(part) && !promotes(part.policy());
        boolean news = (part.part().stepPassed() && !waived && blocked)
                || (state.waiting().worsened() && (part.part().stepPassed() || part.waivable().isPresent()));
        return news && state.result() != AnalysisState.AnalysisResult.ROLLBACK
                && (now.team().leads() || RollCallPlan.holdsUp(part, state))
                        ? FindingPlan.tell(now, part, Finding.SETBACK, state.words())
                        : List.of();
    }

    /** No pass is reported while the rollout is held up: it would be old when it is used. A result that allows no step by itself is. */
    private static List<AgentAction> passed(AgentPlan.Situation now, RegionView.Part part, AnalysisState state) {
        boolean promotable = state.result() == AnalysisState.AnalysisResult.PROMOTE;
        boolean news = part.part().passed() < part.part().step() || (promotable && !part.part().promotable());
        boolean let = letGo(part) && !promotable;
        boolean sound = state.result().sound() || (let && state.result() == AnalysisState.AnalysisResult.DOUBTFUL);
        // an agent without users has not seen the end of what took a pass back
        boolean blind = state.waiting().passedUntil().isPositive() && state.stepCanary() == 0;
        boolean seen = (let && !blind) || convinces(part, state);
        RegionEvidence evidence = now.team().after(part.part().lastCheck(), state.evidence());
        boolean later = evidence.check() > part.part().lastCheck();
        boolean held = AgentPlan.betweenSteps(part)
                ? AgentPlan.votedOn(now.view(), part.rollout())
                : now.held(part.rollout());
        if (!news || !sound || !seen || !later || !paused(now, part, state) || held
                || FindingPlan.untold(part, state)) {
            return List.of();
        }
        return report(now, part, part.part().step(), evidence, promotable, state.figures());
    }

    /** Whether the step had enough users, and no metric looks worse than allowed. */
    private static boolean convinces(RegionView.Part part, AnalysisState state) {
        return Math.min(state.stepCanary(), state.stepStable()) >= part.policy().analysis().minSampleSize()
                && state.early() != AnalysisState.AnalysisResult.DOUBTFUL;
    }

    /** Whether the analysis holds the region's leader up, as it would an agent that acts alone. */
    static boolean doubts(RegionView.Part part, AnalysisState state) {
        boolean waived = part.part().phase() == RegionRollout.Phase.CANARY
                && (letGo(part) || (promotes(part.policy()) && stuck(part, state)));
        return switch (state.result()) {
            case ROLLBACK, INVALID, PARTIAL -> true;
            case DOUBTFUL, INCONCLUSIVE -> state.looksWorse() && !waived;
            case NONE, PROMOTE, CONTINUE, NO_DATA -> false;
        };
    }

    /** Whether the policy or a person lets the region go on without a result. */
    private static boolean letGo(RegionView.Part part) {
        return part.part().excused() && part.policy().analysis().onInconclusive() != RegionPolicy.OnInconclusive.EXTEND;
    }

    /** Whether the analysis had its result. Where no metric has to be proven, a passed step is one, even if a signal took the pass back. */
    private static boolean decided(RegionView.Part part) {
        return part.part().promotable() || (part.part().lastCheck() > 0 && needsNoProof(part));
    }

    private static boolean needsNoProof(RegionView.Part part) {
        return Gating.metrics(part.policy()).stream().allMatch(rule -> rule.promoteWithin().isEmpty());
    }

    /** Whether the step lacks nothing for a result but the end of its pause, a freeze or a closed window. */
    private static boolean ripe(RegionView.Part part, AnalysisState state) {
        return needsNoProof(part) && state.early() == AnalysisState.AnalysisResult.CONTINUE && convinces(part, state);
    }

    /** Whether {@code maxDuration} does not end the analysis now: it had its result, or a person or a signal has given it more time. */
    static boolean hasTime(RegionView.Part part, AnalysisState state) {
        return part.extendedUntil().isPresent() || slowed(part, state)
                || (part.waivable().isEmpty() && !letGo(part) && (decided(part) || ripe(part, state)));
    }

    /** Time is up, and the registry knows by the policy what follows. An analysis that may go on for ever does not do so without data. */
    private static Optional<List<AgentAction>> undecided(AgentPlan.Situation now, RegionView.Part part,
            AnalysisState state) {
        if (deserted(part, state) && now.team().mayPass(part.rollout().id())) {
            return Optional.of(FindingPlan.tell(now, part, Finding.NO_DATA,
                    "one version has had no user for maxDuration; " + state.words()));
        }
        RegionPolicy.OnNoData onNoData = part.policy().analysis().onNoData();
        boolean lacks = state.result() == AnalysisState.AnalysisResult.PARTIAL;
        // a standby may be without users while its region has many
        boolean silent = Math.min(state.stepCanary(), state.stepStable()) == 0 && now.team().leads();
        boolean noData = silent && onNoData != RegionPolicy.OnNoData.WAIT && !letGo(part)
                && (!state.counted() || overdue(part, state));
        boolean over = switch (state.result()) {
            case INCONCLUSIVE -> !(decided(part) || ripe(part, state))
                    || (!letGo(part) && !convinces(part, state) && stuck(part, state));
            case NO_DATA, CONTINUE -> silent && overdue(part, state) && stuck(part, state);
            case PARTIAL -> stuck(part, state)
                    && (stops(part.policy()) || (noData && onNoData == RegionPolicy.OnNoData.ROLLBACK));
            case NONE, ROLLBACK, PROMOTE, INVALID, DOUBTFUL -> false;
        };
        // under `promote` the finding passes the step for all agents
        boolean mayDoubt = !promotes(part.policy()) || now.team().noneHoldsUp(part.rollout().id());
        boolean speaks = now.team().mayPass(part.rollout().id())
                || (state.looksWorse() && mayDoubt)
                || (lacks && (now.team().leads() || RollCallPlan.holdsUp(part, state)));
        boolean waits = (!noData && ((silent && !lacks) || state.idle()))
                || state.health() == AnalysisState.Health.SUSPECTED
                || ((promotes(part.policy()) || asks(part.policy())) && FindingPlan.untold(part, state));
        return !over || !speaks || waits
                ? Optional.empty()
                : Optional.of(FindingPlan.tell(now, part, noData ? Finding.NO_DATA : Finding.INCONCLUSIVE,
                        state.basis()));
    }

    /** Whether a version has been without users for so long that the policy takes the canary back, even if the step had some before. */
    private static boolean deserted(RegionView.Part part, AnalysisState state) {
        return part.policy().analysis().onNoData() == RegionPolicy.OnNoData.ROLLBACK && !letGo(part)
                && state.unseen().toMillis() >= longest(part) && stuck(part, state);
    }

    static boolean overdue(RegionView.Part part, AnalysisState state) {
        return state.stepAge().toMillis() >= longest(part);
    }

    /** Whether time is up for an analysis that lacks something. One that had its result has as long again for each step, and after a lost pass. */
    private static boolean stuck(RegionView.Part part, AnalysisState state) {
        return state.lasted().toMillis() >= longest(part) && (!decided(part)
                || (part.part().passed() < part.part().step()
                        && state.stepLasted().minus(state.waiting().passedUntil()).toMillis() >= longest(part)));
    }

    private static boolean promotes(RegionPolicy policy) {
        return policy.analysis().onInconclusive() == RegionPolicy.OnInconclusive.PROMOTE;
    }

    private static boolean asks(RegionPolicy policy) {
        return policy.analysis().onInconclusive() == RegionPolicy.OnInconclusive.PAUSE;
    }

    private static boolean stops(RegionPolicy policy) {
        return switch (policy.analysis().onInconclusive()) {
            case PAUSE, ROLLBACK -> true;
            case EXTEND, PROMOTE -> false;
        };
    }

    /** Where a signal doubled the pauses, the analysis has twice as long as well: the signal slows the rollout and does not end it. */
    private static boolean slowed(RegionView.Part part, AnalysisState state) {
        return part.part().slow() && state.lasted().toMillis() < longest(part);
    }

    private static long longest(RegionView.Part part) {
        return (part.part().slow() ? 2 : 1) * part.policy().analysis().maxDurationMillis();
    }

    /** The version has all traffic and was compared with the one before for as long as the policy wants. */
    private static List<AgentAction> monitored(AgentPlan.Situation now, RegionView.Part part, AnalysisState state) {
        boolean over = monitoringIsDue(now, part) && state.result() != AnalysisState.AnalysisResult.ROLLBACK
                && !FindingPlan.untold(part, state)
                && (!comparing(part) || watched(now, state) >= monitoringMillis(part));
        // a person is asked at once: until then, the next rollout would end the monitoring and keep the version
        boolean asks = asks(part.policy()) && state.health() == AnalysisState.Health.BROKEN_DOWN;
        if ((over || asks) && keepsPrevious(part, state)) {
            return stops(part.policy()) && state.health() == AnalysisState.Health.BROKEN_DOWN
                    ? FindingPlan.tell(now, part, Finding.INCONCLUSIVE, state.words())
                    : List.of();
        }
        long check = Math.max(state.evidence().check(), part.part().lastCheck() + 1);
        // the breakdown that the region asked about may have been seen by an agent that is gone
        boolean unproven = part.extendedUntil().isPresent() && state.health() == AnalysisState.Health.UNKNOWN;
        return over && !unproven && part.frozen().isEmpty()
                ? report(now, part, part.policy().steps().size(),
                        new RegionEvidence(check, state.evidence().rollback(), state.evidence().promote(),
                                state.evidence().metrics()),
                        true, state.figures())
                : List.of();
    }

    /** Whether the monitoring goes on, since the previous version answers for one that is silent or has broken down. A person may pass it like a step. */
    static boolean keepsPrevious(RegionView.Part part, AnalysisState state) {
        return state.health().compareTo(AnalysisState.Health.SILENT) >= 0 && part.part().passed() < part.part().step();
    }

    static boolean monitoringMayEnd(AgentPlan.Situation now, RegionView.Part part) {
        return monitoringIsDue(now, part) && part.frozen().isEmpty();
    }

    private static boolean monitoringIsDue(AgentPlan.Situation now, RegionView.Part part) {
        return part.part().phase() == RegionRollout.Phase.MONITORING && !now.halted(part.rollout())
                && served(now, part, monitoringMillis(part));
    }

    private static long monitoringMillis(RegionView.Part part) {
        return part.policy().monitoring().map(RegionPolicy.Monitoring::durationMillis).orElse(0L);
    }

    /** Whether the confirmed target has been served for so long. The wall clock may have been set since, so it counts only for what an earlier or another agent confirmed. */
    private static boolean served(AgentPlan.Situation now, RegionView.Part part, long millis) {
        Optional<AgentTime> placed = Optional.ofNullable(now.local().placed().get(part.rollout().model()))
                .map(LocalState.Placed::since);
        boolean placedLongAgo = placed.filter(since -> now.now().since(since.nanos()).toMillis() >= millis).isPresent();
        return now.view().targets().stream().filter(t -> t.model().equals(part.rollout().model()) && t.confirmed())
                .anyMatch(t -> {
                    long confirmed = t.actual().orElseThrow().at().toEpochMilli();
                    return placed.filter(since -> since.wall().toEpochMilli() == confirmed).isPresent()
                            ? placedLongAgo
                            : now.now().wall().toEpochMilli() - millis >= confirmed
                                    || (placedLongAgo && TargetPlan.serves(now, t));
                });
    }

    /** The registry counts a pause from its order, also while the version loads or nobody watches. */
    private static boolean paused(AgentPlan.Situation now, RegionView.Part part, AnalysisState state) {
        long pause = Policies.pauseAfter(part.policy(), part.part().step()) * (part.part().slow() ? 2 : 1);
        return watched(now, state) >= pause;
    }

    /** Milliseconds for which the agent has watched the step. */
    private static long watched(AgentPlan.Situation now, AnalysisState state) {
        return now.now().since(state.since()).plus(state.watchedEarlier()).toMillis();
    }

    /** Whether the monitoring has something to judge, and does not only keep the version before loaded. */
    private static boolean comparing(RegionView.Part part) {
        return AnalysisSettings.judges(part.policy())
                && part.policy().monitoring().filter(m -> m.holdbackBasisPoints() > 0).isPresent();
    }

    /** A policy without metrics has nothing to wait for but its pauses, which the registry counts. */
    private static List<AgentAction> unjudged(AgentPlan.Situation now, RegionView.Part part) {
        boolean canary = part.part().phase() == RegionRollout.Phase.CANARY;
        if (canary && part.part().passed() >= part.part().step()) {
            return List.of();
        }
        var nothing = new RegionEvidence(part.part().lastCheck() + 1, LogWealth.ONE, LogWealth.ONE, List.of());
        return part.part().phase() == RegionRollout.Phase.MONITORING
                ? monitored(now, part, new AnalysisState(part.rollout().model(), part.rollout().id(),
                        part.part().step(), part.part().weightBasisPoints(), 0, nothing,
                        AnalysisState.AnalysisResult.NONE,
                        "", 0, 0))
                : report(now, part, part.part().step(), nothing, false, "");
    }

    private static List<AgentAction> report(AgentPlan.Situation now, RegionView.Part part, int step,
            RegionEvidence evidence, boolean promotable, String figures) {
        if (!now.team().mayPass(part.rollout().id())) {
            return List.of();
        }
        return now.tell(
                Ids.request("passed", part.rollout().id(), now.view().region(), step, evidence.check(),
                        part.revision()),
                "passed/" + part.rollout().id(), new Command.ReportStepPassed(part.rollout().id(), now.view().region(),
                        step, evidence, promotable, figures, Signature.UNSIGNED));
    }
}
