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
import io.althing.registry.values.Sha256;
import io.althing.serving.oip.TensorSpec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The demo's digits, as ONNX files that the agent runs. */
final class OnnxFleet implements FleetModels {
    /** The tag of a model's description in ONNX's protobuf. */
    private static final byte DOC_STRING = 6 << 3 | 2;

    private final Digits digits = Digits.load();
    private final TrainedVersion trained = DigitsModels.train(digits, 42).v2();

    @Override
    public void configure(ObjectNode agent) {}

    @Override
    public ObjectNode version(ApiClient admin, int model, String version) {
        byte[] file = described("version " + version + " of model " + model);
        Sha256 digest = Sha256.of(file);
        admin.need(ApiRequest.putBytes("/v1/artifacts/" + digest, file));
        ObjectNode body = JsonNodes.object().put("version", version);
        body.putArray("artifacts").addObject().put("name", "model.onnx").put("format", "onnx")
                .put("digest", digest.value()).put("size", file.length);
        ObjectNode schema = body.putObject("ioSchema");
        tensors(schema.putArray("inputs"), trained.schema().inputs());
        tensors(schema.putArray("outputs"), trained.schema().outputs());
        return body;
    }

    /** A file of its own for each version, so that none is stored, fetched or cached for another. */
    private byte[] described(String text) {
        byte[] model = trained.model().bytes();
        return ByteBuffer.allocate(model.length + 2 + text.length()).put(model).put(DOC_STRING)
                .put((byte) text.length()).put(text.getBytes(StandardCharsets.US_ASCII)).array();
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
