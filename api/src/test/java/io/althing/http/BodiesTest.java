package io.althing.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Bodies up to 10,000 bytes, with room for 5,000. */
class BodiesTest {
    private final Vertx vertx = Vertx.vertx();
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port = vertx.createHttpServer()
            .requestHandler(request -> Bodies.collect(vertx, request, 10_000, length -> length <= 5_000)
                    .map(body -> 200).otherwise(failure -> Failures.problem(failure).status())
                    .onSuccess(status -> request.response().setStatusCode(status).end()))
            .listen(0, "127.0.0.1").await().actualPort();

    @AfterEach
    void stop() {
        http.close();
        vertx.close().await();
    }

    private int status(byte[] body, String coding) throws Exception {
        return http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port))
                .header("Content-Encoding", coding).POST(HttpRequest.BodyPublishers.ofByteArray(body)).build(),
                HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    private static byte[] packed(int length) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(bytes)) {
            gzip.write(new byte[length]);
        }
        return bytes.toByteArray();
    }

    @Test
    void a_compressed_body_needs_room_for_its_whole_length() throws Exception {
        assertThat(status(packed(5_000), "GZIP")).isEqualTo(200);
        assertThat(status(packed(5_001), "gzip")).isEqualTo(429);
        assertThat(status(packed(10_001), "gzip")).isEqualTo(413);
    }

    @Test
    void only_an_empty_body_may_name_a_coding_that_it_is_not_in() throws Exception {
        assertThat(status(new byte[0], "br")).isEqualTo(200);
        assertThat(status(new byte[1], "br")).isEqualTo(415);
        assertThat(status(new byte[1], "gzip")).isEqualTo(400);
    }
}
