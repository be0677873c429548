package io.althing.resource.artifact;

import io.althing.answer.Lacking;
import io.althing.answer.UploadStatus;
import io.althing.artifacts.ArtifactStore;
import io.althing.artifacts.Datasets;
import io.althing.artifacts.KeptVersions;
import io.althing.audit.json.Json;
import io.althing.http.Answer;
import io.althing.http.ApiContext;
import io.althing.http.Call;
import io.althing.http.Problems;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.catalog.StoredFile;
import io.althing.registry.command.Activity;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Sha256;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Optional;

/** The bytes of artifacts, streamed both ways. */
public final class ArtifactResource implements Resource {
    private static final String PATH = "/v1/artifacts/:sha256";
    private static final int LISTED = 10_000;

    private final ApiContext api;
    private final ArtifactStore store;
    private final Transfers transfers;

    public ArtifactResource(ApiContext api, ArtifactStore store) {
        this.api = api;
        this.store = store;
        this.transfers = new Transfers(api, store);
    }

    @Override
    public void bind(Routes routes) {
        routes.plain(HttpMethod.GET, "/v1/cluster/lacking", this::lacking);
        routes.plain(HttpMethod.GET, PATH + "/upload", this::progress);
        Transfers.bind(routes, HttpMethod.PUT, PATH, (context, actor) -> put(routes, context, actor));
        Transfers.bind(routes, HttpMethod.GET, PATH, (context, actor) -> get(routes, context, actor));
    }

    private Future<Answer> progress(Call call) {
        Transfers.requireUploader(call.actor());
        Sha256 digest = call.path("sha256", Sha256::new);
        return call.aside(() -> Answer.ok(call.wire().json(
                new UploadStatus(store.uploaded(digest), store.size(digest).isPresent(), store.limits().maxBytes()))));
    }

    private Future<Answer> lacking(Call call) {
        return call.aside(store::held)
                .compose(held -> call.list(state -> new Lacking(
                        KeptVersions.lacking(state, api.region(), api.clock().instant(), held).limit(LISTED).toList(),
                        Datasets.named(state).filter(digest -> !held.contains(digest)).toList(),
                        TableScan.of(state, Table.FILES, "").filter(file -> !held.contains(file.digest())).limit(LISTED)
                                .map(StoredFile::path).toList()),
                        call.wire()::json));
    }

    private static Sha256 digest(RoutingContext context) {
        return Problems.parse("sha256", context.pathParam("sha256"), Sha256::new);
    }

    private Future<?> put(Routes routes, RoutingContext context, Actor actor) {
        return transfers.receive(routes, context, actor, Optional.of(digest(context)))
                .andThen(upload -> Optional.ofNullable(upload.result()).filter(Intake.Stored::fresh)
                        .ifPresent(stored -> api.activity().note(Activity.Kind.ARTIFACT_UPLOADED,
                                Optional.of(actor.id()), stored.digest().value())))
                .onSuccess(stored -> done(context, stored.digest(), stored.fresh() ? 201 : 200));
    }

    private void done(RoutingContext context, Sha256 digest, int status) {
        Answer answer = Answer.json(status, Json.object(Map.of("sha256", Json.string(digest.value()))));
        HttpServerResponse response = context.response().setStatusCode(status);
        response.putHeader("Content-Type", answer.mediaType()).putHeader("Althing-Region", api.region().value());
        response.putHeader("ETag", '"' + digest.value() + '"').end(answer.body());
    }

    private Future<?> get(Routes routes, RoutingContext context, Actor actor) {
        Sha256 digest = digest(context);
        Call call = routes.call(context, actor);
        boolean head = context.request().method().equals(HttpMethod.HEAD);
        return call.aside(() -> {
            if (head && Transfers.uploads(actor)) {
                store.findToName(digest);
            }
            return store.size(digest)
                    .orElseThrow(() -> Problems.notFound("artifact on this node", digest.value()).asException());
        }).compose(size -> head
                ? Future.succeededFuture(new Transfers.Found(digest, size, Optional.empty()))
                : transfers.own(call, digest))
                .map(found -> {
                    transfers.send(routes, context, found, "private, max-age=31536000, immutable");
                    return found;
                });
    }
}
