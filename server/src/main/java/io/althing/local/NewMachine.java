package io.althing.local;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.certs.CertificateAuthority;
import io.althing.certs.NodeDirectory;
import io.althing.client.ExitCode;
import io.althing.client.FileErrors;
import io.althing.client.GitIgnore;
import io.althing.client.JsonNodes;
import io.althing.client.Tokens;
import io.althing.client.UserError;
import io.althing.client.WholePath;
import io.althing.files.EditedText;
import io.althing.files.Trees;
import io.althing.node.MachinePort;
import io.althing.node.config.AgentConfig;
import io.althing.node.config.ConfigFile;
import io.althing.node.config.KeyFiles;
import io.althing.node.process.ConfigException;
import io.althing.node.trust.TrustFiles;
import io.althing.raft.formation.HostPort;
import io.althing.registry.region.Genesis;
import io.althing.security.TokenEntry;
import io.althing.security.TokenFileFormat;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The directory of a machine that joins a running cluster. It takes the settings of another machine, with the files that they name. Name, addresses, keys,
 * certificate and trust policy are its own. The directory appears whole or not at all.
 */
public final class NewMachine {
    private final ClusterHome home;
    private final Genesis.Member member;
    private final Path template;
    private final Genesis.Member former;
    private final AgentHost hosts;
    private final Gateways gateways;
    private final Path draft;
    private final List<Genesis.Member> join;
    private final ObjectNode node;
    private final MachineChange change;
    /** Of a new region's gateway, for {@code tokens.json}. */
    private final Map<String, String> gatewayTokens = new TreeMap<>();

    /**
     * Begins with a node that has no agent and does not cosign.
     *
     * @param template the other machine's directory
     * @param join the members that it asks before its first start
     */
    public NewMachine(ClusterHome home, Genesis.Member member, Path template, List<Genesis.Member> join)
            throws IOException, ConfigException {
        this.home = home;
        this.member = member;
        this.template = WholePath.of(template);
        this.former = home.owner(template);
        this.hosts = AgentHost.in(home.path());
        this.gateways = Gateways.in(home.path());
        this.change = new MachineChange(former, member, hosts);
        this.draft = home.machine(member.node()).resolveSibling("." + member.node() + ".part");
        this.join = List.copyOf(join);
        this.node = settings("node.json");
        if (Files.exists(draft)) {
            Trees.delete(draft);
        }
        Files.createDirectories(draft);
        GitIgnore.all(draft);
        node.put("node", member.node().value()).put("region", member.region().value()).put("genesis",
                copy(home.path().resolve("genesis.json"), "genesis.json"));
        node.withObjectProperty("audit").put("log", copy(home.key("log"), "keys/log.key"))
                .remove(List.of("cosigner", "policies"));
        TrustFiles.in(draft).write(home.trust());
        address();
        certify();
        change.noteApiCertificate(node);
    }

    private void address() throws ConfigException {
        ObjectNode raft = node.withObjectProperty("raft");
        raft.put("listen", bound(HostPort.parse(raft.path("listen").asText()).host(), MachinePort.RAFT) + ":"
                + MachinePort.RAFT.of(member.peer())).put("advertise", member.peer()).remove("replaces");
        putJoin(raft, join);
        ObjectNode api = listen(node.withObjectProperty("api"), MachinePort.API);
        List<String> found = home.genesis().seeds().stream().filter(seed -> !raft.path("dial").has(seed.node().value()))
                .map(seed -> MachinePort.API.at("https", seed.peer()).getAuthority()).toList();
        api.withArrayProperty("peers").removeIf(peer -> found.contains(URI.create(peer.asText()).getAuthority()));
    }

    private static void putJoin(ObjectNode raft, List<Genesis.Member> join) {
        ArrayNode members = raft.putArray("join");
        join.forEach(other -> members.add(other.node() + "." + other.region() + "@" + other.peer()));
    }

    /** Changes, in a {@code node.json} that was written before, the members that its node asks before its first start. */
    public static void rewriteJoin(Path file, List<Genesis.Member> join) throws IOException, ConfigException {
        var node = (ObjectNode) JsonNodes.mapper().readTree(ConfigFile.asJson(file));
        putJoin(node.withObjectProperty("raft"), join);
        JsonNodes.writeAtomically(file, JsonNodes.pretty(node) + "\n", true);
    }

    private void certify() throws IOException, ConfigException {
        if (node.at("/transport/security").asText().equals("plaintext")) {
            return;
        }
        node.remove("transport");
        Path authority = home.path().resolve("ca");
        if (CertificateAuthority.canBeOpened(authority)) {
            current(authority).issue(member.node(), member.region(), CertificateAuthority.NODE_LIFE,
                    new NodeDirectory(draft.resolve("tls")));
        } else {
            change.note(authority
                    + " cannot issue certificates: add tls/node.pem, node.key and authorities.pem, with the URI name althing://"
                    + home.genesis().clusterId() + "/" + member.region() + "/" + member.node());
        }
    }

