package io.althing.demo.chat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.answer.ModelStatus;
import io.althing.answer.VersionStatus;
import io.althing.client.Answers;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.JsonNodes;
import io.althing.demo.DigitsLife;
import io.althing.demo.step.Console;
import io.althing.demo.step.Rollouts;
import io.althing.demo.traffic.Traffic;
import io.althing.local.ClusterFiles;
import io.althing.local.LocalCluster;
import io.althing.registry.values.Sha256;
import io.althing.serving.openai.Preset;
import io.althing.serving.openai.StandIn;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Brings the chat model live in a cluster on this machine, sends users, and starts the rollout of a slow version. Doing it again changes nothing. */
public final class ChatLife {
    public static final String MODEL = "chat";
    private static final String DESCRIPTION = "a stand-in for a language model";
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration PER_TOKEN = Duration.ofMillis(40);
    private static final int TOKENS = 8;
    private static final List<Version> VERSIONS = List.of(
            new Version("v1", "the small model", "{\"system\": \"You are a helpful assistant.\"}"),
            new Version("v2", "a larger model, much slower to its first token",
                    "{\"model\": \"stand-in-large\", \"system\": \"You are a helpful assistant.\"}"),
            new Version("v3", "answers so short that users dislike them",
                    "{\"system\": \"Be brief.\", \"parameters\": {\"max_tokens\": 3}}"),
            new Version("v4", "a friendlier prompt", "{\"system\": \"You are a friendly assistant.\"}"));

    private final Vertx vertx;

    private record Version(String name, String description, String preset) {}

    private ChatLife(Vertx vertx) {
        this.vertx = vertx;
    }

    /**
     * Before the agents start: starts the stand-in for as long as this process runs, if the cluster has the model or is to get it.
     *
     * @param add whether to add the model to a cluster whose policies and backends nobody has changed
     */
    public static Optional<ChatLife> prepare(ClusterFiles cluster, Path policies, boolean add)
            throws IOException, InterruptedException {
        var files = new ChatFiles(cluster);
        boolean present = files.present();
        if (!present && !(add && files.untouched(policies))) {
            return Optional.empty();
        }
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(1)
                .setInternalBlockingPoolSize(1).setUseDaemonThread(true));
        files.pointAt(StandIn.start(vertx, 0)
                .with("stand-in", StandIn.Model.INSTANT.saying(TOKENS).paced(Duration.ofMillis(100), PER_TOKEN))
                .with("stand-in-large", StandIn.Model.INSTANT.saying(TOKENS).paced(Duration.ofSeconds(2), PER_TOKEN))
                .url());
        if (!present) {
            files.addPolicy();
        }
        return Optional.of(new ChatLife(vertx));
    }

    /** Returns once users chat; gives the rollout of the slow version if that is under way. */
    public Optional<String> begin(LocalCluster cluster, Console console) throws InterruptedException {
        ApiClient operator = cluster.client("operator");
        ApiClient approver = cluster.client("approver-1");
        if (Answers.find(operator, "/v1/models/" + MODEL, ModelStatus.class)
                .filter(there -> there.row().description().equals(DESCRIPTION)).isEmpty()) {
            operator.need(ApiRequest.post("/v1/models",
                    JsonNodes.object().put("model", MODEL).put("description", DESCRIPTION).put("owner", "ml-platform"))
                    .withKey("demo-model-chat"));
            console.say("registering four versions of the model " + MODEL);
        }
        List<Version> missing = VERSIONS.stream().filter(version -> !operator.send(shown(version)).ok()).toList();
        missing.forEach(version -> register(operator, version));
        for (Version version : missing) {
            cluster.until(MODEL + " " + version.name() + " to be ready", PATIENCE,
                    () -> operator.need(shown(version)).as(VersionStatus.class).row().ready());
        }
        Optional<String> first = Rollouts.numbered(operator, approver, MODEL, 1, "the first version");
        if (first.isPresent()) {
            cluster.until(MODEL + " v1 to be live", PATIENCE,
                    () -> DigitsLife.liveOrHeld(operator, MODEL, first.get(), console::say));
        }
        Traffic.places(cluster).forEach(place -> new ChatUsers(vertx, place).start());
        console.say("users chat, and give thumbs up");
        return Rollouts.numbered(operator, approver, MODEL, 2, "a larger model");
    }

    private static ApiRequest shown(Version version) {
        return ApiRequest.get("/v1/models/" + MODEL + "/versions/" + version.name());
    }

    private static void register(ApiClient operator, Version version) {
        byte[] file = version.preset().getBytes(StandardCharsets.UTF_8);
        String digest = Sha256.of(file).value();
        operator.need(ApiRequest.putBytes("/v1/artifacts/" + digest, file));
        ObjectNode body = JsonNodes.object().put("version", version.name()).put("description", version.description());
        body.putArray("artifacts").addObject().put("name", Preset.FILE).put("format", "json").put("digest", digest)
                .put("size", file.length);
        operator.need(ApiRequest.post("/v1/models/" + MODEL + "/versions", body)
                .withKey("demo-version-chat-" + version.name()));
    }
}
