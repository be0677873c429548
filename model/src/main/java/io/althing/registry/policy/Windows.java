package io.althing.registry.policy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Whether steps forward are allowed at a time: only within a window that allows them, if there is any, and never within one that denies them. */
public final class Windows {
    /** Allowing windows that follow one another without a gap. */
    private static final int MOST = 1_000;
    /** More than a week of windows of one minute. */
    private static final int MOST_CHANGES = 11_000;

    private Windows() {}

    /**
     * Why no step may be taken then.
     *
     * @param until when that ends; {@link Instant#MAX} if not within a year
     * @param description of the window
     */
    public record Closed(Instant until, String description) {}

    /** Why no step may be taken; empty if steps are allowed. */
    public static Optional<Closed> closed(List<Window> windows, Instant at) {
        Optional<Closed> denied = windows.stream()
                .filter(w -> w.kind() == Window.Kind.DENY && w.openUntil(at) > 0)
                .map(w -> new Closed(Instant.ofEpochSecond(w.openUntil(at)), w.description()))
                .max((a, b) -> a.until().compareTo(b.until()));
        List<Window> allowing = windows.stream().filter(w -> w.kind() == Window.Kind.ALLOW).toList();
        if (denied.isPresent() || allowing.isEmpty() || allowing.stream().anyMatch(w -> w.openUntil(at) > 0)) {
            return denied;
        }
        return Optional.of(allowing.stream().filter(w -> w.opensAfter(at) > 0)
                .map(w -> new Closed(Instant.ofEpochSecond(w.opensAfter(at)), w.description()))
                .min((a, b) -> a.until().compareTo(b.until())).orElseGet(() -> new Closed(Instant.MAX, "")));
    }

    /** When a window that denies steps begins next; one that is open then must have ended first. {@link Instant#MAX} if not within a year. */
    public static Instant deniesNext(List<Window> windows, Instant at) {
        return windows.stream().filter(w -> w.kind() == Window.Kind.DENY)
                .mapToLong(w -> w.opensAfter(
                        Instant.ofEpochSecond(Math.max(at.getEpochSecond(), w.openUntil(at) - 1))))
                .filter(second -> second > 0).mapToObj(Instant::ofEpochSecond).min(Instant::compareTo)
                .orElse(Instant.MAX);
    }

    /**
     * When the windows that allow steps close next; if they are closed then, they must have opened first. {@link Instant#MAX} if there are none, or none
     * opens within a year. Of more than 1,000 that follow one another without a gap, the later ones do not count.
     */
    public static Instant allowsUntil(List<Window> windows, Instant at) {
        List<Window> allowing = windows.stream().filter(w -> w.kind() == Window.Kind.ALLOW).toList();
        Instant end = allowing.isEmpty() ? Instant.MAX : closed(allowing, at).map(Closed::until).orElse(at);
        for (int i = 0; i < MOST && !end.equals(Instant.MAX); i++) {
            Instant from = end;
            long open = allowing.stream().mapToLong(w -> w.openUntil(from)).max().orElseThrow();
            if (open == 0) {
                break;
            }
            end = Instant.ofEpochSecond(open);
        }
        return end;
    }

    /** When steps are forbidden next, seen from a time at which they are allowed; empty if not within a year, or within 11,000 windows. */
    public static Optional<Instant> closes(List<Window> windows, Instant from) {
        Instant at = from;
        for (int i = 0; i < MOST_CHANGES; i++) {
            Instant last = at;
            OptionalLong change = windows.stream()
                    .mapToLong(w -> w.kind() == Window.Kind.DENY
                            ? w.opensAfter(last)
                            : w.openUntil(last))
                    .filter(second -> second > 0).min();
            if (change.isEmpty()) {
                return Optional.empty();
            }
            at = Instant.ofEpochSecond(change.getAsLong());
            if (closed(windows, at).isPresent()) {
                return Optional.of(at);
            }
        }
        return Optional.empty();
    }
}
