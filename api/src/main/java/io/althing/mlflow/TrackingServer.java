package io.althing.mlflow;

import io.althing.http.Problem;
import io.althing.web.Http;
import io.althing.web.SharedSecret;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;

/**
 * The server that knows a logged model's run and files. Clients send a registry only the model's id.
 *
 * @param user with a name, the secret is a password; otherwise it is a token
 */
public record TrackingServer(URI url, Optional<String> user, Optional<SharedSecret> secret) {
    /** The header that names the client's workspace. */
    public static final String WORKSPACE = "X-MLFLOW-WORKSPACE";

    record Logged(String location, Optional<String> run) {}

    /** Empty if the server does not know the id in the client's workspace. Blocks. */
    Optional<Logged> find(String id, Optional<String> workspace, Duration patience) {
        HttpRequest.Builder request = HttpRequest
                .newBuilder(URI.create(url.toString().replaceFirst("/+$", "") + "/api/2.0/mlflow/logged-models/" + id))
                .version(HttpClient.Version.HTTP_1_1).timeout(patience.plusMillis(1));
        workspace.ifPresent(name -> request.header(WORKSPACE, name));
        secret.ifPresent(own -> request.header("Authorization",
                user.map(name -> "Basic " + Base64.getEncoder()
                        .encodeToString((name + ":" + own.shown()).getBytes(StandardCharsets.UTF_8)))
                        .orElseGet(own::bearer)));
        try (HttpClient http = Http.client()) {
            return read(Http.send(http, request.build(), HttpResponse.BodyHandlers.ofString()));
        } catch (IOException e) {
            throw Refusals.later(
                    trouble("gives no answer (" + Objects.requireNonNullElse(e.getMessage(), "nobody listens") + ")"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Refusals.later("The node is stopping.");
        }
    }

    private Optional<Logged> read(HttpResponse<String> answer) {
        int status = answer.statusCode();
        if (status == 408 || status == 429 || status >= 500) {
            throw Refusals.later(trouble("answers " + status));
        }
        if (text(answer, "/error_code").equals(Optional.of("RESOURCE_DOES_NOT_EXIST"))) {
            return Optional.empty();
        }
        String location = text(answer, "/model/info/artifact_uri").orElseThrow(() -> Problem
                .of("not-now", 409, trouble("answers " + status + " without the logged model")).asException());
        Source.requireInside(location);
        return Optional.of(new Logged(location, text(answer, "/model/info/source_run_id")));
    }

    private static Optional<String> text(HttpResponse<String> answer, String pointer) {
        try {
            return JsonPointer.from(pointer).queryJson(new JsonObject(answer.body())) instanceof String text
                    && !text.isEmpty() ? Optional.of(text) : Optional.empty();
        } catch (DecodeException notJson) {
            return Optional.empty();
        }
    }

    private String trouble(String what) {
        return "No version was registered: the tracking server " + url.getHost() + " " + what
                + ". Check it, and api.mlflowTracking in node.json.";
    }
}
