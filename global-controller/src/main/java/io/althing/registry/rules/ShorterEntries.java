package io.althing.registry.rules;

import io.althing.registry.ShortCauses;
import io.althing.registry.command.Event;
import java.util.List;
import java.util.stream.Stream;

/** A cause is repeated in up to three events of each region, and all events of a command must fit into one audit entry. */
final class ShorterEntries {
    /** A region that returns keeps one conflict for so many bytes of a cause. */
    private static final int PER_CONFLICT = 32;
    /** The causes in regions' events are cut first: the rollout's event has the whole. */
    private static final List<Room> EVER_LESS = List.of(new Room(2_048, Integer.MAX_VALUE),
            new Room(512, Integer.MAX_VALUE), new Room(128, Integer.MAX_VALUE), new Room(128, 8_192),
            new Room(128, 2_048), new Room(32, 512), new Room(32, 32));

    /** Bytes for the cause in one event. */
    private record Room(int ofRegion, int ofRollout) {}

    private ShorterEntries() {}

    /** The events with ever shorter causes. */
    static Stream<List<Event>> of(List<Event> events) {
        return EVER_LESS.stream().map(room -> events.stream().map(event -> cut(event, room)).toList())
                .filter(cut -> !cut.equals(events));
    }

    private static Event cut(Event event, Room room) {
        return switch (event) {
            case Event.RegionRolledBack e -> new Event.RegionRolledBack(e.rollout(), e.region(), e.watching(),
                    e.gradual(), e.check(), ShortCauses.of(e.cause(), room.ofRegion()));
            case Event.TargetChanged e -> new Event.TargetChanged(e.model(), e.region(), e.stable(), e.canary(),
                    ShortCauses.of(e.cause(), room.ofRegion()));
            case Event.RolloutMoved e ->
                new Event.RolloutMoved(e.rollout(), e.state(), ShortCauses.of(e.cause(), room.ofRollout()));
            case Event.RegionReturned e -> new Event.RegionReturned(e.region(),
                    e.conflicts().stream().limit(room.ofRegion() / PER_CONFLICT).toList(), e.cause());
            default -> event;
        };
    }
}
