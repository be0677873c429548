package io.althing.telemetry;

import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.gateway.TrafficObserver.ArmObserver;
import io.althing.serving.gateway.TrafficObserver.Expected;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Passes each unit's requests on in the order in which they came. A failure or a slow answer is known later than a good one, so the request that ends
 * first would hide them. Safe for use by several threads; beyond {@value #MOST} requests, further ones are passed on when they end.
 */
final class ArrivalOrder {
    private static final int MOST = 10_000;
    /** More than a request may take; one of which nothing was told by then holds up no other. */
    private static final long LONGEST = Duration.ofMinutes(2).toNanos();

    private final LongSupplier nanoClock;
    private final Map<String, Deque<Place>> lines = new ConcurrentHashMap<>();
    private final AtomicInteger places = new AtomicInteger();

    ArrivalOrder(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** The listener for a request that came now; it tells {@code next} in its turn. */
    ArmObserver begins(String unit, ArmObserver next) {
        if (places.get() >= MOST) {
            return next;
        }
        places.incrementAndGet();
        var place = new Place(unit, nanoClock.getAsLong(), next);
        lines.compute(unit, (name, line) -> {
            Deque<Place> own = line == null ? new ArrayDeque<>(2) : line;
            own.addLast(place);
            return own;
        });
        return place;
    }

    /** Those who have a request under way. */
    Stream<String> units() {
        return lines.keySet().stream();
    }

    /** Passes on the requests before which none is open; gives what remains. */
    private @Nullable Deque<Place> advance(Deque<Place> line) {
        while (!line.isEmpty() && (line.getFirst().ended || nanoClock.getAsLong() - line.getFirst().came > LONGEST)) {
            Place first = line.removeFirst();
            first.left = true;
            places.decrementAndGet();
            if (first.request != null) {
                first.next.answered(first.request);
            }
        }
        return line.isEmpty() ? null : line;
    }

    /** One request in its unit's line. Other requests touch it only under the lock of the line's map entry. */
    private final class Place implements ArmObserver {
        private final String unit;
        private final long came;
        private final ArmObserver next;
        private @Nullable RequestOutcome request;
        private boolean ended;
        private boolean left;
        private boolean expected;

        Place(String unit, long came, ArmObserver next) {
            this.unit = unit;
            this.came = came;
            this.next = next;
        }

        @Override
        public void expected(Expected open) {
            expected = true;
            next.expected(open);
        }

        @Override
        public void answered(RequestOutcome told) {
            lines.compute(unit, (name, line) -> {
                if (line == null || left) {
                    next.answered(told);
                    return line;
                }
                request = told;
                ended = true;
                if (!expected && !equals(line.getFirst())) {
                    next.expected(new Expected(told.requestId(), unit, told.name(), told.prediction().isPresent()));
                }
                return advance(line);
            });
        }

        @Override
        public void dropped() {
            next.dropped();
            lines.computeIfPresent(unit, (name, line) -> {
                ended = true;
                return advance(line);
            });
        }
    }
}
