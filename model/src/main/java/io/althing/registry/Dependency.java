package io.althing.registry;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.util.regex.Pattern;

/** A version of a model or of a feature set, written {@code NAME:VERSION}. */
public record Dependency(String value) implements Comparable<Dependency> {
    private static final Pattern SHAPE = Pattern
            .compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}:[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    /** @throws IllegalArgumentException if the text is not a name, a colon and a version */
    public Dependency {
        if (!SHAPE.matcher(value).matches()) {
            throw new IllegalArgumentException("'" + value
                    + "' is not NAME:VERSION, such as clicks:12; both consist of letters, digits, dots, dashes and underscores");
        }
    }

    /** A version of a model. */
    public static Dependency on(ModelName model, VersionId version) {
        return new Dependency(model + ":" + version);
    }

    /** The version of a model that it names. */
    public VersionRef ref() {
        int colon = value.indexOf(':');
        return new VersionRef(new ModelName(value.substring(0, colon)), new VersionId(value.substring(colon + 1)));
    }

    @Override
    public int compareTo(Dependency other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
