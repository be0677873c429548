package io.althing.local;

import io.althing.certs.NodeDirectory;
import io.althing.client.Endpoints;
import io.althing.client.GitIgnore;
import io.althing.client.JsonNodes;
import io.althing.client.Tokens;
import io.althing.files.Trees;
import io.althing.http.Anonymous;
import io.althing.node.config.NodeConfig;
import io.althing.node.trust.GenesisFiles;
import io.althing.registry.values.Region;
import io.althing.security.TokenFileFormat;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files a cluster on one machine lives by. What exists already is kept: keys, tokens and data survive a restart; configuration
 * follows the ports.
 *
 * @param home the directory of all of them
 * @param plaintext whether the nodes' APIs speak plain HTTP, for tools that know no authority but public ones
 */
public record ClusterFiles(Path home, Ports ports, boolean plaintext) {
    private static final String DRAFT = "genesis.draft";
    /** A cluster whose nodes speak TLS. */
    public ClusterFiles(Path home, Ports ports) {
        this(home, ports, false);
    }

    /** The node of a region. */
    public static String node(Region region) {
        return region + "-1";
    }

    /** Where the cluster's addresses are written. */
    public Path endpoints() {
        return home.resolve("endpoints.json");
    }

    /** Where the people's and agents' secrets are written. */
    public Path tokens() {
        return home.resolve("tokens.json");
    }

    /** A region's own directory. */
    public Path region(Region region) {
        return home.resolve(region.value());
    }

    /** The authority of the nodes' certificates. */
    public Path authority() {
        return home.resolve("ca");
    }

    /** The certificate of the region's node. */
    public NodeDirectory certificate(Region region) {
        return new NodeDirectory(region(region).resolve("tls"));
    }

    /** Configuration of the region's node. */
    public Path nodeConfig(Region region) {
        return region(region).resolve("node.json");
    }

    /** Configuration of the region's agent. */
    public Path agentConfig(Region region) {
        return region(region).resolve("agent.json");
    }

    /** The region's policy file; edit it and its agent proposes it. */
    public Path policy(Region region) {
        return region(region).resolve("policy.yaml");
    }

    /**
     * Writes what is not there yet, and the configurations.
     *
     * @param policies where {@code <region>.yaml} are taken from the first time
     */
    public void prepare(String clusterId, Path policies) throws IOException {
        Files.createDirectories(home);
        GitIgnore.all(home);
        if (!Files.exists(home.resolve("genesis.json"))) {
            drawKeys(clusterId);
        }
        Tokens tokens = new Principals(ports.regions()).drawShared(Tokens.read(tokens()));
        tokens.write(tokens());
        new DevelopmentCertificates(authority()).prepare(clusterId, this);
        JsonNodes.writeAtomically(home.resolve("token-digests.json"),
                TokenFileFormat.write(new Principals(ports.regions()).digests(tokens)), true);
        for (Region region : ports.regions()) {
            Principals.write(tokens, Files.createDirectories(region(region)), region, true);
            ConfigFiles.write(nodeConfig(region), nodeConfigOf(region));
            ConfigFiles.writeKeepingModels(agentConfig(region),
                    ConfigFiles.agent(region.value(), api(region), Path.of("../keys", region + ".key"),
                            Path.of("agent"), "127.0.0.1", ports.gateway(region),
                            ConfigFiles.operations(Optional.empty(), ports.operations(region))));
            if (!Files.exists(policy(region))) {
                JsonNodes.writeAtomically(policy(region), Files.readString(policies.resolve(region + ".yaml")), false);
            }
        }
    }

    /** Keys are never replaced, so they are moved into place only once the genesis that names them is written. */
    private void drawKeys(String clusterId) throws IOException {
        Path draft = home.resolve(DRAFT);
        if (!Files.exists(draft.resolve("genesis.json"))) {
            Trees.delete(draft);
            GenesisFiles.create(clusterId, "althing.io/" + clusterId, seeds())
                    .write(draft, ports.regions().stream().collect(Collectors.toMap(region -> region, this::api)));
        }
        for (String name : List.of("keys", "trust", "genesis.json")) {
            if (Files.exists(draft.resolve(name))) {
                Files.move(draft.resolve(name), home.resolve(name));
            }
        }
        Trees.delete(draft);
    }

    /** Whether {@link #prepare} writes something of this name into the directory before the first {@code node.json}, or a temporary file for it. */
    public static boolean isWrittenFirst(String name) {
        return List.of(".gitignore", DRAFT, "keys", "trust", "ca").contains(name)
                || Stream.of("genesis.json", "tokens.json", "token-digests.json").anyMatch(name::contains);
    }

    private List<String> seeds() {
        return ports.regions().stream().map(r -> node(r) + "." + r + "@127.0.0.1:" + ports.raft(r)).toList();
    }

    private NodeConfig nodeConfigOf(Region region) throws IOException {
        MlflowSettings kept = MlflowSettings.in(nodeConfig(region));
        Map<String, String> dial = others(region).stream()
                .collect(Collectors.toMap(ClusterFiles::node, other -> "127.0.0.1:" + ports.raftRelay(region, other)));
        List<URI> peers = others(region).stream().map(other -> URI.create(scheme() + ports.apiRelay(region, other)))
                .toList();
        var api = new NodeConfig.Api("127.0.0.1", ports.api(region), peers, Optional.of(Path.of("node.token")),
                Optional.of(Anonymous.AUDIT_LOG), Optional.empty(), Optional.empty(), List.of(), Optional.of(plaintext),
                Optional.empty(), Optional.of(ports.pages(region)), Optional.of(true), kept.tracking(), kept.sources());
        var audit = ConfigFiles.audit(Path.of("../keys/log.key"),
                Optional.of(Path.of("../keys", region + ".cosigner.key")));
        return new NodeConfig(node(region), region.value(), Path.of("../genesis.json"), Path.of("node"),
                Path.of("../token-digests.json"), ConfigFiles.raft("127.0.0.1:" + ports.raft(region), dial), api, audit,
                Optional.empty(), List.of());
    }

    List<Region> others(Region region) {
        return ports.regions().stream().filter(r -> !r.equals(region)).toList();
    }

    private String scheme() {
        return (plaintext ? "http" : "https") + "://127.0.0.1:";
    }

    /** The base of a region's API. */
    public URI api(Region region) {
        return URI.create(scheme() + ports.api(region));
    }

    /** The base of a region's gateway. */
    public URI gateway(Region region) {
        return URI.create("http://127.0.0.1:" + ports.gateway(region));
    }

    /** Where the region's agent takes labels and shows its status, to whoever has the token of principal {@code operations}. */
    public URI operations(Region region) {
        return URI.create("http://127.0.0.1:" + ports.operations(region));
    }

    /** The cluster's addresses. */
    public Endpoints endpointsOf(String clusterId) {
        return endpointsOf(clusterId, region -> 0, region -> 0);
    }

    /** The same with the process ids of each region's node and agent; 0 where there is none. */
    Endpoints endpointsOf(String clusterId, ToLongFunction<Region> node, ToLongFunction<Region> agent) {
        List<Endpoints.RegionEndpoint> regions = ports.regions().stream()
                .map(region -> new Endpoints.RegionEndpoint(region.value(), api(region), gateway(region),
                        Optional.of(operations(region)), node.applyAsLong(region), agent.applyAsLong(region)))
                .toList();
        return new Endpoints(clusterId, regions, Optional.of(URI.create("http://127.0.0.1:" + ports.control())),
                Optional.of(authority().resolve("authorities.pem").toString()));
    }
}
