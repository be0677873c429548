package io.althing.chaos.arena;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.chaos.history.RolloutLine;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** The regions' agents as users and operators reach them, whoever runs them. Thread-safe. */
public interface Gateways {

    /** The regions, in the order of their nodes. */
    List<String> regions();

    /** The node that the region's agent asks. */
    String node(String region);

    /** Where the region's users are served. */
    URI gateway(String region);

    /** Where the region's agent takes labels and shows its status. */
    URI operations(String region);

    /** How the certificates of both ports are checked; empty without an authority of their own. */
    default Optional<SSLContext> tls() {
        return Optional.empty();
    }

    /** The token for {@link #operations}. */
    String operationsToken(String region);

    /** The token that approves the drill's rollouts. */
    String approverToken();

    /** What the region's policy allows for the drill's model. */
    RolloutLine.Rules rules(String region);

    /** What {@code GET /status} of the agent says; empty if it does not answer. */
    Optional<JsonNode> status(String region);

    /** What the region serves of a model; empty if nothing, or if its agent does not answer. */
    default Optional<JsonNode> serving(String region, String model) {
        return status(region).stream().flatMap(status -> status.path("serving").valueStream())
                .filter(serving -> serving.path("model").asText().equals(model)).findFirst();
    }
}
