package io.althing.policy;

import io.althing.registry.policy.Window;
import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.List;

/** A time zone as a list of offsets, so that a policy means the same wherever it is read. */
final class TimeZones {
    static final Instant FIRST = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant LAST = Instant.parse("2050-01-01T00:00:00Z");

    private TimeZones() {}

    static boolean known(String name) {
        return ZoneId.getAvailableZoneIds().contains(name);
    }

    /** Its offsets from 2026 to 2049, by the rules that are known today; none if there is no such zone. */
    static List<Window.Offset> offsets(String name) {
        if (!known(name)) {
            return List.of();
        }
        ZoneRules rules = ZoneId.of(name).getRules();
        var offsets = new ArrayList<Window.Offset>();
        offsets.add(new Window.Offset(0, rules.getOffset(FIRST).getTotalSeconds()));
        for (ZoneOffsetTransition next = rules.nextTransition(FIRST); next != null
                && next.getInstant().isBefore(LAST); next = rules.nextTransition(next.getInstant())) {
            offsets.add(new Window.Offset(next.getInstant().getEpochSecond(),
                    next.getOffsetAfter().getTotalSeconds()));
        }
        return offsets;
    }
}
