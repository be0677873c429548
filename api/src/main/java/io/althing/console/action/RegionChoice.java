package io.althing.console.action;

import io.althing.console.layout.PageLayout;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegistryState;
import io.althing.registry.Segment;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.ActivePolicies;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.values.Actor;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The regions that "Roll out" offers the reader.
 *
 * @param unserved those of them that serve nothing of the model
 * @param away the cluster's regions that are absent or on hold
 * @param ends the policies without a canary, the freezes, and what a rollout's beginning would end of the one before, in words
 */
public record RegionChoice(List<String> offered, List<String> unserved, List<String> away, String ends) {
    public RegionChoice {
        offered = List.copyOf(offered);
        unserved = List.copyOf(unserved);
        away = List.copyOf(away);
    }

    public static RegionChoice of(RegistryState state, ModelName model, PageLayout layout) {
        List<Region> own = layout.actor().limits().map(Actor.Limits::regions).orElse(List.of());
        List<Region> present = state.all(Table.REGIONS, "").stream()
                .filter(region -> !region.absent() && !region.paused()).map(RegionRecord::region).toList();
        List<Region> ofMain = Segment.heldBy(state, model).map(segment -> serving(state, segment.model()))
                .orElse(present);
        List<Region> offered = present.stream()
                .filter(region -> (own.isEmpty() || own.contains(region))
                        && ofMain.contains(region))
                .toList();
        List<Region> served = serving(state, model);
        long policySet = ActivePolicies.of(state).policySet();
        return new RegionChoice(offered.stream().map(Region::value).toList(),
                offered.stream().filter(region -> !served.contains(region)).map(Region::value)
                        .toList(),
                state.all(Table.REGIONS, "").stream().map(RegionRecord::region)
                        .filter(region -> !present.contains(region)).map(Region::value).toList(),
                withoutCanary(offered.stream().filter(served::contains)
                        .filter(region -> atOnce(ModelPolicies.of(state, policySet, region, model))))
                        + new Preview(state, layout.actor()).nextRollout(model, offered));
    }

    /** Whether the policy's first step gives a version all users, as {@code allAtOnce} and {@code blueGreen} do. */
    public static boolean atOnce(RegionPolicy policy) {
        return policy.steps().stream().filter(step -> step.basisPoints() > 0).limit(1)
                .anyMatch(
                        step -> step instanceof RegionPolicy.Step.SetWeight && step.basisPoints() == BasisPoints.FULL);
    }

    public static String withoutCanary(Stream<Region> regions) {
        String names = regions.map(Region::value).collect(Collectors.joining(", "));
        return names.isEmpty() ? "" : "In " + names + ", the policy has no canary: a new version takes over at once. ";
    }

    private static List<Region> serving(RegistryState state, ModelName model) {
        return state.all(Table.TARGETS, model + "/").stream().filter(target -> target.stable().isPresent())
                .map(ServingTarget::region).toList();
    }
}
