package io.althing.registry.catalog;

import io.althing.registry.values.AliasName;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;

/** A movable pointer to a version, changed by compare-and-set on its revision. */
public record Alias(ModelName model, AliasName name, VersionId version, long revision) {}
