package io.althing.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.althing.answer.AgentPage;
import io.althing.answer.ArchiveStatus;
import io.althing.answer.ClusterStatus;
import io.althing.answer.FileToken;
import io.althing.answer.Inline;
import io.althing.answer.Lacking;
import io.althing.answer.ModelStatus;
import io.althing.answer.RegionStatus;
import io.althing.answer.RolloutStatus;
import io.althing.answer.TakenBack;
import io.althing.answer.TargetStatus;
import io.althing.answer.TokenStatus;
import io.althing.answer.UploadStatus;
import io.althing.answer.VersionStatus;
import io.althing.answer.VoteStatus;
import io.althing.audit.json.CanonicalJson;
import io.althing.cli.rollout.ExitCodesTest;
import io.althing.cli.view.Views;
import io.althing.client.Answers;
import io.althing.client.JsonNodes;
import io.althing.codec.RecordJson;
import io.althing.registry.Alarm;
import io.althing.registry.CanaryShare;
import io.althing.registry.Cause;
import io.althing.registry.Freeze;
import io.althing.registry.GlobalPolicyFile;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.Rollout;
import io.althing.registry.Rollout.State;
import io.althing.registry.Segment;
import io.althing.registry.access.RevokedToken;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.catalog.Alias;
import io.althing.registry.catalog.Tag;
import io.althing.registry.command.Event;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.policy.ActivePolicies;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.Signature;
import io.althing.registry.values.Told;
import io.althing.registry.values.VersionId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes whole answers of the API from the few fields that a test names. The others get plain values, or those of the path. */
public final class WholeAnswers {
    private static final String MODEL = "/v1/models/(?<model>[^/]+)";
    private static final String VERSION = MODEL + "/versions/(?<version>[^/]+)";
    private static final String REGION = "/v1/regions/(?<region>[^/]+)";
    private static final String ROLLOUT = "/v1/rollouts/(?<rollout>[^/]+)";

    private static final Pattern EVENT = Pattern.compile("(?m)(?<=^data: )\\{.*$");

    /** The first that matches counts. A list has items of the type. */
    private static final List<Map.Entry<String, Class<?>>> ROUTES = List.of(
            Map.entry("GET /v1/agents", AgentPage.class),
            Map.entry("GET /v1/cluster/lacking", Lacking.class),
            Map.entry("\\w+ /v1/cluster.*", ClusterStatus.class),
            Map.entry("GET " + REGION + "/view", RegionView.class),
            Map.entry("\\w+ (/v1/regions|" + REGION + ".*)", RegionStatus.class),
            Map.entry("GET " + ROLLOUT, RolloutStatus.class),
            Map.entry("POST /v1/rollouts/[^/]+/vote|GET /v1/rollback-votes/.+", VoteStatus.class),
            Map.entry("(GET|POST) /v1/rollouts|POST " + ROLLOUT + "/\\w+", Rollout.class),
            Map.entry("GET " + MODEL + "/serving", TargetStatus.class),
            Map.entry("POST " + MODEL + "/(rollback|stop)", TakenBack.class),
            Map.entry("\\w+ " + MODEL + "/aliases.*", Alias.class),
            Map.entry("\\w+ " + MODEL + "/segments.*", Segment.class),
            Map.entry("GET " + MODEL + "/tags.*", Tag.class),
            Map.entry("\\w+ " + VERSION + ".*", VersionStatus.class),
            Map.entry("\\w+ (" + MODEL + "|/v1/search)/versions", VersionStatus.class),
            Map.entry("\\w+ (/v1/models|/v1/search/models|" + MODEL + ")", ModelStatus.class),
            Map.entry("\\w+ /v1/freezes.*", Freeze.class),
            Map.entry("GET /v1/alarms|POST " + MODEL + "/alarms/accept", Alarm.class),
            Map.entry("GET /v1/policy-sets/active", ActivePolicies.class),
            Map.entry("GET /v1/policy-sets.*", PolicySet.class),
            Map.entry("GET /v1/policies/global", GlobalPolicyFile.class),
            Map.entry("GET /v1/policies(/(?<region>[^/]+))?", RegionPolicyFile.class),
            Map.entry("GET /v1/tokens", TokenStatus.class),
            Map.entry("GET /v1/file-tokens", FileToken.class),
            Map.entry("GET /v1/revoked-tokens", RevokedToken.class),
            Map.entry("GET /v1/audit/archive", ArchiveStatus.class),
            Map.entry("GET /v1/audit/entries", Logged.class),
            Map.entry("GET /v1/artifacts/.+/upload", UploadStatus.class));

