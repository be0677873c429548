package io.althing.chaos.arena;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.chaos.cluster.Waiting;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.codec.RecordJson;
import io.althing.demo.digits.Digits;
import io.althing.demo.digits.DigitsModels;
import io.althing.demo.digits.TrainedVersion;
import io.althing.policy.PolicyFile;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.serving.oip.TensorSpec;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;

/** A real model that the gateways serve: versions that read digits, and versions that hardly read any. */
public final class ServedModel {
    /** Its name on a cluster that the drill started. */
    public static final String MODEL = "digits";

    /** The version that serves when the drill begins. */
    public static final String FIRST = "good-0";

    private static final long SEED = 20_240_501;

    private final Digits digits;
    private final DigitsModels trained;
    private final Optional<URI> upstream;
    private final String name;
    private final String mark;
    private final String globalPolicy;

    private ServedModel(Digits digits, DigitsModels trained, Optional<URI> upstream, String name, String mark,
            String globalPolicy) {
        this.digits = digits;
        this.trained = trained;
        this.upstream = upstream;
        this.name = name;
        this.mark = mark;
        this.globalPolicy = globalPolicy;
    }

    /** Trains it, in a second or so. */
    public static ServedModel train() {
        Digits digits = Digits.load();
        return new ServedModel(digits, DigitsModels.train(digits, SEED), Optional.empty(), MODEL, "",
                DrillPolicies.global());
    }

    /** The same, run by a model server behind the gateways. */
    public ServedModel runBy(URI server) {
        return new ServedModel(digits, trained, Optional.of(server), name, mark, globalPolicy);
    }

    /** The same under another name, with a mark in its versions' names, so that two runs on one cluster never meet. */
    public ServedModel named(String otherName, String otherMark) {
        return new ServedModel(digits, trained, upstream, otherName, "-" + otherMark, globalPolicy);
    }

    /** The same under a global policy with this {@code regionLostAfter}. */
    public ServedModel losingRegionsAfter(Duration silence) {
        return new ServedModel(digits, trained, upstream, name, mark,
                DrillPolicies.global() + "  regionLostAfter: " + silence.toMillis() + "ms\n");
    }

    /** The same under a global policy by which the evidence of a few dozen failures does not settle a rollback vote without a second region. */
    public ServedModel needingTwoVotes() {
        return new ServedModel(digits, trained, upstream, name, mark,
                globalPolicy.replace("alpha: 0.000001", "alpha: 0.000000000001"));
    }

    /** Its name in the registry. */
    public String name() {
        return name;
    }

    /** The name of a round's version, whose kind is {@code good} or {@code bad}. */
    public String version(String kind, int round) {
        return kind + "-" + round + mark;
    }

    /** The model server behind the gateways; without one they run the models themselves. */
    Optional<URI> upstream() {
        return upstream;
    }

    /** What users ask. */
    public Digits digits() {
        return digits;
    }

    /** Brings the first version into service in every region, under policies that all have agreed to. */
    void bring(ProcessArena arena, Agents agents) throws IOException, InterruptedException {
        ApiClient admin = arena.admin();
        Waiting.answer(admin, ApiRequest
                .post("/v1/models", JsonNodes.object().put("model", MODEL).put("description", "digits, 8×8 pixels")
                        .put("owner", "drill"))
                .withKey("create-" + MODEL)).orThrow();
        proposeGlobal(admin, arena.place(arena.nodes().getFirst()).directory());
        agents.startAll();
        Waiting.until("the regions agree on their policies", LoopbackCluster.STARTING,
                () -> items(admin, "/v1/policy-sets")
                        .anyMatch(e -> e.path("number").asLong() > 0 && e.path("state").asText().equals("active")));
        registerFirst(admin);
        startFirst(admin, agents);
        awaitFirst(agents);
    }

    /** Registers the first version, a good one, and returns when it is ready. The model exists. */
    public void registerFirst(ApiClient admin) throws InterruptedException {
        String first = version("good", 0);
        register(admin, first);
        Waiting.until(first + " is ready", LoopbackCluster.STARTING, () -> ready(admin, first));
    }

