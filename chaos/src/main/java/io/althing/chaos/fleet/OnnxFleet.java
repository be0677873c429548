package io.althing.chaos.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.JsonNodes;
import io.althing.demo.digits.Digit;
import io.althing.demo.digits.Digits;
import io.althing.demo.digits.DigitsModels;
import io.althing.demo.digits.TrainedVersion;
import io.althing.serving.oip.TensorSpec;
import java.util.List;

/** The demo's digits, as ONNX files that the agent runs. */
final class OnnxFleet implements FleetModels {
    private final Digits digits = Digits.load();
    private final TrainedVersion trained = DigitsModels.train(digits, 42).v2();

    @Override
    public void configure(ObjectNode agent) {}

    @Override
    public ObjectNode version(ApiClient admin, int model, String version) {
        admin.need(ApiRequest.putBytes("/v1/artifacts/" + trained.model().sha256(), trained.model().bytes()));
        ObjectNode body = JsonNodes.object().put("version", version);
        body.putArray("artifacts").addObject().put("name", "model.onnx").put("format", "onnx")
                .put("digest", trained.model().sha256().value()).put("size", trained.model().size());
        ObjectNode schema = body.putObject("ioSchema");
        tensors(schema.putArray("inputs"), trained.schema().inputs());
        tensors(schema.putArray("outputs"), trained.schema().outputs());
        return body;
    }

    private static void tensors(ArrayNode array, List<TensorSpec> specs) {
        for (TensorSpec spec : specs) {
            spec.shape().forEach(
                    array.addObject().put("name", spec.name()).put("datatype", spec.datatype()).putArray("shape")::add);
        }
    }

    @Override
    public JsonNode request() {
        ObjectNode request = JsonNodes.object();
        ObjectNode input = request.putArray("inputs").addObject().put("name", "input").put("datatype", "FP32");
        input.putArray("shape").add(1).add(Digit.PIXELS);
        input.set("data", JsonNodes.tree(digits.heldOut().getFirst().features()));
        return request;
    }
}
