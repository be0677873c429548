package io.althing.chaos.arena;

import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.chaos.cluster.NodeFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Node processes on a network and a machine that can be hurt, with agents if the drill needs them. */
public final class ProcessArena extends LoopbackCluster implements Arena {
    private static final Duration ELECTION = Duration.ofSeconds(1);

    private final Network network;
    private final HostSetup machine;
    private Optional<Agents> agents = Optional.empty();

    /**
     * What a drill needs of an arena.
     *
     * @param nodes how many voters: three in three regions, or five as 2-2-1
     * @param flags of each node's JVM
     * @param served what agents are to serve; without it there are none
     */
    public record Plan(Path home, int nodes, List<String> flags, HostSetup machine, Optional<ServedModel> served) {
        /** Nodes without agents. */
        public static Plan nodesOnly(Path home, int nodes, List<String> flags, HostSetup machine) {
            return new Plan(home, nodes, flags, machine, Optional.empty());
        }
    }

    private ProcessArena(NodeFiles files, List<String> flags, Network network, HostSetup machine) {
        super(files, flags, node -> new Launch(network.under(node), machine.environment(node), machine.flags(node),
                machine.program(node)));
        this.network = network;
        this.machine = machine;
    }

    /** The voters' names. */
    public static List<String> names(int nodes) {
        List<String> regions = NodeFiles.REGIONS;
        return IntStream.range(0, nodes)
                .mapToObj(i -> regions.get(i % regions.size()) + "-" + (1 + i / regions.size())).toList();
    }

    /**
     * Starts the nodes; on return they take requests, the registers' model and versions exist, and agents, if there are to be any, serve.
     * Closing it closes the network.
     */
    public static ProcessArena start(Plan plan, Network network) throws IOException, InterruptedException {
        NodeFiles files = NodeFiles.fresh(plan.home(), NodeFiles.Wire.TLS,
                network.places(plan.home(), names(plan.nodes())));
        var arena = new ProcessArena(files, plan.flags(), network, plan.machine());
        try {
            plan.machine().prepare(files.seeds());
            arena.startAll();
            arena.awaitReady();
            RegisterModel.create(arena.admin());
            if (plan.served().isPresent()) {
                arena.agents = Optional.of(Agents.prepare(files, network, plan.served().get().upstream()));
                plan.served().get().bring(arena, arena.agents.get());
            }
            return arena;
        } catch (IOException | InterruptedException | RuntimeException e) {
            arena.close();
            throw e;
        }
    }

    @Override
    public Network network() {
        return network;
    }

    /** What was done to disks and clocks. */
    public HostSetup machine() {
        return machine;
    }

    /** The regions' agents, if the drill has any. */
    public Optional<Agents> agents() {
        return agents;
    }

    @Override
    public Duration electionTimeout() {
        return ELECTION;
    }

    /** Starts a new node on this network and makes it a voter. */
    public void join(String node, String region) throws IOException, InterruptedException {
        join(network.newcomer(files().home(), node, region));
    }

    @Override
    public void close() {
        agents.ifPresent(Agents::close);
        super.close();
        machine.close();
        network.close();
    }
}
