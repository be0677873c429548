package io.althing.serving.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.serving.oip.BodyRoom;
import io.althing.serving.protocol.Reply;
import io.althing.time.Poll;
import io.vertx.core.Vertx;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Bodies up to 10,000 bytes, and 25,000 at once. */
class RequestBodyTest {
    private static final int ROOM = 25_000;

    private final Vertx vertx = Vertx.vertx();
    private final BodyRoom room = new BodyRoom(ROOM);
    private volatile Duration patience = Duration.ofSeconds(60);
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port = vertx.createHttpServer()
            .requestHandler(request -> new RequestBody(vertx, request,
                    new RequestBody.Limits(10_000, room, patience, _ -> {}), OipProtocol.ERRORS).receive(
                            (body, lease) -> Reply.json(request, 200,
                                    Integer.toString(body.length).getBytes(StandardCharsets.UTF_8))))
            .listen(0, "127.0.0.1").await().actualPort();

    @AfterEach
    void stop() {
        http.close();
        vertx.close().await();
    }

    private HttpResponse<String> post(byte[] body, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port))
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        return http.send((headers.length == 0 ? request : request.headers(headers)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static byte[] packed(int length) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(bytes)) {
            gzip.write(new byte[length]);
        }
        return bytes.toByteArray();
    }

    @Test
    void a_body_over_the_limit_is_refused_before_it_is_sent() throws Exception {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream().write("""
                    POST / HTTP/1.1\r
                    host: x\r
                    expect: 100-continue\r
                    content-length: 300000000\r
                    \r
                    """.getBytes(StandardCharsets.ISO_8859_1));

            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertThat(answer).startsWith("HTTP/1.1 413 ").contains("longer than 10000 bytes");
        }
    }

    @Test
    void zeros_in_front_of_a_length_make_it_no_longer() throws Exception {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream().write("""
                    POST / HTTP/1.1\r
                    host: x\r
                    connection: close\r
                    content-length: 000000000000002\r
                    \r
                    ab""".getBytes(StandardCharsets.ISO_8859_1));

            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 200 ").endsWith("2");
        }
    }

    @Test
    void a_length_beyond_any_number_is_refused() throws Exception {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(("POST / HTTP/1.1\r\nhost: x\r\ncontent-length: " + "9".repeat(30)
                    + "\r\n\r\n").getBytes(StandardCharsets.ISO_8859_1));

            assertThat(status(socket)).endsWith(" 400");
        }
    }

    @Test
    void a_caller_who_sends_too_much_reads_the_answer_instead_of_a_broken_connection() throws Exception {
        assertThat(post(new byte[30_000_000]).statusCode()).isEqualTo(413);
        assertThat(room.left()).isEqualTo(ROOM);
    }

    @Test
    void a_packed_body_is_read_up_to_the_limit_and_what_is_not_packed_is_named() throws Exception {
        assertThat(post(packed(9_999), "Content-Encoding", "gzip").body()).isEqualTo("9999");
        assertThat(post(packed(100_000_000), "Content-Encoding", "gzip").statusCode()).isEqualTo(413);
        assertThat(post(new byte[9], "Content-Encoding", "gzip").body()).contains("the body is not gzip");
        assertThat(post(new byte[0], "Content-Encoding", "gzip").body()).contains("it ends too early");
        HttpResponse<String> unknown = post(new byte[9], "Content-Encoding", "br");
        assertThat(unknown.statusCode()).isEqualTo(415);
        assertThat(unknown.headers().firstValue("accept-encoding")).contains("gzip, deflate");
    }

    @Test
    void bodies_that_would_fill_the_memory_together_are_refused_until_there_is_room() throws Exception {
        try (Socket one = unfinished(); Socket two = unfinished()) {
            assertThat(one.isConnected() && two.isConnected()).isTrue();
            waitFor(ROOM - 18_000);

            HttpResponse<String> full = post(new byte[9_000]);

            assertThat(full.statusCode()).isEqualTo(503);
            assertThat(full.headers().firstValue("retry-after")).contains("1");
        }
        waitFor(ROOM);
        assertThat(post(new byte[9_000]).statusCode()).isEqualTo(200);
        waitFor(ROOM);
    }

    @Test
    void a_body_that_is_refused_halfway_leaves_its_room_to_the_others_at_once() throws Exception {
        try (Socket one = unfinished(); Socket two = unfinished()) {
            waitFor(ROOM - 18_000);
            assertThat(room.take(7_000)).isTrue();

            one.getOutputStream().write(new byte[100]);
            assertThat(status(one)).isEqualTo("HTTP/1.1 503");
            two.getOutputStream().write(new byte[500]);

            assertThat(status(two)).isEqualTo("HTTP/1.1 200");
        }
        waitFor(ROOM - 7_000);
    }

    @Test
    void a_body_that_does_not_come_to_an_end_gives_its_room_back() throws Exception {
        patience = Duration.ofMillis(200);
        try (Socket endless = unfinished()) {
            endless.setSoTimeout(10_000);
            assertThat(new String(endless.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 408 ");
            waitFor(ROOM);
        }
    }

    private static String status(Socket socket) throws IOException {
        socket.setSoTimeout(10_000);
        return new String(socket.getInputStream().readNBytes(12), StandardCharsets.ISO_8859_1);
    }

    private Socket unfinished() throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), port);
        OutputStream out = socket.getOutputStream();
        out.write("POST / HTTP/1.1\r\nhost: x\r\ncontent-length: 9500\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1));
        out.write(new byte[9_000]);
        return socket;
    }

    private void waitFor(long left) throws InterruptedException {
        assertThat(
                Poll.every(Duration.ofMillis(1)).atMost(Duration.ofMinutes(1)).result(room::left, now -> now == left))
                .isEqualTo(left);
    }
}