    private static final Map<String, Class<?>> NAMES = Map.of("model", ModelName.class, "version", VersionId.class,
            "region", Region.class, "rollout", RolloutId.class);
    private static final Map<Class<?>, String> USUAL = Map.of(ModelName.class, "digits", VersionId.class, "v1",
            Region.class, "us-east",
            RolloutId.class, ExitCodesTest.ID, FreezeId.class, "F", RollbackVoteId.class, "V", NodeId.class,
            "node-1", AliasName.class, "champion", Sha256.class, "0", State.class, "running");

    private record Logged(long auditIndex, Entry entry) {}

    private record Entry(Instant time, Who actor, String action, List<Event> events) {}

    private record Who(String id) {}

    private WholeAnswers() {}

    /** A test may write an id or a digest without its leading zeros. This takes them from those in a text. */
    public static String shortIds(String text) {
        return text.replaceAll("\\b0{20,}+(?=[0-9A-Za-f]{1,6}\\b)", "");
    }

    /** The record that has these fields. */
    public static <T> T of(Class<T> type, String fields) {
        try {
            return Answers.read(type, whole(type, JsonNodes.mapper().readTree(fields), USUAL));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param line a request's method and path */
    public static String to(String line, String body) {
        if (line.startsWith("GET /v1/events")) {
            return EVENT.matcher(body)
                    .replaceAll(event -> Matcher.quoteReplacement(changed(event.group(), WholeAnswers::event)));
        }
        for (Map.Entry<String, Class<?>> route : ROUTES) {
            Matcher path = Pattern.compile(route.getKey()).matcher(line.replaceFirst("\\?.*", ""));
            if (path.matches()) {
                var known = new HashMap<>(USUAL);
                NAMES.forEach((name, type) -> Optional.of(name).filter(path.namedGroups()::containsKey).map(path::group)
                        .ifPresent(value -> known.put(type, value)));
                Class<?> type = route.getValue();
                return changed(body,
                        json -> (json.has("items") && type != Lacking.class ? Answers.items(json) : Stream.of(json))
                                // a status is the mark of a proxy's own answer
                                .filter(item -> !item.has("status"))
                                .forEach(
                                        item -> whole(type == RegionPolicyFile.class && item.path("policy").has("waves")
                                                ? GlobalPolicyFile.class
                                                : type, item, known)));
            }
        }
        return body;
    }

    private static void event(JsonNode cloudEvent) {
        if (cloudEvent.get("data") instanceof ObjectNode data) {
            data.put("type", cloudEvent.path("type").asText().replaceAll("^io\\.althing\\.|\\.v1$", ""));
            whole(Event.class, data, USUAL);
        }
    }

    private static String changed(String body, Consumer<JsonNode> change) {
        try {
            JsonNode json = JsonNodes.mapper().readTree(body);
            change.accept(json);
            return json.toString();
        } catch (JsonProcessingException _) {
            return body;
        }
    }

    /** Changes objects in place. */
    private static JsonNode whole(Type generic, JsonNode given, Map<Class<?>, String> around) {
        if (generic instanceof ParameterizedType container) {
            Type item = List.of(container.getActualTypeArguments()).getLast();
            if (container.getRawType() == Optional.class) {
                return given.isMissingNode() || given.isNull() ? given : whole(item, given, around);
            }
            if (given instanceof ObjectNode map) {
                map.properties().forEach(field -> field.setValue(whole(item, field.getValue(), around)));
            } else {
                given.forEach(each -> whole(item, each, around));
            }
            return given;
        }
        Class<?> type = (Class<?>) generic;
        if (type == BigDecimal.class) {
            return TextNode.valueOf(given.asText("0"));
        }
        JsonNode json = given.isMissingNode() ? plain(type, around) : given;
        if (type == Sha256.class || Set.of(RolloutId.class, RollbackVoteId.class, FreezeId.class).contains(type)) {
            return TextNode
                    .valueOf("0".repeat((type == Sha256.class ? 64 : 26) - json.asText().length()) + json.asText());
        }
        if (json instanceof ObjectNode object) {
            String name = object.path("type").asText().replace("-", "");
            cases(type).filter(each -> each == type || each.getSimpleName().equalsIgnoreCase(name))
                    .forEach(each -> fill(each, object, around));
        }
        return json;
    }

    private static Stream<Class<?>> cases(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(WholeAnswers::cases)
                : Stream.<Class<?>>of(type).filter(Class::isRecord);
    }

    private static void fill(Class<?> type, ObjectNode object, Map<Class<?>, String> around) {
        var known = new HashMap<>(around);
        NAMES.forEach((name, of) -> Optional.ofNullable(object.path(name).textValue())
                .ifPresent(value -> known.put(of, value)));
        usual(type, known).forEach(object::putIfAbsent);
        if (type == RolloutStatus.class && !object.has("outcome")) {
            addOutcome(object);
        }
        for (RecordComponent part : type.getRecordComponents()) {
            if (part.isAnnotationPresent(Told.class)) {
                if (part.getType() == Cause.class) {
                    object.putIfAbsent(part.getAnnotation(Told.class).value(), TextNode.valueOf(""));
                }
            } else if (part.isAnnotationPresent(Inline.class)) {
                fill(part.getType(), object, known);
            } else {
                Optional.of(whole(part.getGenericType(), object.path(part.getName()), known))
                        .filter(field -> !field.isMissingNode()).ifPresent(field -> object.set(part.getName(), field));
            }
        }
    }

    /** As far as the rollout's state, its parts and its waits tell it. */
    private static void addOutcome(ObjectNode whole) {
        String state = whole.at("/rollout/state").asText();
        if (state.equals("rolling-back")
                || (state.equals("rolled-back") && whole.findValuesAsText("recovery").contains("watching"))) {
            whole.putObject("awaiting").put("kind", state.equals("rolling-back") ? "rollback" : "recovery");
        }
        whole.path("waits").forEachEntry((region, wait) -> {
            String rule = wait.path("rule").asText();
            if (state.equals("monitoring") && Set.of("unconfirmed", "failing", "open-rollback-vote").contains(rule)) {
                whole.putObject("awaiting").put("kind", rule.equals("open-rollback-vote") ? "vote" : "confirmation")
                        .putArray("regions").add(region);
            }
        });
        if (state.equals("monitoring") && whole.findValuesAsText("phase").contains("rolled-back")) {
            whole.remove("awaiting");
        }
        whole.put("outcome", switch (state) {
            case "", "awaiting-approval", "running", "paused" -> "pending";
            case "monitoring" -> whole.findValuesAsText("phase").contains("rolled-back")
                    ? "failed"
                    : whole.has("awaiting") ? "pending" : "succeeded";
            case "succeeded" -> "succeeded";
            default -> "failed";
        });
    }

    /** Where plain values would make a rare case, or none at all. */
    private static Map<String, JsonNode> usual(Class<?> type, Map<Class<?>, String> known) {
        var records = new RecordJson();
        var region = new Region(known.getOrDefault(Region.class, ""));
        String fields = "{}";
        if (type == ModelVersion.class) {
            fields = """
                    {"artifacts": [{}], "ioSchema": {"inputs": [{}], "outputs": [{}]}}""";
        } else if (type == Artifact.class || type == IoSchema.Tensor.class) {
            fields = """
                    {"name": "x", "format": "onnx", "datatype": "FP32"}""";
        } else if (type == CanaryShare.class) {
            fields = "{\"rollout\": \"C\"}";
        } else if (type == RegionPolicy.class) {
            fields = CanonicalJson.writeString(
                    records.toJson(RegionPolicy.class, Policies.builtIn(region)));
        } else if (type == GlobalPolicy.class) {
            fields = CanonicalJson.writeString(records.toJson(GlobalPolicy.class,
                    Policies.builtInGlobal(List.of(region))));
        }
        try {
            return JsonNodes.mapper().readTree(fields).propertyStream()
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode plain(Class<?> type, Map<Class<?>, String> known) {
        Object value;
        if (known.containsKey(type)) {
            value = known.get(type);
        } else if (type.isEnum()) {
            value = Views.word((Enum<?>) type.getEnumConstants()[0]);
        } else if (type.isPrimitive() || type == LogWealth.class) {
            value = type == boolean.class ? false : (Object) 0;
        } else if (type == Instant.class) {
            value = Instant.EPOCH.toString();
        } else {
            value = type == String.class || type == Signature.class ? "" : Map.of();
        }
        return JsonNodes.tree(value);
    }
}
