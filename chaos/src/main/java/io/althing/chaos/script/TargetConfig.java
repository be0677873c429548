package io.althing.chaos.script;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.client.ApiClient;
import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.files.EditedText;
import io.althing.policy.YamlText;
import io.althing.registry.values.ModelName;
import io.althing.web.NodeTrust;
import io.althing.web.SharedSecret;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * A cluster of somebody's own: where its nodes are, and by which commands this machine hurts them.
 *
 * @param nodes by name, in the order of the file
 * @param token of an administrator
 * @param electionTimeout of its nodes, which bounds on recovery are counted in
 * @param commands by name, see {@link #COMMANDS}
 * @param tls checks the nodes' certificates
 * @param model the only one that the drill changes
 */
record TargetConfig(Map<String, Node> nodes, String token, Duration electionTimeout, Map<String, String> commands,
        Optional<SSLContext> tls, String model, ForRollouts rollouts) {
    /** What a command may be called; {@code {node}}, and in {@code cut} {@code {from}} and {@code {to}}, stand for nodes. */
    static final List<String> COMMANDS = List.of("kill", "stop", "start", "pause", "resume", "cut", "heal");
    private static final Pattern END_OF_LINK = Pattern.compile("(?<!\\$)\\{(from|to)}");
    private static final String OPERATIONS_TOKEN = "operationsTokenFile";
    private static final List<String> FIELDS = List.of("nodes", "authorities", "tokenFile", "model", "electionTimeout",
            "approverTokenFile", OPERATIONS_TOKEN, "agents", "commands");

    /** A node. */
    record Node(String region, URI api) {}

    /** What only drills with rollouts need; agents by region. */
    record ForRollouts(Map<String, Agent> agents, Optional<String> approverToken) {}

    /** A region's agent. */
    record Agent(URI gateway, URI operations, Optional<String> operationsToken) {}

    /** A client of all nodes, each under its name. */
    ApiClient client(HttpClient http) {
        return ApiClient.of(new Endpoints("", List.of(), Optional.empty(), Optional.empty()), http, Optional.of(token))
                .asking(nodes.entrySet().stream().map(node -> new ApiClient.Place(node.getKey(), node.getValue().api()))
                        .toList());
    }

    /**
     * Reads it.
     *
     * @throws UserError naming the file, what is wrong with it, and what to write
     */
    static TargetConfig read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw UserError
                    .usage("there is no file " + file + "; --target takes a YAML file with nodes and a tokenFile");
        }
        JsonNode tree = tree(file);
        tree.fieldNames().forEachRemaining(field -> {
            if (!FIELDS.contains(field)) {
                throw UserError.usage(file + ": there is no field '" + field + "'; they are " + FIELDS);
            }
        });
        Map<String, Node> nodes = new LinkedHashMap<>();
        tree.path("nodes").properties().forEach(node -> nodes.put(node.getKey(), new Node(
                text(file, node.getValue(), node.getKey() + ".region"),
                uri(file, node.getKey() + ".api", node.getValue()))));
        if (nodes.isEmpty()) {
            throw UserError.usage(file + ": 'nodes' must name at least one node with its region and api");
        }
        Map<String, String> commands = new TreeMap<>();
        tree.path("commands").properties().forEach(command -> {
            if (!COMMANDS.contains(command.getKey())) {
                throw UserError.usage(file + ": there is no command '" + command.getKey() + "'; they are " + COMMANDS);
            }
            String line = command.getValue().asText("");
            if (line.isBlank()) {
                throw UserError.usage(file + ": the command '" + command.getKey()
                        + "' must be a line of text for sh, not a list or empty; quote it if it begins with { or [");
            }
            if (!command.getKey().equals("cut") && END_OF_LINK.matcher(line).find()) {
                throw UserError.usage(file + ": only 'cut' has {from} and {to}; the command '" + command.getKey()
                        + "' is run for a whole node, which is {node}");
            }
            for (String name : command.getKey().equals("cut") ? List.of("node", "from", "to") : List.of("node")) {
                if (line.contains("${" + name + "}")) {
                    throw UserError.usage(file + ": the command '" + command.getKey() + "' has ${" + name
                            + "}; write {" + name + "} for the node's name, or $" + name + " for a shell variable");
                }
            }
            commands.put(command.getKey(), line);
        });
        Map<String, Agent> agents = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> agent : tree.path("agents").properties()) {
            JsonNode own = agent.getValue();
            agents.put(agent.getKey(), new Agent(uri(file, agent.getKey() + ".gateway", own),
                    uri(file, agent.getKey() + ".operations", own),
                    token(file, own.has(OPERATIONS_TOKEN) ? own : tree, OPERATIONS_TOKEN)));
        }
        return new TargetConfig(nodes,
                token(file, tree, "tokenFile").orElseThrow(() -> UserError.usage(file + ": 'tokenFile' is missing")),
                DrillScript.time(tree.path("electionTimeout").asText("1s")), commands,
                named(file, tree, "authorities").map(NodeTrust::context), model(file, tree),
                new ForRollouts(agents, token(file, tree, "approverTokenFile")));
    }

    private static String model(Path file, JsonNode tree) {
        try {
            return new ModelName(tree.path("model").asText("althing-drill")).value();
        } catch (IllegalArgumentException e) {
            throw new UserError(ExitCode.USAGE, file + ": " + e.getMessage(), e);
        }
    }

    private static Optional<String> token(Path file, JsonNode tree, String field) throws IOException {
        Optional<Path> named = named(file, tree, field);
        return named.isEmpty() ? Optional.empty() : Optional.of(SharedSecret.in(named.get()).shown());
    }

    private static Optional<Path> named(Path file, JsonNode tree, String field) {
        if (!tree.has(field)) {
            return Optional.empty();
        }
        Path named = file.toAbsolutePath().resolveSibling(text(file, tree, field));
        if (!Files.isReadable(named)) {
            throw UserError
                    .usage(file + ": " + field + " " + named + " cannot be read; check its path and permissions");
        }
        return Optional.of(named);
    }

    private static JsonNode tree(Path file) throws IOException {
        try {
            return JsonNodes.tree(YamlText.load(file.toString(), EditedText.read(file), Map.of()).orElse(Map.of()));
        } catch (YamlEngineException e) {
            throw UserError.usage(file + " is no YAML: " + e.getMessage());
        }
    }

    private static String text(Path file, JsonNode node, String field) {
        String value = node.path(field.substring(field.lastIndexOf('.') + 1)).asText();
        if (value.isEmpty()) {
            throw UserError.usage(file + ": '" + field + "' is missing");
        }
        return value;
    }

    private static URI uri(Path file, String name, JsonNode node) {
        String address = text(file, node, name);
        if (!address.matches("https?://([-\\w.]+|\\[[\\p{XDigit}:.]+])(:\\d+)?(/[-\\w./]*)?")) {
            throw UserError.usage(file + ": '" + name + "' is no URL: " + address);
        }
        return URI.create(address.replaceFirst("/$", ""));
    }
}
