package io.althing.http;

import io.althing.audit.json.CanonicalJson;
import io.althing.audit.json.Json;
import io.vertx.core.buffer.Buffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * What a call is answered with.
 *
 * @param mediaType empty if there is no body
 * @param headers further headers by name; the map is not copied
 */
public record Answer(int status, String mediaType, Buffer body, Map<String, String> headers) {
    /** The {@code Cache-Control} of an answer that may change while its entity tag does not: nobody keeps it, and it is sent whole each time. */
    public static final String NOT_KEPT = "no-store";
    /** No cache keeps such an answer either, but a program that asks by its entity tag gets 304. */
    public static final String ONLY_WHEN_ASKED = "no-cache, no-store";

    public Answer {
        headers = Collections.unmodifiableMap(headers);
    }

    public static Answer json(int status, Json body) {
        return new Answer(status, "application/json", Buffer.buffer(CanonicalJson.write(body)), Map.of());
    }

    /** A JSON answer with status 200. */
    public static Answer ok(Json body) {
        return json(200, body);
    }

    /** Bytes of another kind, with status 200. */
    public static Answer bytes(String mediaType, byte[] body) {
        return new Answer(200, mediaType, Buffer.buffer(body), Map.of());
    }

    public Answer with(String name, String value) {
        var all = new HashMap<String, String>();
        headers.forEach(all::put);
        all.put(name, value);
        return new Answer(status, mediaType, body, all);
    }

    /** A copy with the revision as its entity tag. */
    public Answer revision(long revision) {
        return with("ETag", "\"" + revision + "\"");
    }
}
