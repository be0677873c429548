package io.althing.serving.upstream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.runtime.Endpoint;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.Protocol;
import io.althing.serving.runtime.WantedVersion;
import io.vertx.core.Vertx;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonFallbackTest {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    /** Of a server that gives these statuses at {@code /v2} and at the models' paths. */
    private Dialect dialect(int root, int models) throws ModelLoadException {
        int port = vertx.createHttpServer()
                .requestHandler(
                        request -> request.response().setStatusCode("/v2".equals(request.path()) ? root : models)
                                .end("{\"name\":\"mlserver\",\"extensions\":[]}"))
                .listen(0, "127.0.0.1").await().actualPort();
        return JsonFallback.of(Endpoint.of(Protocol.OIP, URI.create("http://127.0.0.1:" + port)),
                new WantedVersion(new ModelName("digits"), new VersionId("v1"), Path.of("none"), ModelSchema.UNKNOWN));
    }

    @Test
    void a_server_that_lists_no_binary_tensors_gets_json() throws ModelLoadException {
        assertThat(dialect(200, 200)).isInstanceOf(JsonFallback.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {403, 404, 502, 503})
    void behind_a_proxy_that_passes_on_only_the_models_paths_requests_stay_as_they_are(int status)
            throws ModelLoadException {
        assertThat(dialect(status, 200)).isInstanceOf(OipDialect.class);
    }

    @Test
    void a_server_that_is_away_behind_its_proxy_is_asked_again_later() {
        assertThatExceptionOfType(ModelLoadException.class).isThrownBy(() -> dialect(503, 503))
                .matches(failure -> !failure.lasting());
    }
}
