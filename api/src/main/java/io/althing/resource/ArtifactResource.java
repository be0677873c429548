package io.althing.resource;

import io.althing.artifacts.ArtifactStore;
import io.althing.artifacts.Datasets;
import io.althing.artifacts.KeptVersions;
import io.althing.audit.json.Json;
import io.althing.http.Answer;
import io.althing.http.ApiContext;
import io.althing.http.Call;
import io.althing.http.ConditionalGet;
import io.althing.http.ProblemException;
import io.althing.http.Problems;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.http.Wire;
import io.althing.registry.Actor;
import io.althing.registry.ModelVersion;
import io.althing.registry.Sha256;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The bytes of artifacts, streamed both ways. */
final class ArtifactResource implements Resource {
    private static final String PATH = "/v1/artifacts/:sha256";

    /** An upload must get on in as many heartbeats of event streams: usually a minute. */
    private static final int HEARTBEATS = 4;

    private final ApiContext api;
    private final ArtifactStore store;

    ArtifactResource(ApiContext api, ArtifactStore store) {
        this.api = api;
        this.store = store;
    }

    @Override
    public void bind(Routes routes) {
        routes.plain(HttpMethod.GET, "/v1/cluster/lacking", this::lacking);
        routes.stream(HttpMethod.PUT, PATH, context -> guarded(routes, context, () -> put(routes, context)));
        routes.stream(HttpMethod.GET, PATH, context -> guarded(routes, context, () -> get(routes, context)));
    }

    private record Lacking(List<ModelVersion> versions, List<Sha256> recordedRequests) {
        Json json(Wire wire) {
            return Json.object(Map.of("items", Json.array(versions.stream().map(wire::json).toList()),
                    "recordedRequests",
                    Json.array(recordedRequests.stream().map(digest -> Json.string(digest.value())).toList())));
        }
    }

    private Future<Answer> lacking(Call call) {
        return call.aside(store::held)
                .compose(held -> call.read(state -> new Lacking(
                        KeptVersions.lacking(state, api.region(), api.clock().instant(), held),
                        Datasets.named(state).filter(digest -> !held.contains(digest)).toList())))
                .map(read -> call.answer(read, read.value().json(call.wire())));
    }

    private static void guarded(Routes routes, RoutingContext context, Runnable work) {
        try {
            work.run();
        } catch (ProblemException e) {
            routes.fail(context, e);
        }
    }

    private static Sha256 digest(RoutingContext context) {
        return Problems.parse("sha256", context.pathParam("sha256"), Sha256::new);
    }

    private static boolean uploads(Actor actor) {
        return actor.has(Actor.Role.OPERATOR) || actor.has(Actor.Role.ADMIN);
    }

    private void put(Routes routes, RoutingContext context) {
        Optional<Actor> actor = routes.actor(context).filter(who -> routes.admits(context, who));
        if (actor.isEmpty()) {
            return;
        }
        if (!uploads(actor.get())) {
            throw Problems.notPermitted(actor.get(), "an operator").asException();
        }
        String coding = context.request().getHeader("Content-Encoding");
        if (coding != null && !coding.strip().equalsIgnoreCase("identity")) {
            throw Problems.coding(coding, "identity (an artifact is stored as it is sent)").asException();
        }
        Sha256 digest = digest(context);
        context.request().pause();
        var intake = new Intake(context, store, digest, api.settings().heartbeat().multipliedBy(HEARTBEATS));
        routes.sendContinue(context);
        intake.run().onComplete(fresh -> done(context, digest, fresh ? 201 : 200), failure -> {
            routes.fail(context, failure);
            intake.discardRest();
        });
    }

    private void done(RoutingContext context, Sha256 digest, int status) {
        Answer answer = Answer.json(status, Json.object(Map.of("sha256", Json.string(digest.value()))));
        HttpServerResponse response = context.response().setStatusCode(status);
        response.putHeader("Content-Type", answer.mediaType()).putHeader("Althing-Region", api.region().value());
        response.putHeader("ETag", '"' + digest.value() + '"').end(answer.body());
    }

    private void get(Routes routes, RoutingContext context) {
        Optional<Actor> actor = routes.actor(context).filter(who -> routes.admits(context, who));
        if (actor.isEmpty()) {
            return;
        }
        Sha256 digest = digest(context);
        context.vertx()
                .executeBlocking(() -> (context.request().method().equals(HttpMethod.HEAD) && uploads(actor.get())
                        ? store.findToName(digest)
                        : store.find(digest)).map(path -> new Found(path, path.toFile().length())), false)
                .onComplete(found -> found.ifPresentOrElse(
                        file -> guarded(routes, context, () -> send(routes, context, file)),
                        () -> routes.send(context, Problems.notFound("artifact on this node", digest.value()))),
                        failure -> routes.fail(context, failure));
    }

    private record Found(Path path, long size) {}

    private void send(Routes routes, RoutingContext context, Found file) {
        // Vert.x throws a NullPointerException if it is to send a file on a closed connection
        if (context.response().closed()) {
            routes.fail(context, new ClosedChannelException());
            return;
        }
        String tag = '"' + digest(context).value() + '"';
        Optional<Integer> known = ConditionalGet.status(context.request(), tag);
        if (known.isPresent()) {
            routes.endEarly(context, known.get(), tag);
            return;
        }
        HttpServerRequest request = context.request();
        String onlyIf = request.getHeader("If-Range");
        Optional<ByteRange> range = onlyIf == null || onlyIf.equals(tag)
                ? ByteRange.of(request.getHeader("Range"), file.size())
                : Optional.empty();
        HttpServerResponse response = context.response();
        response.putHeader("Content-Type", "application/octet-stream").putHeader("Accept-Ranges", "bytes");
        response.putHeader("Cache-Control", "private, max-age=31536000, immutable").putHeader("ETag", tag);
        response.putHeader("Althing-Region", api.region().value());
        long length = range.map(ByteRange::length).orElse(file.size());
        range.ifPresent(r -> response.setStatusCode(206).putHeader("Content-Range", r.header(file.size())));
        response.putHeader("Content-Length", Long.toString(length));
        if (request.method().equals(HttpMethod.HEAD) || length == 0) {
            response.end();
            return;
        }
        response.sendFile(file.path().toString(), range.map(ByteRange::first).orElse(0L), length)
                .onFailure(failure -> {
                    boolean unreadable = failure instanceof IOException && response.headWritten() && !response.closed();
                    routes.fail(context, failure);
                    // under TLS, Vert.x neither ends nor resets such an answer
                    if (unreadable) {
                        request.connection().close();
                    }
                });
    }
}
