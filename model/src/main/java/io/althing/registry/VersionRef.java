package io.althing.registry;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;

/** Names a version in an index. */
public record VersionRef(ModelName model, VersionId version) {
    /** Its key in {@link Table#VERSIONS} and {@link Table#VERSION_DETAILS}. */
    public String key() {
        return Table.key(model, version);
    }
}
