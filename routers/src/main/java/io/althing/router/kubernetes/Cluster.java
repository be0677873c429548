package io.althing.router.kubernetes;

import io.fabric8.kubernetes.client.Watch;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** One namespace of Kubernetes, with objects as JSON. Calls block for a few seconds at most, and say in words why they failed. Any thread. */
interface Cluster extends AutoCloseable {
    /** The field manager of all that the agent writes. */
    String MANAGER = "althing";

    String namespace();

    Optional<ObjectNode> get(Kind kind, String name) throws IOException;

    List<ObjectNode> list(Kind kind, String label, String value) throws IOException;

    /** Makes or changes an object by a server-side apply. */
    void apply(ObjectNode object) throws IOException;

    /**
     * Replaces an object's spec and annotations in one write, unless the edit changes nothing. Begins again if somebody else wrote in between.
     *
     * @param edit gets a copy
     * @return what it is now; empty if there is no such object
     */
    Optional<ObjectNode> edit(Kind kind, String name, UnaryOperator<ObjectNode> edit) throws IOException;

    /** Does nothing if there is no such object. */
    void delete(Kind kind, String name) throws IOException;

    /**
     * Tells of each change of one object.
     *
     * @param changed must not block
     * @param ended called if the watch has ended by itself
     */
    Watch watch(Kind kind, String name, Runnable changed, Runnable ended) throws IOException;

    @Override
    void close();

    static String name(JsonNode object) {
        return object.at("/metadata/name").asString("");
    }

    static String label(JsonNode object, String key) {
        return object.at("/metadata/labels").path(key).asString("");
    }

    static String annotation(JsonNode object, String key) {
        return object.at("/metadata/annotations").path(key).asString("");
    }
}
