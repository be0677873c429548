package io.althing.serving.protocol;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.runtime.LoadedModel;

/**
 * A loaded version.
 *
 * @param loaded what its runtime made of it
 * @param platform what runs it, as the Open Inference Protocol names that
 */
public record Served(ModelName model, VersionId version, ModelSchema schema, LoadedModel loaded, String platform) {}
