package io.althing.router.kubernetes;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Reads from an object's status why it is not there yet; empty means that it is. Pure. */
final class Readiness {
    private Readiness() {}

    /** @param whole whether all pods must be ready, or one will do */
    static Optional<String> ofDeployment(JsonNode deployment, List<? extends JsonNode> pods, boolean whole) {
        int wanted = Math.max(1, deployment.at("/spec/replicas").asInt(1));
        int ready = deployment.at("/status/availableReplicas").asInt(0);
        boolean current = current(deployment, deployment.path("status"))
                && deployment.at("/status/updatedReplicas").asInt(0) == deployment.at("/status/replicas").asInt(0);
        if (whole ? current && ready >= wanted : ready > 0) {
            return Optional.empty();
        }
        Stream<JsonNode> refused = conditions(deployment.path("status"), "ReplicaFailure", "True");
        return Optional.of("Deployment " + Cluster.name(deployment) + " has " + ready + " of " + wanted + " pods ready"
                + Stream.concat(refused, pods.stream().flatMap(Readiness::obstacles)).findFirst().map(Readiness::words)
                        .orElse(""));
    }

    private static Stream<JsonNode> obstacles(JsonNode pod) {
        return Stream.concat(conditions(pod.path("status"), "PodScheduled", "False"),
                Stream.of("/status/initContainerStatuses", "/status/containerStatuses")
                        .flatMap(path -> pod.at(path).valueStream()).filter(one -> !one.path("ready").asBoolean(false))
                        .flatMap(one -> Stream.of(one.at("/lastState/terminated"), one.at("/state/waiting")))
                        .filter(JsonNode::isObject));
    }

    /** Its {@code observedGeneration} is that of its Deployment, and tells nothing. */
    static Optional<String> ofInferenceService(JsonNode service) {
        JsonNode status = service.path("status");
        return conditions(status, "Ready", "True").findAny().isPresent()
                ? Optional.empty()
                : Optional.of("InferenceService " + Cluster.name(service) + " is not ready"
                        + conditions(status, "Ready", "False").findFirst().map(Readiness::words).orElse(""));
    }

    /** Every parent must have taken this generation whole. */
    static Optional<String> ofRoute(JsonNode route) {
        String name = Kind.of(route) + " " + Cluster.name(route);
        if (route.at("/status/parents").isEmpty()) {
            return Optional.of("no Gateway has taken " + name + "; check its parentRefs");
        }
        for (JsonNode parent : route.at("/status/parents")) {
            Optional<JsonNode> objection = Stream.of(conditions(parent, "Accepted", "False"),
                    conditions(parent, "ResolvedRefs", "False"), conditions(parent, "PartiallyInvalid", "True"))
                    .flatMap(found -> found).filter(one -> current(route, one)).findFirst();
            if (objection.isPresent() || conditions(parent, "Accepted", "True").noneMatch(one -> current(route, one))) {
                return Optional.of("Gateway " + parent.at("/parentRef/name").asString("") + " has not accepted " + name
                        + objection.map(Readiness::words).orElse(" yet"));
            }
        }
        return Optional.empty();
    }

    private static boolean current(JsonNode object, JsonNode status) {
        return status.path("observedGeneration").asLong(0) >= object.at("/metadata/generation").asLong(0);
    }

    private static Stream<JsonNode> conditions(JsonNode holder, String type, String status) {
        return holder.path("conditions").valueStream().filter(
                one -> one.path("type").asString("").equals(type) && one.path("status").asString("").equals(status));
    }

    private static String words(JsonNode state) {
        return (": " + state.path("reason").asString("") + " " + state.path("message").asString("")).stripTrailing()
                .replaceAll("\\s+", " ");
    }
}