    /** Requests and approves the first version's rollout. The model is not served. */
    public void startFirst(ApiClient admin, Gateways gateways) throws InterruptedException {
        String first = version("good", 0);
        var rollout = Waiting.answer(admin, ApiRequest.post("/v1/rollouts", JsonNodes.object().put("model", name)
                .put("version", first).put("reason", "the first version of a drill")).withKey("rollout-" + first))
                .orThrow().json();
        if (rollout.path("state").asText().equals("awaiting-approval")) {
            Waiting.answer(admin.as(Optional.of(gateways.approverToken())),
                    ApiRequest.post("/v1/rollouts/" + rollout.path("id").asText() + "/approve",
                            JsonNodes.object().put("meaning", "approve").put("comment", "a drill"))
                            .withKey("approve-" + first).ifMatch(rollout.path("revision").asLong()))
                    .orThrow();
        }
    }

    /** Returns when every gateway serves the first version. */
    public void awaitFirst(Gateways gateways) throws InterruptedException {
        String first = version("good", 0);
        Waiting.until("every gateway serves " + first, LoopbackCluster.STARTING,
                () -> gateways.regions().stream().allMatch(region -> gateways.serving(region, name)
                        .filter(serving -> serving.path("stable").asText().equals(first)).isPresent()));
    }

    /**
     * Registers a version; one whose name begins with {@code bad} reads hardly any digit. Doing it again changes nothing.
     *
     * @throws UserError if no node took it
     */
    public void register(ApiClient client, String version) {
        TrainedVersion bytes = version.startsWith("bad") ? trained.v3() : trained.v2();
        client.need(ApiRequest.putBytes("/v1/artifacts/" + bytes.model().sha256(), bytes.model().bytes()));
        ObjectNode body = JsonNodes.object().put("version", version).put("description", bytes.lineage().trainer());
        body.putArray("artifacts").addObject().put("name", "model.onnx").put("format", "onnx")
                .put("digest", bytes.model().sha256().value()).put("size", bytes.model().size());
        ObjectNode schema = body.putObject("ioSchema");
        tensors(schema.putArray("inputs"), bytes.schema().inputs());
        tensors(schema.putArray("outputs"), bytes.schema().outputs());
        body.putObject("lineage").put("dataset", bytes.lineage().dataset().value()).put("trainer",
                bytes.lineage().trainer());
        body.set("metrics", JsonNodes.tree(bytes.metrics()));
        client.need(
                ApiRequest.post("/v1/models/" + name + "/versions", body).withKey("register-" + name + "-" + version));
    }

    /** Whether a version may be rolled out. */
    public boolean ready(ApiClient client, String version) {
        ApiResponse answer = client
                .send(ApiRequest.get("/v1/models/" + name + "/versions/" + version).within(Arena.QUICK));
        return answer.ok() && answer.json().path("ready").asBoolean();
    }

    private static void tensors(ArrayNode array, List<TensorSpec> specs) {
        for (TensorSpec spec : specs) {
            ArrayNode shape = array.addObject().put("name", spec.name()).put("datatype", spec.datatype())
                    .putArray("shape");
            spec.shape().forEach(shape::add);
        }
    }

    private void proposeGlobal(ApiClient admin, Path directory) throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("global.yaml"), globalPolicy);
        if (!(PolicyFile.read(file) instanceof PolicyFile.Result.ForAll global)) {
            throw new IllegalStateException("the drill's own global policy is not good: " + PolicyFile.read(file));
        }
        var body = JsonNodes.object().put("file",
                Base64.getEncoder().encodeToString(globalPolicy.getBytes(StandardCharsets.UTF_8)));
        body.set("policy", JsonNodes.mapper().readTree(new RecordJson().write(GlobalPolicy.class, global.policy())));
        Waiting.answer(admin, ApiRequest.put("/v1/policies/global", body).withKey("global-policy")).orThrow();
    }

    private static java.util.stream.Stream<com.fasterxml.jackson.databind.JsonNode> items(ApiClient client,
            String path) {
        var items = client.need(ApiRequest.get(path)).json().path("items");
        return StreamSupport.stream(items.spliterator(), false);
    }
}
