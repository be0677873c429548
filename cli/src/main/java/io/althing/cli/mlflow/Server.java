package io.althing.cli.mlflow;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.mlflow.TrackingServer;
import io.althing.time.Poll;
import io.althing.web.Http;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * An MLflow server, or a node as one. Calls block, and throw a {@link UserError} that names the server.
 *
 * @param base without a slash at the end
 * @param authorization the value of that header
 * @param workspace empty for the server's default
 */
record Server(String base, HttpClient http, Supplier<Optional<String>> authorization, Optional<String> workspace) {
    static final String FILES = "/api/2.0/mlflow-artifacts/artifacts";

    private static final String API = "/api/2.0/mlflow/";
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Poll RETRIES = Poll.every(Duration.ofSeconds(1)).backingOffTo(Duration.ofSeconds(7))
            .atMost(Duration.ofSeconds(28));
    /** Bytes a second of the slowest upload. */
    private static final int SLOWEST = 64 << 10;

    Server(String base, HttpClient http, Supplier<Optional<String>> authorization) {
        this(base, http, authorization, Optional.empty());
    }

    /** What tells its registry from others. */
    String name() {
        return base + workspace.map(name -> "#" + name).orElse("");
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Empty if the server says that it does not exist. */
    Optional<JsonNode> find(String path) {
        HttpResponse<byte[]> answer = send(request(base + API + path), HttpResponse.BodyHandlers.ofByteArray());
        return answer.statusCode() == 404
                && parsed(answer).path("error_code").asText().equals("RESOURCE_DOES_NOT_EXIST")
                        ? Optional.empty()
                        : Optional.of(accepted(answer));
    }

    /** All pages of the search for {@code registered-models} or {@code model-versions}. */
    List<JsonNode> search(String noun, String filter, String order) {
        List<JsonNode> all = new ArrayList<>();
        String token = "";
        do {
            JsonNode page = json(request(base + API + noun + "/search?max_results=1000&filter=" + encoded(filter)
                    + "&order_by=" + encoded(order)
                    + (token.isEmpty() ? "" : "&page_token=" + encoded(token))));
            page.path(noun.replace('-', '_')).forEach(all::add);
            token = page.path("next_page_token").asText("");
        } while (!token.isEmpty());
        return all;
    }

    JsonNode write(String method, String path, JsonNode body) {
        return json(request(base + API + path).header("Content-Type", "application/json").method(method,
                HttpRequest.BodyPublishers.ofString(body.toString())));
    }

    /** The address of a path of the artifact proxy. */
    String address(String path) {
        return base + FILES + "/" + encoded(path).replace("%2F", "/");
    }

    /** What lies directly in a folder of the artifact proxy. */
    JsonNode files(String folder) {
        return json(request(base + FILES + "?path=" + encoded(folder))).path("files");
    }

    /** @return false if there is no such file */
    boolean download(String path, Path into) {
        int status = send(request(address(path)),
                HttpResponse.BodyHandlers.ofFile(into, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING))
                .statusCode();
        if (status != 200 && status != 404) {
            throw new UserError(ExitCode.REFUSED, base + " answers " + status + " for the file " + path);
        }
        return status == 200;
    }

    void upload(String path, Path from) throws IOException {
        json(request(address(path)).timeout(PATIENCE.plusSeconds(Files.size(from) / SLOWEST))
                .PUT(HttpRequest.BodyPublishers.ofFile(from)));
    }

    void delete(String folder) {
        json(request(address(folder)).DELETE());
    }

    private HttpRequest.Builder request(String address) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address)).version(HttpClient.Version.HTTP_1_1)
                .timeout(PATIENCE);
        authorization.get().ifPresent(value -> request.header("Authorization", value));
        workspace.ifPresent(name -> request.header(TrackingServer.WORKSPACE, name));
        return request;
    }

    private JsonNode json(HttpRequest.Builder request) {
        return accepted(send(request, HttpResponse.BodyHandlers.ofByteArray()));
    }

    /** After 429 and 503 nothing has been changed, so any request is repeated. */
    private <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body) {
        try {
            return RETRIES.result(() -> Http.send(http, request.build(), body),
                    answer -> answer.statusCode() != 429 && answer.statusCode() != 503);
        } catch (IOException e) {
            throw new UserError(ExitCode.UNREACHABLE, base + " gives no answer ("
                    + (e instanceof ConnectException ? "nobody listens, or the host is not known" : e.getMessage())
                    + "); another run goes on from here", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserError(ExitCode.UNREACHABLE, "interrupted", e);
        }
    }

    private JsonNode accepted(HttpResponse<byte[]> answer) {
        JsonNode json = parsed(answer);
        int status = answer.statusCode();
        // MLflow's server answers an upload without a body
        if (status == 200
                && (json.isObject() || (answer.body().length == 0 && answer.request().method().equals("PUT")))) {
            return json;
        }
        throw new UserError(status > 501 ? ExitCode.UNREACHABLE : ExitCode.REFUSED,
                base + " answers " + status + ": " + json.path("message").asText(
                        status == 401 || status == 403
                                ? "set MLFLOW_TRACKING_TOKEN, or MLFLOW_TRACKING_USERNAME and MLFLOW_TRACKING_PASSWORD"
                                : "that is not MLflow's API"));
    }

    private static JsonNode parsed(HttpResponse<byte[]> answer) {
        try {
            return JsonNodes.mapper().readTree(answer.body());
        } catch (IOException e) {
            return JsonNodes.mapper().missingNode();
        }
    }
}
