package io.althing.chaos.arena;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.chaos.cluster.NodeFiles;
import io.althing.chaos.cluster.NodeFiles.Place;
import io.althing.chaos.cluster.Waiting;
import io.althing.chaos.history.RolloutLine;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.files.JvmFlags;
import io.althing.local.ClusterProcesses;
import io.althing.local.ConfigFiles;
import io.althing.local.Processes;
import io.althing.node.config.AgentConfig;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** One {@code althing agent} process for each region, with its gateway, beside the region's first node. It uses no other node: that way would lead past the faults. */
public final class Agents implements Gateways, AutoCloseable {
    private static final List<String> FLAGS = JvmFlags.of("drilled");

    private final ClusterProcesses processes = new ClusterProcesses();
    private final Map<String, Home> homes = new LinkedHashMap<>();
    private final ApiClient client = new ApiClient(List.of(), Optional.empty());
    private final NodeFiles files;
    private final Network network;
    private final Optional<URI> upstream;

    /** Where an agent lives. */
    private record Home(Place node, Path directory, URI gateway, URI operations) {
        Path policy() {
            return directory.resolve("policy.yaml");
        }
    }

    private Agents(NodeFiles files, Network network, Optional<URI> upstream) {
        this.files = files;
        this.network = network;
        this.upstream = upstream;
    }

    /** Writes every agent's files and starts none. */
    static Agents prepare(NodeFiles files, Network network, Optional<URI> upstream) throws IOException {
        var agents = new Agents(files, network, upstream);
        for (Place seed : files.seeds()) {
            if (!agents.homes.containsKey(seed.region())) {
                Home home = agents.settle(seed, "agent");
                agents.homes.put(seed.region(), home);
                agents.write(seed.region(), DrillPolicies.region(seed.region()));
            }
        }
        return agents;
    }

    private Home settle(Place node, String name) throws IOException {
        Network.Beside place = network.beside(node);
        var home = new Home(node, node.directory().resolve(name), place.gateway(), place.operations());
        Files.createDirectories(home.directory());
        JsonNodes.writeAtomically(home.directory().resolve("agent.token"), files.agentToken(node.region()) + "\n",
                true);
        Path token = Path.of("agent.token");
        var gateway = new AgentConfig.Gateway(home.gateway().getHost(), home.gateway().getPort(), Optional.empty(),
                Optional.of(true), Optional.empty(), Optional.empty(), Optional.empty());
        var operations = new AgentConfig.Operations(Optional.of(home.operations().getHost()),
                home.operations().getPort(), token, Optional.empty(), Optional.empty());
        ConfigFiles.write(home.directory().resolve("agent.json"), new AgentConfig(node.region(), place.api(), token,
                files.regionKey(node.region()).toAbsolutePath(),
                node.directory().resolve("agent/policy.yaml").toAbsolutePath(), Path.of("data"), gateway,
                Optional.of(operations), upstream, Optional.empty(), Optional.empty(), Optional.empty(),
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(List.of()),
                Optional.empty(), Optional.empty()));
        return home;
    }

    @Override
    public List<String> regions() {
        return List.copyOf(homes.keySet());
    }

    @Override
    public String node(String region) {
        return home(region).node().name();
    }

    @Override
    public URI gateway(String region) {
        return home(region).gateway();
    }

    @Override
    public URI operations(String region) {
        return home(region).operations();
    }

    @Override
    public String operationsToken(String region) {
        return files.agentToken(region);
    }

    @Override
    public String approverToken() {
        return files.approverToken();
    }

    @Override
    public RolloutLine.Rules rules(String region) {
        return new RolloutLine.Rules(region, node(region), DrillPolicies.PAUSE_MILLIS, DrillPolicies.PARTITION_MILLIS);
    }

    /** The region's journal. */
    public Path journal(String region) {
        return home(region).directory().resolve("data").resolve("journal");
    }

    /** The cluster's files, with everybody's tokens and keys. */
    public NodeFiles files() {
        return files;
    }

    private Home home(String region) {
        return Objects.requireNonNull(homes.get(region), () -> "there is no region " + region);
    }

    /** The region's policy file as it lies there. */
    public String policy(String region) throws IOException {
        return Files.readString(home(region).policy());
    }

    /** Replaces the region's policy file; its agent notices. */
    public void write(String region, String policy) throws IOException {
        JsonNodes.writeAtomically(home(region).policy(), policy, false);
    }

    /** Starts every agent; returns when all gateways answer. */
    public void startAll() throws IOException, InterruptedException {
        for (String region : regions()) {
            start(region);
        }
        for (String region : regions()) {
            awaitStatus(region);
        }
    }

    /** Starts the region's agent, or starts it again. */
    public void start(String region) throws IOException {
        run(name(region), home(region));
    }

    /** Starts a second agent of the region, which shares key, token and policy file with the first and nothing else. */
    public void startSecond(String region) throws IOException {
        run(second(region), settle(home(region).node(), "agent-2"));
    }

    /** Ends the second agent with SIGKILL. */
    public void killSecond(String region) throws InterruptedException {
        if (processes.starts(second(region)) > 0) {
            processes.kill(List.of(second(region)));
        }
    }

    private static String name(String region) {
        return "the agent of " + region;
    }

    private static String second(String region) {
        return "the second agent of " + region;
    }

    private void run(String name, Home home) throws IOException {
        List<String> command = new ArrayList<>(network.under(home.node().name()));
        command.addAll(Processes.java(FLAGS, "io.althing.cli.Althing", "agent", "--config",
                home.directory().resolve("agent.json").toString()));
        processes.start(name, home.directory().resolve("agent.log"), command, Map.of());
    }

    /** Stops the process where it stands, or lets it go on. */
    public void pause(String region, boolean paused) throws IOException {
        Shell.run("kill", paused ? "-STOP" : "-CONT", Long.toString(processes.get(name(region)).pid()));
    }

    /** Cuts the agent's way to its node, or opens it again. */
    public void silence(String region, boolean silent) throws IOException {
        network.silence(node(region), silent);
    }

    /** Why an agent's process is gone; empty if it runs. */
    public Optional<String> gone(String region) {
        return processes.gone(name(region));
    }

    @Override
    public Optional<JsonNode> status(String region) {
        try {
            ApiResponse answer = client.asking(List.of(new ApiClient.Place(region, operations(region))))
                    .as(Optional.of(operationsToken(region)))
                    .send(ApiRequest.get("/status").within(Arena.QUICK));
            return answer.ok() && answer.json().has("region") ? Optional.of(answer.json()) : Optional.empty();
        } catch (UserError unreachable) {
            return Optional.empty();
        }
    }

    private void awaitStatus(String region) throws InterruptedException {
        Waiting.until("the agent of " + region + " answers", LoopbackCluster.STARTING, () -> {
            gone(region).ifPresent(why -> {
                throw UserError.usage(why);
            });
            return status(region).isPresent();
        });
    }

    @Override
    public void close() {
        processes.close();
    }
}
