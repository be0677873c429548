package io.althing.agent.link;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.althing.codec.RecordJson;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;

/** From HTTP responses, problem documents and broken connections to answers. */
final class HttpAnswers {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String TYPES = "https://althing.io/problems/";

    private HttpAnswers() {}

    static <T> RegistryAnswer<T> of(NodeClient.Response response, Function<byte[], T> read) {
        int status = response.status();
        if (status / 100 == 2) {
            try {
                return new RegistryAnswer.Accepted<>(read.apply(response.body()), response.index());
            } catch (RecordJson.Problem e) {
                return new RegistryAnswer.Unknown<>("the node's answer cannot be understood: " + e.getMessage());
            }
        }
        String detail = detail(response);
        return switch (status) {
            case 504 -> new RegistryAnswer.Unknown<>(detail);
            case 429, 503 -> rule(response).equals(RegistryAnswer.Rejected.REPLICAS_DIFFER)
                    ? new RegistryAnswer.Rejected<>(RegistryAnswer.Rejected.REPLICAS_DIFFER, detail)
                    : new RegistryAnswer.NotNow<>(detail);
            case 507 -> new RegistryAnswer.Rejected<>(RegistryAnswer.Rejected.DISK_FULL, detail);
            default -> status >= 500
                    ? new RegistryAnswer.Unknown<>(detail)
                    : new RegistryAnswer.Rejected<>(rule(response), detail);
        };
    }

    /** A node names the log index of what it took; a proxy's own page does not. */
    static RegistryAnswer<Long> written(NodeClient.Response response) {
        return response.status() / 100 == 2 && response.index() <= 0
                ? new RegistryAnswer.Unknown<>("the answer names no log index; check whether a proxy gave it")
                : of(response, body -> response.index());
    }

    /** A question that was not answered changed nothing. */
    static <T> RegistryAnswer<T> unheard(Throwable failure) {
        return new RegistryAnswer.NotNow<>(words(failure));
    }

    /** A request that was not answered may have been heard, unless there was no connection to send it over. */
    static <T> RegistryAnswer<T> lost(Throwable failure) {
        return failure instanceof NodeClient.NotSent
                ? new RegistryAnswer.NotNow<>(words(failure))
                : new RegistryAnswer.Unknown<>(words(failure));
    }

    private static String words(Throwable failure) {
        Throwable cause = cause(failure);
        return "the node does not answer (" + cause.getClass().getSimpleName()
                + Optional.ofNullable(cause.getMessage()).map(m -> ": " + m).orElse("") + ")";
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof NodeClient.NotSent && failure.getCause() != null ? failure.getCause() : failure;
    }

    private static String detail(NodeClient.Response response) {
        String detail = problem(response).path("detail").asText("");
        return detail.isEmpty() ? "status " + response.status() : detail;
    }

    /** The registry's own word for the rule, else the kind of problem. A proxy's problem document says nothing about the request. */
    private static String rule(NodeClient.Response response) {
        JsonNode problem = problem(response);
        String type = problem.path("type").asText("");
        return type.startsWith(TYPES)
                ? problem.path("rule").asText(type.substring(TYPES.length()))
                : RegistryAnswer.Rejected.FOREIGN + response.status();
    }

    /** Whether a refusal is a node's own, and not that of a proxy before it. */
    static boolean byNode(NodeClient.Response response) {
        return problem(response).path("type").asText("").startsWith(TYPES);
    }

    private static JsonNode problem(NodeClient.Response response) {
        try {
            return Optional.ofNullable(JSON.readTree(response.body())).orElseGet(JSON::createObjectNode);
        } catch (IOException e) {
            return JSON.createObjectNode();
        }
    }
}
