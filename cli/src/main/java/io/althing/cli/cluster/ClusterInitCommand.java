package io.althing.cli.cluster;

import io.althing.certs.CertificateAuthority;
import io.althing.certs.NodeDirectory;
import io.althing.cli.view.NamedDirectory;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import io.althing.local.AgentHost;
import io.althing.local.Gateways;
import io.althing.local.MachineFiles;
import io.althing.node.MachinePort;
import io.althing.node.trust.GenesisFiles;
import io.althing.raft.formation.ClusterSeeds;
import io.althing.raft.formation.HostPort;
import io.althing.registry.region.Genesis;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "init", mixinStandardHelpOptions = true, description = "Write everything a new cluster needs: keys, certificates, tokens, and for each machine a directory to copy there.")
public final class ClusterInitCommand implements Callable<Integer> {
    private static final int HIGHEST_PORT = 65_535;
    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "[::]");
    private static final List<String> WRITTEN = List.of("tokens.json", "endpoints.json", "global.yaml", "keys", "trust",
            "machines", AgentHost.FILE, Gateways.FILE);

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it before the command runs
    private CommandSpec spec;

    @Parameters(paramLabel = "DIR", description = "an empty or new directory")
    private Path directory = Path.of("");

    @Option(names = "--cluster-id", required = true, paramLabel = "NAME", description = "lower-case words joined by dashes")
    private String clusterId = "";

    @Option(names = "--origin", paramLabel = "URL", description = "the audit log's name: a URL without scheme (default: the cluster id under althing.io)")
    private String origin = "";

    @Option(names = "--seed", required = true, paramLabel = "NODE.REGION@HOST:PORT", description = "a first member; name all of them. The two ports after its own serve API and gateway")
    private List<String> seeds = List.of();

    @Option(names = "--own-pki", description = "issue no certificates: each node's comes from a PKI you run")
    private boolean ownPki;

    @Option(names = "--agent-host", paramLabel = "HOST", description = "agents run apart from their nodes, as in containers, on this host; {node} stands for the node's name. They then ask the node at its address, and open their operations port to the network")
    private Optional<String> agentHost = Optional.empty();

    @Option(names = "--gateways", paramLabel = "local|https|http", description = Gateways.HELP
            + " (default: local, or https with --agent-host)")
    private Optional<Gateways> gateways = Optional.empty();

    @Override
    public Integer call() {
        requireId(clusterId);
        Optional<AgentHost> agents = agentHost.map(host -> AgentHost.parse(host, "--agent-host"));
        Gateways reach = gateways.orElse(agents.isPresent() ? Gateways.https : Gateways.local)
                .requireFit(agents.isPresent());
        try {
            GenesisFiles files = GenesisFiles.create(clusterId, origin.isEmpty() ? "althing.io/" + clusterId : origin,
                    seeds);
            requireUsable(files.genesis());
            requireRoom();
            files.write(directory);
            if (!ownPki) {
                issue(files.genesis());
            }
            if (agents.isPresent()) {
                agents.get().write(directory);
            }
            reach.write(directory);
            new MachineFiles(directory, files.genesis()).write();
        } catch (IllegalArgumentException | IOException e) {
            throw new UserError(ExitCode.USAGE, e.getMessage() == null ? e.toString() : e.getMessage(), e);
        }
        spec.commandLine().getOut().println(("""
                wrote %1$s/machines/NODE/  everything that node's machine needs; copy it there whole, and start there:
                          althing node --config node.json
                          althing agent --config agent.json      (on the first node of each region)
                      %1$s/endpoints.json, tokens.json  for people:  althing status --target %1$s/endpoints.json
                      %1$s/global.yaml     next:  althing policy propose %1$s/global.yaml --target %1$s/endpoints.json
                      %1$s/trust/          for whoever checks receipts
                      %1$s/keys/, ca/      keep them off the nodes and out of reach""" + (ownPki ? """

                give each node a certificate with the one URI name althing://%2$s/REGION/NODE, for both ends of TLS;
                its files are `tls/node.pem`, `node.key` and `authorities.pem` beside its configuration;
                commands need the authorities too: copy them to %1$s/ca/authorities.pem""" : ""))
                .formatted(directory, clusterId));
        spec.commandLine().getOut().println(switch (reach) {
            case local -> "each gateway is for its own machine only; --gateways https would open them to the network";
            case https -> "the gateways are open to the network, with HTTPS" + (ownPki
                    ? "; give each agent tls/agent.pem and agent.key for its host's name"
                    : "; their callers need " + directory + "/ca/authorities.pem");
            case http -> "the gateways are open to the network, and their tokens travel without encryption";
        });
        spec.commandLine().getOut().flush();
        return ExitCode.OK;
    }

    /** No node starts with another id. */
    static void requireId(String clusterId) {
        ClusterSeeds.faultOfId(clusterId).ifPresent(fault -> {
            throw UserError.usage("--cluster-id " + fault);
        });
    }

    /** Addresses and origin stay for good, so a mistake in them must show before anything is written. */
    private void requireUsable(Genesis genesis) {
        if (origin.contains("://")) {
            throw UserError.usage("--origin '" + origin + "' has a scheme; leave it out, as in example.com/log");
        }
        requireUsable(genesis.seeds());
    }

    /** @throws UserError unless each has four ports of its own at an address that others can reach */
    public static void requireUsable(List<Genesis.Member> seeds) {
        Set<String> addresses = new HashSet<>();
        for (Genesis.Member seed : seeds) {
            if (MachinePort.OPERATIONS.of(seed.peer()) > HIGHEST_PORT) {
                throw UserError
                        .usage("--seed " + seed.peer() + ": a machine uses four ports in a row; choose a lower one");
            }
            String host = HostPort.parse(seed.peer()).host().toLowerCase(Locale.ROOT);
            if (WILDCARDS.contains(host) || MachinePort.API.at("https", seed.peer()).getHost() == null) {
                throw UserError
                        .usage("--seed " + seed.peer() + ": name the address at which the others reach the node");
            }
            for (MachinePort port : MachinePort.values()) {
                String address = host + ":" + port.of(seed.peer());
                if (!addresses.add(address)) {
                    throw UserError.usage("two seeds have the address " + address
                            + ", since a machine uses four ports in a row; give each node its own");
                }
            }
        }
    }

    /** An own PKI's files may be there before. A genesis is refused with its own reason. */
    private void requireRoom() {
        var named = new NamedDirectory(directory);
        if (!named.has("genesis.json")) {
            named.refuse(name -> WRITTEN.contains(name) || (!ownPki && List.of("ca", "certs").contains(name)),
                    "nothing was written: choose a new or empty directory");
        }
    }

    private void issue(Genesis genesis) throws IOException {
        var authority = CertificateAuthority.create(directory.resolve("ca"), clusterId,
                CertificateAuthority.AUTHORITY_LIFE, CertificateAuthority.Sources.system());
        for (Genesis.Member seed : genesis.seeds()) {
            authority.issue(seed.node(), seed.region(), CertificateAuthority.NODE_LIFE,
                    new NodeDirectory(directory.resolve("certs").resolve(seed.node().value())));
        }
    }
}
