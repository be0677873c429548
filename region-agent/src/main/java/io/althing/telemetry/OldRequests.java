package io.althing.telemetry;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * A sample of a version's requests that outlasts the {@link FeedbackJoin}, for labels that come days later: one request in two minutes for nearly three
 * days, and one in twenty minutes for four weeks. For one thread at a time.
 */
final class OldRequests {
    private static final int KEPT = 2_048;

    private final List<Sample> samples = List.of(new Sample(Duration.ofMinutes(2)), new Sample(Duration.ofMinutes(20)));

    /** @param asked milliseconds since the epoch */
    record Request(Optional<String> user, String prediction, long asked) {}

    private static final class Sample {
        private final long apart;
        private final SequencedMap<String, Request> byId = new LinkedHashMap<>();
        private long last;

        Sample(Duration apart) {
            this.apart = apart.toMillis();
        }
    }

    /** @param id by which a label is most likely to name it */
    void offer(String id, Request request) {
        samples.stream().filter(sample -> Math.abs(request.asked() - sample.last) >= sample.apart).findFirst()
                .ifPresent(sample -> {
                    sample.last = request.asked();
                    sample.byId.putLast(id, request);
                    if (sample.byId.size() > KEPT) {
                        sample.byId.pollFirstEntry();
                    }
                });
    }

    /** Finds a request once. */
    Optional<Request> take(String id) {
        return samples.stream().flatMap(sample -> Optional.ofNullable(sample.byId.remove(id)).stream()).findFirst();
    }
}
