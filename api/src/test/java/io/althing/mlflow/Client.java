package io.althing.mlflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.Actor;
import io.althing.resource.Reply;
import io.althing.resource.TestRegion;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Speaks MLflow's API on a connection of its own. Bodies are written with {@code '} for {@code "}. */
final class Client {
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI base;
    private final Actor actor;

    Client(TestRegion region, Actor actor) {
        this.base = region.base();
        this.actor = actor;
    }

    Reply send(String method, String path, String body) {
        HttpResponse<byte[]> answer = http.sendAsync(
                HttpRequest.newBuilder(base.resolve("/api/2.0/mlflow/" + path)).timeout(Duration.ofSeconds(30))
                        .header("Authorization", "Bearer " + actor.id())
                        .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))).build(),
                HttpResponse.BodyHandlers.ofByteArray()).join();
        return new Reply(answer.statusCode(), answer);
    }

    JsonObject ok(String method, String path, String body) {
        Reply reply = send(method, path, body);
        assertThat(reply.status()).as(reply.body()).isEqualTo(200);
        return reply.json();
    }

    JsonObject get(String path) {
        return ok("GET", path, "");
    }

    /** The status, the code and the message. */
    String refused(String method, String path, String body) {
        Reply reply = send(method, path, body);
        return reply.status() + " " + reply.json().getString("error_code") + " " + reply.json().getString("message");
    }

    void model(String name, String tags) {
        ok("POST", "registered-models/create", "{'name': '" + name + "', 'tags': [" + tags + "]}");
    }

    /** Gives the new version's number. */
    String version(String model, String source, String more) {
        return ok("POST", "model-versions/create", "{'name': '" + model + "', 'source': '" + source + "'" + more + "}")
                .getJsonObject("model_version").getString("version");
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
