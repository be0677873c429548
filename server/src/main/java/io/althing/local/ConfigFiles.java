package io.althing.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.client.JsonNodes;
import io.althing.codec.RecordJson;
import io.althing.node.config.AgentConfig;
import io.althing.node.config.NodeConfig;
import io.althing.node.process.ConfigException;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes {@code node.json} and {@code agent.json} from the records that read them, {@link NodeConfig} and {@link AgentConfig}. */
public final class ConfigFiles {
    private static final RecordJson RECORDS = new RecordJson();

    private ConfigFiles() {}

    /** Replaces the file. Fields stand in the order of the record's components; empty ones are left out, except {@code peers}. */
    public static void write(Path file, Record config) throws IOException {
        JsonNodes.writeAtomically(file, JsonNodes.pretty(json(config.getClass(), config)) + "\n", false);
    }

    static <T> ObjectNode json(Class<T> type, Object config) throws IOException {
        return (ObjectNode) arrange(type, JsonNodes.mapper().readTree(RECORDS.write(type, type.cast(config))));
    }

    private static JsonNode arrange(Type type, JsonNode value) {
        if (type instanceof ParameterizedType optional && optional.getRawType().equals(Optional.class)) {
            return arrange(optional.getActualTypeArguments()[0], value);
        }
        if (!(type instanceof Class<?> section && section.isRecord() && value.isObject())) {
            return value;
        }
        ObjectNode fields = JsonNodes.object();
        for (RecordComponent component : section.getRecordComponents()) {
            JsonNode field = value.path(component.getName());
            if (field.isValueNode() || !field.isEmpty() || component.getName().equals("peers")) {
                fields.set(component.getName(), arrange(component.getGenericType(), field));
            }
        }
        return fields;
    }

    /** Replication with the default timing, for a node that asks the seeds when it first starts. */
    public static NodeConfig.Raft raft(String listen, Map<String, String> dial) {
        return new NodeConfig.Raft(listen, new TreeMap<>(dial), Optional.empty(), Optional.empty(), List.of(),
                Optional.empty());
    }

    /** An audit log without witnesses or cold storage. */
    public static NodeConfig.Audit audit(Path logKey, Optional<Path> cosignerKey) {
        return new NodeConfig.Audit(logKey, Optional.empty(), cosignerKey, List.of(), Optional.empty());
    }

    /** An agent that runs the models itself and finds its tokens, policy and authorities beside its configuration. */
    static AgentConfig agent(String region, URI api, Path key, Path data, String gatewayHost, int gatewayPort,
            AgentConfig.Operations operations) {
        var gateway = new AgentConfig.Gateway(gatewayHost, gatewayPort, Optional.of(Path.of("proxy.token")),
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        return new AgentConfig(region, api, Path.of("agent.token"), key, Path.of("policy.yaml"), data, gateway,
                Optional.of(operations), Optional.empty(), Optional.empty(), Optional.empty(),
                Optional.of(Path.of("tls/authorities.pem")), Optional.empty(), Optional.empty(), Optional.empty(),
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * Writes an agent's configuration, but keeps what its file says of the models. A file that needs no change keeps its comments.
     *
     * @throws IOException also if the file is faulty, so that nothing of it is lost
     */
    static void writeKeepingModels(Path file, AgentConfig config) throws IOException {
        if (!Files.exists(file)) {
            write(file, config);
            return;
        }
        try {
            AgentConfig written = AgentConfig.asWritten(file);
            if (!config.withModelsOf(written).equals(written)) {
                write(file, config.withModelsOf(written));
            }
        } catch (ConfigException e) {
            throw new IOException(e.getMessage() + ". Correct the file, or delete it to have it written anew", e);
        }
    }

    static AgentConfig.Operations operations(Optional<String> host, int port) {
        return new AgentConfig.Operations(host, port, Path.of("operations.token"), Optional.empty(), Optional.empty());
    }
}
