package io.althing.local;

import com.fasterxml.jackson.databind.JsonNode;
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
import io.althing.node.AgentConfig;
import io.althing.node.ConfigException;
import io.althing.node.ConfigFile;
import io.althing.node.KeyFiles;
import io.althing.node.MachinePort;
import io.althing.node.TrustFiles;
import io.althing.raft.formation.HostPort;
import io.althing.registry.Genesis;
import io.althing.security.TokenEntry;
import io.althing.security.TokenFileFormat;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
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
    private final Path draft;
    private final List<Genesis.Member> join;
    private final ObjectNode node;
    private final Set<String> notes = new LinkedHashSet<>();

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
        noteApiCertificate();
    }

    private void noteApiCertificate() {
        if (node.at("/api/certificateFor").isEmpty()) {
            noteCertificate(node, "api", MachinePort.API, "no node and no command would reach the API");
        }
    }

    private void noteCertificate(JsonNode config, String listener, MachinePort port, String otherwise) {
        if (config.path(listener).hasNonNull("certificate") && hasAnotherHost(port)) {
            notes.add(listener + ".certificate is " + config.path(listener).path("certificate").asText() + ", as on "
                    + former.node() + ". Unless it names " + hosts.of(port, member) + ", replace it: " + otherwise);
        }
    }

    private boolean hasAnotherHost(MachinePort port) {
        return !hosts.of(port, member).equals(hosts.of(port, former));
    }

    /** Elsewhere a port of the operator's choice is not kept, since both machines may run at once on one host. */
    private boolean keeps(MachinePort port) {
        return member.peer().equals(former.peer()) && !hasAnotherHost(port);
    }

    private void noteListener(JsonNode agent, String listener, MachinePort port) {
        noteCertificate(agent, listener, port, "callers that dial that host would refuse it");
        int before = agent.path(listener).path("port").asInt(port.of(former.peer()));
        if (!keeps(port) && before != port.of(former.peer()) && before != port.of(member.peer())) {
            notes.add("warning: " + listener + ".port is " + port.of(member.peer()) + " now, and was " + before + " on "
                    + former.node() + ". Set it back in agent.json, or tell its callers;"
                    + " if endpoints.json has the old address, correct it there");
        }
    }

    /** Another name of the old machine cannot be told from one of the new. */
    private void noteApi(URI api) {
        String host = hosts.of(MachinePort.API, member);
        if (hasAnotherHost(MachinePort.API)
                && !List.of(host, "127.0.0.1", "localhost", "[::1]").contains(api.getHost())) {
            notes.add("warning: `api` in agent.json names " + api.getHost() + ". Correct it, unless that is " + host);
        }
    }

    /** They answer until the old machine is erased, so no step of the replacement misses them. An address may hold a secret. */
    private void noteServersLeftBehind(JsonNode config, String name) {
        for (String host : Stream.of(MachinePort.values()).filter(this::hasAnotherHost)
                .map(port -> hosts.of(port, former)).distinct().toList()) {
            Pattern there = Pattern.compile("\\w+://([^/]*@)?" + Pattern.quote(host) + "([:/?].*)?",
                    Pattern.CASE_INSENSITIVE);
            Stream.of("upstream", "router", "server", "url", "issuer")
                    .filter(field -> config.findValuesAsText(field).stream().anyMatch(there.asMatchPredicate()))
                    .forEach(field -> notes.add("warning: `" + field + "` in " + name + " names " + host
                            + ", the machine of " + former.node()
                            + ". If that machine goes, move the server and correct the address first"));
        }
    }

    private void address() throws ConfigException {
        ObjectNode raft = node.withObjectProperty("raft");
        raft.put("listen",
                host(HostPort.parse(raft.path("listen").asText()).host()) + ":" + MachinePort.RAFT.of(member.peer()))
                .put("advertise", member.peer()).remove("replaces");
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
            notes.add(authority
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
            noteServersLeftBehind(agent, "agent.json");
            noteListener(agent, "gateway", MachinePort.GATEWAY);
            noteListener(agent, "operations", MachinePort.OPERATIONS);
            agent(agent, key, policy);
            noteApi(URI.create(agent.path("api").asText()));
        }
        noteServersLeftBehind(node, "node.json");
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
        Tokens kept = Tokens.read(home.path().resolve("tokens.json"));
        secret("agent.token", drawn.of(Principals.agent(member.region())).orElseThrow());
        for (String name : List.of(Principals.OPERATIONS, Principals.PROXY)) {
            secret(name + ".token", inUse(name).or(() -> kept.of(name)).or(() -> drawn.of(name)).orElseThrow());
        }
        Stream<TokenEntry> people = tokensIn(template.resolve(node.path("tokens").asText())).stream()
                .filter(entry -> entry.region().isEmpty());
        Stream<TokenEntry> own = principals.digests(drawn).stream().filter(entry -> entry.region().isPresent());
        secret("token-digests.json", TokenFileFormat.write(Stream.concat(people, own).toList()).strip());
        node.put("tokens", "token-digests.json");
        String host = node.at("/api/host").asText();
        boolean apart = hosts.apart();
        ObjectNode agent = ConfigFiles.json(AgentConfig.class, MachineFiles.agent(member, apart)).put("api",
                (node.at("/api/plaintext").asBoolean() ? "http://" : "https://")
                        + (apart ? HostPort.parse(member.peer()).host() : dialled(host)) + ":"
                        + MachinePort.API.of(member.peer()));
        if (!apart) {
            agent.withObjectProperty("gateway").put("host", host);
        }
        agent(agent, home.key(member.region().value()), Optional.of(policy));
        noteOtherSettings(agent);
        return this;
    }

    /** The host, as in a URL, at which its own machine reaches a port that is bound to this one. */
    private static String dialled(String bound) {
        if (bound.matches("[0.:\\[\\]]+")) {
            return "127.0.0.1";
        }
        return bound.contains(":") && !bound.startsWith("[") ? "[" + bound + "]" : bound;
    }

    /** They are not taken over, since they may name servers and certificates of the other region. */
    private void noteOtherSettings(ObjectNode agent) throws IOException, ConfigException {
        Path other = template.resolve("agent.json");
        List<String> lacking = Files.exists(other) ? onlyIn(settings("agent.json"), agent).toList() : List.of();
        if (!lacking.isEmpty()) {
            notes.add("agent.json has the default settings. " + other + " also sets " + String.join(", ", lacking)
                    + "; add what " + member.region() + " needs before its agent starts");
        }
    }

    private static Stream<String> onlyIn(JsonNode settings, JsonNode others) {
        return settings.propertyStream().filter(field -> !field.getValue().isNull())
                .flatMap(field -> others.has(field.getKey())
                        ? onlyIn(field.getValue(), others.get(field.getKey())).map((field.getKey() + ".")::concat)
                        : Stream.of(field.getKey()));
    }

    /** The template may be a machine without an agent. */
    private Optional<String> inUse(String principal) throws IOException {
        Optional<String> tokens = KeptTokens.accepted(template, principal);
        for (Genesis.Member other : join) {
            tokens = tokens.isPresent() ? tokens : KeptTokens.accepted(home.machine(other.node()), principal);
        }
        return tokens;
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
        save(agent, "agent.json");
    }

    /** Puts the directory in its place, and tells what a person still has to add. */
    public List<String> write() throws IOException {
        save(node, "node.json");
        Files.move(draft, home.machine(member.node()), StandardCopyOption.ATOMIC_MOVE);
        return List.copyOf(notes);
    }

    private void save(ObjectNode config, String name) throws IOException {
        for (String field : List.of("tokens", "token", "secret", "proxy", "certificate", "key", "authorities",
                "headers", "policy", "directory")) {
            for (String file : config.findValuesAsText(field)) {
                if (!carry(file)) {
                    notes.add(name + " names " + file + ", which must be on the new machine too");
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
            String bound = listener.get("host").asText();
            listener.put("host", bound.equals(hosts.of(port, former)) ? hosts.of(port, member) : host(bound));
        }
        return port != MachinePort.API && keeps(port) ? listener : listener.put("port", port.of(member.peer()));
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
