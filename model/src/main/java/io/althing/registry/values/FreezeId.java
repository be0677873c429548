package io.althing.registry.values;

import java.util.regex.Pattern;

/** A freeze's identity, a ULID. */
public record FreezeId(String value) implements Comparable<FreezeId> {
    private static final Pattern SHAPE = Pattern.compile("[0-9A-HJKMNP-TV-Z]{26}");

    /** @throws IllegalArgumentException if the text is not a freeze id: 26 Crockford base-32 characters */
    public FreezeId {
        if (!SHAPE.matcher(value).matches()) {
            throw new IllegalArgumentException("'" + value + "' is not a freeze id: 26 Crockford base-32 characters");
        }
    }

    @Override
    public int compareTo(FreezeId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
