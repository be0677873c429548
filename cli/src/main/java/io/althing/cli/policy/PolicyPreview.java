package io.althing.cli.policy;

import io.althing.answer.AgentPage;
import io.althing.answer.VersionStatus;
import io.althing.cli.catalog.CatalogViews;
import io.althing.cli.catalog.ClusterPolicies;
import io.althing.cli.catalog.SegmentCommands;
import io.althing.cli.rollout.FreezeCommand;
import io.althing.cli.rollout.ModelFreezes;
import io.althing.cli.view.RecordedRequests;
import io.althing.cli.view.Views;
import io.althing.client.Answers;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ExitCode;
import io.althing.client.Listing;
import io.althing.client.UserError;
import io.althing.policy.RolloutPreview;
import io.althing.registry.Freeze;
import io.althing.registry.ModelVersion;
import io.althing.registry.catalog.Tag;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.ActivePolicies;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Finds out on what a rollout of a version depends now. */
record PolicyPreview(ApiClient client, boolean oneRegion, ModelName model, VersionId version, Consumer<String> warn) {

    /**
     * Warns of what would keep the rollout from starting; fails if there is no such version.
     *
     * @param regions empty for every region but the idle ones
     */
    RolloutPreview.Situation situation(ActivePolicies policies, List<Region> regions, ClusterPolicies cluster,
            Optional<Double> usersPerSecond, Instant now) {
        warnOfVersion();
        List<RegionPolicy> all = forModel(policies);
        List<RegionPolicy> its = takingPart(all, regions, cluster.idle());
        Map<Region, Double> users = new HashMap<>();
        its.forEach(policy -> usersPerSecond.or(() -> traffic(policy.region()))
                .ifPresent(rate -> users.put(policy.region(), rate)));
        ServedVersions served = ServedVersions.read(client, model);
        Map<Boolean, Set<Region>> hasIt = served.stable().entrySet().stream().collect(Collectors.partitioningBy(
                stable -> stable.getValue().equals(version),
                Collectors.mapping(Map.Entry::getKey, Collectors.toSet())));
        var situation = new RolloutPreview.Situation(policies.global(), its, hasIt.getOrDefault(false, Set.of()),
                hasIt.getOrDefault(true, Set.of()), users, now);
        List<Region> scope = its.stream().map(RegionPolicy::region).sorted().toList();
        if (situation.having().containsAll(scope)) {
            warn.accept(version + " is the stable version in " + Views.join(scope)
                    + " already, so this rollout is refused");
        }
        RolloutPreview.unmet(situation, cluster.absent()).forEach(warn);
        warnOfMonitoring(served, all.stream().filter(policy -> !situation.having().contains(policy.region()))
                .filter(policy -> its.contains(policy) || (situation.serving().contains(policy.region())
                        && !cluster.absent().contains(policy.region())))
                .toList());
        warnOfSkew(served, its, cluster.absent());
        warnOfFreezes(scope.stream().filter(region -> !situation.having().contains(region)).toList(),
                served.monitored().keySet());
        RecordedRequests.missing(client, oneRegion, its.stream().map(policy -> policy.with(List.of())).toList())
                .forEach(warn);
        return situation;
    }

    private void warnOfVersion() {
        VersionStatus status = Answers.get(client, "/v1/models/" + model + "/versions/" + version, VersionStatus.class);
        ModelVersion found = status.row();
        if (status.quarantine().isPresent()) {
            warn.accept(version + " is quarantined (" + status.quarantine().get()
                    + "), so this rollout is refused without --reason");
        }
        if (CatalogViews.lacksFiles(found)) {
            warn.accept(version
                    + " has no files in the registry, so this rollout is refused; register a version with its files");
        } else if (CatalogViews.lacksSignature(found)) {
            warn.accept(version
                    + " has no signature, so this rollout is refused; register a version with its inputs and outputs");
        } else if (!found.ready()) {
            warn.accept(
                    version + " is not ready, so this rollout is refused until most regions hold its files. If their"
                            + " retention keeps only newer versions: althing alias set " + model + " NAME " + version
                            + ", then althing artifact put FILE");
        } else if (found.verifiedIn().isEmpty()) {
            warn.accept("no region holds the files of " + version
                    + " any more, so this rollout is refused; upload them again: althing artifact put FILE");
        }
    }

