package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.Actor;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A request in the making; each step gives a new one. */
public record Ask(URI base, HttpClient client, Conformance conformance, List<String> headers) {
    /** With a header. */
    public Ask with(String name, String value) {
        var all = new ArrayList<>(headers);
        all.add(name);
        all.add(value);
        return new Ask(base, client, conformance, all);
    }

    public Reply get(String path) {
        return send("GET", path, HttpRequest.BodyPublishers.noBody());
    }

    public Reply delete(String path) {
        return send("DELETE", path, HttpRequest.BodyPublishers.noBody());
    }

    public Reply post(String path, String json) {
        return with("Content-Type", "application/json").send("POST", path, text(json));
    }

    public Reply put(String path, String json) {
        return with("Content-Type", "application/json").send("PUT", path, text(json));
    }

    public Reply patch(String path, String json) {
        return with("Content-Type", "application/json").send("PATCH", path, text(json));
    }

    private static HttpRequest.BodyPublisher text(String json) {
        return HttpRequest.BodyPublishers.ofString(json, StandardCharsets.UTF_8);
    }

    public Reply send(String method, String path, HttpRequest.BodyPublisher body) {
        int at = headers.indexOf("Authorization");
        var refused = new ArrayList<Reply>();
        for (Actor intruder : at < 0 ? List.<Actor>of() : conformance.intruders(method, path, headers.get(at + 1))) {
            var theirs = new ArrayList<>(headers);
            theirs.set(at + 1, "Bearer " + intruder.id());
            refused.add(new Ask(base, client, conformance, theirs).exchange(method, path, body));
        }
        Reply answer = exchange(method, path, body);
        // a request that is wrong in itself may be refused for that first
        assertThat(refused).as(method + " " + path + " by others than the document names")
                .allMatch(reply -> reply.status() == 403 || (answer.status() >= 400 && reply.status() >= 400));
        return answer;
    }

    private Reply exchange(String method, String path, HttpRequest.BodyPublisher body) {
        var request = HttpRequest.newBuilder(base.resolve(path)).method(method, body).timeout(Duration.ofSeconds(20));
        if (!headers.isEmpty()) {
            request.headers(headers.toArray(String[]::new));
        }
        try {
            HttpResponse<byte[]> response = client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
            var reply = new Reply(response.statusCode(), response);
            conformance.check(method, path, reply);
            return reply;
        } catch (IOException e) {
            throw new AssertionError(method + " " + path + " got no answer: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }
}
