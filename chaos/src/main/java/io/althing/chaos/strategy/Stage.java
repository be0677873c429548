package io.althing.chaos.strategy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.EventStream.Occurred;
import io.althing.client.JsonNodes;
import io.althing.demo.DigitsLife;
import io.althing.demo.step.Console;
import io.althing.demo.step.DemoContext;
import io.althing.demo.step.Timeline;
import io.althing.demo.traffic.Sample;
import io.althing.demo.traffic.Traffic;
import io.althing.local.ClusterFiles;
import io.althing.local.LocalCluster;
import io.althing.local.Ports;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Three real regions that serve a real model to users who come back. */
final class Stage implements AutoCloseable {
    static final List<Region> REGIONS = List.of(DemoContext.US, DemoContext.EU, DemoContext.AP);
    private static final String MODEL = "/v1/models/" + DemoContext.MODEL;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Traffic.Plan TRAFFIC = new Traffic.Plan(300, 20_000, Duration.ofMillis(200), 7);

    private final LocalCluster cluster;
    private final Timeline timeline;
    private final Traffic traffic;

    private Stage(LocalCluster cluster, Timeline timeline, Traffic traffic) {
        this.cluster = cluster;
        this.timeline = timeline;
        this.traffic = traffic;
    }

    /** Starts it; users are being served then. */
    static Stage open(Path home, Console console) throws IOException, InterruptedException {
        Path policies = home.resolve("policies");
        StrategyPolicies.write(policies, REGIONS);
        LocalCluster cluster = LocalCluster.prepare("strategies", new ClusterFiles(home, Ports.free(REGIONS)), policies,
                console::say);
        try {
            cluster.startNodes();
            cluster.startAgents();
            cluster.awaitReady(PATIENCE);
            DigitsLife.agree(cluster, policies);
            cluster.awaitGateways(PATIENCE);
            Traffic traffic = DigitsLife.begin(cluster, console, TRAFFIC);
            return new Stage(cluster, new Timeline(
                    REGIONS.stream().map(region -> cluster.client("").only(region.value())).toList(), console,
                    cluster.await()), traffic);
        } catch (IOException | InterruptedException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /** Rolls a version out by a strategy; the rollout's id. */
    String start(String strategy, String version, List<Region> regions) {
        ApiClient operator = cluster.client("operator");
        operator.need(ApiRequest.put(MODEL + "/tags/strategy", JsonNodes.object().put("value", strategy)));
        ObjectNode body = JsonNodes.object().put("model", DemoContext.MODEL).put("version", version).put("reason",
                strategy);
        regions.forEach(region -> body.withArray("regions").add(region.value()));
        return operator.need(ApiRequest.post("/v1/rollouts", body).withKey(UUID.randomUUID().toString())).json()
                .path("id").asText();
    }

    /** Ends a rollout unless it has ended; returns once its version has left every region. */
    void abort(String rollout) throws InterruptedException {
        ApiResponse _ = cluster.client("operator").send(ApiRequest.post("/v1/rollouts/" + rollout + "/abort",
                JsonNodes.object().put("reason", "seen enough")).withKey(UUID.randomUUID().toString()));
        await("the regions to serve no canary", REGIONS, target -> !target.has("canary"));
    }

    /** Has the regions serve this version to everybody. */
    void settle(String version, List<Region> regions) throws InterruptedException {
        Predicate<JsonNode> alone = target -> target.path("stable").asText().equals(version) && !target.has("canary");
        List<Region> others = regions.stream().filter(region -> !alone.test(serving(region))).toList();
        if (!others.isEmpty()) {
            String rollout = start("all-at-once", version, others);
            await(others + " to serve " + version, others, alone);
            cluster.await().until("the rollout to end", PATIENCE, () -> state(rollout).equals("succeeded"));
        }
    }

    /** Waits until each of the regions confirms that it serves a canary. */
    void awaitCanary(List<Region> regions) throws InterruptedException {
        await(regions + " to serve a canary", regions, target -> target.has("canary"));
    }

    private void await(String what, List<Region> regions, Predicate<JsonNode> condition) throws InterruptedException {
        cluster.await().until(what, PATIENCE, () -> regions.stream().map(this::serving)
                .allMatch(target -> target.path("confirmed").asBoolean() && condition.test(target)));
    }

    /** What the region is to serve, and whether it does. */
    JsonNode serving(Region region) {
        return cluster.client("").only(region.value()).need(ApiRequest.get(MODEL + "/serving")).json().path("items")
                .valueStream().filter(target -> target.path("region").asText().equals(region.value())).findFirst()
                .orElseThrow();
    }

    /** The rollout's state in one word. */
    String state(String rollout) {
        return cluster.client("").need(ApiRequest.get("/v1/rollouts/" + rollout)).json().path("rollout").path("state")
                .asText();
    }

    /** Waits until users were answered so many times more. */
    void requests(int more) throws InterruptedException {
        requests(more, () -> {});
    }

    /** The same, looking at something again and again meanwhile. */
    void requests(int more, Runnable look) throws InterruptedException {
        long enough = traffic.log().size() + more;
        until("users to be answered", () -> {
            look.run();
            return traffic.log().size() >= enough;
        });
    }

    /** Waits for anything. */
    void until(String what, BooleanSupplier condition) throws InterruptedException {
        cluster.await().until(what, PATIENCE, condition);
    }

    /** What users sent from then on. */
    List<Sample> since(Instant from) {
        return traffic.log().all().stream().filter(sample -> !sample.sentAt().isBefore(from)).toList();
    }

    /** The rollout's events of a type. */
    List<Occurred> events(String type, String rollout) {
        return timeline.all().stream()
                .filter(event -> event.type().equals(type) && event.data().path("rollout").asText().equals(rollout))
                .toList();
    }

    /** The share of the canary at the region's gateway right now, in basis points. */
    int weight(Region region) {
        return agent(region, "/status").json().path("serving").path(0).path("canary").path("weightBasisPoints").asInt();
    }

    /** What the gateways of all regions have counted, by the lines of their metrics that begin so and name the label. */
    long counted(String meter, String label) {
        return REGIONS.stream().flatMap(region -> new String(agent(region, "/metrics").body(), UTF_8).lines())
                .filter(line -> line.startsWith(meter) && line.contains(label))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ')))).sum();
    }

    private ApiResponse agent(Region region, String path) {
        return new ApiClient(List.of(new ApiClient.Place(region.value(), cluster.files().operations(region))),
                Optional.of(cluster.operationsToken())).need(ApiRequest.get(path));
    }

    /** The processes that run the region's models, and those around them. */
    Stream<ProcessHandle> models(Region region) {
        return cluster.endpoints().regions().stream().filter(its -> its.region().equals(region.value()))
                .flatMap(its -> ProcessHandle.of(its.agentPid()).stream()).flatMap(ProcessHandle::descendants);
    }

    @Override
    public void close() {
        timeline.close();
        traffic.close();
        cluster.close();
    }
}
