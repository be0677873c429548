package io.althing.registry.rules.core;

import io.althing.registry.Cause;
import io.althing.registry.RegistryState;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.region.AgentReport;
import io.althing.registry.region.RegionAgents;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;

/** Reads what a region's named agents have said of themselves. */
public final class RollCalls {
    private RollCalls() {}

    public static final int MOST_AGENTS = 16;

    /** What a refusal says of the silent agents where these targets are served: their regions confirm without them. */
    public static Cause silent(RegistryState state, List<ServingTarget> targets, String served) {
        return targets.stream().map(ServingTarget::region)
                .flatMap(region -> of(state, region).members().stream().filter(RegionAgents.Member::silent)
                        .<Cause>map(member -> Cause.Refused.of(RollbackRefusal.AGENT_IS_SILENT, member.report().name(),
                                region, served)))
                .limit(MOST_AGENTS).reduce(Advice.NONE, Advice::clauses);
    }

    /** The name of a listed agent, silent or not, that has rolled the rollout's canary back. */
    public static Optional<String> rolledBack(RegistryState state, Region region, RolloutId rollout) {
        return of(state, region).members().stream().map(RegionAgents.Member::report)
                .filter(report -> report.rolledBack().contains(rollout))
                .map(AgentReport::name).findFirst();
    }

    /** A standby with a lease whose doubts keep the leader from passing the rollout's step. */
    public static Optional<String> doubtingStandby(RegistryState state, Region region, RolloutId rollout) {
        return of(state, region).living().stream().skip(1).map(RegionAgents.Member::report)
                .filter(report -> report.doubts().contains(rollout)).map(AgentReport::name).findFirst();
    }

    /** The agents whose analysis holds the step up; none if the region has only one. */
    public static List<String> doubting(RegistryState state, Region region, RolloutId rollout) {
        List<RegionAgents.Member> living = of(state, region).living();
        return living.stream().map(RegionAgents.Member::report)
                .filter(report -> living.size() > 1 && report.doubts().contains(rollout)).map(AgentReport::name)
                .toList();
    }

    public static RegionAgents of(RegistryState state, Region region) {
        return state.get(Table.AGENTS, region.value()).orElseGet(() -> RegionAgents.none(region));
    }
}
