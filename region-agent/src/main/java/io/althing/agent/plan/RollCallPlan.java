package io.althing.agent.plan;

import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.Command;
import io.althing.registry.region.AgentReport;
import io.althing.registry.region.RegionAgents;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Signature;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Making and answering roll calls. They are made only while the region needs a leader, so an idle cluster writes nothing. */
public final class RollCallPlan {
    /** How long an agent may leave a roll call unanswered: twice as long as a view lets it raise a weight. */
    public static final Duration LEASE = LocalState.FRESH.multipliedBy(2);
    private static final Duration EVERY = Duration.ofSeconds(3);
    /** A fault may last for days. */
    private static final Duration EVERY_IN_FAULT = Duration.ofMinutes(1);

    private RollCallPlan() {}

    static List<AgentAction> actions(AgentPlan.Situation now) {
        boolean current = now.local().contact().allowsForward(now.now())
                && now.view().index() >= now.local().contact().written();
        return now.each(now.team().name().filter(name -> current).stream().toList(), name -> "roll calls",
                name -> staysSilent(now) ? List.of() : tell(now, report(now, name)));
    }

    /** People are told of a silent agent, so it is back only once it has left what the region left without it, unless a leader may be needed. */
    private static boolean staysSilent(AgentPlan.Situation now) {
        return now.team().self().filter(RegionAgents.Member::silent).isPresent()
                && now.team().agents().leader().isPresent() && !busy(now.view())
                && now.view().targets().stream().anyMatch(target -> behind(now, target));
    }

    /** A fault names the region. A paused rollout's target cannot be reached without a lease. */
    private static boolean behind(AgentPlan.Situation now, ServingTarget target) {
        return target.fault().isEmpty()
                && now.local().actual(target.model()).stable().filter(version -> !target.names(version)).isPresent()
                && now.view().rollouts().stream().map(RegionView.Part::rollout)
                        .noneMatch(rollout -> rollout.model().equals(target.model()) && rollout.state().analysed());
    }

    private static List<AgentAction> tell(AgentPlan.Situation now, AgentReport report) {
        RegionAgents agents = now.team().agents();
        Optional<RegionAgents.Member> self = now.team().self();
        Duration age = now.local().rollCall().age();
        List<Long> silent = agents.awaited().stream()
                .filter(member -> age.compareTo(LEASE) >= 0 && !self.equals(Optional.of(member)))
                .map(RegionAgents.Member::revision).toList();
        boolean joins = now.team().role() == Team.Role.NO_LEASE;
        boolean calls = agents.awaited().isEmpty()
                && (joins || (agents.living().size() > 1 && due(now, age)));
        boolean told = self.filter(member -> member.call() == agents.call() && member.report().equals(report))
                .isPresent();
        if (told && !joins && !calls && silent.isEmpty()) {
            return List.of();
        }
        var command = new Command.ReportAgent(now.view().region(), report, agents.call() + (calls ? 1 : 0), silent,
                Signature.UNSIGNED);
        return now.tell(Ids.request("roll-call", now.view().index(), Ids.digest(command.toString())), "roll-call",
                command);
    }

    /** A fault in a target that this agent serves is another agent's, and ends if that one is gone. So does the warning of a namesake. */
    private static boolean due(AgentPlan.Situation now, Duration age) {
        return (age.compareTo(EVERY) >= 0 && busy(now.view()))
                || (age.compareTo(EVERY_IN_FAULT) >= 0 && now.team().hasNamesake())
                || (age.compareTo(EVERY_IN_FAULT) >= 0 && now.view().targets().stream().anyMatch(
                        target -> target.fault().isPresent() && target.stable().isPresent()
                                && TargetPlan.serves(now, target)));
    }

    /** A stop keeps the fault of the target before, which is no obstacle to confirming it. */
    private static boolean busy(RegionView view) {
        return !view.rollbackVotes().isEmpty()
                || view.targets().stream().anyMatch(
                        target -> !target.confirmed() && (target.fault().isEmpty() || target.stable().isEmpty()))
                || view.rollouts().stream()
                        .anyMatch(part -> (compares(part) && part.rollout().state() != Rollout.State.PAUSED)
                                || recovers(part));
    }

