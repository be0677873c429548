package io.althing.serving.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.oip.OipReader;
import io.althing.serving.oip.OipWriter;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.protocol.Reply;
import io.althing.serving.rest.BusinessValues;
import io.althing.serving.rest.JsonValues;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit;
import io.althing.web.LogThrottle;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code POST /v1/telemetry}: what a serving stack that is not this gateway saw of its requests, for the judge of the canary it splits
 * traffic for.
 *
 * <pre>{@code
 * {"model": …, "observations": [
 *   {"requestId": …, "unit"?: …, "version": …, "arm": "canary" | "stable", "rollout"?: …,
 *    "failed"?: false, "millis": 12.5, "ageMillis"?: 4000, "prediction"?: "7",
 *    "values"?: {"revenue": 12.5, "converted": 1}}]}
 * }</pre>
 *
 * Several of these may follow each other, as in JSON Lines. Answers 202 with {@code {"taken": n}}; a body with any mistake is refused whole. {@code rollout} is the one the traffic target named;
 * without it the request counts as stable's outside any rollout. {@code values} are business metrics known at once, by the names the
 * policy gives them; those that come later are sent as feedback. During a rollout a request sent twice counts once.
 */
final class TelemetryPage {
    private static final Logger LOG = LoggerFactory.getLogger(TelemetryPage.class);
    private static final Set<String> FIELDS = Set.of("model", "observations");
    private static final Set<String> OBSERVED = Set.of("requestId", "unit", "version", "arm", "rollout", "failed",
            "millis", "ageMillis", "prediction", "values");
    /** Sides of versions of rollouts that may be named within an hour; bounds the memory a mistaken sender can take. */
    private static final int MOST_ARMS = 1024;
    /** So many sides of a model stay however long nobody names them: those of two rollouts, and stable's before each. */
    private static final int LATEST_ARMS = 6;
    private static final long HOUR = TimeUnit.HOURS.toNanos(1);
    /** Ids, units and predictions are remembered until their labels come. */
    private static final int LONGEST_TEXT = 256;
    private static final double NANOS = 1e6;
    private static final double LONGEST_MILLIS = 3_600_000;

    private final TrafficObserver observer;
    private final LongSupplier nanoClock;
    private final EarlyFeedback feedback;
    private final LogThrottle rarely;
    /** When each side was named last. */
    private final Map<ArmKey, Long> arms = new ConcurrentHashMap<>();

    TelemetryPage(TrafficObserver observer, FeedbackSink sink, LongSupplier nanoClock) {
        this.observer = observer;
        this.nanoClock = nanoClock;
        this.rarely = new LogThrottle(nanoClock);
        this.feedback = new EarlyFeedback(sink,
                model -> arms.keySet().stream().anyMatch(key -> key.model().equals(model)), nanoClock);
    }

    /** Takes feedback, also before its observation. */
    FeedbackSink feedback() {
        return feedback;
    }

    private record Seen(ArmKey key, RequestOutcome request) {}

    void answer(HttpServerRequest request, byte[] body) {
        try {
            count(request, JsonValues.of(body));
        } catch (IOException e) {
            Reply.unreadable(request, OipReader.malformed(e).getMessage());
        } catch (IllegalArgumentException e) {
            Reply.error(request, 400, String.valueOf(e.getMessage()));
        }
    }

    /** Reads the body twice, so that nothing counts if it is refused. */
    private void count(HttpServerRequest request, JsonValues body) throws IOException {
        Set<ArmKey> named = new HashSet<>();
        new Reading(seen -> {
            if (named.size() <= MOST_ARMS) {
                named.add(meant(seen.key()).orElse(seen.key()));
            }
        }).all(body);
        if (!hasRoom(named)) {
            Reply.error(request, 429, "more than " + MOST_ARMS
                    + " sides of versions were named within an hour; name versions and rollouts, not requests");
            return;
        }
        List<ModelName> changed = named.stream().filter(key -> !arms.containsKey(key)).map(ArmKey::model).distinct()
                .toList();
        int taken = new Reading(reported -> {
            Seen seen = meant(reported.key()).map(key -> fallback(key, reported)).orElse(reported);
            count(seen.key(), seen.request());
        }).all(body);
        changed.forEach(this::forgetEarlier);
        Reply.json(request, 202, OipWriter.object(json -> json.writeNumberField("taken", taken)));
    }

    private void count(ArmKey key, RequestOutcome request) {
        arms.put(key, nanoClock.getAsLong());
        observer.arm(key).answered(request);
        feedback.counted(key.model(), request);
    }

    /** Counts a request from the log of a proxy that the agent steers. */
    void logged(ArmKey key, RequestOutcome request) {
        boolean known = arms.containsKey(key);
        count(key, request);
        if (!known) {
            forgetEarlier(key.model());
        }
    }

    /** The side that failed, if the other arm's version answered in its place. */
    private Optional<ArmKey> meant(ArmKey reported) {
        return observer.served(reported.model()).flatMap(weights -> weights.passedOver(reported))
                .map(version -> new ArmKey(reported.model(), version, reported.rollout(), reported.arm()));
    }

    private Seen fallback(ArmKey meant, Seen reported) {
        if (rarely.says(meant.model() + " " + meant.armWord())) {
            LOG.warn("the router reports answers of {} {} for the arm {}, which has {}: they count as failures of {},"
                    + " unless an expression of your own in field prometheus counts the errors",
                    meant.model(), reported.key().version(), meant.armWord(), meant.version(), meant.version());
        }
        RequestOutcome request = reported.request();
        return new Seen(meant,
                new RequestOutcome(request.requestId(), request.unit(), request.cause(), true, request.nanos(),
                        request.servedBy(), Optional.empty(), request.name(),
                        new RequestMetrics(request.metrics().values(), Optional.empty()), request.part()));
    }

