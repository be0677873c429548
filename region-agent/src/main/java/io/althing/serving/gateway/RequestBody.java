package io.althing.serving.gateway;

import io.althing.serving.oip.BodyRoom;
import io.althing.serving.oip.OipWriter;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;

/** Receives a request's body: whole, no longer than the limit, and without the coding it was sent in. */
final class RequestBody {
    /** Of a length that is still read as a number. */
    private static final int DIGITS = 10;
    private static final String CODINGS = "gzip, deflate";
    private static final String FULL = "the bodies of other requests fill the memory there is for them; try again";
    /** What is still read from a caller who was turned away, so that the caller reads the answer instead of a broken connection. */
    private static final long MOST_THROWN_AWAY = 256L << 20;

    private final HttpServerRequest request;
    private final int limit;
    private final BodyLease lease;
    private final Consumer<HttpServerRequest> withoutRoom;
    private final String coding;
    private Buffer received = Buffer.buffer();
    private boolean released;
    private boolean refused;
    private long thrownAway;

    private RequestBody(HttpServerRequest request, int limit, BodyRoom room, Consumer<HttpServerRequest> withoutRoom) {
        this.request = request;
        this.limit = limit;
        this.lease = new BodyLease(room);
        this.withoutRoom = withoutRoom;
        String given = request.getHeader(HttpHeaders.CONTENT_ENCODING);
        this.coding = given == null ? "identity" : given.strip().toLowerCase(Locale.ROOT);
    }

    /**
     * Hands the body over, or answers with what is wrong with it. To be called on the request's event loop.
     *
     * @param vertx has the timers
     * @param patience in which the body must be whole, since it takes room from others
     * @param withoutRoom told of a request that gets 503 because others have the room
     */
    static void receive(Vertx vertx, HttpServerRequest request, int limit, BodyRoom room, Duration patience,
            Consumer<HttpServerRequest> withoutRoom, BiConsumer<byte[], BodyLease> whole) {
        new RequestBody(request, limit, room, withoutRoom).receive(vertx, patience, whole);
    }

    private void receive(Vertx vertx, Duration patience, BiConsumer<byte[], BodyLease> whole) {
        long timer = vertx.setTimer(patience.toMillis(), late -> tooSlow(patience));
        request.response().endHandler(answered -> giveBack()).closeHandler(gone -> {
            vertx.cancelTimer(timer);
            giveBack();
        });
        request.handler(this::take);
        request.endHandler(end -> {
            vertx.cancelTimer(timer);
            if (refused) {
                finish();
            } else {
                decode(whole);
            }
        });
        String length = withoutLeadingZeros(
                Optional.ofNullable(request.getHeader(HttpHeaders.CONTENT_LENGTH)).orElse("0"));
        String expected = request.getHeader(HttpHeaders.EXPECT);
        switch (coding) {
            case "identity", "gzip", "x-gzip", "deflate" -> {
                if (length.length() > DIGITS || Long.parseLong(length) > limit) {
                    tooLong();
                } else if (expected != null && expected.equalsIgnoreCase("100-continue")) {
                    request.response().writeContinue();
                } else if (expected != null) {
                    refuse(417, "'Expect: " + expected + "' cannot be met; only 100-continue is known");
                }
            }
            default -> {
                request.response().putHeader(HttpHeaders.ACCEPT_ENCODING, CODINGS);
                refuse(415, "bodies in '" + coding + "' are not read; send " + CODINGS + " or none");
            }
        }
    }

    private static String withoutLeadingZeros(String number) {
        int first = 0;
        while (first < number.length() - 1 && number.charAt(first) == '0') {
            first++;
        }
        return number.substring(first);
    }

    private void take(Buffer chunk) {
        if (refused) {
            thrownAway += chunk.length();
            if (thrownAway > MOST_THROWN_AWAY) {
                finish();
            }
        } else if (received.length() + chunk.length() > limit) {
            tooLong();
        } else if (lease.take(chunk.length())) {
            received.appendBuffer(chunk);
        } else {
            foundNoRoom();
            refuse(503, FULL);
        }
    }

    private void foundNoRoom() {
        withoutRoom.accept(request);
        request.response().putHeader("retry-after", "1");
    }

    private void giveBack() {
        if (!released) {
            released = true;
            lease.release();
        }
    }

    private void decode(BiConsumer<byte[], BodyLease> whole) {
        byte[] body = received.getBytes();
        // the request keeps this object until it is answered
        received = Buffer.buffer(0);
        if (coding.equals("identity")) {
            whole.accept(body, lease);
            return;
        }
        byte[] decoded;
        try (InputStream in = coding.equals("deflate")
                ? new InflaterInputStream(new ByteArrayInputStream(body))
                : new GZIPInputStream(new ByteArrayInputStream(body))) {
            decoded = in.readNBytes(limit + 1);
        } catch (IOException e) {
            Reply.error(request, 400,
                    "the body is not " + coding + ", as its Content-Encoding says: " + e.getMessage());
            return;
        }
        if (decoded.length > limit) {
            Reply.error(request, 413, tooLongWords());
        } else if (!lease.take(decoded.length)) {
            foundNoRoom();
            Reply.error(request, 503, FULL);
        } else {
            whole.accept(decoded, lease);
        }
    }

    private void tooSlow(Duration patience) {
        if (!refused) {
            refuse(408, "the body was not whole after " + patience.toSeconds() + " s; send it again");
        }
        finish();
    }

    private void tooLong() {
        refuse(413, tooLongWords());
    }

    private String tooLongWords() {
        return "the body is longer than " + limit + " bytes, the most this gateway takes; send less at once";
    }

    /** Sends the whole answer, and leaves the connection open until the caller has sent what was on its way. */
    private void refuse(int status, String message) {
        refused = true;
        received = Buffer.buffer(0);
        giveBack();
        Buffer error = Buffer.buffer(OipWriter.error(message));
        HttpServerResponse response = request.response();
        response.setStatusCode(status).putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                .putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE)
                .putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(error.length()));
        response.write(error);
        if (request.headers().contains(HttpHeaders.EXPECT)) {
            finish();
        }
    }

    private void finish() {
        if (!request.response().ended()) {
            request.response().end().onComplete(sent -> request.connection().close());
        }
    }
}
