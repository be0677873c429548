package io.althing.registry.rules.gate;

import io.althing.registry.RegionRollout;
import io.althing.registry.Wait;
import io.althing.registry.policy.Windows;
import io.althing.registry.rules.policy.Place;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether a closed window keeps a region from its next step, and until when. */
public final class WindowGate {
    /** So many closed windows in a row are followed: a month of daily ones. Every plan of the controller pays for them. */
    private static final int MOST_WINDOWS = 40;
    private static final int MOST_DESCRIPTIONS = 3;

    private WindowGate() {}

    /** The wait lasts through this closed time and those that follow it without a gap. */
    static Optional<Wait> wait(Place place, Instant at) {
        return closed(place, at).map(first -> {
            List<Windows.Closed> row = Stream
                    .iterate(Optional.of(first), Optional::isPresent, before -> before.flatMap(WindowGate::end)
                            .flatMap(end -> Windows.closed(place.policy().gates().windows(), end)))
                    .limit(MOST_WINDOWS + 1).map(Optional::orElseThrow).toList();
            List<Windows.Closed> told = row.stream().limit(MOST_WINDOWS).toList();
            return new Wait.ClosedWindow(place.at(), end(told.getLast()), told.size() < row.size(),
                    told.stream().map(Windows.Closed::description).filter(text -> !text.isEmpty()).distinct()
                            .limit(MOST_DESCRIPTIONS).toList());
        });
    }

    private static Optional<Instant> end(Windows.Closed closed) {
        return Optional.of(closed.until()).filter(end -> !end.equals(Instant.MAX));
    }

    /** The closed window that keeps the region from its next step, unless a person let it pass that one. */
    public static Optional<Windows.Closed> closed(Place place, Instant at) {
        RegionRollout part = place.part();
        boolean movesNobody = part.waiting()
                && part.had(place.rollout().version());
        return movesNobody || part.mayPass(at)
                ? Optional.empty()
                : Windows.closed(place.policy().gates().windows(), at);
    }
}
