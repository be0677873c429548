package io.althing.console;

import io.althing.audit.json.Json;
import io.althing.http.Answer;
import io.althing.http.Call;
import io.althing.http.Problems;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.registry.Table;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.store.ActivityLog;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What agents say of themselves, kept in memory for whoever looks, and which other nodes they can use. */
public final class AgentResource implements Resource {
    private final AgentPages pages;
    private final String own;
    private final SplitRepairs repairs;

    /** @param pages closed with this */
    public AgentResource(AgentPages pages, Region own, ActivityLog activity) {
        this.repairs = new SplitRepairs(activity);
        this.own = own.value();
        this.pages = pages;
    }

    @Override
    public void bind(Routes routes) {
        routes.operation("listAgents", this::list);
        routes.operation("listPeers", this::peers);
        routes.operation("tellAgentStatus", this::tell);
    }

    private Future<Answer> list(Call call) {
        Optional<List<ModelName>> models = call.query("models", ModelName::listed);
        return Future.succeededFuture(Answer.bytes("application/json", ("{\"items\":" + pages.told(own::equals, models)
                + ",\"guests\":" + pages.told(region -> !region.equals(own), models) + "}")
                .getBytes(StandardCharsets.UTF_8)));
    }

    private Future<Answer> peers(Call call) {
        return call.read(state -> state.get(Table.GENESIS, Table.ONLY).map(Genesis::clusterId).orElse(""))
                .map(read -> call.answer(read, Json.object(Map.of("clusterId", Json.string(read.value()), "peers",
                        Json.array(pages.others().stream().map(peer -> Json.string(peer.toString())).toList())))));
    }

    private Future<Answer> tell(Call call) {
        Region region = call.path("region", Region::new);
        if (!call.actor().isAgentOf(region)) {
            throw Problems.notPermitted(call.actor(), "the agent of " + region).asException();
        }
        try {
            repairs.record(region, call.actor().id(), pages.tell(region, call.bytes()));
        } catch (IllegalArgumentException e) {
            throw Problems.invalidField("splits", String.valueOf(e.getMessage())).asException();
        } catch (IOException e) {
            throw Problems.invalidField("body", "it is no JSON: " + e.getMessage()).asException();
        }
        return Future.succeededFuture(new Answer(204, "", Buffer.buffer(), Map.of()));
    }

    @Override
    public void close() {
        pages.close();
    }
}
