package io.althing.history;

import io.althing.registry.Event;
import io.althing.registry.ModelName;
import io.althing.registry.Region;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Counts how many rollouts and rollbacks of a period succeeded. */
final class SuccessRates {
    private static final Duration PROMPT = Duration.ofSeconds(1);

    private SuccessRates() {}

    /** A rollout that ended, and its regions. */
    record Ended(Rollout rollout, List<RegionRollout> parts) {
        /** Copies the list. */
        Ended {
            parts = List.copyOf(parts);
        }

        private boolean reached(Region region) {
            return parts.stream().anyMatch(part -> part.region().equals(region) && part.step() >= 0);
        }

        private boolean promoted(Region region) {
            return parts.stream().anyMatch(part -> part.region().equals(region) && part.full());
        }
    }

    /**
     * For each model the rates of all regions together, then of each region.
     *
     * @param entries in which targets changed, or regions reported what they serve or whether users recovered, oldest first
     */
    static List<SuccessRate> of(List<Ended> rollouts, List<LogEntry> entries, Instant now) {
        List<Rollback> rollbacks = Rollback.in(entries).stream().filter(back -> back.over(now)).toList();
        Map<ModelName, Set<Region>> places = new TreeMap<>();
        rollouts.forEach(ended -> ended.parts().stream().filter(part -> part.step() >= 0).forEach(part -> places
                .computeIfAbsent(ended.rollout().model(), model -> new TreeSet<>()).add(part.region())));
        rollbacks.forEach(back -> places.computeIfAbsent(back.model(), model -> new TreeSet<>()).add(back.region()));
        List<SuccessRate> rates = new ArrayList<>();
        places.forEach((model, regions) -> {
            List<Ended> ended = rollouts.stream().filter(r -> r.rollout().model().equals(model)).toList();
            List<Rollback> back = rollbacks.stream().filter(r -> r.model().equals(model)).toList();
            rates.add(SuccessRate.of(model, Optional.empty(),
                    count(ended.stream().filter(r -> r.parts().stream().anyMatch(part -> part.step() >= 0)),
                            r -> r.rollout().state() == Rollout.State.SUCCEEDED),
                    count(back.stream(), Rollback::good)));
            regions.forEach(region -> rates.add(SuccessRate.of(model, Optional.of(region),
                    count(ended.stream().filter(r -> r.reached(region)), r -> r.promoted(region)),
                    count(back.stream().filter(r -> r.region().equals(region)), Rollback::good))));
        });
        return rates;
    }

    private static <T> SuccessRate.Count count(Stream<T> cases, Predicate<T> good) {
        List<T> all = cases.toList();
        return new SuccessRate.Count(all.stream().filter(good).count(), all.size());
    }

    /**
     * That a version was taken back in a region.
     *
     * @param decided the entry that did
     * @param confirmed when the region reported that it serves this target or a later one
     * @param recovered what it said of its users, if it watched them
     */
    private record Rollback(ModelName model, Region region, LogEntry decided, Optional<Instant> confirmed,
            Optional<Boolean> recovered) {
        /** All of them, by the order in which they were decided. */
        static List<Rollback> in(List<LogEntry> entries) {
            List<Rollback> all = new ArrayList<>();
            for (LogEntry entry : entries) {
                for (Event event : entry.events()) {
                    switch (event) {
                        case Event.TargetChanged e when takesBack(entry, e.region()) ->
                            all.add(new Rollback(e.model(), e.region(), entry, Optional.empty(), Optional.empty()));
                        case Event.ActualReported e -> all.replaceAll(back -> back.with(entry, e));
                        case Event.RegionRecovery e -> all.replaceAll(back -> back.with(e));
                        default -> {
                        }
                    }
                }
            }
            return all;
        }

        private static boolean takesBack(LogEntry entry, Region region) {
            return entry.events(Event.RegionRolledBack.class).anyMatch(e -> e.region().equals(region))
                    || entry.events(Event.ModelRolledBack.class).anyMatch(e -> e.regions().contains(region));
        }

        private Rollback with(LogEntry entry, Event.ActualReported report) {
            return confirmed.isEmpty() && report.model().equals(model) && report.region().equals(region)
                    && report.actual().index() >= decided.entry().at().index()
                            ? new Rollback(model, region, decided, Optional.of(entry.time()), recovered)
                            : this;
        }

        private Rollback with(Event.RegionRecovery recovery) {
            return recovery.region().equals(region) && leaving().anyMatch(e -> e.rollout().equals(recovery.rollout()))
                    ? new Rollback(model, region, decided, confirmed, Optional.of(recovery.recovered()))
                    : this;
        }

        /** The region left a rollout and watches its users. */
        private Stream<Event.RegionRolledBack> leaving() {
            return decided.events(Event.RegionRolledBack.class)
                    .filter(event -> event.region().equals(region) && event.watching());
        }

        boolean over(Instant now) {
            return (confirmed.isPresent() || now.isAfter(decided.time().plus(PROMPT)))
                    && (recovered.isPresent() || leaving().findAny().isEmpty());
        }

        boolean good() {
            return confirmed.filter(at -> !at.isAfter(decided.time().plus(PROMPT))).isPresent()
                    && recovered.orElse(true);
        }
    }
}
