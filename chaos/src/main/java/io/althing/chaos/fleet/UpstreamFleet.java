package io.althing.chaos.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.chaos.bench.ModelStandIn;
import io.althing.client.ApiClient;
import io.althing.client.JsonNodes;

/** Models on an {@code upstream} that has every version. */
final class UpstreamFleet implements FleetModels {
    private final ModelStandIn server = new ModelStandIn();

    @Override
    public void configure(ObjectNode agent) {
        agent.put("upstream", server.address().toString());
    }

    @Override
    public ObjectNode version(ApiClient admin, int model, String version) {
        return JsonNodes.object().put("version", version).put("reference", model + ":" + version);
    }

    @Override
    public JsonNode request() {
        ObjectNode request = JsonNodes.object();
        ObjectNode input = request.putArray("inputs").addObject().put("name", "input").put("datatype", "FP32");
        input.putArray("shape").add(1).add(1);
        input.putArray("data").add(1);
        return request;
    }

    @Override
    public void close() {
        server.close();
    }
}
