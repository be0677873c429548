package io.althing.registry.values;

/** The name of one process of the registry; never reused after its data is lost. */
public record NodeId(String value) implements Comparable<NodeId> {

    /** @throws IllegalArgumentException if the text is not a node name: a lower-case letter, then up to 62 lower-case letters, digits or dashes */
    public NodeId {
        if (!NameShape.fitsHost(value, 63)) {
            throw new IllegalArgumentException("'" + value
                    + "' is not a node name: a lower-case letter, then up to 62 lower-case letters, digits or dashes");
        }
    }

    @Override
    public int compareTo(NodeId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
