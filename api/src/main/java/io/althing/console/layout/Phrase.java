package io.althing.console.layout;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A piece of one of the registry's sentences, which write times in ISO 8601.
 *
 * @param time what the piece says, if it is such a time
 */
public record Phrase(String words, Optional<Instant> time) {
    private static final Pattern TIME = Pattern.compile("(?<= )[0-9-]{10}T[0-9:.]+Z");
    /** A reason may name any time, and browsers cannot write all of them in every zone. */
    private static final Instant LAST = Instant.parse("9999-01-01T00:00:00Z");

    /** The pieces, in their order. */
    public static List<Phrase> of(String sentence) {
        if (sentence.indexOf('Z') < 0) {
            return List.of(new Phrase(sentence, Optional.empty()));
        }
        return Stream.of(TIME.splitWithDelimiters(sentence, 0)).map(piece -> new Phrase(piece, time(piece))).toList();
    }

    private static Optional<Instant> time(String piece) {
        try {
            return Optional.of(Instant.parse(piece)).filter(at -> at.isAfter(Instant.EPOCH) && at.isBefore(LAST));
        } catch (DateTimeParseException words) {
            return Optional.empty();
        }
    }
}
