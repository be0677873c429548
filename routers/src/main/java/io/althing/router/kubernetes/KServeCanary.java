package io.althing.router.kubernetes;

import io.althing.registry.CanaryShare;
import io.althing.registry.VersionRef;
import io.althing.registry.values.ModelName;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.RouterUnavailableException;
import io.althing.serving.route.WorkloadNames;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One InferenceService for a model, in KServe's Standard mode. The stable version is its predictor, and each other version an entry of
 * {@code spec.canary}. KServe keeps a predictor's pods while its name stays, whichever of the two it is.
 */
final class KServeCanary implements Placement, Route {
    private static final int PERCENT = 100;
    private static final String STOP = "serving.kserve.io/stop";
    private static final String SINCE = "althing.io/since";
    /** KServe refuses these in a canary. */
    private static final List<String> SCALING = List.of("maxReplicas", "scaleTarget", "scaleMetric", "scaleMetricType",
            "autoScaling", "minReplicas");

    private final Cluster cluster;
    /** As the template has them, with their scaling. */
    private final Map<ModelName, Map<String, ObjectNode>> predictors = new ConcurrentHashMap<>();

    KServeCanary(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public Kind kind() {
        return Kind.INFERENCE_SERVICE;
    }

    @Override
    public String name(ModelName model) {
        return WorkloadNames.of(model);
    }

    @Override
    public int weightStep() {
        return PERCENT;
    }

    private Map<String, ObjectNode> predictors(ModelName model) {
        return predictors.computeIfAbsent(model, _ -> new ConcurrentHashMap<>());
    }

    @Override
    public boolean place(VersionRef version, List<ObjectNode> objects) throws IOException {
        ModelName model = version.model();
        String workload = WorkloadNames.of(model, version.version());
        ObjectNode whole = objects.getFirst().deepCopy();
        ObjectNode predictor = whole.withObject("/spec/predictor").put("name",
                "v-" + WorkloadNames.of(version.version()));
        predictor.withObject("/annotations").put(Template.CONTENT, Cluster.annotation(whole, Template.CONTENT));
        Optional<ObjectNode> live = cluster.get(kind(), name(model));
        Optional<JsonNode> there = live.map(service -> all(service).get(workload))
                .filter(one -> content(one).equals(content(predictor)));
        predictor.withObject("/annotations").put(SINCE,
                there.map(one -> one.at("/annotations").path(SINCE).asString("")).orElse(Instant.now().toString()));
        if (live.isEmpty()) {
            whole.withObject("/metadata").put("name", name(model));
            whole.withObject("/metadata/labels").remove(List.of(WorkloadNames.WORKLOAD, WorkloadNames.VERSION));
            whole.withObject("/metadata/annotations").put("serving.kserve.io/deploymentMode", "Standard")
                    .remove(Template.CONTENT);
            cluster.apply(whole);
        } else if (there.isEmpty()) {
            cluster.edit(kind(), name(model), service -> put(service, predictor));
        }
        predictors(model).put(workload, predictor);
        return there.isEmpty();
    }

    private static ObjectNode put(ObjectNode service, ObjectNode predictor) {
        if (workload(service.at("/spec/predictor")).equals(workload(predictor))) {
            service.withObject("/spec").set("predictor", predictor);
        } else {
            int percent = entries(service, workload(predictor)).mapToInt(KServeCanary::percent).sum();
            without(service, workload(predictor)).withArray("/spec/canary").add(entry(predictor, percent));
        }
        return service;
    }

    /** Without traffic KServe would give it no pod. */
    private static ObjectNode entry(JsonNode predictor, int percent) {
        ObjectNode copy = ((ObjectNode) predictor).deepCopy().remove(SCALING);
        if (copy.path("model") instanceof ObjectNode model) {
            // KServe's definition requires the field of a canary only; empty means the predictor's
            model.putIfAbsent("name", model.stringNode(""));
        }
        return copy.objectNode().put("trafficPercent", percent).set("predictor",
                percent == 0 ? copy.put("minReplicas", 1) : copy);
    }

    @Override
    public void steer(ObjectNode service, ActualWeights split) {
        if (split.stable().isEmpty()) {
            service.withObject("/metadata/annotations").put(STOP, "true");
            return;
        }
        service.withObject("/metadata/annotations").remove(STOP);
        String stable = WorkloadNames.of(split.model(), split.stable().get());
        Optional<String> canary = live(split).map(share -> WorkloadNames.of(split.model(), share.version()));
        SortedMap<String, JsonNode> all = new TreeMap<>(predictors(split.model()));
        all.putAll(all(service));
        Stream.concat(Stream.of(stable), canary.stream()).filter(name -> !all.containsKey(name)).forEach(name -> {
            throw new RouterUnavailableException(
                    "InferenceService " + Cluster.name(service) + " has no " + name + " yet");
        });
        JsonNode main = all.remove(stable);
        if (!workload(service.at("/spec/predictor")).equals(stable)) {
            ObjectNode whole = predictors(split.model()).get(stable);
            service.withObject("/spec").set("predictor", whole == null ? main : whole);
        }
        ArrayNode entries = service.withObject("/spec").putArray("canary");
        all.forEach((name, predictor) -> entries.add(entry(predictor,
                canary.equals(Optional.of(name)) ? split.canaryWeight() / PERCENT : 0)));
        if (entries.isEmpty()) {
            service.withObject("/spec").remove("canary");
        }
    }

    private static Optional<CanaryShare> live(ActualWeights split) {
        return split.canary().filter(share -> share.live() > 0);
    }

    @Override
    public String traffic(JsonNode service, ActualWeights split) {
        return Cluster.annotation(service, STOP).equals("true")
                ? "no predictor"
                : "predictor " + service.at("/spec/predictor/name").asString("without a name")
                        + service.at("/spec/canary").valueStream().filter(entry -> percent(entry) > 0)
                                .map(entry -> " and " + entry.at("/predictor/name").asString("") + " at "
                                        + percent(entry) + " %")
                                .collect(Collectors.joining());
    }

    /** KServe leaves a canary that is not ready out of its route, and still shows its share. */
    @Override
    public Optional<String> unaccepted(JsonNode service, ActualWeights split) {
        return split.stable().flatMap(_ -> Readiness.ofInferenceService(service))
                .or(() -> live(split)
                        .flatMap(share -> unready(service, WorkloadNames.of(split.model(), share.version()))));
    }

    @Override
    public Optional<String> unready(VersionRef version, List<ObjectNode> objects, boolean whole) throws IOException {
        return cluster.get(kind(), name(version.model()))
                .map(service -> unready(service, WorkloadNames.of(version.model(), version.version())))
                .orElse(Optional.of("InferenceService " + name(version.model()) + " is gone"));
    }

    private static Optional<String> unready(JsonNode service, String workload) {
        if (workload(service.at("/spec/predictor")).equals(workload)) {
            return Readiness.ofInferenceService(service);
        }
        return entries(service, workload).anyMatch(entry -> service.at("/status/canaryStatuses").valueStream()
                .anyMatch(status -> status.path("name").equals(entry.at("/predictor/name"))
                        && status.path("ready").asBoolean(false) && percent(status) == percent(entry)))
                                ? Optional.empty()
                                : Optional.of("InferenceService " + Cluster.name(service) + " has no ready canary "
                                        + workload);
    }

    @Override
    public Map<String, Instant> placed(ModelName model, List<Kind> kinds) throws IOException {
        Map<String, Instant> found = new HashMap<>();
        cluster.get(kind(), name(model)).map(KServeCanary::all).orElse(Map.of())
                .forEach((workload, predictor) -> found.put(workload,
                        Instant.parse(predictor.at("/annotations").path(SINCE).asString(Instant.EPOCH.toString()))));
        return found;
    }

    /** A first version that never had traffic takes its InferenceService along, which would never become ready. */
    @Override
    public void remove(ModelName model, String workload, List<Kind> kinds) throws IOException {
        predictors(model).remove(workload);
        Optional<ObjectNode> left = cluster.edit(kind(), name(model), service -> without(service, workload));
        if (left.filter(service -> workload(service.at("/spec/predictor")).equals(workload)
                && Route.recorded(service, model).flatMap(ActualWeights::stable).isEmpty()).isPresent()) {
            cluster.delete(kind(), name(model));
        }
    }

    private static ObjectNode without(ObjectNode service, String workload) {
        if (service.at("/spec/canary") instanceof ArrayNode entries) {
            entries.removeIf(entry -> workload(entry.path("predictor")).equals(workload));
        }
        return service;
    }

    /** Those that an agent made, by workload. */
    private static Map<String, JsonNode> all(JsonNode service) {
        return Stream.concat(Stream.of(service.at("/spec/predictor")),
                service.at("/spec/canary").valueStream().map(entry -> entry.path("predictor")))
                .filter(predictor -> !workload(predictor).isEmpty())
                .collect(Collectors.toMap(KServeCanary::workload, predictor -> predictor, (first, _) -> first));
    }

    private static Stream<JsonNode> entries(JsonNode service, String workload) {
        return service.at("/spec/canary").valueStream()
                .filter(entry -> workload(entry.path("predictor")).equals(workload));
    }

    private static String workload(JsonNode predictor) {
        return predictor.path("labels").path(WorkloadNames.WORKLOAD).asString("");
    }

    private static String content(JsonNode predictor) {
        return predictor.path("annotations").path(Template.CONTENT).asString("");
    }

    private static int percent(JsonNode entry) {
        return entry.path("trafficPercent").asInt(0);
    }
}
