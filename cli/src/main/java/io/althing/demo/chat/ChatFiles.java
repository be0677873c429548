package io.althing.demo.chat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.client.JsonNodes;
import io.althing.local.ClusterFiles;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** The chat model's backend and policy in the files of a cluster on this machine. */
record ChatFiles(ClusterFiles files) {
    /** Tells the demo's backend from one that a user wrote for a model of the same name. */
    private static final String SERVED_AS = "stand-in";

    /** Whether an earlier start added the model. */
    boolean present() throws IOException {
        for (Region region : files.ports().regions()) {
            if (agent(region).path("backends").valueStream().anyMatch(ChatFiles::own)) {
                return true;
            }
        }
        return false;
    }

    /** Whether nobody has changed a policy or named a backend, so that adding the model takes nobody by surprise. */
    boolean untouched(Path policies) throws IOException {
        for (Region region : files.ports().regions()) {
            if (Files.mismatch(files.policy(region), policies.resolve(region + ".yaml")) >= 0
                    || !agent(region).path("backends").isEmpty()) {
                return false;
            }
        }
        return true;
    }

    void addPolicy() throws IOException {
        try (InputStream in = Objects.requireNonNull(ChatFiles.class.getResourceAsStream("chat-policy.yaml"))) {
            String policy = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            for (Region region : files.ports().regions()) {
                JsonNodes.writeAtomically(files.policy(region),
                        Files.readString(files.policy(region)) + policy.replace("REGION", region.value()), false);
            }
        }
    }

    /** Adds the backend, or tells it where the stand-in is now. */
    void pointAt(URI standIn) throws IOException {
        for (Region region : files.ports().regions()) {
            ObjectNode agent = agent(region);
            var backend = (ObjectNode) agent.path("backends").valueStream().filter(ChatFiles::own).findFirst()
                    .orElseGet(() -> agent.withArrayProperty("backends").addObject());
            backend.putArray("models").add(ChatLife.MODEL);
            backend.put("protocol", "openai").put("upstream", standIn.toString()).put("servedAs", SERVED_AS);
            JsonNodes.writeAtomically(files.agentConfig(region), agent.toPrettyString() + "\n", false);
        }
    }

    private static boolean own(JsonNode backend) {
        return backend.path("servedAs").asText().equals(SERVED_AS);
    }

    private ObjectNode agent(Region region) throws IOException {
        return (ObjectNode) JsonNodes.mapper().readTree(Files.readString(files.agentConfig(region)));
    }
}