    private List<RegionPolicy> forModel(ActivePolicies policies) {
        Map<String, String> tags = new HashMap<>();
        ModelName main = SegmentCommands.mainModel(client, model);
        Listing.of(client, "/v1/models/" + main + "/tags", Tag.class).forEach(tag -> tags.put(tag.key(), tag.value()));
        return policies.regions().stream().map(policy -> ModelPolicies.of(policy, main, tags)).toList();
    }

    private static List<RegionPolicy> takingPart(List<RegionPolicy> all, List<Region> regions, List<Region> idle) {
        List<Region> known = all.stream().map(RegionPolicy::region).toList();
        regions.stream().filter(region -> !known.contains(region)).findFirst().ifPresent(region -> {
            throw UserError.usage("there is no region '" + region + "'; there are " + known);
        });
        List<RegionPolicy> its = all.stream().filter(
                policy -> regions.isEmpty() ? !idle.contains(policy.region()) : regions.contains(policy.region()))
                .toList();
        if (its.isEmpty()) {
            throw new UserError(ExitCode.REFUSED, "no region takes part in rollouts; `althing region list` shows why");
        }
        return its;
    }

    /** @param lacking of the regions that are still to get the version */
    private void warnOfMonitoring(ServedVersions served, List<RegionPolicy> lacking) {
        served.monitored().values().stream().findFirst().ifPresent(monitored -> warn
                .accept("this rollout ends the monitoring of " + monitored + " in "
                        + Views.join(served.monitored().keySet())));
        lacking.forEach(policy -> policy.gates().requiresMonitored().stream()
                .filter(first -> version.equals(served.monitored().get(first)))
                .forEach(first -> warn.accept(policy.region() + " requires that " + first + " has monitored " + version
                        + ", so this rollout is refused until it has")));
    }

    private void warnOfSkew(ServedVersions served, List<RegionPolicy> its, List<Region> absent) {
        List<Region> scope = its.stream().map(RegionPolicy::region).toList();
        List<VersionId> others = served.stable().entrySet().stream()
                .filter(stable -> !scope.contains(stable.getKey()) && !absent.contains(stable.getKey()))
                .map(Map.Entry::getValue).filter(other -> !other.equals(version)).distinct().sorted().toList();
        its.forEach(policy -> policy.gates().maxVersionSkew().filter(most -> others.size() > most)
                .ifPresent(most -> warn.accept("regions outside serve " + Views.join(others) + ", more than "
                        + policy.region() + "'s maxVersionSkew of " + most + " allows, so this rollout is refused")));
    }

    private void warnOfFreezes(List<Region> lacking, Set<Region> monitoring) {
        List<Freeze> all = client.need(ApiRequest.get(FreezeCommand.PATH)).items(Freeze.class);
        var freezes = ModelFreezes.of(client, model);
        for (Freeze item : all) {
            if (freezes.holds(item, monitoring)) {
                warn.accept("a monitoring is frozen, so this rollout is refused during " + FreezeCommand.line(item));
            } else if (freezes.holds(item, lacking)) {
                warn.accept("the times leave out " + FreezeCommand.line(item));
            }
        }
    }

    /** Requests a second at the agent that passes the steps: the leader, which hands over if it has no users. Empty if nobody tells of any. */
    private Optional<Double> traffic(Region region) {
        try {
            return client.only(region.value()).need(ApiRequest.get("/v1/agents?models=" + model).briefly())
                    .items(AgentPage.class)
                    .stream()
                    .sorted(AgentPage.LEADER_FIRST).flatMap(agent -> agent.serving().stream())
                    .filter(served -> served.model().equals(model))
                    .map(served -> served.requestsPerSecond().doubleValue()).filter(rate -> rate > 0).findFirst();
        } catch (UserError e) {
            return Optional.empty();
        }
    }
}
