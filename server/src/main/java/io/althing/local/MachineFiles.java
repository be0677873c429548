package io.althing.local;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.certs.CertificateAuthority;
import io.althing.certs.NodeDirectory;
import io.althing.client.Endpoints;
import io.althing.client.Endpoints.RegionEndpoint;
import io.althing.client.GitIgnore;
import io.althing.client.JsonNodes;
import io.althing.client.Tokens;
import io.althing.node.MachinePort;
import io.althing.node.config.AgentConfig;
import io.althing.node.config.NodeConfig;
import io.althing.policy.YamlText;
import io.althing.raft.formation.HostPort;
import io.althing.registry.region.Genesis;
import io.althing.registry.region.Genesis.Member;
import io.althing.registry.values.Region;
import io.althing.security.TokenFileFormat;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What each machine of a new cluster needs, in a directory of its own that is copied there whole. A node uses four ports in a row: its own for its
 * peers, the next for the API, the one after for the region's gateway, the last for operations. The first node of a region has the region's agent beside it.
 *
 * @param home where genesis, keys, trust policy, certificates, the {@link AgentHost} and {@link Gateways} were written
 */
public record MachineFiles(Path home, Genesis genesis) {
    /** As {@code agent.json} names the one that the cluster's authority issues. */
    static final String AGENT_CERTIFICATE = "tls/agent.pem";

    /** The node's directory. */
    public Path machine(Member member) {
        return home.resolve("machines").resolve(member.node().value());
    }

    /** Writes them, and for people {@code tokens.json}, {@code endpoints.json} and the global policy file. */
    public void write() throws IOException {
        AgentHost agents = AgentHost.in(home);
        Gateways gateways = Gateways.in(home);
        var principals = new Principals(genesis.regions());
        Tokens tokens = principals.draw(new Tokens(Map.of()));
        tokens.write(home.resolve("tokens.json"));
        String digests = TokenFileFormat.write(principals.digests(tokens));
        for (Member member : genesis.seeds()) {
            Path machine = Files.createDirectories(machine(member));
            JsonNodes.writeAtomically(machine.resolve("token-digests.json"), digests, true);
            Principals.write(tokens, machine, member.region(), isFirst(member));
            shared(member, machine);
            writeClosed(machine.resolve("node.json"), ConfigFiles.json(NodeConfig.class, node(member)));
            if (isFirst(member)) {
                writeClosed(machine.resolve("agent.json"), agent(member, agents.apart(), gateways));
                if (gateways == Gateways.https && CertificateAuthority.canBeOpened(home.resolve("ca"))) {
                    CertificateAuthority.open(home.resolve("ca"), CertificateAuthority.Sources.system()).issueToAgent(
                            agents.names(member), CertificateAuthority.NODE_LIFE,
                            new NodeDirectory(machine.resolve("tls")));
                }
                JsonNodes.writeAtomically(machine.resolve("policy.yaml"), policy(member.region()), false);
            }
        }
        JsonNodes.writeAtomically(home.resolve("global.yaml"), global(), false);
        new Endpoints(genesis.clusterId(), genesis.regions().stream().map(region -> new RegionEndpoint(region.value(),
                MachinePort.API.at("https", first(region).peer()),
                agents.at(MachinePort.GATEWAY, gateways.scheme(), first(region)),
                Optional.empty(), 0, 0))
                .toList(), Optional.empty(), Optional.of("ca/authorities.pem"))
                .write(home.resolve("endpoints.json"));
    }

    /** People add secrets to a configuration, such as a webhook's address. */
    private static void writeClosed(Path file, ObjectNode config) throws IOException {
        JsonNodes.writeAtomically(file, JsonNodes.pretty(config) + "\n", true);
    }

    private Member first(Region region) {
        return genesis.seeds().stream().filter(seed -> seed.region().equals(region)).findFirst().orElseThrow();
    }

    private boolean isFirst(Member member) {
        return first(member.region()).equals(member);
    }

