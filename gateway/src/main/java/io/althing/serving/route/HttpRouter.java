package io.althing.serving.route;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.Addresses;
import io.althing.serving.oip.OipWriter;
import io.althing.serving.oip.UpstreamErrors;
import io.althing.web.Http;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Divides traffic by asking the user's own service.
 *
 * <p>A target is sent as {@code POST url} with {@code {"model", "index", "stable"?, "canary"?: {"rollout", "version",
 * "weightBasisPoints", "salt", "mirroredBasisPoints"?}}}. {@code mirroredBasisPoints} is the share of requests of which the canary gets a
 * copy, while callers get stable's answer; the weight is 0 then, so that a service which does not know the field gives the canary nobody.
 * The service answers 200 with what is now served, in the same form; it may apply less than asked, never more. {@code GET url?model=NAME} answers with what is served. This adapter keeps the fence; the service need not.
 */
public final class HttpRouter implements TrafficRouter {
    private static final Logger LOG = LoggerFactory.getLogger(HttpRouter.class);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int NOT_FOUND = 404;
    /** Statuses that speak of the target, not of the caller or of the service's health. */
    private static final Set<Integer> REFUSALS = Set.of(400, NOT_FOUND, 409, 410, 422);
    /** The parts of a key that HTML, JSON and URLs all write alike. Shorter words of a query are mostly its names and options. */
    private static final Pattern KEY_PART = Pattern.compile("[\\w-]{12,}");

    private final URI url;
    /** Without the query, which may hold a key: refusals enter the audit log. */
    private final String shown;
    private final Duration timeout;
    private final HttpClient http;
    private final AsyncFenceStore fences;
    private final Fenced fenced;

    /** @param timeout how long one call may take */
    public HttpRouter(URI url, Duration timeout, FenceStore fences) {
        this.url = Addresses.withoutPassword(url, "router");
        this.shown = this.url.toString().replaceFirst("\\?.*", "");
        this.timeout = timeout;
        this.http = Http.client(timeout);
        this.fences = new AsyncFenceStore(fences);
        this.fenced = new Fenced(this.fences, this::post);
    }

    @Override
    public ActualWeights apply(RouteTarget target) {
        try {
            fenced.learn(target.model(), this::get);
        } catch (RouterUnavailableException e) {
            LOG.warn("the traffic that {} applies for model {} cannot be read; the new target is sent all the "
                    + "same", shown,
                    target.model(), e);
        }
        return fenced.apply(target);
    }

    @Override
    public ActualWeights actual(ModelName model) {
        fenced.learn(model, this::get);
        return fenced.actual(model);
    }

    @Override
    public Optional<FenceStore.Fence> fence(ModelName model) {
        return fenced.fence(model);
    }

    /** The service's answer accepts a target. */
    @Override
    public SplitState split(ModelName model) {
        return SplitState.ACCEPTED;
    }

    @Override
    public RouterCapabilities capabilities() {
        return new RouterCapabilities("http", 1, RouterCapabilities.Stickiness.UNKNOWN,
                RouterCapabilities.Observation.EXTERNAL);
    }

    @Override
    public void close() {
        http.shutdownNow();
        fences.close();
    }

