package io.althing.registry.rules;

import io.althing.registry.RegionRollout;
import io.althing.registry.policy.Window;
import io.althing.registry.policy.Windows;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Whether a closed window keeps a region from its next step, and until when. */
final class WindowGate {
    /** So many closed windows in a row are followed: a month of daily ones. Every plan of the controller pays for them. */
    private static final int MOST_WINDOWS = 40;
    private static final int MOST_DESCRIPTIONS = 3;

    private WindowGate() {}

    static Optional<StepGates.Wait> wait(RolloutSteps.Place place, Instant at) {
        RegionRollout part = place.part();
        return closed(place, at).map(closed -> new StepGates.Wait(StepGates.WINDOW,
                part.region() + " takes no steps "
                        + untilOpen(place.policy().gates().windows(), closed)
                        + "; to go on all the same: althing rollout promote " + place.rollout().id()
                        + " --reason TEXT"));
    }

    /** The end of this closed time and of those that follow it without a gap, and what they are called. */
    private static String untilOpen(List<Window> windows, Windows.Closed first) {
        List<Windows.Closed> row = Stream
                .iterate(Optional.of(first), Optional::isPresent,
                        before -> before.map(Windows.Closed::until).filter(end -> !end.equals(Instant.MAX))
                                .flatMap(end -> Windows.closed(windows, end)))
                .limit(MOST_WINDOWS + 1).map(Optional::orElseThrow).toList();
        List<Windows.Closed> told = row.stream().limit(MOST_WINDOWS).toList();
        String descriptions = told.stream().map(Windows.Closed::description).filter(text -> !text.isEmpty())
                .distinct().limit(MOST_DESCRIPTIONS).collect(Collectors.joining("; "));
        return (told.size() < row.size() ? "at least " : "")
                + until(new Windows.Closed(told.getLast().until(), descriptions));
    }

    private static String until(Windows.Closed closed) {
        return (closed.until().equals(Instant.MAX) ? "within a year" : "until " + closed.until())
                + (closed.description().isEmpty() ? "" : " (" + closed.description() + ")");
    }

    /** The closed window that keeps the region from its next step, unless a person let it pass that one. */
    static Optional<Windows.Closed> closed(RolloutSteps.Place place, Instant at) {
        RegionRollout part = place.part();
        boolean movesNobody = part.phase() == RegionRollout.Phase.WAITING
                && part.previous().equals(Optional.of(place.rollout().version()));
        return movesNobody || part.mayPass(at)
                ? Optional.empty()
                : Windows.closed(place.policy().gates().windows(), at);
    }
}
