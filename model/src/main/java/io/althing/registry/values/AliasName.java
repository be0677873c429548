package io.althing.registry.values;

/** The name of a movable pointer to a version of a model. */
public record AliasName(String value) implements Comparable<AliasName> {

    /** @throws IllegalArgumentException if the text is not an alias: up to 255 letters, digits, dots, dashes or underscores, with no dot in front */
    public AliasName {
        if (!is(value)) {
            throw new IllegalArgumentException("'" + value
                    + "' is not an alias: up to 255 letters, digits, dots, dashes or underscores, with no dot in front");
        }
    }

    public static boolean is(String text) {
        return NameShape.fits(text, 255, ".");
    }

    @Override
    public int compareTo(AliasName other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
