package io.althing.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a region answered.
 *
 * @param region the region asked
 * @param toChange whether the request asked for a change
 */
public record ApiResponse(String region, int status, HttpHeaders headers, byte[] body, boolean toChange) {
    private static final int NO_CONTENT = 204;
    private static final int FIRST_ERROR = 400;
    private static final int NOT_FOUND = 404;
    private static final int TOO_MANY = 429;
    private static final int TOO_LONG = 413;
    private static final int FAILED = 500;
    private static final Duration FRESH = Duration.ofSeconds(1);

    /** Whether the region did what was asked. */
    public boolean ok() {
        return status < FIRST_ERROR;
    }

    /**
     * The body as JSON; missing if empty.
     *
     * @throws UserError if the body is not JSON
     */
    public JsonNode json() {
        if (body.length == 0) {
            return MissingNode.getInstance();
        }
        try {
            return JsonNodes.mapper().readTree(body);
        } catch (JsonProcessingException e) {
            throw new UserError(ExitCode.REFUSED,
                    region + " answered HTTP " + status + " with something that is not JSON; is this an Althing API?",
                    e).about(region);
        } catch (IOException e) {
            throw new UserError(ExitCode.REFUSED, region + ": " + e.getMessage(), e).about(region);
        }
    }

    /**
    * The body as one of the API's records.
    *
    * @throws UserError if it is none; after a change, not with the code that says that nothing was changed
    */
    public <T> T as(Class<T> type) {
        try {
            return Answers.read(type, json());
        } catch (UserError e) {
            throw toChange ? new UserError(ExitCode.OUTCOME_UNKNOWN, e.text(), e) : e;
        }
    }

    /** Like {@link #as}, with the document. */
    public <T> Answers.Decoded<T> decoded(Class<T> type) {
        return new Answers.Decoded<>(as(type), json());
    }

    /** The items of a list that is always whole, or of one page. */
    public <T> List<T> items(Class<T> type) {
        return Answers.items(type, json());
    }

    /** Empty if the resource does not exist; else like {@link #orThrow}. */
    public Optional<ApiResponse> found() {
        return status == NOT_FOUND ? Optional.empty() : Optional.of(orThrow());
    }

    /** This answer, unless it is cut short: without a length, a connection that breaks looks like the body's end. */
    ApiResponse whole() throws IOException {
        boolean object = toChange || (body.length > 0 && body[0] == '{');
        if (object && ok() && status != NO_CONTENT && headers.firstValue("Content-Length").isEmpty()
                && headers.firstValue("Content-Type").filter(type -> type.contains("json")).isPresent()
                && document().isEmpty()) {
            throw new IOException("the answer is cut short");
        }
        return this;
    }

    /** How old the state may be if the region answered from its own; else zero. */
    public Duration age() {
        return Duration.ofMillis(headers.firstValueAsLong("Althing-Staleness-Ms").orElse(0));
    }

    /** Whether the region has missed so many heartbeats that the others may have gone on without it. */
    public boolean stale() {
        return age().compareTo(FRESH) > 0;
    }

    /** Whether it is an error that a proxy gave in place of the node. */
    public boolean errorOfProxy() {
        return !ok() && headers.firstValue("Althing-Region").isEmpty()
                && NoApiException.isForeign(headers.firstValue("Content-Type").orElse(""), body);
    }

    /** The problem in an error answer. */
    public ApiProblem problem() {
        Optional<JsonNode> document = document();
        ApiProblem problem = ApiProblem.of(status, document, errorOfProxy());
        if (errorOfProxy() && problem.detail().isEmpty()) {
            problem = problem.saying("a proxy before " + region + (status == TOO_LONG
                    ? " takes no request of this size; raise its limit (in nginx, client_max_body_size)"
                    : " answers in place of the node"));
        }
        // a proxy such as Envoy says 503, and Tyk 500, also if it lost its node after it had passed the request on
        boolean lostNode = errorOfProxy()
                ? status >= FAILED
                : problem.unavailable() && document.isEmpty();
        return toChange && lostNode ? problem.withUnknownOutcome() : problem;
    }

    /**
     * Whether this refusal counts rather than a later one: a change that may have been made goes first, then a key that is worth waiting for. For a
     * read, a node's own word goes before a proxy's, and a rate limit before a proxy without its node.
     */
    boolean outweighs(ApiResponse later) {
        if (!toChange && errorOfProxy() != later.errorOfProxy()) {
            return later.errorOfProxy();
        }
        if (!toChange && errorOfProxy() && (status == TOO_MANY) != (later.status == TOO_MANY)) {
            return status == TOO_MANY;
        }
        return problem().keyAwaited()
                ? !(toChange && later.problem().outcomeUnknown())
                : problem().outcomeUnknown() && (toChange || !later.problem().keyAwaited());
    }

    /** A proxy may give its default type to any text. */
    private Optional<JsonNode> document() {
        try {
            return headers.firstValue("Content-Type").filter(type -> type.contains("json")).map(type -> json())
                    .filter(JsonNode::isObject);
        } catch (UserError notJson) {
            return Optional.empty();
        }
    }

    /** This answer if it is no error. */
    public ApiResponse orThrow() {
        if (!ok()) {
            ApiProblem problem = problem();
            ApiProblemException error = !toChange && problem.outcomeUnknown()
                    ? new ApiProblemException(problem, ExitCode.UNREACHABLE)
                    : new ApiProblemException(problem);
            throw error.withPause(RateLimit.pause(status, headers));
        }
        return this;
    }
}
