package io.althing.http;

import io.althing.audit.json.CanonicalJson;
import io.althing.audit.json.Json;
import java.util.Map;

/** Problems in the form that MLflow's clients read. They repeat a request for minutes after 408, 429, 500, 502, 503 and 504. */
final class MlflowErrors {
    private MlflowErrors() {}

    /** Whether the path belongs to MLflow's REST API. */
    static boolean covers(String path) {
        return path.startsWith("/api/") || path.startsWith("/ajax-api/") || path.equals("/health")
                || path.equals("/version");
    }

    static int status(Problem problem) {
        return problem.status() == 422 || problem.kind().equals("already-exists") ? 400 : problem.status();
    }

    static byte[] body(Problem problem) {
        return CanonicalJson.write(Json.object(Map.of("error_code", Json.string(code(problem)), "message",
                Json.string(Problem.whole(problem.kind().equals("authentication-required")
                        ? "this needs a token: set MLFLOW_TRACKING_TOKEN, or MLFLOW_TRACKING_PASSWORD with any user name; in Java, use BasicMlflowHostCreds"
                        : problem.detail())))));
    }

    private static String code(Problem problem) {
        return switch (problem.status()) {
            case 400, 413, 422 -> "INVALID_PARAMETER_VALUE";
            case 401 -> "UNAUTHENTICATED";
            case 403 -> "PERMISSION_DENIED";
            case 404 -> problem.kind().equals("no-such-path") ? "ENDPOINT_NOT_FOUND" : "RESOURCE_DOES_NOT_EXIST";
            case 409, 412 -> problem.kind().equals("already-exists") ? "RESOURCE_ALREADY_EXISTS" : "RESOURCE_CONFLICT";
            case 429 -> "REQUEST_LIMIT_EXCEEDED";
            case 500 -> "INTERNAL_ERROR";
            case 501 -> "NOT_IMPLEMENTED";
            case 503 -> "TEMPORARILY_UNAVAILABLE";
            case 504 -> "DEADLINE_EXCEEDED";
            case 507 -> "RESOURCE_EXHAUSTED";
            default -> "BAD_REQUEST";
        };
    }
}
