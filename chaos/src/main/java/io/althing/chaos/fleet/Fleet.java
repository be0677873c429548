package io.althing.chaos.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.chaos.bench.ProcessUse;
import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.chaos.cluster.NodeFiles;
import io.althing.chaos.cluster.Waiting;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.files.JvmFlags;
import io.althing.local.ClusterProcesses;
import io.althing.local.GlobalPolicyProposal;
import io.althing.local.Processes;
import io.althing.time.Poll;
import io.althing.web.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One region with one node and one agent, which run with the flags that they ship with. */
final class Fleet implements AutoCloseable {
    private static final String REGION = "us-east";
    private static final String AGENT = "the agent";
    /** The most that a global policy allows. */
    private static final int ROLLOUTS = 1000;
    private static final int CALLERS = 16;
    private static final Duration SOON = Duration.ofMillis(100);
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private final ClusterProcesses processes = new ClusterProcesses();
    private final LoopbackCluster cluster;
    private final FleetModels kind;
    private final Path home;
    private final List<Integer> ports = FreePorts.draw(2);
    private final ApiClient admin;
    private final ApiClient gateway;
    private final ApiClient operations;

    private Fleet(Path home, FleetModels kind) throws IOException {
        this.home = home;
        this.kind = kind;
        this.cluster = LoopbackCluster.of(NodeFiles.fresh(home, NodeFiles.Wire.TLS,
                List.of(NodeFiles.loopback(home, REGION + "-1", REGION))), LoopbackCluster.NODE_FLAGS);
        this.admin = cluster.admin();
        this.gateway = client(ports.getFirst(), Optional.empty());
        this.operations = client(ports.getLast(), Optional.of(cluster.files().agentToken(REGION)));
    }

    private static ApiClient client(int port, Optional<String> token) {
        return new ApiClient(List.of(new ApiClient.Place(REGION, URI.create("http://127.0.0.1:" + port))), token);
    }

    /** Returns when the region has agreed to policies that roll a version out all at once. */
    static Fleet start(Path home, FleetModels kind) throws IOException, InterruptedException {
        var fleet = new Fleet(home, kind);
        try {
            fleet.cluster.startAll();
            fleet.writeAgentFiles();
            fleet.cluster.awaitReady();
            fleet.startAgent();
            GlobalPolicyProposal.propose(fleet.admin, Files.writeString(home.resolve("global.yaml"), """
                    apiVersion: althing.io/v1
                    kind: GlobalPolicy
                    metadata: {owner: bench}
                    spec: {maxConcurrentRollouts: %d, waves: [[%s]]}
                    """.formatted(ROLLOUTS, REGION)));
            Waiting.until("the region agrees to the policies", LoopbackCluster.STARTING,
                    () -> fleet.admin.need(ApiRequest.get("/v1/policy-sets")).json().path("items").valueStream()
                            .anyMatch(set -> set.path("number").asLong() > 0
                                    && set.path("state").asText().equals("active")));
            return fleet;
        } catch (IOException | InterruptedException | RuntimeException e) {
            fleet.close();
            throw e;
        }
    }

    private void writeAgentFiles() throws IOException {
        JsonNodes.writeAtomically(home.resolve("agent.token"), cluster.files().agentToken(REGION) + "\n", true);
        Files.writeString(home.resolve("policy.yaml"), """
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: %s}
                spec: {strategy: {allAtOnce: {}}, gates: {approvals: {count: 0}}}
                """.formatted(REGION));
        ObjectNode agent = JsonNodes.object().put("region", REGION).put("api", cluster.api(node()).toString())
                .put("token", "agent.token").put("key", cluster.files().regionKey(REGION).toString())
                .put("policy", "policy.yaml").put("data", "agent-data");
        agent.putObject("gateway").put("host", "127.0.0.1").put("port", ports.getFirst());
        agent.putObject("operations").put("port", ports.getLast()).put("token", "agent.token");
        kind.configure(agent);
        Files.writeString(home.resolve("agent.json"), agent.toPrettyString());
    }

    private String node() {
        return cluster.nodes().getFirst();
    }

    private void startAgent() throws IOException {
        processes.start(AGENT, home.resolve("agent.log"), Processes.java(JvmFlags.of("agent"),
                "io.althing.cli.Althing", "agent", "--config", home.resolve("agent.json").toString()), Map.of());
    }

    /** Creates so many models, each with the versions v1 and v2. */
    void register(int models) {
        each(models, model -> {
            write("/v1/models", JsonNodes.object().put("model", name(model)).put("owner", "bench"));
            register(model, "v1");
            register(model, "v2");
        });
    }

    private void register(int model, String version) throws InterruptedException {
        write("/v1/models/" + name(model) + "/versions", kind.version(admin, model, version));
    }

