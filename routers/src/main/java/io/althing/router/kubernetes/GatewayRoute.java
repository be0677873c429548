package io.althing.router.kubernetes;

import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.RouterUnavailableException;
import io.althing.serving.route.WorkloadNames;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An HTTPRoute or a GRPCRoute. The user's manifest names a Service that is called like the model. The agent keeps that Service on the stable version,
 * so whoever applies the manifest again sends nobody to a version that was rolled back, even while no agent runs.
 *
 * @param pattern the route's name, which may have {@code $model}
 * @param kserve whether the workloads are InferenceServices, whose Services KServe makes
 */
record GatewayRoute(Cluster cluster, Kind kind, String pattern, boolean kserve) implements Route {
    static final String API = "gateway.networking.k8s.io/v1";

    @Override
    public String name(ModelName model) {
        return pattern.replace("$model", WorkloadNames.of(model));
    }

    @Override
    public int weightStep() {
        return 1;
    }

    @Override
    public void steer(ObjectNode route, ActualWeights split) {
        List<JsonNode> rules = rules(route, split);
        if (rules.isEmpty()) {
            throw new RouterUnavailableException("no rule of " + kind + " " + Cluster.name(route)
                    + " has Service " + WorkloadNames.of(split.model()) + " in its backendRefs; add one");
        }
        for (JsonNode rule : rules) {
            ObjectNode first = (ObjectNode) rule.path("backendRefs").path(0);
            first.put("group", "").put("kind", "Service").remove("namespace");
            ArrayNode backends = ((ObjectNode) rule).putArray("backendRefs");
            weights(split)
                    .forEach((name, weight) -> backends.add(first.deepCopy().put("name", name).put("weight", weight)));
        }
    }

    /** A version without users is left out, so that its Service may go. */
    private Map<String, Integer> weights(ActualWeights split) {
        if (split.stable().isEmpty()) {
            return Map.of(WorkloadNames.of(split.model()), 0);
        }
        Map<String, Integer> weights = new LinkedHashMap<>();
        weights.put(service(split.model(), split.stable().get()), BasisPoints.FULL);
        split.canary().ifPresent(share -> {
            weights.replaceAll((_, all) -> all - share.live());
            weights.merge(service(split.model(), share.version()), share.live(), Integer::sum);
        });
        weights.values().removeIf(weight -> weight == 0);
        return weights;
    }

    private String service(ModelName model, VersionId version) {
        return WorkloadNames.ofService(model, version, kserve);
    }

    /** Those that name one of the model's Services, or the only one of a route that no other model has. */
    private List<JsonNode> rules(JsonNode route, ActualWeights split) {
        List<JsonNode> rules = route.at("/spec/rules").valueStream().filter(rule -> !rule.path("backendRefs").isEmpty())
                .toList();
        String own = WorkloadNames.of(split.model());
        if (rules.size() == 1 && route.at("/metadata/annotations").propertyNames().stream()
                .noneMatch(key -> key.startsWith(RECORD) && !key.equals(RECORD + own))) {
            return rules;
        }
        Set<String> names = Stream.concat(Stream.of(own), Stream.concat(Stream.of(split),
                Route.recorded(route, split.model()).stream()).flatMap(one -> weights(one).keySet().stream()))
                .collect(Collectors.toSet());
        return rules.stream().filter(rule -> rule.path("backendRefs").valueStream()
                .anyMatch(backend -> names.contains(backend.path("name").asString("")))).toList();
    }

    @Override
    public String traffic(JsonNode route, ActualWeights split) {
        return rules(route, split).stream()
                .map(rule -> rule.path("backendRefs").valueStream()
                        .map(backend -> (backend.has("namespace") ? backend.path("namespace").asString("") + "/" : "")
                                + backend.path("name").asString("") + " at weight " + backend.path("weight").asInt(1))
                        .collect(Collectors.joining(" and ")))
                .distinct().collect(Collectors.joining(", and in another rule "));
    }

    @Override
    public Optional<String> unaccepted(JsonNode route, ActualWeights split) {
        return split.stable().flatMap(_ -> Readiness.ofRoute(route));
    }

    @Override
    public void follow(ActualWeights split) throws IOException {
        if (kserve) {
            return;
        }
        String name = WorkloadNames.of(split.model());
        Optional<ObjectNode> live = cluster.get(Kind.SERVICE, name);
        Optional<String> stable = split.stable().map(version -> service(split.model(), version));
        if (live.filter(service -> !Cluster.label(service, WorkloadNames.MODEL).equals(name) || stable
                .equals(Optional.of(service.at("/spec/selector").path(WorkloadNames.WORKLOAD).asString(""))))
                .isPresent()) {
            return;
        }
        if (stable.isEmpty()) {
            cluster.delete(Kind.SERVICE, name);
            return;
        }
        Optional<ObjectNode> own = cluster.get(Kind.SERVICE, stable.get());
        if (own.isPresent()) {
            ObjectNode service = own.get().objectNode().put("apiVersion", "v1").put("kind", "Service");
            service.putObject("metadata").put("name", name).putObject("labels").put(WorkloadNames.MODEL, name);
            service.set("spec", own.get().withObject("/spec").retain("ports", "selector"));
            service.at("/spec/ports").forEach(port -> ((ObjectNode) port).remove("nodePort"));
            cluster.apply(service);
        }
    }
}
