package io.althing.resource.artifact;

import io.althing.artifacts.ArtifactStore;
import io.althing.http.ApiContext;
import io.althing.http.Call;
import io.althing.http.ConditionalGet;
import io.althing.http.Problem;
import io.althing.http.Problems;
import io.althing.http.Routes;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Sha256;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/** Streams the bytes of artifacts in and out, whichever path names them. */
final class Transfers {
    /** An upload must get on in as many heartbeats of event streams: usually a minute. */
    private static final int HEARTBEATS = 4;

    private final ApiContext api;
    private final ArtifactStore store;

    /** @param file empty if only the head is asked for */
    record Found(Sha256 digest, long size, Optional<Path> file) {}

    Transfers(ApiContext api, ArtifactStore store) {
        this.api = api;
        this.store = store;
    }

    /** Binds a handler that answers by itself, unless it fails. */
    static void bind(Routes routes, HttpMethod method, String path,
            BiFunction<RoutingContext, Actor, Future<?>> handler) {
        routes.stream(method, path, context -> routes.actor(context).filter(actor -> routes.admits(context, actor))
                .ifPresent(actor -> Future.succeededFuture().compose(now -> handler.apply(context, actor))
                        .onFailure(failure -> routes.fail(context, failure))));
    }

    static boolean uploads(Actor actor) {
        return actor.has(Actor.Role.OPERATOR) || actor.has(Actor.Role.ADMIN);
    }

    static void requireUploader(Actor actor) {
        if (!uploads(actor)) {
            throw Problems.notPermitted(actor, "an operator").asException();
        }
    }

    static long count(String text) {
        if (!text.matches("[0-9]{1,15}")) {
            throw new IllegalArgumentException("it must be a whole number of 0 or more");
        }
        return Long.parseLong(text);
    }

    Duration patience() {
        return api.settings().heartbeat().multipliedBy(HEARTBEATS);
    }

    Future<Intake.Stored> receive(Routes routes, RoutingContext context, Actor actor, Optional<Sha256> digest) {
        requireUploader(actor);
        String coding = context.request().getHeader("Content-Encoding");
        if (coding != null && !coding.strip().equalsIgnoreCase("identity")) {
            throw Problems.coding(coding, "identity (an artifact is stored as it is sent)").asException();
        }
        var intake = new Intake(context, store, digest, patience());
        context.request().pause();
        routes.sendContinue(context);
        return intake.run().onFailure(failure -> intake.discardRest());
    }

    /** Waits for bytes that the registry names; fails with 503 if they do not come within the call's deadline. */
    Future<Found> obtain(Call call, Sha256 digest) {
        return found(call, digest, store.obtain(digest, call.left()));
    }

    /** Waits for bytes that this node holds, perhaps in its bucket. Other nodes are asked only for an agent, which cannot ask them itself. */
    Future<Found> own(Call call, Sha256 digest) {
        return found(call, digest,
                call.actor().kind() == Actor.Kind.AGENT
                        ? store.obtain(digest, patience())
                        : store.find(digest, patience()));
    }

    private static Future<Found> found(Call call, Sha256 digest, CompletionStage<Optional<Path>> coming) {
        return call.here(coming).compose(file -> call.aside(() -> new Found(digest,
                Files.size(file.orElseThrow(
                        () -> Problem.of("unavailable", 503, "this node has not yet fetched sha256:" + digest
                                + "; ask again, or ask another node").asException())),
                file)));
    }

    void send(Routes routes, RoutingContext context, Found file, String caching) {
        if (context.response().closed()) {
            routes.fail(context, new ClosedChannelException());
            return;
        }
        String tag = '"' + file.digest().value() + '"';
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
        response.putHeader("Cache-Control", caching).putHeader("ETag", tag);
        response.putHeader("Althing-Region", api.region().value()).putHeader("X-Content-Type-Options", "nosniff");
        long length = range.map(ByteRange::length).orElse(file.size());
        range.ifPresent(r -> response.setStatusCode(206).putHeader("Content-Range", r.header(file.size())));
        response.putHeader("Content-Length", Long.toString(length));
        if (request.method().equals(HttpMethod.HEAD) || length == 0) {
            response.end();
            return;
        }
        sendFile(response, file.file().orElseThrow(), range.map(ByteRange::first).orElse(0L), length)
                .onFailure(failure -> {
                    boolean unreadable = failure instanceof IOException && response.headWritten() && !response.closed();
                    routes.fail(context, failure);
                    // under TLS, Vert.x neither ends nor resets such an answer
                    if (unreadable) {
                        request.connection().close();
                    }
                });
    }

    /** Vert.x throws a NullPointerException if the connection has closed, which the response may not know yet. */
    private static Future<Void> sendFile(HttpServerResponse response, Path file, long first, long length) {
        try {
            return response.sendFile(file.toString(), first, length);
        } catch (NullPointerException closed) {
            return Future.failedFuture(new ClosedChannelException().initCause(closed));
        }
    }
}
