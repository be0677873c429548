package io.althing.resource.artifact;

import io.althing.artifacts.ArtifactStore;
import io.althing.artifacts.Copies;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * What a node keeps files with.
 *
 * @param price of one GiB for a month
 */
public record ArtifactServices(ArtifactStore store, Copies copies, Optional<BigDecimal> price) {}
