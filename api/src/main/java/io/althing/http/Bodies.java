package io.althing.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.althing.audit.json.CanonicalJson;
import io.althing.audit.json.Json;
import io.althing.audit.json.MalformedException;
import io.althing.files.EditedText;
import io.althing.web.BodyReader;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/** Reads JSON bodies; what is wrong with one is a {@link ProblemException} that says where. */
final class Bodies {
    private static final JsonFactory STRICT = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

    /** However slowly a caller sends, what it sent is kept no longer than this. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private Bodies() {}

    /** The object in the body; an empty body is an empty object. */
    static Json.JObject object(byte[] body) {
        if (body.length == 0) {
            return new Json.JObject(new TreeMap<>());
        }
        byte[] bytes = unmarked(body);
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
        } catch (IOException _) {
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
     * The whole body, decoded; an empty one may name any coding.
     *
     * @param room reserves memory for so many more bytes, or says no
     */
    static Future<byte[]> collect(Vertx vertx, HttpServerRequest request, int limit, IntPredicate room) {
        var reader = new BodyReader(request, limit, room);
        return reader.receive(vertx, PATIENCE).transform((length, failure) -> {
            if (failure != null) {
                throw failure instanceof BodyReader.Refusal refusal
                        ? problem(refusal, request, limit).asException()
                        : brokenOff();
            }
            try {
                return Future.succeededFuture(length == 0 ? new byte[0] : reader.decoded());
            } catch (BodyReader.Refusal refusal) {
                throw problem(refusal, request, limit).asException();
            }
        });
    }

    /** The caller left, or sent something that is not HTTP, such as a faulty chunk. */
    private static ProblemException brokenOff() {
        return Problem.of("malformed-body", 400, "the body broke off; send it again").asException();
    }

    private static Problem problem(BodyReader.Refusal refusal, HttpServerRequest request, int limit) {
        String coding = String.valueOf(request.getHeader("Content-Encoding")).strip();
        return switch (refusal.fault()) {
            case TOO_LONG -> Problems.tooLarge(limit);
            case TOO_SLOW -> Problem.of("body-too-slow", 408,
                    "the body was not whole after " + PATIENCE.toSeconds() + " s; send it again");
            case NO_ROOM -> Problem.of("overloaded", 429,
                    "the bodies of requests that wait for answers fill the memory set aside for them; try again later");
            case UNKNOWN_CODING -> Problems.coding(coding, BodyReader.CODINGS);
            case UNDECODABLE -> Problem.of("malformed-body", 400, "the body cannot be unpacked as Content-Encoding "
                    + coding + " says: " + refusal.getMessage()).with("field", "Content-Encoding");
        };
    }
}
