package io.althing.demo.step;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.answer.VersionStatus;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.JsonNodes;
import io.althing.demo.digits.TrainedVersion;
import io.althing.registry.values.Region;
import io.althing.serving.oip.TensorSpec;
import java.time.Duration;
import java.util.List;

/** The bytes go to one region; every region fetches and verifies them before the version counts as ready. */
public final class RegisterVersions implements DemoStep {
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @Override
    public String name() {
        return "Register them: bytes by digest in every region, schema, lineage, metrics";
    }

    @Override
    public Figures run(DemoContext context) throws Exception {
        ApiClient operator = context.as("operator");
        operator.need(ApiRequest.post("/v1/models", model()).withKey("demo-model"));
        long bytes = 0;
        for (TrainedVersion version : context.story().models().all()) {
            register(operator, version);
            bytes += version.model().size();
        }
        int copies = 0;
        for (TrainedVersion version : context.story().models().all()) {
            context.cluster().await().until(version.version() + " to be verified in every region", PATIENCE,
                    () -> verifiedIn(operator,
                            version) == context.cluster().regions().size());
            copies += verifyCopies(context, version);
        }
        return new Figures().put("versions", context.story().models().all().size()).put("bytes", bytes)
                .put("copies with the right digest", copies);
    }

    /** The model's description. */
    public static ObjectNode model() {
        return JsonNodes.object().put("model", DemoContext.MODEL).put("description", "handwritten digits, 8×8 pixels")
                .put("owner", "ml-platform");
    }

    /** Creates the model and registers these versions, unless an earlier start did. Somebody else's model of that name is refused. */
    public static void whatIsMissing(ApiClient operator, List<TrainedVersion> versions) {
        String path = "/v1/models/" + DemoContext.MODEL;
        ApiResponse there = operator.send(ApiRequest.get(path));
        if (!there.ok() || !there.json().path("description").equals(model().path("description"))) {
            operator.need(ApiRequest.post("/v1/models", model()).withKey("demo-model"));
        }
        versions.stream()
                .filter(version -> !operator.send(ApiRequest.get(path + "/versions/" + version.version())).ok())
                .forEach(version -> register(operator, version));
    }

    /** Registers a version with everything its training knows. */
    public static void register(ApiClient operator, TrainedVersion version) {
        operator.need(ApiRequest.putBytes("/v1/artifacts/" + version.model().sha256(), version.model().bytes()));
        ObjectNode body = JsonNodes.object().put("version", version.version().value()).put("description",
                version.lineage().trainer());
        body.putArray("artifacts").addObject().put("name", "model.onnx").put("format", "onnx")
                .put("digest", version.model().sha256().value()).put("size", version.model().size());
        ObjectNode schema = body.putObject("ioSchema");
        tensors(schema.putArray("inputs"), version.schema().inputs());
        tensors(schema.putArray("outputs"), version.schema().outputs());
        ObjectNode lineage = body.putObject("lineage").put("dataset", version.lineage().dataset().value())
                .put("trainer", version.lineage().trainer());
        version.lineage().parent().ifPresent(parent -> lineage.put("parent", parent.value()));
        lineage.set("parameters", JsonNodes.tree(version.lineage().parameters()));
        body.set("metrics", JsonNodes.tree(version.metrics()));
        operator.need(ApiRequest.post("/v1/models/" + DemoContext.MODEL + "/versions", body)
                .withKey("demo-version-" + version.version()));
    }

    private static void tensors(ArrayNode array, List<TensorSpec> specs) {
        for (TensorSpec spec : specs) {
            ArrayNode shape = array.addObject().put("name", spec.name()).put("datatype", spec.datatype())
                    .putArray("shape");
            spec.shape().forEach(shape::add);
        }
    }

    private static int verifiedIn(ApiClient client, TrainedVersion version) {
        return client.need(ApiRequest.get("/v1/models/" + DemoContext.MODEL + "/versions/" + version.version()))
                .as(VersionStatus.class).row().verifiedIn().size();
    }

    private static int verifyCopies(DemoContext context, TrainedVersion version) {
        int good = 0;
        for (Region region : context.cluster().regions()) {
            byte[] copy = context.at(region).need(ApiRequest.get("/v1/artifacts/" + version.model().sha256())).body();
            Figures.require(java.util.Arrays.equals(copy, version.model().bytes()),
                    region + " holds the bytes of " + version.version());
            good++;
        }
        return good;
    }
}