    private CertificateAuthority current(Path authority) {
        try {
            var issuer = CertificateAuthority.open(authority, CertificateAuthority.Sources.system());
            issuer.outdatedToIssueFor(new NodeDirectory(template.resolve("tls"))).ifPresent(why -> {
                throw UserError.usage(authority + " is outdated: " + why);
            });
            return issuer;
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, FileErrors.with(e), e);
        }
    }

    /**
     * Gives it the other machine's agent and cosigner, where that has them.
     *
     * @param publicKeys with which the region may sign now
     * @param policy the file that the region proposed last; empty if none
     */
    public NewMachine asReplacement(List<String> publicKeys, Optional<byte[]> policy)
            throws IOException, ConfigException {
        node.withObjectProperty("raft").put("replaces", former.node().value());
        if (settings("node.json").path("audit").hasNonNull("cosigner")) {
            cosign();
        }
        if (Files.exists(template.resolve("agent.json"))) {
            Path key = regionKey(publicKeys);
            ObjectNode agent = settings("agent.json");
            change.noteServersLeftBehind(agent, "agent.json");
            change.noteListener(agent, "gateway", MachinePort.GATEWAY);
            change.noteListener(agent, "operations", MachinePort.OPERATIONS);
            agent(agent, key, policy);
            change.noteApi(URI.create(agent.path("api").asText()));
        }
        change.noteServersLeftBehind(node, "node.json");
        return this;
    }

    private Path regionKey(List<String> publicKeys) throws ConfigException {
        Path kept = home.key(member.region().value());
        List<Path> files = Stream.of(AgentConfig.read(template.resolve("agent.json")).key(), kept).filter(Files::exists)
                .toList();
        for (String newest : publicKeys) {
            for (Path file : files) {
                if (KeyFiles.publicKey(file).equals(newest)) {
                    return file;
                }
            }
        }
        throw UserError.usage(member.region() + " signs with another key than " + kept
                + "; put its current key there. If that is lost, `althing region key " + member.region()
                + " FILE` makes a new one");
    }

    /** Gives it the agent and the cosigner of a new region, whose keys are in the cluster's directory. */
    public NewMachine asFirstOfRegion(byte[] policy) throws IOException, ConfigException {
        cosign();
        var principals = new Principals(List.of(member.region()));
        Tokens drawn = principals.draw(new Tokens(Map.of()));
        secret("agent.token", drawn.of(Principals.agent(member.region())).orElseThrow());
        for (String name : Principals.OF_GATEWAYS) {
            String token = drawn.of(name).orElseThrow();
            secret(name + ".token", token);
            gatewayTokens.put(Principals.in(member.region(), name), token);
        }
        Stream<TokenEntry> people = tokensIn(template.resolve(node.path("tokens").asText())).stream()
                .filter(entry -> entry.region().isEmpty());
        Stream<TokenEntry> own = principals.digests(drawn).stream().filter(entry -> entry.region().isPresent());
        secret("token-digests.json", TokenFileFormat.write(Stream.concat(people, own).toList()).strip());
        node.put("tokens", "token-digests.json");
        agent(usualAgent(member, node), home.key(member.region().value()), Optional.of(policy));
        change.noteStorage(node.path("artifacts"));
        if (Files.exists(template.resolve("agent.json"))) {
            change.noteOtherSettings(template.resolve("agent.json"), settings("agent.json"),
                    usualAgent(former, settings("node.json")));
        }
        return this;
    }

    /** @param itsNode the settings of the owner's node */
    private ObjectNode usualAgent(Genesis.Member owner, ObjectNode itsNode) throws IOException {
        String host = itsNode.at("/api/host").asText();
        boolean apart = hosts.apart();
        ObjectNode agent = MachineFiles.agent(owner, apart, gateways).put("api",
                (itsNode.at("/api/plaintext").asBoolean() ? "http://" : "https://")
                        + (apart ? HostPort.parse(owner.peer()).host() : dialled(host)) + ":"
                        + MachinePort.API.of(owner.peer()));
        if (!apart && gateways != Gateways.local) {
            agent.withObjectProperty("gateway").put("host", host);
        }
        return agent;
    }

    /** The host, as in a URL, at which its own machine reaches a port that is bound to this one. */
    private static String dialled(String bound) {
        if (bound.matches("[0.:\\[\\]]+")) {
            return "127.0.0.1";
        }
        return bound.contains(":") && !bound.startsWith("[") ? "[" + bound + "]" : bound;
    }

    private void cosign() throws IOException, ConfigException {
        if (home.trust().cosigner(member.region()).isPresent()) {
            node.withObjectProperty("audit").put("cosigner",
                    copy(home.key(member.region() + ".cosigner"), "keys/cosigner.key"));
        }
    }

    private void agent(ObjectNode agent, Path key, Optional<byte[]> policy) throws IOException {
        URI api = URI.create(agent.path("api").asText());
        if (api.getPort() == MachinePort.API.of(former.peer())) {
            agent.put("api", api.getScheme() + "://" + host(api.getHost()) + ":" + MachinePort.API.of(member.peer()));
        }
        if (agent.hasNonNull("name")) {
            agent.put("name", member.node().value());
        }
        agent.put("key", copy(key, "keys/region.key"));
        listen(agent.withObjectProperty("gateway"), MachinePort.GATEWAY);
        if (agent.get("operations") instanceof ObjectNode operations) {
            listen(operations, MachinePort.OPERATIONS);
        }
        Path file = draft.resolve(agent.path("policy").asText()).normalize();
        if (policy.isPresent() && file.startsWith(draft)) {
            Files.createDirectories(file.getParent());
            Files.write(file, policy.get());
        }
        if (agent.findValuesAsText("certificate").contains(MachineFiles.AGENT_CERTIFICATE)) {
            certifyAgent();
        }
        save(agent, "agent.json");
    }

    private void certifyAgent() throws IOException {
        Path authority = home.path().resolve("ca");
        if (CertificateAuthority.canBeOpened(authority)) {
            current(authority).issueToAgent(hosts.names(member), CertificateAuthority.NODE_LIFE,
                    new NodeDirectory(draft.resolve("tls")));
        } else {
            change.note("tls/agent.pem and agent.key must be for the host " + hosts.of(MachinePort.GATEWAY, member));
        }
    }

    /** Puts the directory in its place, and tells what a person still has to add. */
    public List<String> write() throws IOException {
        save(node, "node.json");
        Path listed = home.path().resolve("tokens.json");
        if (!gatewayTokens.isEmpty() && Files.exists(listed)) {
            Map<String, String> all = Tokens.read(listed).all();
            all.putAll(gatewayTokens);
            new Tokens(all).write(listed);
        }
        Files.move(draft, home.machine(member.node()), StandardCopyOption.ATOMIC_MOVE);
        return change.notes();
    }

    private void save(ObjectNode config, String name) throws IOException {
        for (String field : List.of("tokens", "token", "secret", "proxy", "certificate", "key", "authorities",
                "headers", "policy", "directory")) {
            for (String file : config.findValuesAsText(field)) {
                if (!carry(file)) {
                    change.note(name + " names " + file + ", which must be on the new machine too");
                }
            }
        }
        secret(name, JsonNodes.pretty(config));
    }

    /** Whether the file is in the new directory now. */
    private boolean carry(String file) throws IOException {
        if (!draft.resolve(file).normalize().startsWith(draft)) {
            return false;
        }
        if (!Files.exists(draft.resolve(file)) && Files.isRegularFile(template.resolve(file))) {
            copy(template.resolve(file), file);
        }
        return Files.exists(draft.resolve(file));
    }

    private ObjectNode listen(ObjectNode listener, MachinePort port) {
        if (listener.hasNonNull("host")) {
            listener.put("host", bound(listener.get("host").asText(), port));
        }
        return port != MachinePort.API && change.keeps(port) ? listener : listener.put("port", port.of(member.peer()));
    }

    private String bound(String before, MachinePort port) {
        if (port == MachinePort.GATEWAY && gateways == Gateways.local && Gateways.isLoopback(before)) {
            return gateways.bound(hosts.of(port, member));
        }
        String now = before.equals(hosts.of(port, former)) ? hosts.of(port, member) : host(before);
        if (now.equals(before)) {
            change.noteBound(now, port);
        }
        return now;
    }

    private String host(String configured) {
        HostPort from = HostPort.parse(former.peer());
        HostPort to = HostPort.parse(member.peer());
        if (configured.equals(from.host())) {
            return to.host();
        }
        return configured.equals(from.bareHost()) ? to.bareHost() : configured;
    }

    private ObjectNode settings(String name) throws IOException, ConfigException {
        return (ObjectNode) JsonNodes.mapper().readTree(ConfigFile.asJson(template.resolve(name)));
    }

    private void secret(String name, String text) throws IOException {
        JsonNodes.writeAtomically(draft.resolve(name), text + "\n", true);
    }

    private String copy(Path from, String name) throws IOException {
        Files.createDirectories(draft.resolve(name).getParent());
        Files.copy(from, draft.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
        return name;
    }

    private static List<TokenEntry> tokensIn(Path file) throws ConfigException {
        try {
            return TokenFileFormat.read(EditedText.read(file).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new ConfigException(FileErrors.with(file, e), e);
        } catch (IllegalArgumentException e) {
            throw new ConfigException("token file " + file + " is not usable: " + e.getMessage(), e);
        }
    }
}
