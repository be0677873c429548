package io.althing.router.verdict;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.web.SharedSecret;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The requests of Argo Rollouts, which judges the answer's JSON, and of Flagger, which takes a status up to 202 for yes and can send no header. */
final class VerdictPage implements Handler<HttpServerRequest> {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int PERCENT = 100;
    /** Flagger repeats a request at once that got 429 or 5xx. */
    private static final int NO = 409;

    private final VerdictRouter router;
    private final SharedSecret token;

    VerdictPage(VerdictRouter router, SharedSecret token) {
        this.router = router;
        this.token = token;
    }

    @Override
    public void handle(HttpServerRequest request) {
        switch (request.method() + " " + request.path()) {
            case "GET /v1/verdict" -> {
                if (admits(request,
                        String.valueOf(request.getHeader("authorization")).replaceFirst("(?i)^Bearer ", ""))) {
                    ask(request, field -> Objects.requireNonNullElse(request.getParam(field), ""), true, _ -> true);
                }
            }
            case "POST /v1/flagger/confirm" -> webhook(request, true, Verdict.Kind.PASS::equals);
            case "POST /v1/flagger/rollback" -> webhook(request, false, Verdict.Kind.FAIL::equals);
            default -> refuse(request, request.method().equals(HttpMethod.GET) ? 404 : 405,
                    "there are GET /v1/verdict, POST /v1/flagger/confirm and POST /v1/flagger/rollback");
        }
    }

    private void webhook(HttpServerRequest request, boolean weighs, Predicate<Verdict.Kind> yes) {
        if (!String.valueOf(request.getHeader("content-length")).matches("[0-9]{1,4}")) {
            refuse(request, 413, "a webhook needs a Content-Length below 10000");
            return;
        }
        request.body().onSuccess(body -> {
            try {
                JsonNode metadata = JSON.readTree(body.getBytes()).path("metadata");
                if (admits(request, metadata.path("token").asText())) {
                    ask(request, field -> metadata.path(field).asText(), weighs, yes);
                }
            } catch (IOException e) {
                refuse(request, 400, "the body is no JSON");
            }
        });
    }

    private boolean admits(HttpServerRequest request, String shown) {
        boolean right = token.accepts(shown);
        if (!right) {
            refuse(request, 401, "this port needs its token, as Authorization: Bearer TOKEN or as metadata.token");
        }
        return right;
    }

    private void ask(HttpServerRequest request, UnaryOperator<String> fields, boolean weighs,
            Predicate<Verdict.Kind> yes) {
        try {
            var _ = router.ask(new ModelName(fields.apply("model")), new VersionId(fields.apply("version")),
                    weighs ? basisPoints(fields.apply("weight")) : 0)
                    .thenAccept(verdict -> reply(request, yes.test(verdict.kind()) ? 200 : NO,
                            JSON.createObjectNode().put("verdict", verdict.kind().name().toLowerCase(Locale.ROOT))
                                    .put("reason", verdict.reason())));
        } catch (IllegalArgumentException e) {
            refuse(request, 400, String.valueOf(e.getMessage()));
        }
    }

    private static int basisPoints(String weight) {
        return PERCENT * Optional.of(weight).filter(text -> text.matches("[1-9][0-9]?|100")).map(Integer::parseInt)
                .orElseThrow(() -> new IllegalArgumentException(
                        "weight must be a whole percentage from 1 to 100, not '" + weight + "'"));
    }

    private static void refuse(HttpServerRequest request, int status, String why) {
        reply(request, status, JSON.createObjectNode().put("error", why));
    }

    /** Without a lasting connection, a balancer lets every agent of the region hear the controller. */
    private static void reply(HttpServerRequest request, int status, JsonNode body) {
        request.response().setStatusCode(status).putHeader("content-type", "application/json")
                .putHeader("connection", "close").end(body.toString()).onComplete(_ -> request.connection().close());
    }
}
