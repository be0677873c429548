package io.althing.http;

import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Optional;

/** Whether a reader who names entity tags needs the thing at all, as RFC 9110 section 13.2.2 orders it. */
public final class ConditionalGet {
    private ConditionalGet() {}

    /** The status that answers the request without a body: 304 if the reader has this tag, 412 if it wants another; empty to send the thing. */
    public static Optional<Integer> status(HttpServerRequest request, String entityTag) {
        String tag = entityTag.replace("\"", "");
        if (tags(request, "If-Match").filter(wanted -> !wanted.any() && !wanted.strong().contains(tag)).isPresent()) {
            return Optional.of(412);
        }
        return tags(request, "If-None-Match").filter(known -> known.admit(tag)).map(known -> 304);
    }

    /** The tags in the header; a header that holds something else is refused. */
    static Optional<EntityTags> tags(HttpServerRequest request, String header) {
        if (request.getHeader(header) == null) {
            return Optional.empty();
        }
        List<String> lines = request.headers().getAll(header);
        return Optional.of(EntityTags.parse(String.join(", ", lines)).orElseThrow(() -> Problems.invalidField(
                header, "it must be * or tags in double quotes, as in the ETag you were given: " + header
                        + ": \"17\"")
                .asException()));
    }
}
