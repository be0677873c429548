package io.althing.resource.rollout;

import io.althing.answer.RegionStatus;
import io.althing.answer.TargetStatus;
import io.althing.http.Call;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegistryState;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.region.Genesis;
import io.althing.registry.region.RegionAgents;
import io.althing.registry.rules.region.Regions;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.store.RegistryStore;
import io.althing.store.StoreStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reads regions with as much of what they serve as a caller wants.
 *
 * @param models only these; empty for all
 * @param quiet a region lists so many {@linkplain TargetStatus#quiet quiet} targets with a stable version, and counts the others
 */
record RegionStatuses(StoreStatus replica, Optional<List<ModelName>> models, int quiet) {
    static RegionStatuses whole(RegistryStore store) {
        return new RegionStatuses(store.status(), Optional.empty(), Integer.MAX_VALUE);
    }

    static RegionStatuses of(Call call, RegistryStore store) {
        return new RegionStatuses(store.status(), call.query("models", ModelName::listed), call.query("quiet", text -> {
            int most = Integer.parseInt(text);
            if (most < 0) {
                throw new IllegalArgumentException("it must be 0 or more");
            }
            return most;
        }).orElse(Integer.MAX_VALUE));
    }

    List<RegionStatus> all(RegistryState state) {
        SortedMap<ModelName, List<ServingTarget>> targets = targets(state);
        return state.all(Table.REGIONS, "").stream().map(row -> status(state, row, targets)).toList();
    }

    Optional<RegionStatus> find(RegistryState state, Region region) {
        return state.get(Table.REGIONS, region.value()).map(row -> status(state, row, targets(state)));
    }

    /** Without those that deleted models have left. A model with a stable version cannot be deleted. */
    private SortedMap<ModelName, List<ServingTarget>> targets(RegistryState state) {
        return models.map(names -> names.stream().flatMap(name -> state.all(Table.TARGETS, name + "/").stream()))
                .orElseGet(() -> TableScan.of(state, Table.TARGETS, ""))
                .filter(target -> target.stable().isPresent()
                        || state.get(Table.MODELS, target.model().value()).isPresent())
                .collect(Collectors.groupingBy(ServingTarget::model, TreeMap::new, Collectors.toList()));
    }

    private RegionStatus status(RegistryState state, RegionRecord row,
            SortedMap<ModelName, List<ServingTarget>> targets) {
        Region region = row.region();
        List<TargetStatus> listed = new ArrayList<>();
        int allQuiet = 0;
        for (ServingTarget target : targets.values().stream().flatMap(List::stream)
                .filter(each -> each.region().equals(region)).toList()) {
            boolean counted = target.stable().isPresent() && TargetStatus.quiet(target, target.confirmed());
            allQuiet += counted ? 1 : 0;
            if (!counted || allQuiet <= quiet) {
                listed.add(TargetStatus.of(state, target));
            }
        }
        return new RegionStatus(row,
                state.get(Table.AGENTS, region.value()).orElseGet(() -> RegionAgents.none(region)), listed,
                Optional.of(allQuiet - quiet).filter(more -> more > 0),
                state.all(Table.MEMBERS, "").stream().filter(member -> member.region().equals(region)).map(this::node)
                        .toList(),
                Regions.behind(state, region, targets), Regions.advice(state, row));
    }

    private RegionStatus.Node node(Genesis.Member member) {
        return new RegionStatus.Node(member.node(), member.peer(), replica.leader().equals(Optional.of(member.node())),
                replica.members().stream().filter(known -> known.node().equals(member.node())).findFirst()
                        .map(StoreStatus.MemberStatus::voter));
    }
}
