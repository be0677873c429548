package io.althing.serving.openai;

import io.althing.registry.values.VersionId;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/** Which version gave each of the latest responses: only its server can continue them. Safe for use by several threads. */
final class StoredResponses {
    private static final int MOST = 100_000;

    private final SequencedMap<String, Origin> origins = new LinkedHashMap<>();

    /** @param unit whom the response was for, if that is known */
    record Origin(String model, VersionId version, Optional<String> unit) {}

    synchronized void add(String id, Origin origin) {
        origins.put(id, origin);
        if (origins.size() > MOST) {
            origins.pollFirstEntry();
        }
    }

    synchronized Optional<Origin> find(String id, String model) {
        return Optional.ofNullable(origins.get(id)).filter(origin -> origin.model().equals(model));
    }
}
