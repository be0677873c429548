package io.althing.chaos.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.client.ApiClient;

/** The kind of models in a fleet. Thread-safe. */
interface FleetModels extends AutoCloseable {
    /** Adds to {@code agent.json} what these models need. */
    void configure(ObjectNode agent);

    /** Uploads a version's files, if it has any, and gives the body that registers it. */
    ObjectNode version(ApiClient admin, int model, String version);

    /** An inference request that every version answers. */
    JsonNode request();

    @Override
    default void close() {}
}
