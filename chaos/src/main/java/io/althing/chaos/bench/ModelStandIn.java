package io.althing.chaos.bench;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.net.URI;

/** A model server that has every version already and answers each digit alike, so that a rollout need not start processes. */
public final class ModelStandIn implements AutoCloseable {
    private static final String ANSWER = """
            {"model_name":"digits","outputs":[{"name":"output","datatype":"FP32","shape":[1,10],"data":[1,0,0,0,0,0,0,0,0,0]}]}
            """;

    private final Vertx vertx = Vertx.vertx();
    private final HttpServer server = vertx.createHttpServer().requestHandler(ModelStandIn::answer)
            .listen(0, "127.0.0.1").await();

    public URI address() {
        return URI.create("http://127.0.0.1:" + server.actualPort());
    }

    private static void answer(HttpServerRequest request) {
        request.body().onSuccess(body -> request.response().putHeader("Content-Type", "application/json")
                .end(request.path().endsWith("/infer") ? ANSWER : "{}"));
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
