package io.althing.cli.rollout;

import io.althing.answer.AgentPage;
import io.althing.answer.RolloutStatus;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.UserError;
import io.althing.registry.VersionRef;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** What a rollout waits for in regions that have yet to confirm, by what their agents say. */
final class AgentWaits {
    private AgentWaits() {}

    /** The way to go on without a region is for one whose agent does not report. */
    static RolloutStatus told(ApiClient client, RolloutStatus whole) {
        var version = new VersionRef(whole.rollout().model(), whole.rollout().version());
        SortedMap<Region, RolloutStatus.Wait> waits = new TreeMap<>(whole.waits());
        waits.replaceAll((region, wait) -> {
            List<AgentPage> agents = wait.rule().equals("unconfirmed") ? agents(client, region) : List.of();
            String words = agents.stream().anyMatch(agent -> agent.loading().contains(version))
                    ? AgentPage.loadingWords(region, version.version())
                    : wait.briefly();
            return agents.isEmpty()
                    ? wait
                    : new RolloutStatus.Wait(wait.rule(), words, wait.brief(), wait.frozen(), wait.cautions());
        });
        return new RolloutStatus(whole.rollout(), whole.parts(), waits, whole.waivable(), whole.waived(),
                whole.onProbation(), whole.mirrors(), whole.bandits(), whole.result());
    }

    /** None if they cannot be asked. */
    static List<AgentPage> agents(ApiClient client, Region region) {
        try {
            return client.only(region.value()).need(ApiRequest.get("/v1/agents?models=").briefly())
                    .items(AgentPage.class);
        } catch (UserError _) {
            return List.of();
        }
    }
}
