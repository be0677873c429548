package io.althing.resource.artifact;

import io.althing.http.Problem;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One range of bytes as RFC 9110 section 14 has it, first and last included. Whoever asks for several, or for something else than bytes,
 * gets the whole.
 */
record ByteRange(long first, long last) {
    private static final Pattern SHAPE = Pattern.compile("bytes\\s*=\\s*([0-9]{0,18})\\s*-\\s*([0-9]{0,18})\\s*");

    /** The range a header asks for; fails with a 416 if the size has no such bytes. */
    static Optional<ByteRange> of(@Nullable String header, long size) {
        Matcher matcher = SHAPE.matcher(header == null ? "" : header);
        if (!matcher.matches() || (matcher.group(1) + matcher.group(2)).isEmpty()) {
            return Optional.empty();
        }
        boolean fromEnd = matcher.group(1).isEmpty();
        long second = matcher.group(2).isEmpty() ? size - 1 : Long.parseLong(matcher.group(2));
        long first = fromEnd ? Math.max(0, size - second) : Long.parseLong(matcher.group(1));
        if (!fromEnd && !matcher.group(2).isEmpty() && second < first) {
            return Optional.empty();
        }
        if (first >= size) {
            throw Problem.of("no-such-range", 416, "there are " + size + " bytes, none in the range " + header)
                    .with("field", "Range").header("Content-Range", "bytes */" + size).asException();
        }
        return Optional.of(new ByteRange(first, fromEnd ? size - 1 : Math.min(second, size - 1)));
    }

    long length() {
        return last - first + 1;
    }

    String header(long size) {
        return "bytes " + first + "-" + last + "/" + size;
    }
}
