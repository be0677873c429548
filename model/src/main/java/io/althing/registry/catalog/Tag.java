package io.althing.registry.catalog;

import io.althing.registry.values.ModelName;

/** A key and its value on a model. */
public record Tag(ModelName model, String key, String value, long revision) {}