    private ActualWeights post(ActualWeights wanted) {
        byte[] body = OipWriter.object(json -> {
            json.writeStringField("model", wanted.model().value());
            json.writeNumberField("index", wanted.index());
            if (wanted.stable().isPresent()) {
                json.writeStringField("stable", wanted.stable().get().value());
            }
            if (wanted.canary().isPresent()) {
                CanaryShare share = wanted.canary().get();
                json.writeObjectFieldStart("canary");
                json.writeStringField("rollout", share.rollout().value());
                json.writeStringField("version", share.version().value());
                json.writeNumberField("weightBasisPoints", share.live());
                json.writeStringField("salt", share.salt());
                if (share.mirrored()) {
                    json.writeNumberField("mirroredBasisPoints", share.weightBasisPoints());
                }
                json.writeEndObject();
            }
        });
        HttpResponse<byte[]> response = send(HttpRequest.newBuilder(url).header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body)));
        if (REFUSALS.contains(response.statusCode())) {
            return refused(wanted, response);
        }
        ActualWeights answer = read(wanted, response);
        boolean whole = answer.stable().equals(wanted.stable()) && answer.canaryWeight() == wanted.canaryWeight()
                && (wanted.canaryWeight() == 0 || answer.canary().equals(wanted.canary()));
        Optional<String> shortfall = whole
                ? Optional.empty()
                : Optional
                        .of("the service at " + shown + " applied something else than it was asked for: "
                                + words(answer)
                                + " in place of " + words(wanted));
        return new ActualWeights(answer.model(), answer.index(), answer.stable(),
                whole ? wanted.canary() : answer.canary(), wanted.refusal().or(() -> shortfall));
    }

    /** A proxy may give these statuses while the service is away, so only a service that says what it serves has refused. */
    private ActualWeights refused(ActualWeights wanted, HttpResponse<byte[]> response) {
        try {
            return get(wanted).kept(wanted.index(), wanted.refusal().orElse(complaint(response)));
        } catch (RouterUnavailableException e) {
            throw new RouterUnavailableException(complaint(response), e);
        }
    }

    private String complaint(HttpResponse<byte[]> response) {
        String said = UpstreamErrors.in(withoutKey(response.body()));
        return "the traffic service at " + shown + " answers " + response.statusCode() + ": "
                + (url.getRawQuery() == null ? said : said.replace("?" + url.getRawQuery(), "?…"));
    }

    private byte[] withoutKey(byte[] body) {
        String text = new String(body, StandardCharsets.UTF_8);
        for (MatchResult part : KEY_PART.matcher(Objects.requireNonNullElse(url.getQuery(), "")).results().toList()) {
            text = text.replace(part.group(), "…");
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String words(ActualWeights weights) {
        return weights.words() + weights.canary()
                .map(share -> " (rollout " + share.rollout() + ", salt '" + share.salt() + "')").orElse("");
    }

    private ActualWeights get(ActualWeights last) {
        URI query = URI.create(url + (url.getRawQuery() == null ? "?" : "&") + "model="
                + URLEncoder.encode(last.model().value(), StandardCharsets.UTF_8));
        HttpResponse<byte[]> response = send(HttpRequest.newBuilder(query).GET());
        if (response.statusCode() == NOT_FOUND) {
            throw new RouterUnavailableException(
                    complaint(response) + "; for a model that it does not know, let it answer 200 with {}");
        }
        return read(last, response);
    }

    private ActualWeights read(ActualWeights expected, HttpResponse<byte[]> response) {
        if (response.statusCode() != 200) {
            throw new RouterUnavailableException(complaint(response));
        }
        try {
            return parse(expected, JSON.readTree(response.body()));
        } catch (IOException | IllegalArgumentException e) {
            throw new RouterUnavailableException("the traffic service at " + shown + " gives no"
                    + " traffic weights that can be read: " + e.getMessage(), e);
        }
    }

    private HttpResponse<byte[]> send(HttpRequest.Builder request) {
        try {
            return Http.send(http, request.timeout(timeout).build(), HttpResponse.BodyHandlers.ofByteArray());
        } catch (IOException e) {
            throw new RouterUnavailableException(
                    "the traffic service at " + shown + " does not answer (" + e + "); check that it runs", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RouterUnavailableException("interrupted while waiting for " + shown, e);
        }
    }

    private static ActualWeights parse(ActualWeights expected, JsonNode json) {
        ModelName model = expected.model();
        if (!(json instanceof ObjectNode)) {
            throw new IllegalArgumentException("it is not a JSON object");
        }
        String named = text(json, "model");
        if (!named.isEmpty() && !named.equals(model.value())) {
            throw new IllegalArgumentException("it answers for model '" + named + "', not for '" + model + "'");
        }
        Optional<VersionId> stable = Optional.of(text(json, "stable")).filter(version -> !version.isEmpty())
                .map(VersionId::new);
        Optional<CanaryShare> canary = Optional.ofNullable(json.get("canary")).filter(JsonNode::isObject)
                .flatMap(HttpRouter::share).map(share -> salted(share, expected));
        return new ActualWeights(model, expected.index(), stable, canary, Optional.empty());
    }

    /** A service that splits by weight alone has no salt to name. */
    private static CanaryShare salted(CanaryShare share, ActualWeights expected) {
        return expected.canary().filter(sent -> share.salt().isEmpty() && sent.rollout().equals(share.rollout()))
                .map(sent -> new CanaryShare(share.rollout(), share.version(), share.weightBasisPoints(), sent.salt(),
                        share.mirrored()))
                .orElse(share);
    }

    /** Empty if nobody gets the canary. */
    private static Optional<CanaryShare> share(JsonNode json) {
        int copies = json.path("mirroredBasisPoints").asInt(0);
        int live = json.path("weightBasisPoints").asInt(copies > 0 ? 0 : -1);
        boolean mirrored = live == 0 && copies > 0;
        boolean unnamed = live < 0 && (text(json, "rollout") + text(json, "version")).isEmpty();
        return unnamed || (live == 0 && !mirrored)
                ? Optional.empty()
                : Optional.of(new CanaryShare(new RolloutId(text(json, "rollout")),
                        new VersionId(text(json, "version")), mirrored ? copies : live, text(json, "salt"), mirrored));
    }

    /** Empty also where the field is missing or null. */
    private static String text(JsonNode json, String field) {
        JsonNode value = json.path(field);
        return value.isNull() ? "" : value.asText();
    }
}
