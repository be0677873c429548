package io.althing.mlflow;

import io.althing.artifacts.ArtifactStore;
import io.althing.audit.json.Json;
import io.althing.events.MlflowWebhooks;
import io.althing.http.Answer;
import io.althing.http.ApiContext;
import io.althing.http.Call;
import io.althing.http.OperationHandler;
import io.althing.http.Problem;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The routes of MLflow's model registry. */
public final class MlflowResource implements Resource {
    /** The tag that says why a version is quarantined. It is not stored. */
    public static final String QUARANTINE = "althing.quarantine";

    /** The release of MLflow whose API this is. */
    private static final String RELEASE = "3.19.0";
    private static final List<String> BASES = List.of("/api/", "/ajax-api/");
    private static final String MODELS = "registered-models/";
    private static final String VERSIONS = "model-versions/";

    private final ApiContext api;
    private final ArtifactStore artifacts;
    private final TrustedSources sources;
    private final MlflowWebhooks deliveries;
    private final Registrations registrations;
    private final Aliases aliases;
    private final Hooks hooks;

    /** @param webhooksAnywhere whether webhooks may send into private networks */
    public MlflowResource(ApiContext api, ArtifactStore artifacts, boolean webhooksAnywhere,
            TrustedSources sources) {
        this.sources = sources;
        this.artifacts = artifacts;
        this.api = api;
        this.deliveries = new MlflowWebhooks(api, webhooksAnywhere);
        this.registrations = new Registrations(artifacts, sources, api.clock());
        this.aliases = new Aliases(api);
        this.hooks = new Hooks(api, deliveries);
    }

    @Override
    public void bind(Routes routes) {
        routes.plain(HttpMethod.GET, "/health", call -> text("OK"));
        routes.plain(HttpMethod.GET, "/version", call -> text(RELEASE));
        // a client with a workspace for its runs speaks only to a registry that says it has workspaces; all share this one
        Json info = new Message().text("store_type", "Althing").with("workspaces_enabled", Json.bool(true))
                .with("artifact_serving_enabled", Json.bool(true)).with("multipart_uploads_enabled", Json.bool(false))
                .with("multipart_downloads_enabled", Json.bool(false)).json();
        Map<String, Function<Exchange, Future<Answer>>> all = operations();
        for (String base : BASES) {
            routes.plain(HttpMethod.GET, base + "3.0/mlflow/server-info",
                    call -> Future.succeededFuture(Answer.ok(info)));
            String prefix = base + "2.0/mlflow/";
            for (HttpMethod method : List.of(HttpMethod.GET, HttpMethod.POST, HttpMethod.PATCH, HttpMethod.DELETE)) {
                OperationHandler handler = call -> answer(all, call,
                        method + " " + call.uriPath().substring(Math.min(prefix.length(), call.uriPath().length())));
                if (method.equals(HttpMethod.GET)) {
                    routes.plain(method, prefix + "*", handler);
                } else {
                    routes.plain(method, prefix + "*", api.settings().maxBodyBytes(), handler);
                }
            }
        }
    }

    private Future<Answer> answer(Map<String, Function<Exchange, Future<Answer>>> all, Call call, String operation) {
        String known = all.containsKey(operation)
                ? operation
                : operation.replaceFirst(" webhooks/[^/]+", " webhooks/ID");
        if (all.containsKey(known)) {
            call.is("MLflow's " + known.substring(known.indexOf(' ') + 1));
        }
        return Optional.ofNullable(all.get(known)).orElseThrow(() -> Problem.of("no-such-path", 404, "There is no "
                + operation
                + ". Althing is a model registry: name it in MLFLOW_REGISTRY_URI, and your tracking server in MLFLOW_TRACKING_URI.")
                .asException())
                .apply(new Exchange(call, api.ids()));
    }

    private Map<String, Function<Exchange, Future<Answer>>> operations() {
        Map<String, Function<Exchange, Future<Json>>> json = new HashMap<>();
        json.put("POST " + MODELS + "create", Models::create);
        json.put("GET " + MODELS + "get", Models::get);
        json.put("POST " + MODELS + "rename", Models::rename);
        json.put("PATCH " + MODELS + "update", Models::update);
        json.put("DELETE " + MODELS + "delete", Models::delete);
        json.put("POST " + MODELS + "set-tag", Models::setTag);
        json.put("DELETE " + MODELS + "delete-tag", Models::deleteTag);
        json.put("GET " + MODELS + "get-latest-versions", Models::latest);
        json.put("POST " + MODELS + "get-latest-versions", Models::latest);
        json.put("GET " + MODELS + "alias", Aliases::get);
        json.put("POST " + MODELS + "alias", aliases::set);
        json.put("DELETE " + MODELS + "alias", Aliases::delete);
        json.put("POST " + VERSIONS + "create", registrations::create);
        json.put("GET " + VERSIONS + "get", Versions::get);
        json.put("PATCH " + VERSIONS + "update", Versions::update);
        json.put("DELETE " + VERSIONS + "delete", Versions::delete);
        json.put("GET " + VERSIONS + "get-download-uri", exchange -> Versions.location(exchange, artifacts, sources));
        json.put("POST " + VERSIONS + "transition-stage", Versions::transition);
        json.put("POST " + VERSIONS + "set-tag", Versions::setTag);
        json.put("DELETE " + VERSIONS + "delete-tag", Versions::deleteTag);
        json.put("POST althing/backdate", Models::backdate);
        json.put("POST webhooks", hooks::create);
        json.put("GET webhooks", hooks::list);
        json.put("GET webhooks/ID", hooks::get);
        json.put("PATCH webhooks/ID", hooks::update);
        json.put("DELETE webhooks/ID", hooks::delete);
        json.put("POST webhooks/ID/test", hooks::test);
        Map<String, Function<Exchange, Future<Answer>>> all = new HashMap<>();
        json.forEach((name, operation) -> all.put(name, exchange -> operation.apply(exchange).map(Answer::ok)));
        all.put("GET " + MODELS + "search", Searches::models);
        all.put("POST " + MODELS + "search", Searches::models);
        all.put("GET " + VERSIONS + "search", Searches::versions);
        return all;
    }

    private static Future<Answer> text(String text) {
        return Future.succeededFuture(Answer.bytes("text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public void close() {
        deliveries.close();
    }
}
