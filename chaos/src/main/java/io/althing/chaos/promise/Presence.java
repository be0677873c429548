package io.althing.chaos.promise;

import io.althing.registry.command.Event;
import io.althing.registry.values.Region;
import java.util.Set;
import java.util.TreeSet;

/** Which regions are present and which are active, by the log's events alone. */
final class Presence {
    final Set<Region> present = new TreeSet<>();
    final Set<Region> active = new TreeSet<>();

    void on(Event event) {
        switch (event) {
            case Event.ClusterFormed e -> {
                present.addAll(e.genesis().regionKeys().keySet());
                active.addAll(present);
            }
            case Event.RegionAbsent e -> present.remove(e.region());
            case Event.RegionRemoved e -> present.remove(e.region());
            case Event.RegionReturned e -> present.add(e.region());
            case Event.RegionHeld e -> active.remove(e.region());
            case Event.RegionReleased e -> active.add(e.region());
            default -> {
            }
        }
        active.retainAll(present);
    }
}
