package io.althing.resource.artifact;

import io.althing.artifacts.ArtifactStore;
import io.althing.artifacts.Copies;
import io.althing.audit.json.Json;
import io.althing.http.Answer;
import io.althing.http.ApiContext;
import io.althing.http.Call;
import io.althing.http.Problem;
import io.althing.http.ProblemException;
import io.althing.http.Problems;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.http.Wire;
import io.althing.registry.Table;
import io.althing.registry.catalog.StoredFile;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.values.Sha256;
import io.althing.resource.paging.Pages;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Files by path, also as MLflow's artifact proxy. */
public final class FileResource implements Resource {
    private static final String MLFLOW = "/api/2.0/mlflow-artifacts";
    private static final String PROXY = MLFLOW + "/artifacts";
    private static final String FILES = "/v1/files";
    private static final int BODY_BYTES = 16 << 10;
    private static final Json NOTHING = Json.object(Map.of());

    private final ArtifactStore store;
    private final Transfers transfers;
    private final Copies copies;

    public FileResource(ApiContext api, ArtifactStore store, Copies copies) {
        this.transfers = new Transfers(api, store);
        this.copies = copies;
        this.store = store;
    }

    @Override
    public void bind(Routes routes) {
        routes.plain(HttpMethod.GET, FILES, FileResource::list);
        routes.plain(HttpMethod.POST, FILES, BODY_BYTES, this::name);
        routes.plain(HttpMethod.DELETE, FILES, call -> delete(call, asked(call), call.requestId()));
        routes.plain(HttpMethod.GET, PROXY, FileResource::children);
        Transfers.bind(routes, HttpMethod.GET, PROXY + "/*",
                (context, actor) -> download(routes, context, routes.call(context, actor)));
        Transfers.bind(routes, HttpMethod.PUT, PROXY + "/*",
                (context, actor) -> transfers.receive(routes, context, actor, Optional.empty())
                        .onSuccess(stored -> routes.answer(context, actor,
                                call -> put(call,
                                        new CatalogCommand.PutFile(ClientPaths.usable(path(call)), stored.digest(),
                                                stored.bytes()),
                                        transfers.patience()))));
        routes.plain(HttpMethod.DELETE, PROXY + "/*", call -> delete(call, path(call), call.requestId())
                .recover(FileResource::goneAlready));
        routes.plain(HttpMethod.POST, MLFLOW + "/mpu/*", FileResource::unsupported);
        routes.plain(HttpMethod.GET, MLFLOW + "/presigned/*", FileResource::unsupported);
    }

    /** Clients of MLflow 2 fall back by the beginning of this message, later ones by the status. */
    private static Future<Answer> unsupported(Call call) {
        throw Problem
                .of("not-implemented", 501, "Multipart upload is not supported for the current artifact repository,"
                        + " nor are presigned addresses; use " + PROXY + " in place of " + call.uriPath())
                .asException();
    }

    private static String path(Call call) {
        return FileTree.trimmed(URLDecoder.decode(call.uriPath().substring(PROXY.length()).replace("+", "%2B"),
                StandardCharsets.UTF_8));
    }

    private static String asked(Call call) {
        return FileTree.trimmed(call.query("path").orElse(""));
    }

    private static Future<Answer> list(Call call) {
        String path = asked(call);
        String prefix = FileTree.prefix(path);
        Pages.Wanted wanted = Pages.Wanted.of(call, key -> key.startsWith(prefix));
        return call.list(
                state -> FileTree.file(state, path).map(file -> new Pages.Page<>(List.of(file), Optional.empty()))
                        .orElseGet(() -> StoredFile.isReserved(path)
                                ? wanted.byKey(
                                        FileTree.ofVersion(state, path).filter(file -> file.path().startsWith(prefix)),
                                        StoredFile::path)
                                : wanted.read(state, Table.FILES, prefix, file -> true)),
                page -> Pages.items(page, call.wire(), Wire::json));
    }

    record Naming(String path, Sha256 digest) {}

    private Future<Answer> name(Call call) {
        Transfers.requireUploader(call.actor());
        Naming file = call.body(Naming.class);
        return call.aside(() -> store.findToName(file.digest()).orElseThrow(() -> Problems.invalidField("digest",
                "this node does not hold these bytes; upload them first with PUT /v1/artifacts/" + file.digest())
                .asException()))
                .compose(size -> put(call,
                        new CatalogCommand.PutFile(FileTree.trimmed(file.path()), file.digest(), size), call.left()));
    }

    private static Future<Answer> children(Call call) {
        String folder = asked(call);
        return call.list(state -> FileTree.children(state, ClientPaths.stored(state, folder)),
                children -> Json
                        .object(Map.of("files", Json.array(children.stream().map(FileResource::json).toList()))));
    }

    private static Json json(FileTree.Child child) {
        Map<String, Json> fields = new TreeMap<>(
                Map.of("path", Json.string(child.name()), "is_dir", Json.bool(child.size().isEmpty())));
        child.size().ifPresent(size -> fields.put("file_size", Json.number(size)));
        return Json.object(fields);
    }

    private Future<?> download(Routes routes, RoutingContext context, Call call) {
        String path = path(call);
        return call.read(state -> FileTree.file(state, ClientPaths.stored(state, path)))
                .compose(read -> transfers.obtain(call,
                        read.value().orElseThrow(() -> Problems.notFound("file", path).asException()).digest()))
                .map(found -> {
                    transfers.send(routes, context, found, "private, no-cache");
                    return found;
                });
    }

    /** The other nodes fetch the bytes when they apply the command. */
    private Future<Answer> put(Call call, CatalogCommand.PutFile command, Duration patience) {
        return call.propose(command)
                .compose(receipt -> call.here(copies.await(command.digest(), patience)).map(safe -> {
                    if (!safe) {
                        throw Problem
                                .of("outcome-unknown", 504,
                                        command.path() + " is stored, but too few other nodes have fetched it yet,"
                                                + " so it may be lost with this node; ask again")
                                .with("rule", "copying").with("idempotencyKey", call.requestId()).asException();
                    }
                    return Call.written(receipt, Answer.ok(NOTHING));
                }));
    }

    /** One command deletes only a part of a large folder. */
    private static Future<Answer> delete(Call call, String path, String id) {
        return call.propose(new CatalogCommand.DeleteFiles(path), id).compose(receipt -> call
                .readBack(receipt, state -> state.range(Table.FILES, path + "/", Optional.empty(), 1).isEmpty())
                .compose(empty -> empty.value()
                        ? Future.succeededFuture(Call.written(receipt, Answer.ok(NOTHING)))
                        : delete(call, path, Sha256.of(id).value()).recover(FileResource::goneAlready)));
    }

    private static Future<Answer> goneAlready(Throwable failure) {
        return failure instanceof ProblemException refused && refused.problem().status() == 404
                ? Future.succeededFuture(Answer.ok(NOTHING))
                : Future.failedFuture(failure);
    }
}
