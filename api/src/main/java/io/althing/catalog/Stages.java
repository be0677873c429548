package io.althing.catalog;

import io.althing.registry.values.Region;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A version's stage.
 *
 * @param overall in all regions
 * @param regions in each region that serves the version or is known to have served it
 */
public record Stages(Stage overall, SortedMap<Region, Stage> regions) {
    public Stages {
        regions = Collections.unmodifiableSortedMap(new TreeMap<>(regions));
    }
}
