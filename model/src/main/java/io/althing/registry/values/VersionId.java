package io.althing.registry.values;

import java.util.Optional;
import java.util.regex.Pattern;

/** A version's name, unique within its model, chosen by whoever registers it. */
public record VersionId(String value) implements Comparable<VersionId> {
    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,14}");

    /** @throws IllegalArgumentException if the text is not a version name: a letter or digit, then up to 63 letters, digits, dots, dashes or underscores */
    public VersionId {
        if (!NameShape.fits(value, 64, "._-")) {
            throw new IllegalArgumentException("'" + value
                    + "' is not a version name: a letter or digit, then up to 63 letters, digits, dots, dashes or underscores");
        }
    }

    /** The name as a number, if it has up to 15 digits and no leading zero. */
    public Optional<Long> number() {
        return Optional.of(value).filter(text -> NUMBER.matcher(text).matches()).map(Long::valueOf);
    }

    @Override
    public int compareTo(VersionId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
