package io.althing.registry.region;

import io.althing.registry.values.MaxSize;
import io.althing.registry.values.RolloutId;

/**
 * A rollback that a region's agent made without asking, as its journal has it.
 *
 * @param harmful whether the version failed the region's analysis
 * @param why for people
 */
public record LocalRollback(JournalRef journal, RolloutId rollout, boolean harmful, @MaxSize(1000) String why) {}
