package io.althing.registry.region;

import io.althing.registry.values.Region;
import java.time.Instant;
import java.util.Optional;

/**
 * When a region's agent last reported, in milliseconds of agreed time.
 *
 * @param at by the log's time, which also passes in a pause and without a quorum; empty in a row of an earlier release
 * @param returned agreed time at which an overdue heartbeat last came
 */
public record Heartbeat(Region region, long agreedMillis, Optional<Instant> at, Optional<Long> returned) {}
