package io.althing.registry.values;

import java.util.Locale;
import java.util.regex.Pattern;

/** A rollback vote's identity, a ULID. */
public record RollbackVoteId(String value) implements Comparable<RollbackVoteId> {
    private static final String CROCKFORD = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final Pattern SHAPE = Pattern.compile("[0-9A-HJKMNP-TV-Z]{26}");

    /** @throws IllegalArgumentException if the text is not a rollback vote id: 26 Crockford base-32 characters */
    public RollbackVoteId {
        if (!SHAPE.matcher(value).matches()) {
            throw new IllegalArgumentException(
                    "'" + value + "' is not a rollback vote id: 26 Crockford base-32 characters");
        }
    }

    /** The vote that the log's entry opened on the rollout. */
    public static RollbackVoteId of(RolloutId rollout, long index) {
        String digits = Long.toString(index, 32).toUpperCase(Locale.ROOT);
        var id = new StringBuilder(rollout.value().substring(0, 10)).append("0".repeat(16 - digits.length()));
        digits.chars().map(digit -> CROCKFORD.charAt(Character.digit(digit, 32))).forEach(id::appendCodePoint);
        return new RollbackVoteId(id.toString());
    }

    @Override
    public int compareTo(RollbackVoteId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
