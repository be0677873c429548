package io.althing.registry;

import io.althing.registry.values.Region;
import java.time.Instant;

/** That a region's feature store serves a version of a feature set, as somebody has declared. */
public record ServedFeatures(Dependency features, Region region, String by, Instant since) {}
