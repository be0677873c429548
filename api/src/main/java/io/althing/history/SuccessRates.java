package io.althing.history;

import io.althing.registry.Event;
import io.althing.registry.ModelName;
import io.althing.registry.Region;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.RolloutId;
import io.althing.registry.Table;
import io.althing.registry.rules.ModelPolicies;
import io.althing.registry.rules.Policies;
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
import java.util.stream.Collectors;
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
     * A rollout that regions left.
     *
     * @param patience how long after its rollback each region has to say whether its users recovered
     */
    record Left(Rollout rollout, Map<Region, Duration> patience) {
        /** Copies the map. */
        Left {
            patience = Map.copyOf(patience);
        }

        static Left of(RegistryState state, Rollout rollout) {
            long lost = Policies.global(state, rollout.policySet()).regionLostAfterMillis();
            return new Left(rollout, state.all(Table.REGION_ROLLOUTS, rollout.id() + "/").stream()
                    .collect(Collectors.toMap(RegionRollout::region, part -> Duration.ofMillis(
                            lost + ModelPolicies.of(state, rollout, part).rollback().recoveryWindowMillis()))));
        }

        /** A rollout that went back in some regions only, or was aborted, never escalates. */
        private boolean silent(Region region, Duration waited) {
            return rollout.state() == Rollout.State.ESCALATED || late(region, waited);
        }

        private boolean late(Region region, Duration waited) {
            return patience.containsKey(region) && waited.compareTo(patience.get(region)) > 0;
        }
    }

    /**
     * For each model the rates of all regions together, then of each region.
     *
     * @param entries in which targets changed, or regions reported what they serve or whether users recovered, oldest first
     * @param left the rollouts that regions leave in the entries
     */
    static List<SuccessRate> of(List<Ended> rollouts, List<LogEntry> entries, Map<RolloutId, Left> left,
            Instant now) {
        List<Rollback> rollbacks = Rollback.in(entries, left).stream().filter(back -> back.over(now)).toList();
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
     * @param watched the rollout that the region left, if it watches its users
     * @param confirmed when the region reported that it serves this target or a later one
     * @param recovered what it said of its users
     */
    private record Rollback(ModelName model, Region region, LogEntry decided, Optional<Left> watched,
            Optional<Instant> confirmed, Optional<Boolean> recovered) {
        /** All of them, by the order in which they were decided. */
        static List<Rollback> in(List<LogEntry> entries, Map<RolloutId, Left> left) {
            List<Rollback> all = new ArrayList<>();
            for (LogEntry entry : entries) {
                for (Event event : entry.events()) {
                    switch (event) {
                        case Event.TargetChanged e -> by(entry, e, left).ifPresent(all::add);
                        case Event.ActualReported e -> all.replaceAll(back -> back.with(entry, e));
                        case Event.RegionRecovery e -> {
                            all.removeIf(back -> back.cutShort(entry, e));
                            all.replaceAll(back -> back.with(e));
                        }
                        default -> {
                        }
                    }
                }
            }
            return all;
        }

        /** One entry may change the targets of several models in a region, each for another reason. */
        private static Optional<Rollback> by(LogEntry entry, Event.TargetChanged target, Map<RolloutId, Left> left) {
            List<Event.RegionRolledBack> leaving = entry.events(Event.RegionRolledBack.class)
                    .filter(e -> e.region().equals(target.region()) && Optional.ofNullable(left.get(e.rollout()))
                            .filter(each -> each.rollout().model().equals(target.model())).isPresent())
                    .toList();
            if (leaving.isEmpty() && !voted(entry, target)
                    && entry.events(Event.ModelRolledBack.class)
                            .noneMatch(e -> e.regions().contains(target.region()))) {
                return Optional.empty();
            }
            Optional<Left> watched = leaving.stream().filter(Event.RegionRolledBack::watching).findFirst()
                    .map(e -> left.get(e.rollout()));
            return Optional.of(
                    new Rollback(target.model(), target.region(), entry, watched, Optional.empty(), Optional.empty()));
        }

        /** A vote also takes the version from regions that have it from an earlier rollout, and so leave none. */
        private static boolean voted(LogEntry entry, Event.TargetChanged target) {
            return entry.events(Event.RollbackVoteSettled.class)
                    .anyMatch(vote -> vote.result() == RollbackVote.Result.ROLLBACK)
                    && entry.events(Event.RegionAdvanced.class).noneMatch(e -> e.region().equals(target.region()));
        }

        private Rollback with(LogEntry entry, Event.ActualReported report) {
            return confirmed.isEmpty() && report.model().equals(model) && report.region().equals(region)
                    && report.actual().index() >= decided.entry().at().index()
                            ? new Rollback(model, region, decided, watched, Optional.of(entry.time()), recovered)
                            : this;
        }

        private Rollback with(Event.RegionRecovery recovery) {
            return concerns(recovery)
                    ? new Rollback(model, region, decided, watched, confirmed, Optional.of(recovery.recovered()))
                    : this;
        }

        private boolean concerns(Event.RegionRecovery recovery) {
            return recovery.region().equals(region)
                    && watched.filter(r -> r.rollout().id().equals(recovery.rollout())).isPresent();
        }

        /** Whether the next rollout ended the watch while the region still had time to report: nobody knows how its users did. */
        private boolean cutShort(LogEntry entry, Event.RegionRecovery recovery) {
            return concerns(recovery) && recovery.signature().isEmpty() && prompt()
                    && !watched.orElseThrow().late(region, Duration.between(decided.time(), entry.time()));
        }

        private boolean prompt() {
            return confirmed.filter(at -> !at.isAfter(decided.time().plus(PROMPT))).isPresent();
        }

        /** A region that is late has failed whatever it says of its users, and a silent one never says anything. */
        boolean over(Instant now) {
            return prompt()
                    ? recovered.isPresent()
                            || watched.map(r -> r.silent(region, Duration.between(decided.time(), now))).orElse(true)
                    : now.isAfter(decided.time().plus(PROMPT));
        }

        boolean good() {
            return prompt() && recovered.orElse(watched.isEmpty());
        }
    }
}