    /** Nothing else tells that a version has left another serving stack. */
    private void forgetEarlier(ModelName model) {
        long now = nanoClock.getAsLong();
        arms.entrySet().stream().filter(side -> side.getKey().model().equals(model))
                .sorted(Comparator.comparingLong(side -> now - side.getValue())).skip(LATEST_ARMS)
                .forEach(side -> forgetIfIdle(side.getKey(), side.getValue(), now));
    }

    private void forgetIfIdle(ArmKey key, long namedAt, long now) {
        if (now - namedAt > HOUR && arms.remove(key, namedAt)) {
            observer.forget(key);
        }
    }

    /** Forgets what nobody named for an hour if there would be too much. */
    private boolean hasRoom(Set<ArmKey> named) {
        long more = named.stream().filter(key -> !arms.containsKey(key)).count();
        if (arms.size() + more > MOST_ARMS) {
            long now = nanoClock.getAsLong();
            arms.forEach((key, at) -> forgetIfIdle(key, at, now));
        }
        return named.size() <= MOST_ARMS && arms.size() + more <= MOST_ARMS;
    }

    /** One way through a body. */
    private static final class Reading {
        private final Consumer<Seen> take;
        private Optional<ModelName> model = Optional.empty();
        private int place;
        private int taken;

        Reading(Consumer<Seen> take) {
            this.take = take;
        }

        /** @return how many observations there are */
        int all(JsonValues body) throws IOException {
            body.each("observations", this::begin, json -> take.accept(next(json)));
            return taken;
        }

        private void begin(JsonNode json) {
            if (!json.isObject() || !json.path("model").isTextual() || !json.path("observations").isArray()) {
                throw new IllegalArgumentException("telemetry is a JSON object with model and observations, a list");
            }
            known(json, FIELDS, "telemetry has model and observations");
            model = Optional.of(new ModelName(json.get("model").asText()));
            place = 0;
        }

        private Seen next(JsonNode json) {
            try {
                Seen seen = observation(model.orElseThrow(), json);
                place++;
                taken++;
                return seen;
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("observations[" + place + "]: " + e.getMessage(), e);
            }
        }
    }

    private static Seen observation(ModelName model, JsonNode json) {
        known(json, OBSERVED,
                "an observation has requestId, unit, version, arm, rollout, failed, millis, ageMillis, prediction and values");
        Arm arm = switch (text(json, "arm")) {
            case "canary" -> Arm.CANARY;
            case "stable" -> Arm.STABLE;
            default -> throw new IllegalArgumentException("arm must be canary or stable");
        };
        Optional<RolloutId> rollout = optional(json, "rollout").map(RolloutId::new);
        if (arm == Arm.CANARY && rollout.isEmpty()) {
            throw new IllegalArgumentException("a canary's observation needs rollout, as the traffic target named it");
        }
        long took = nanos(json, "millis");
        OptionalLong age = json.has("ageMillis") ? OptionalLong.of(nanos(json, "ageMillis")) : OptionalLong.empty();
        if (json.has("failed") && !json.get("failed").isBoolean()) {
            throw new IllegalArgumentException("failed must be true or false");
        }
        var version = new VersionId(text(json, "version"));
        String id = text(json, "requestId");
        boolean failed = json.path("failed").asBoolean();
        String unit = optional(json, "unit").orElse("request " + id);
        // one session id for both: a request whose id is its unit would name nobody, so labels find it by a name
        Optional<String> session = Optional.of(id).filter(unit::equals);
        Optional<String> prediction = optional(json, "prediction");
        var request = new RequestOutcome(session.isPresent() ? "session " + id : id, unit, TrafficSplit.Cause.BUCKET,
                failed,
                took, failed ? Optional.empty() : Optional.of(version),
                prediction, session,
                new RequestMetrics(BusinessValues.of(json.path("values")),
                        prediction.filter(given -> !failed).map(given -> RequestMetrics.Sight.UNSEEN)),
                new RequestOutcome.Part(true, 0, Optional.empty(), false, false, false, age));
        return new Seen(new ArmKey(model, version, rollout, Optional.of(arm)), request);
    }

    private static long nanos(JsonNode json, String field) {
        double millis = json.path(field).asDouble(-1);
        if (!json.path(field).isNumber() || !(millis >= 0 && millis <= LONGEST_MILLIS)) {
            throw new IllegalArgumentException(field + " must be a number from 0 to an hour's");
        }
        return Math.round(millis * NANOS);
    }

    private static void known(JsonNode json, Set<String> fields, String remedy) {
        for (Map.Entry<String, JsonNode> field : json.properties()) {
            if (!fields.contains(field.getKey())) {
                throw new IllegalArgumentException("unknown field '" + field.getKey() + "'; " + remedy);
            }
        }
    }

    private static String text(JsonNode json, String field) {
        return optional(json, field)
                .orElseThrow(() -> new IllegalArgumentException("'" + field + "' is missing; name it as text"));
    }

    private static Optional<String> optional(JsonNode json, String field) {
        JsonNode value = json.path(field);
        if (!value.isMissingNode() && (!value.isValueNode() || value.isNull() || value.asText().isEmpty())) {
            throw new IllegalArgumentException("'" + field + "' must be a single value, not empty");
        }
        if (value.asText().length() > LONGEST_TEXT) {
            throw new IllegalArgumentException("'" + field + "' is longer than " + LONGEST_TEXT + " characters");
        }
        return value.isMissingNode() ? Optional.empty() : Optional.of(value.asText());
    }
}
