package io.althing.answer;

import io.althing.registry.catalog.Model;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;

/** A model with what the catalog knows of it. */
public record ModelStatus(@Inline Model row, Optional<String> title, SortedMap<String, String> tags, Instant updatedAt,
        long revision) {}
