package io.althing.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.althing.audit.json.CanonicalJson;
import io.althing.audit.json.Json;
import io.althing.audit.json.MalformedException;
import io.althing.files.EditedText;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;

/** Reads JSON bodies; what is wrong with one is a {@link ProblemException} that says where. */
final class Bodies {
    private static final JsonFactory STRICT = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

    /** However slowly a caller sends, what it sent is kept no longer than this. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private Bodies() {}

    /** The object in the body; an empty body is an empty object. */
    static Json.JObject object(Buffer body) {
        if (body.length() == 0) {
            return new Json.JObject(new TreeMap<>());
        }
        byte[] bytes = unmarked(body.getBytes());
        try {
            if (CanonicalJson.parse(bytes) instanceof Json.JObject object) {
                return object;
            }
        } catch (MalformedException e) {
            throw malformed(bytes, e).asException();
        }
        throw Problem.of("malformed-json", 400, "the body must be a JSON object: { … }").asException();
    }

    /** Without the byte order mark that some editors put before the text. */
    private static byte[] unmarked(byte[] bytes) {
        try {
            return bytes[0] < 0 ? EditedText.of(bytes).getBytes(StandardCharsets.UTF_8) : bytes;
        } catch (CharacterCodingException e) {
            return bytes;
        }
    }

    private static Problem malformed(byte[] bytes, MalformedException found) {
        try (JsonParser parser = STRICT.createParser(bytes)) {
            while (parser.nextToken() != null) {
                parser.skipChildren();
            }
        } catch (JsonProcessingException e) {
            if (e.getLocation() != null) {
                int line = e.getLocation().getLineNr();
                int column = e.getLocation().getColumnNr();
                return Problem.of("malformed-json", 400,
                        "the body is not JSON at line " + line + ", column " + column + ": "
                                + e.getOriginalMessage().replaceFirst(" \\(start marker at .*", ""))
                        .with("line", Integer.toString(line)).with("column", Integer.toString(column));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Problem.of("malformed-json", 400, "the body is JSON of a kind not taken here: " + found.getMessage());
    }

    /**
     * Takes in a whole body, unpacked; fails with 413 as soon as it grows beyond the limit, packed or unpacked, and with 408 if it is not
     * whole in time.
     *
     * @param room takes memory for so many more bytes, or says no: that is 429
     */
    static Future<Buffer> collect(Vertx vertx, HttpServerRequest request, int limit, IntPredicate room) {
        Promise<Buffer> done = Promise.promise();
        Buffer all = Buffer.buffer();
        long timer = vertx.setTimer(PATIENCE.toMillis(), late -> done.tryFail(Problem.of("body-too-slow", 408,
                "the body was not whole after " + PATIENCE.toSeconds() + " s; send it again").asException()));
        done.future().onComplete(over -> vertx.cancelTimer(timer));
        request.handler(chunk -> {
            if (done.future().isComplete()) {
                return;
            }
            if (all.length() + chunk.length() > limit) {
                done.tryFail(Problems.tooLarge(limit).asException());
            } else if (!room.test(chunk.length())) {
                done.tryFail(noRoom());
            } else {
                all.appendBuffer(chunk);
            }
        });
        request.exceptionHandler(done::tryFail);
        request.endHandler(end -> done.tryComplete(all));
        String announced = request.getHeader("Content-Length");
        if (announced != null && Long.parseLong(announced.strip()) > limit) {
            done.tryFail(Problems.tooLarge(limit).asException());
        } else {
            sendContinue(request);
        }
        String coding = Optional.ofNullable(request.getHeader("Content-Encoding")).orElse("identity").strip();
        boolean plain = coding.equalsIgnoreCase("identity");
        return done.future().map(body -> plain || body.length() == 0 ? body : unpacked(body, coding, limit, room));
    }

    private static ProblemException noRoom() {
        return Problem.of("overloaded", 429,
                "the bodies of requests that wait for answers fill the memory set aside for them; try again later")
                .asException();
    }

    /** Lets a caller that waits for permission send its body: whoever is refused before this sends none. */
    static void sendContinue(HttpServerRequest request) {
        if ("100-continue".equalsIgnoreCase(request.getHeader("Expect"))) {
            request.response().writeContinue();
        }
    }

    static Buffer unpacked(Buffer packed, String coding, int limit, IntPredicate room) {
        try (InputStream in = stream(new ByteArrayInputStream(packed.getBytes()), coding.toLowerCase(Locale.ROOT))) {
            byte[] plain = in.readNBytes(limit + 1);
            if (plain.length > limit) {
                throw Problems.tooLarge(limit).asException();
            }
            if (!room.test(plain.length)) {
                throw noRoom();
            }
            return Buffer.buffer(plain);
        } catch (IOException e) {
            throw Problem.of("malformed-body", 400, "the body cannot be unpacked as Content-Encoding " + coding
                    + " says: " + e.getMessage()).with("field", "Content-Encoding").asException();
        }
    }

    private static InputStream stream(InputStream packed, String coding) throws IOException {
        return switch (coding) {
            case "gzip", "x-gzip" -> new GZIPInputStream(packed);
            case "deflate" -> new InflaterInputStream(packed);
            default -> throw Problems.coding(coding, "gzip, deflate").asException();
        };
    }
}
