package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Contract;
import io.althing.http.Problem;
import io.althing.registry.values.Actor;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.openapi.contract.OpenAPIContract;
import io.vertx.openapi.contract.Operation;
import io.vertx.openapi.validation.ResponseValidator;
import io.vertx.openapi.validation.ValidatableResponse;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** Holds every answer against the OpenAPI document, and remembers which operations were answered well. */
final class Conformance {
    /** One for all tests: reading the document takes longer than most of them. */
    private static final Vertx VERTX = Vertx.vertx(new VertxOptions().setUseDaemonThread(true));
    private static final OpenAPIContract CONTRACT = await(OpenAPIContract.from(VERTX, checkable()));

    private final ResponseValidator validator = ResponseValidator.create(VERTX, CONTRACT);
    private final Set<String> answered = new TreeSet<>();
    private final Set<String> guarded = new TreeSet<>();
    private List<Actor> callers = List.of();

    /**
     * The document as the library can take it: it knows no problem documents but plain JSON, nothing but JSON, and would read the version
     * {@code 1.0} in a parameter as a number.
     */
    private static JsonObject checkable() {
        JsonObject document = new JsonObject(Contract.tree().encode().replace(Problem.MEDIA_TYPE, "application/json"));
        JsonObject paths = document.getJsonObject("paths");
        List.copyOf(paths.fieldNames()).stream().filter(path -> paths.getJsonObject(path).getBoolean("x-plain", false))
                .forEach(paths::remove);
        paths.forEach(path -> ((JsonObject) path.getValue()).forEach(operation -> {
            if (operation.getValue() instanceof JsonObject described) {
                described.remove("parameters");
                described.getJsonObject("responses").forEach(response -> ((JsonObject) response.getValue())
                        .getJsonObject("content", new JsonObject()).remove("text/markdown"));
            }
        }));
        return document;
    }

    OpenAPIContract contract() {
        return CONTRACT;
    }

    /** From now on each change is first asked for by every one of these whom the document does not let make it. */
    void guard(List<Actor> everybody) {
        callers = everybody;
    }

    /** Operations that others were refused so far. */
    Set<String> guarded() {
        return guarded;
    }

    /** Who must be refused this request, by the document; nobody if it says nothing of roles. */
    List<Actor> intruders(String method, String path, String authorization) {
        Optional<JsonArray> roles = operation(method, path)
                .map(found -> found.getOpenAPIModel().getJsonArray("x-roles"));
        if (callers.isEmpty() || roles.isEmpty()) {
            return List.of();
        }
        guarded.add(operation(method, path).orElseThrow().getOperationId());
        return callers.stream().filter(caller -> !authorization.equals("Bearer " + caller.id())
                && caller.region().filter(own -> authorization.endsWith(own.value())).isEmpty()).filter(
                        caller -> caller.kind() == Actor.Kind.AGENT || caller.roles().stream().noneMatch(
                                role -> roles.get().contains(role.name().toLowerCase(Locale.ROOT))))
                .toList();
    }

    private Optional<Operation> operation(String method, String path) {
        return Optional.ofNullable(CONTRACT.findOperation(path.replaceFirst("\\?.*", ""), HttpMethod.valueOf(method)));
    }

    /** Operations that were answered with success so far. */
    Set<String> answered() {
        return answered;
    }

    void check(String method, String path, Reply reply) {
        assertThat(reply.body()).as("no answer shows a stack trace").doesNotContain("\tat ", "Exception", "java.");
        if (path.startsWith("/api/")) {
            return;
        }
        if (reply.status() >= 400) {
            assertThat(reply.header("Content-Type")).contains(Problem.MEDIA_TYPE);
        }
        if (method.equals("HEAD")) {
            assertThat(reply.bytes()).as("an answer to HEAD has no body").isEmpty();
        } else if (reply.status() >= 400) {
            assertThat(reply.json().getString("type")).startsWith(Problem.TYPES);
            assertThat(reply.json().getInteger("status")).isEqualTo(reply.status());
        }
        operation(method, path).ifPresent(found -> {
            check(found, reply);
            if (reply.status() < 400) {
                answered.add(found.getOperationId());
            }
        });
    }

    private void check(Operation operation, Reply reply) {
        if (reply.header("Content-Type").filter(type -> type.startsWith("text/markdown")).isPresent()) {
            return;
        }
        ValidatableResponse response = reply.body().isEmpty()
                ? ValidatableResponse.create(reply.status())
                : ValidatableResponse.create(reply.status(), Buffer.buffer(reply.body()), "application/json");
        if (reply.status() < 400) {
            assertThat(operation.getResponse(reply.status()))
                    .as(operation.getOperationId() + " has status " + reply.status() + " in the document").isNotNull();
        }
        await(validator.validate(response, operation.getOperationId()));
    }

    private static <T> T await(Future<T> future) {
        try {
            return future.toCompletionStage().toCompletableFuture().get(20, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new AssertionError(e.getMessage(), e);
        }
    }
}
