package io.althing.local;

import io.althing.checkpoint.TrustVersions;
import io.althing.client.Endpoints;
import io.althing.client.UserError;
import io.althing.client.WholePath;
import io.althing.node.MachinePort;
import io.althing.node.config.AgentConfig;
import io.althing.node.config.NodeConfig;
import io.althing.node.process.ConfigException;
import io.althing.node.trust.GenesisFiles;
import io.althing.node.trust.TrustFiles;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The directory that {@code althing cluster init} wrote, as machines and regions come and go.
 *
 * @param endpoints its {@code endpoints.json}
 */
public record ClusterHome(Path endpoints) {
    public Path path() {
        return WholePath.of(endpoints.resolveSibling("."));
    }

    /** @throws UserError if it is another directory, such as that of {@code althing up} */
    public ClusterHome required() {
        for (String name : List.of("genesis.json", "machines", "keys/log.key", "trust")) {
            if (!Files.exists(path().resolve(name))) {
                throw UserError.usage("there is no " + path().resolve(name)
                        + "; give --target the endpoints.json in the directory that `althing cluster init` wrote, with its keys");
            }
        }
        return this;
    }

    public Path machine(NodeId node) {
        return path().resolve("machines").resolve(node.value());
    }

    /** @param name {@code log}, a region, or a region with {@code .cosigner} */
    public Path key(String name) {
        return path().resolve("keys").resolve(name + ".key");
    }

    /** Whether the name means something else, such as a former key of the log in {@code keys/}. */
    public static boolean isTaken(Region region) {
        return GenesisFiles.TAKEN.contains(region.value()) || region.value().matches("log-[0-9]+");
    }

    public Genesis genesis() throws ConfigException {
        return GenesisFiles.read(path().resolve("genesis.json"));
    }

    public TrustVersions trust() throws ConfigException {
        return TrustFiles.in(path()).read(genesis().origin());
    }

    /** Whose directory it is. */
    public Genesis.Member owner(Path machine) throws ConfigException {
        NodeConfig config = NodeConfig.read(machine.resolve("node.json"));
        var node = new NodeId(config.node());
        return genesis().seeds().stream().filter(seed -> seed.node().equals(node)).findFirst()
                .orElseGet(() -> new Genesis.Member(node, new Region(config.region()),
                        config.raft().advertise().orElse(config.raft().listen())));
    }

    /** The region's nodes that have a directory here, whether they are members or not. */
    public List<Genesis.Member> machinesOf(Region region) throws IOException {
        try (Stream<Path> all = Files.list(path().resolve("machines"))) {
            return all.flatMap(this::ownerIfAny).filter(owner -> owner.region().equals(region)).toList();
        }
    }

    private Stream<Genesis.Member> ownerIfAny(Path machine) {
        try {
            return Stream.of(owner(machine));
        } catch (ConfigException | IllegalArgumentException noMachine) {
            return Stream.empty();
        }
    }

    /** Where users reach the member's agent, with the port and the scheme of its {@code agent.json} here. */
    public URI gateway(Genesis.Member member) throws IOException, ConfigException {
        AgentHost hosts = AgentHost.in(path());
        Path config = machine(member.node()).resolve("agent.json");
        if (!Files.exists(config)) {
            return hosts.at(MachinePort.GATEWAY, Gateways.in(path()).scheme(), member);
        }
        AgentConfig.Gateway own = AgentConfig.read(config).gateway();
        return URI.create((own.certificate().isPresent() ? "https://" : "http://")
                + hosts.of(MachinePort.GATEWAY, member) + ":" + own.port());
    }

    /** Lists the member's region in {@code endpoints.json}, unless it is there. */
    public void list(Genesis.Member member) throws IOException, ConfigException {
        Endpoints now = Endpoints.read(endpoints);
        if (!now.names().contains(member.region())) {
            write(Stream.concat(now.regions().stream(), Stream.of(new Endpoints.RegionEndpoint(member.region().value(),
                    MachinePort.API.at(now.regions().getFirst().api().getScheme(), member.peer()),
                    gateway(member), Optional.empty(), 0, 0))));
        }
    }

    /** Takes the region out of {@code endpoints.json}. */
    public void unlist(Region region) throws IOException {
        write(Endpoints.read(endpoints).regions().stream().filter(listed -> !listed.region().equals(region.value())));
    }

    /** Points addresses of one machine at another. Other addresses, such as a load balancer's, stay. */
    public void move(Genesis.Member from, Genesis.Member to, Set<MachinePort> ports) throws IOException {
        AgentHost agents = AgentHost.in(path());
        UnaryOperator<URI> moved = uri -> {
            String scheme = uri.getScheme();
            if (ports.contains(MachinePort.GATEWAY) && ownGateway(agents, scheme, from).equals(uri)) {
                return ownGateway(agents, scheme, to);
            }
            return ports.stream().filter(port -> agents.at(port, scheme, from).equals(uri)).findFirst()
                    .map(port -> agents.at(port, scheme, to)).orElse(uri);
        };
        write(Endpoints.read(endpoints).regions().stream().map(listed -> listed.region().equals(from.region().value())
                ? new Endpoints.RegionEndpoint(listed.region(), moved.apply(listed.api()),
                        moved.apply(listed.gateway()), listed.operations().map(moved), listed.nodePid(),
                        listed.agentPid())
                : listed));
    }

    /** With the usual port if the member has no {@code agent.json} here that can be read. */
    private URI ownGateway(AgentHost agents, String scheme, Genesis.Member member) {
        try {
            URI own = gateway(member);
            return own.getScheme().equals("https") ? own : URI.create(scheme + "://" + own.getAuthority());
        } catch (IOException | ConfigException unread) {
            return agents.at(MachinePort.GATEWAY, scheme, member);
        }
    }

    private void write(Stream<Endpoints.RegionEndpoint> regions) throws IOException {
        Endpoints now = Endpoints.read(endpoints);
        var next = new Endpoints(now.cluster(), regions.toList(), now.control(), now.authorities());
        if (!next.equals(now)) {
            next.rewrite(endpoints);
        }
    }
}
