package io.althing.registry;

/** When a region's agent last reported, in milliseconds of agreed time. */
public record Heartbeat(Region region, long agreedMillis) {}