    /** A watch can outlast its deadline without end; a person was called then. */
    private static boolean recovers(RegionView.Part part) {
        return part.part().recovery() == RegionRollout.Recovery.WATCHING
                && part.rollout().state() == Rollout.State.ROLLED_BACK;
    }

    private static boolean compares(RegionView.Part part) {
        return part.part().compares() && part.rollout().state().analysed();
    }

    private static AgentReport report(AgentPlan.Situation now, String name) {
        LocalState local = now.local();
        List<RolloutId> running = now.view().rollouts().stream().filter(RollCallPlan::compares)
                .map(part -> part.rollout().id()).toList();
        List<AnalysisState> analyses = running.stream().flatMap(id -> Stream.ofNullable(local.analyses().get(id)))
                .toList();
        return new AgentReport(name, now.team().journal(),
                local.policy().map(own -> own.file().digest())
                        .or(() -> now.team().self().flatMap(member -> member.report().policy())),
                now.view().targets().stream()
                        .filter(target -> (!target.confirmed() || target.fault().isPresent())
                                && TargetPlan.serves(now, target))
                        .map(target -> new AgentReport.Target(target.model(), target.index())).limit(AgentReport.MOST)
                        .toList(),
                now.view().rollouts().stream().filter(part -> part.rollout().state().analysed())
                        .filter(part -> doubts(now, part)).map(part -> part.rollout().id()).limit(AgentReport.MOST)
                        .toList(),
                running.stream().filter(id -> local.wentBack(id) && !local.wentBackForLittle(id))
                        .limit(AgentReport.MOST).toList(),
                !analyses.isEmpty() && analyses.stream().allMatch(state -> unusedInStep(now, state)),
                local.rollCall().address());
    }

    /** After the steps, doubts keep the leader from voting for the version, but only a version that does not answer keeps it from ending a monitoring. */
    private static boolean doubts(AgentPlan.Situation now, RegionView.Part part) {
        Optional<AnalysisState> checked = Optional.ofNullable(now.local().analyses().get(part.rollout().id()))
                .filter(state -> state.result() != AnalysisState.AnalysisResult.NONE);
        boolean inStep = part.part().phase() == RegionRollout.Phase.CANARY;
        return checked
                .map(state -> holdsUp(part, state) || (!inStep && RollbackVotePlan.objects(now, part.rollout(), state)))
                .orElseGet(() -> stillDoubts(now, part))
                && (checked.isEmpty() || checked.flatMap(SafetyPlan::cause).isPresent()
                        || checked.filter(state -> AnalysisPlan.keepsPrevious(part, state)).isPresent()
                        || !AnalysisPlan.monitoringMayEnd(now, part));
    }

    /** Only a check ends a doubt, also after a restart. An agent that cannot serve the model takes none. */
    private static boolean stillDoubts(AgentPlan.Situation now, RegionView.Part part) {
        return now.team().self().filter(member -> member.report().doubts().contains(part.rollout().id())).isPresent()
                && now.local().unservable().keySet().stream()
                        .noneMatch(version -> version.model().equals(part.rollout().model()));
    }

    /** Whether the leader has to wait for this analysis. It waits for none to which nobody came. */
    static boolean holdsUp(RegionView.Part part, AnalysisState state) {
        boolean nobody = (state.visitors() != AnalysisState.Visitors.SOME && unused(state))
                || (state.idle() && AnalysisPlan.overdue(part, state));
        // regular users whom the version has never answered are no evidence, and no arrivals after a restart
        boolean unanswered = part.part().phase() == RegionRollout.Phase.MONITORING
                && AnalysisPlan.keepsPrevious(part, state);
        return AnalysisPlan.doubts(part, state) && (unanswered || !nobody);
    }

    private static boolean unusedInStep(AgentPlan.Situation now, AnalysisState state) {
        return state.bypassed() && now.now().since(state.since()).compareTo(LEASE) >= 0;
    }

    private static boolean unused(AnalysisState state) {
        return state.lasted().plus(state.waiting().forUsers()).compareTo(LEASE) >= 0 && !state.counted();
    }
}