    /** Rolls the version of every model out, as many at once as the registry allows; returns when all rollouts have succeeded. */
    void rollOut(int models, String version) {
        for (int first = 0; first < models; first += ROLLOUTS) {
            IntStream.range(first, Math.min(models, first + ROLLOUTS)).boxed()
                    .gather(Gatherers.mapConcurrent(CALLERS, model -> request(model, version))).toList()
                    .forEach(this::awaitSuccess);
        }
    }

    private String request(int model, String version) {
        return admin.need(keyed("/v1/rollouts", JsonNodes.object().put("model", name(model)).put("version", version)
                .put("reason", "a benchmark"))).json().path("id").asText();
    }

    private void awaitSuccess(String rollout) {
        uninterrupted(() -> until("rollout " + rollout + " has succeeded", SOON,
                () -> state(rollout).equals("succeeded")));
    }

    private String state(String rollout) {
        return admin.need(ApiRequest.get("/v1/rollouts/" + rollout)).json().at("/rollout/state").asText();
    }

    private void until(String condition, Duration apart, BooleanSupplier holds) throws InterruptedException {
        var _ = Poll.every(apart).atMost(PATIENCE).first(() -> {
            processes.requireNoCrash(AGENT);
            return holds.getAsBoolean() ? Optional.of(true) : Optional.empty();
        }).orElseThrow(() -> new UserError(ExitCode.REFUSED, "waited in vain until " + condition));
    }

    /** Asks the models one after the other until each answers with the version: many callers would take the processors from the agent. */
    void awaitServed(int models, String version) throws InterruptedException {
        for (int model : IntStream.range(0, models).boxed().sorted(Comparator.comparing(Fleet::name)).toList()) {
            until(name(model) + " is served", SOON, () -> serves(model, version));
        }
    }

    boolean serves(int model, String version) {
        try {
            ApiResponse answer = gateway.send(ApiRequest.post("/v2/models/" + name(model) + "/infer", kind.request()));
            return answer.ok() && answer.headers().firstValue("Althing-Version").equals(Optional.of(version));
        } catch (UserError notListening) {
            return false;
        }
    }

    /** Kills the agent, and gives the time from its start until every model has answered. */
    Duration restart(int models) throws IOException, InterruptedException {
        processes.kill(List.of(AGENT));
        long start = System.nanoTime();
        startAgent();
        awaitServed(models, "v2");
        return Duration.ofNanos(System.nanoTime() - start);
    }

    /** Rolls a new version of the first model out, and gives the time from the request for its emergency rollback until v2 answers. */
    Duration rollBack(String version) throws InterruptedException {
        register(0, version);
        String rollout = request(0, version);
        awaitSuccess(rollout);
        until(version + " is served", SOON, () -> serves(0, version));
        // an emergency finds the agent at rest
        Thread.sleep(Duration.ofMillis(500));
        long start = System.nanoTime();
        write("/v1/models/" + name(0) + "/rollback",
                JsonNodes.object().put("version", version).put("reason", "a benchmark"));
        until("v2 is back", Duration.ofMillis(1), () -> serves(0, "v2"));
        Duration took = Duration.ofNanos(System.nanoTime() - start);
        until("the rollback is confirmed", SOON, () -> !state(rollout).equals("rolling-back"));
        return took;
    }

    /** The agent with the processes that it has started. */
    ProcessUse agentUse() throws IOException {
        Process agent = processes.get(AGENT).process();
        return ProcessUse
                .of(Stream.concat(Stream.of(agent.toHandle()), agent.descendants()).map(ProcessHandle::pid).toList());
    }

    long agentProcesses() {
        return 1 + processes.get(AGENT).process().descendants().count();
    }

    ProcessUse nodeUse() throws IOException {
        return ProcessUse.of(List.of(cluster.process(node()).pid()));
    }

    /** The agent's metrics. */
    String scrape() {
        return new String(operations.need(ApiRequest.get("/metrics").with("Accept", "text/plain")).body(),
                StandardCharsets.UTF_8);
    }

    private static String name(int model) {
        return "model-" + model;
    }

    private void write(String path, JsonNode body) throws InterruptedException {
        Waiting.answer(admin, keyed(path, body)).orThrow();
    }

    private static ApiRequest keyed(String path, JsonNode body) {
        return ApiRequest.post(path, body).withKey(UUID.randomUUID().toString());
    }

    private interface Work {
        void on(int model) throws InterruptedException;
    }

    private interface Wait {
        void run() throws InterruptedException;
    }

    private static void each(int models, Work work) {
        IntStream.range(0, models).boxed().gather(Gatherers.mapConcurrent(CALLERS, model -> {
            uninterrupted(() -> work.on(model));
            return model;
        })).forEach(done -> {});
    }

    private static void uninterrupted(Wait wait) {
        try {
            wait.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    @Override
    public void close() {
        processes.close();
        cluster.close();
    }
}
