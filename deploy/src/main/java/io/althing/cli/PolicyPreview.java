package io.althing.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ExitCode;
import io.althing.client.Listing;
import io.althing.client.UserError;
import io.althing.policy.RolloutPreview;
import io.althing.registry.ModelName;
import io.althing.registry.Region;
import io.althing.registry.RegionPolicy;
import io.althing.registry.VersionId;
import io.althing.registry.rules.ActivePolicies;
import io.althing.registry.rules.ModelPolicies;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds out on what a rollout of a version depends now. */
record PolicyPreview(ApiClient client, ModelName model, VersionId version) {
    /** A warning if the version is quarantined; fails if there is no such version. */
    Optional<String> quarantine() {
        JsonNode found = client.need(ApiRequest.get("/v1/models/" + model + "/versions/" + version)).json();
        return Optional.ofNullable(found.path("quarantine").textValue())
                .map(why -> version + " is quarantined (" + why + "), so this rollout is refused without --reason");
    }

    /** @param regions empty for every region but the idle ones */
    RolloutPreview.Situation situation(ActivePolicies policies, List<Region> regions, List<Region> idle,
            Optional<Double> usersPerSecond, Instant now) {
        List<Region> known = policies.regions().stream().map(RegionPolicy::region).toList();
        regions.stream().filter(region -> !known.contains(region)).findFirst().ifPresent(region -> {
            throw UserError.usage("there is no region '" + region + "'; there are " + known);
        });
        Map<String, String> tags = new HashMap<>();
        Listing.all(client, "/v1/models/" + model + "/tags").path("items")
                .forEach(tag -> tags.put(Views.text(tag, "key"), Views.text(tag, "value")));
        List<RegionPolicy> its = policies.regions().stream()
                .filter(policy -> regions.isEmpty()
                        ? !idle.contains(policy.region())
                        : regions.contains(policy.region()))
                .map(policy -> ModelPolicies.of(policy, model, tags)).toList();
        if (its.isEmpty()) {
            throw new UserError(ExitCode.REFUSED, "no region takes part in rollouts; `althing region list` shows why");
        }
        Map<Region, Double> users = new HashMap<>();
        its.forEach(policy -> usersPerSecond.or(() -> traffic(policy.region()))
                .ifPresent(rate -> users.put(policy.region(), rate)));
        Map<Boolean, Set<Region>> hasIt = stable().entrySet().stream().collect(Collectors.partitioningBy(
                served -> served.getValue().equals(version.value()),
                Collectors.mapping(Map.Entry::getKey, Collectors.toSet())));
        return new RolloutPreview.Situation(policies.global(), its, hasIt.getOrDefault(false, Set.of()),
                hasIt.getOrDefault(true, Set.of()), users, now);
    }

    /** The stable version of each region that serves the model. */
    private Map<Region, String> stable() {
        Map<Region, String> serving = new HashMap<>();
        client.need(ApiRequest.get("/v1/regions")).json().path("items").forEach(region -> region.path("serving")
                .forEach(its -> {
                    String stable = Views.text(its, "stable");
                    if (Views.text(its, "model").equals(model.value()) && !stable.isEmpty()) {
                        serving.put(new Region(Views.text(region, "region")), stable);
                    }
                }));
        return serving;
    }

    /** Requests a second at the agent that passes the steps: the leader, which hands over if it has no users. Empty if nobody tells of any. */
    private Optional<Double> traffic(Region region) {
        try {
            return client.only(region.value()).need(ApiRequest.get("/v1/agents")).json().path("items").valueStream()
                    .sorted(Comparator.comparing(agent -> !Views.text(agent, "role").equals("leader")))
                    .flatMap(agent -> agent.path("serving").valueStream())
                    .filter(served -> Views.text(served, "model").equals(model.value()))
                    .map(served -> served.path("requestsPerSecond").asDouble()).filter(rate -> rate > 0).findFirst();
        } catch (UserError e) {
            return Optional.empty();
        }
    }
}
