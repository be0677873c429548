package io.althing.registry.region;

import io.althing.registry.values.Region;

/** The highest sequence taken from a region's journal; never forgotten. */
public record JournalMark(Region region, String journal, long sequence) {}
