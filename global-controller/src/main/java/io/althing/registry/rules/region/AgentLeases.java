package io.althing.registry.rules.region;

import io.althing.registry.Cause;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.RegionRefusal;
import io.althing.registry.region.AgentReport;
import io.althing.registry.region.RegionAgents;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.RollCalls;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.rules.rollout.RolloutReplacement;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Which of a region's named agents hold a lease, and which leads. The agents measure each other's silence by their own monotonic clocks; the
 * registry takes a lease away only if its holder has not reported since, so no clock decides who leads.
 */
public final class AgentLeases {

    private AgentLeases() {}

    static Outcome report(DecisionContext context, Command.ReportAgent command) {
        RegionAgents before = RollCalls.of(context.state(), command.region());
        AgentReport report = command.report();
        Optional<RegionAgents.Member> known = before.find(report.name(), report.journal());
        if (!context.signedBy(command.region(), command)) {
            return DecisionContext.badSignature(command.region(), "report");
        }
        if (known.isEmpty() && taken(context.state(), before, command.silent()) >= RollCalls.MOST_AGENTS) {
            return DecisionContext.notNow("too-many-agents", RegionRefusal.TOO_MANY_AGENTS, RollCalls.MOST_AGENTS);
        }
        var self = new RegionAgents.Member(report, Math.clamp(command.call(), 0, before.call() + 1),
                context.at().index(),
                context.at().time(), false);
        var members = new ArrayList<>(before.members());
        known.ifPresentOrElse(former -> members.set(members.indexOf(former), self), () -> members.add(self));
        var news = new ArrayList<Cause>();
        if (known.filter(former -> !former.silent()).isEmpty()) {
            news.add(new Cause.AgentJoined(report.name(), known.isPresent()));
        }
        for (RegionAgents.Member late : before.awaited()) {
            if (command.silent().contains(late.revision()) && members.remove(late)) {
                members.add(new RegionAgents.Member(late.report(), late.call(), late.revision(), late.at(), true));
                news.add(new Cause.LeaseLost(late.report().name()));
            }
        }
        List<String> living = members.stream().filter(member -> !member.silent()).map(member -> member.report().name())
                .toList();
        members.removeIf(member -> member.silent() && living.contains(member.report().name())
                && unreported(context.state(), command.region(), member).isEmpty());
        List<Sha256> files = before.members().stream().map(RegionAgents.Member::report)
                .filter(former -> former.name().equals(report.name())).flatMap(former -> former.policy().stream())
                .toList();
        Optional<Sha256> edited = report.policy().filter(file -> !files.isEmpty() && !files.contains(file));
        return changed(context, before, members, edited.or(before::policy), news);
    }

    /** Places that a new agent cannot have. Silent agents keep one for their rollback; more could leave no room for an agent to report it. */
    private static int taken(RegistryState state, RegionAgents agents, List<Long> silent) {
        List<RegionAgents.Member> living = agents.living().stream().filter(m -> !silent.contains(m.revision()))
                .toList();
        boolean kept = agents.members().stream()
                .anyMatch(m -> !living.contains(m) && unreported(state, agents.region(), m).isPresent());
        return living.size() + (kept ? 1 : 0);
    }

    /** An agent that still runs joins again by itself. */
    static Outcome forget(DecisionContext context, Command.ForgetAgent command) {
        RegionAgents before = RollCalls.of(context.state(), command.region());
        List<RegionAgents.Member> rest = before.members().stream()
                .filter(member -> !member.report().name().equals(command.name())).toList();
        if (rest.size() == before.members().size()) {
            return DecisionContext.noSuch("agent", Table.key(command.region(), command.name()));
        }
        return before.members().stream().filter(member -> !rest.contains(member))
                .flatMap(member -> unreported(context.state(), command.region(), member).stream()).findFirst()
                .map(place -> RolloutReplacement.unreported(context.state(), place, command.name()))
                .orElseGet(() -> changed(context, before, rest, before.policy(),
                        List.of(new Cause.AgentForgotten(command.name(), context.actor().id()))));
    }

    /** A rollout that the agent has rolled back and the region is still in. Only the agent's place in the list holds the region up there. */
    private static Optional<Place> unreported(RegistryState state, Region region,
            RegionAgents.Member member) {
        return member.report().rolledBack().stream()
                .flatMap(id -> Place.of(state, id, region).stream())
                .filter(place -> place.part().compares() && place.rollout().state().analysed()).findFirst();
    }

    /** The sort is stable, so a leader stays until it is silent, or has no users while another agent has. */
    private static Outcome changed(DecisionContext context, RegionAgents before, List<RegionAgents.Member> all,
            Optional<Sha256> policy, List<Cause> news) {
        Optional<RegionAgents.Member> dropped = all.stream().filter(RegionAgents.Member::silent)
                .min(Comparator
                        .comparing(
                                (RegionAgents.Member m) -> unreported(context.state(), before.region(), m).isPresent())
                        .thenComparingLong(RegionAgents.Member::revision))
                .filter(oldest -> all.size() > RollCalls.MOST_AGENTS);
        List<RegionAgents.Member> members = all.stream().filter(member -> !dropped.equals(Optional.of(member))).sorted(
                Comparator.comparing(RegionAgents.Member::silent).thenComparing(member -> member.report().unused()))
                .limit(RollCalls.MOST_AGENTS).toList();
        Optional<AgentReport> leader = members.stream().filter(member -> !member.silent())
                .map(RegionAgents.Member::report).findFirst();
        boolean same = leader.flatMap(report -> before.find(report.name(), report.journal()))
                .filter(member -> before.leader().equals(Optional.of(member))).isPresent();
        List<Sha256> files = members.stream().flatMap(member -> member.report().policy().stream()).toList();
        var after = new RegionAgents(before.region(), same ? before.term() : context.at().index(),
                policy.filter(files::contains).or(() -> files.stream().findFirst()), members);
        var events = new ArrayList<Event>(List.of(new Event.AgentsHeard(after)));
        if (!same || !news.isEmpty()) {
            events.add(new Event.AgentsChanged(after.region(), leader.map(AgentReport::name), after.term(),
                    news.isEmpty() ? new Cause.LeaderUnused() : news.getFirst().and(news.subList(1, news.size()))));
        }
        return DecisionContext.accept(events);
    }

    /** Refuses what an agent said under an earlier term, which it gives as the expected revision. */
    public static Optional<Outcome> fenced(DecisionContext context, Region region) {
        return context.proposal().expectedRevision()
                .flatMap(term -> context.state().get(Table.AGENTS, region.value())
                        .filter(agents -> agents.term() != term)
                        .map(agents -> DecisionContext.notNow("lease-lost", RegionRefusal.LEASE_LOST, region,
                                agents.term(), term)));
    }
}
