package io.althing.cli.policy;

import io.althing.answer.RegionStatus;
import io.althing.answer.RolloutStatus;
import io.althing.answer.TargetStatus;
import io.althing.client.Answers;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.registry.Rollout.State;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the regions serve of a model once its next rollout starts, which ends a monitoring.
 *
 * @param stable of each region that serves the model
 * @param monitored those of them that are still monitored now
 */
record ServedVersions(SortedMap<Region, VersionId> stable, SortedMap<Region, VersionId> monitored) {
    static ServedVersions read(ApiClient client, ModelName model) {
        var stable = new TreeMap<Region, VersionId>();
        var monitored = new TreeMap<Region, VersionId>();
        Map<RolloutId, Boolean> monitors = new HashMap<>();
        for (RegionStatus region : client.need(ApiRequest.get("/v1/regions?models=" + model))
                .items(RegionStatus.class)) {
            for (TargetStatus target : region.serving()) {
                if (target.model().equals(model) && target.stable().isPresent()) {
                    stable.put(region.region(), target.stable().get());
                    target.canary()
                            .filter(canary -> monitors.computeIfAbsent(canary.rollout(), id -> monitors(client, id)))
                            .ifPresent(canary -> monitored.put(region.region(), canary.version()));
                }
            }
        }
        stable.putAll(monitored);
        return new ServedVersions(stable, monitored);
    }

    private static boolean monitors(ApiClient client, RolloutId rollout) {
        return Answers.get(client, "/v1/rollouts/" + rollout, RolloutStatus.class).state() == State.MONITORING;
    }
}
