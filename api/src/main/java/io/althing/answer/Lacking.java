package io.althing.answer;

import io.althing.registry.ModelVersion;
import io.althing.registry.values.Sha256;
import java.util.List;

/**
 * What a node should hold and does not.
 *
 * @param files paths of stored files
 */
public record Lacking(List<ModelVersion> items, List<Sha256> recordedRequests, List<String> files) {}