    private String global() {
        List<String> regions = genesis.regions().stream().map(region -> YamlText.name(region.value())).toList();
        String others = regions.size() == 1 ? "" : "\n    - " + regions.subList(1, regions.size());
        return """
                apiVersion: althing.io/v1
                kind: GlobalPolicy
                metadata: {owner: platform}
                spec:
                  waves:    # a new version reaches one region first, then the others
                    - [%s]%s
                """.formatted(regions.getFirst(), others);
    }

    /** The policy file that a region begins with. */
    public static String policy(Region region) {
        return """
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: %s}
                spec: {profile: standard}
                """.formatted(YamlText.name(region.value()));
    }

    private void shared(Member member, Path machine) throws IOException {
        copy("genesis.json", machine.resolve("genesis.json"));
        copy("trust/1.tlog-policy", machine.resolve("trust/1.tlog-policy"));
        copy("keys/log.key", machine.resolve("keys/log.key"));
        if (isFirst(member)) {
            copy("keys/" + member.region() + ".key", machine.resolve("keys/region.key"));
            copy("keys/" + member.region() + ".cosigner.key", machine.resolve("keys/cosigner.key"));
        }
        Path certificate = home.resolve("certs").resolve(member.node().value());
        if (Files.isDirectory(certificate)) {
            List<Path> files;
            try (Stream<Path> all = Files.list(certificate)) {
                files = all.filter(file -> !file.endsWith(".gitignore")).toList();
            }
            for (Path file : files) {
                copy(home.relativize(file).toString(), machine.resolve("tls").resolve(file.getFileName()));
            }
        }
    }

    /** Secrets keep their permissions, and stay out of Git. */
    private void copy(String from, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        Files.copy(home.resolve(from), to, java.nio.file.StandardCopyOption.COPY_ATTRIBUTES);
        if (from.endsWith(".key")) {
            GitIgnore.file(to);
        }
    }

    private NodeConfig node(Member member) {
        List<URI> peers = genesis.seeds().stream().filter(other -> !other.equals(member))
                .map(other -> MachinePort.API.at("https", other.peer())).toList();
        var api = new NodeConfig.Api("0.0.0.0", MachinePort.API.of(member.peer()), peers,
                Optional.of(Path.of("node.token")), Optional.empty(), Optional.empty(), Optional.empty(), List.of(),
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), List.of());
        var audit = ConfigFiles.audit(Path.of("keys/log.key"),
                isFirst(member) ? Optional.of(Path.of("keys/cosigner.key")) : Optional.empty());
        return new NodeConfig(member.node().value(), member.region().value(), Path.of("genesis.json"),
                Path.of("data/node"), Path.of("token-digests.json"),
                ConfigFiles.raft("0.0.0.0:" + MachinePort.RAFT.of(member.peer()), Map.of()), api, audit,
                Optional.empty(), List.of());
    }

    /** @param apart whether the agent runs on another host than its node */
    static ObjectNode agent(Member member, boolean apart, Gateways gateways) throws IOException {
        String peer = member.peer();
        URI api = apart
                ? MachinePort.API.at("https", peer)
                : URI.create("https://127.0.0.1:" + MachinePort.API.of(peer));
        var operations = ConfigFiles.operations(apart ? Optional.of("0.0.0.0") : Optional.empty(),
                MachinePort.OPERATIONS.of(peer));
        ObjectNode agent = ConfigFiles.json(AgentConfig.class,
                ConfigFiles.agent(member.region().value(), api, Path.of("keys/region.key"), Path.of("data/agent"),
                        gateways.bound(HostPort.parse(peer).host()), MachinePort.GATEWAY.of(peer), operations));
        if (gateways == Gateways.https) {
            for (String open : apart ? List.of("gateway", "operations") : List.of("gateway")) {
                agent.withObjectProperty(open).put("certificate", AGENT_CERTIFICATE).put("key", "tls/agent.key");
            }
        }
        return agent;
    }
}
