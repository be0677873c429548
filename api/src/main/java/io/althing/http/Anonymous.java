package io.althing.http;

import java.util.Set;

/** What callers without a token may read. They may change nothing. */
public enum Anonymous {
    /** Whether the node is well, and the API's description. */
    NOTHING,
    /** The audit log as well, so that anybody can verify it: it names who did what, and why. */
    AUDIT_LOG,
    /** Everything, models included. */
    EVERYTHING;

    /** A checkpoint to cosign proves itself by the log's signature. */
    private static final Set<String> ALWAYS = Set.of("/healthz", "/readyz", "/docs", "/openapi.yaml",
            "/audit/add-checkpoint", "/health", "/version", "/api/3.0/mlflow/server-info");

    /** @param path as the router reads it, without detours such as {@code /..} */
    boolean mayRead(String path) {
        return ALWAYS.contains(path.endsWith("/") ? path.substring(0, path.length() - 1) : path) || switch (this) {
            case NOTHING -> false;
            case AUDIT_LOG -> path.startsWith("/audit/");
            case EVERYTHING -> true;
        };
    }
}
