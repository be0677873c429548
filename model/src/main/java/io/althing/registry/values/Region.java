package io.althing.registry.values;

/** A region: a place that holds a replica of the registry and serves models to its own users. */
public record Region(String value) implements Comparable<Region> {

    /** @throws IllegalArgumentException if the text is not a region name: a lower-case letter, then up to 47 lower-case letters, digits or dashes */
    public Region {
        if (!NameShape.fitsHost(value, 48)) {
            throw new IllegalArgumentException("'" + value
                    + "' is not a region name: a lower-case letter, then up to 47 lower-case letters, digits or dashes");
        }
    }

    @Override
    public int compareTo(Region other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
