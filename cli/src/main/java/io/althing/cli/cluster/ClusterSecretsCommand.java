package io.althing.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.node.config.AgentConfig;
import io.althing.node.config.ConfigFile;
import io.althing.node.process.ConfigException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "secrets", mixinStandardHelpOptions = true, description = "Print a machine's directory as the Secrets and the ConfigMap of the Helm chart. Pipe it to `kubectl apply -f -`.")
public final class ClusterSecretsCommand implements Callable<Integer> {
    private static final String AGENT = "agent.json";
    private static final String POLICY = "policy.yaml";
    /** Three versions of this size and the agent fit the chart's limit. */
    private static final int MODEL_MEMORY = 1024;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it before the command runs
    private CommandSpec spec;

    @Parameters(paramLabel = "DIR", description = "a machine's directory, such as town/machines/us-1")
    private Path directory = Path.of("");

    @Option(names = "--name", paramLabel = "NAME", description = "the Helm release, or its value `secret` (default: the directory's name)")
    private Optional<String> given = Optional.empty();

    @Override
    public Integer call() {
        if (!Files.isRegularFile(directory.resolve("node.json"))) {
            throw UserError.usage(directory + " has no node.json; name a directory such as town/machines/us-1");
        }
        String name = given.orElseGet(() -> String.valueOf(directory.toAbsolutePath().normalize().getFileName()));
        if (!name.matches("[a-z0-9]([a-z0-9.-]*[a-z0-9])?")) {
            throw UserError.usage("Kubernetes refuses the name '" + name
                    + "'; give --name with lower-case letters, digits and dashes");
        }
        ObjectNode list = JsonNodes.object().put("apiVersion", "v1").put("kind", "List");
        ArrayNode items = list.putArray("items");
        try {
            Map<String, byte[]> files = files(directory);
            if (files.containsKey(AGENT)) {
                items.add(secret(name + "-agent", ofAgent(files)));
            }
            Optional.ofNullable(files.remove(POLICY)).ifPresent(policy -> items.add(object("ConfigMap",
                    name + "-policy", Map.of(POLICY, new String(policy, StandardCharsets.UTF_8)))));
            items.add(secret(name, files));
            for (String folder : List.of("keys", "tls", "trust")) {
                items.add(secret(name + "-" + folder, files(directory.resolve(folder))));
            }
        } catch (ConfigException e) {
            throw new UserError(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, "cannot read " + directory + ": " + e, e);
        }
        spec.commandLine().getOut().println(JsonNodes.pretty(list));
        spec.commandLine().getOut().flush();
        return ExitCode.OK;
    }

    /** The configuration, fit for several pods, and the files that it names. An agent runs models, so it gets none of the node's. */
    private Map<String, byte[]> ofAgent(Map<String, byte[]> files) throws ConfigException, IOException {
        AgentConfig config = AgentConfig.asWritten(directory.resolve(AGENT));
        var json = (ObjectNode) JsonNodes.mapper().readTree(ConfigFile.asJson(directory.resolve(AGENT)));
        json.put("name", "$hostname");
        if (config.modelMemory().isEmpty() && config.upstream().isEmpty() && config.router().isEmpty()) {
            json.put("modelMemory", MODEL_MEMORY);
        }
        Set<String> named = texts(json).map(text -> text.replaceFirst("^(\\./|/etc/althing/)", ""))
                .collect(Collectors.toSet());
        Map<String, byte[]> own = new TreeMap<>(files);
        own.keySet().removeIf(file -> !named.contains(file) || file.equals(POLICY));
        own.put(AGENT, JsonNodes.pretty(json).getBytes(StandardCharsets.UTF_8));
        return own;
    }

    private static Stream<String> texts(JsonNode json) {
        return json.isTextual() ? Stream.of(json.asText()) : json.valueStream().flatMap(ClusterSecretsCommand::texts);
    }

    /** Without those whose name is no key of a Secret, such as an editor's backups. */
    private static Map<String, byte[]> files(Path folder) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (Stream<Path> all = Files.list(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                String key = String.valueOf(file.getFileName());
                if (key.matches("[\\w.-]+")) {
                    files.put(key, Files.readAllBytes(file));
                }
            }
        }
        return files;
    }

    private static ObjectNode secret(String name, Map<String, byte[]> files) {
        return object("Secret", name, files);
    }

    /** Jackson writes bytes in Base64, as a Secret needs them. */
    private static ObjectNode object(String kind, String name, Map<String, ?> data) {
        ObjectNode object = JsonNodes.object().put("apiVersion", "v1").put("kind", kind);
        object.putObject("metadata").put("name", name).putObject("labels").put("app.kubernetes.io/name", "althing");
        ObjectNode entries = object.putObject("data");
        data.forEach(entries::putPOJO);
        return object;
    }
}
