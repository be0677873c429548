package io.althing.history;

import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

    /**
     * A rollout that ended.
     *
     * @param promoted whether the version came to all users, for each region that took a step
     */
    record Ended(ModelName model, VersionId version, boolean succeeded, Map<Region, Boolean> promoted) {
        Ended {
            promoted = Map.copyOf(promoted);
        }

        /** A copy that counts as a success only in the regions that confirmed the version. */
        Ended confirmedIn(Predicate<Region> confirmed) {
            return succeeded
                    ? this
                    : new Ended(model, version, false, promoted.entrySet().stream().collect(Collectors
                            .toMap(Map.Entry::getKey, part -> part.getValue() && confirmed.test(part.getKey()))));
        }

        /** Harm that a region reports late leaves the rollout's state as it is. */
        boolean good() {
            return succeeded && !promoted.containsValue(false);
        }

        /**
         * Empty if it goes on, or no region took a step.
         *
         * @param harm the regions that reported harm in each rollout; one that no longer served the version by then stays promoted in the state
         */
        static Optional<Ended> of(RegistryState state, RolloutId id, Map<RolloutId, Set<Region>> harm) {
            Set<Region> harmed = harm.getOrDefault(id, Set.of());
            List<RegionRollout> parts = state.all(Table.REGION_ROLLOUTS, id + "/");
            Optional<Rollout> found = state.get(Table.ROLLOUTS, id.value());
            Map<Region, Boolean> promoted = parts.stream()
                    .filter(part -> part.step() >= 0 && found.filter(part::keptDespiteAbort).isEmpty())
                    .collect(Collectors.toMap(RegionRollout::region,
                            part -> part.full() && !harmed.contains(part.region())));
            return found.filter(rollout -> rollout.ended(parts) && !promoted.isEmpty())
                    .map(rollout -> new Ended(rollout.model(), rollout.version(),
                            rollout.state() == Rollout.State.SUCCEEDED, promoted));
        }
    }

    /**
     * A rollout that regions left.
     *
     * @param patience how long after its rollback each region has to say whether its users recovered
     */
    record Left(Rollout rollout, Map<Region, Duration> patience, Set<Region> begun) {
        Left {
            patience = Map.copyOf(patience);
            begun = Set.copyOf(begun);
        }

        static Left of(RegistryState state, Rollout rollout) {
            long lost = Policies.global(state, rollout.policySet()).regionLostAfterMillis();
            List<RegionRollout> parts = state.all(Table.REGION_ROLLOUTS, rollout.id() + "/");
            return new Left(rollout, parts.stream()
                    .collect(Collectors.toMap(RegionRollout::region, part -> Duration.ofMillis(
                            lost + ModelPolicies.of(state, rollout, part).rollback().recoveryWindowMillis()))),
                    parts.stream().filter(part -> part.step() >= 0).map(RegionRollout::region)
                            .collect(Collectors.toSet()));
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
     * @param entries in which versions were taken back, or regions reported whether users recovered, oldest first
     * @param left the rollouts that regions leave in the entries
     */
    static List<SuccessRate> of(List<Ended> rollouts, List<LogEntry> entries, Map<RolloutId, Left> left,
            EntryReader log, Instant now) {
        List<Rollback> rollbacks = Rollback.in(entries, left, log).stream().filter(back -> back.over(now)).toList();
        Map<ModelName, Set<Region>> places = new TreeMap<>();
        rollouts.forEach(ended -> places.computeIfAbsent(ended.model(), model -> new TreeSet<>())
                .addAll(ended.promoted().keySet()));
        rollbacks.forEach(back -> places.computeIfAbsent(back.model(), model -> new TreeSet<>()).add(back.region()));
        Map<ModelName, List<Ended>> endedOf = rollouts.stream().collect(Collectors.groupingBy(Ended::model));
        Map<ModelName, List<Rollback>> backOf = rollbacks.stream().collect(Collectors.groupingBy(Rollback::model));
        List<SuccessRate> rates = new ArrayList<>();
        places.forEach((model, regions) -> {
            List<Ended> ended = endedOf.getOrDefault(model, List.of());
            List<Rollback> back = backOf.getOrDefault(model, List.of());
            rates.add(SuccessRate.of(model, Optional.empty(), count(ended.stream(), Ended::good),
                    count(back.stream(), Rollback::good)));
            regions.forEach(region -> rates.add(SuccessRate.of(model, Optional.of(region),
                    count(ended.stream().filter(r -> r.promoted().containsKey(region)),
                            r -> Objects.requireNonNull(r.promoted().get(region))),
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
     * @param prompt whether the region reported in time that it serves this target or a later one
     * @param recovered what it said of its users
     */
    private record Rollback(ModelName model, Region region, LogEntry decided, Optional<Left> watched,
            boolean prompt, Optional<Boolean> recovered) {
        static List<Rollback> in(List<LogEntry> entries, Map<RolloutId, Left> left, EntryReader log) {
            Map<Optional<RolloutId>, List<Rollback>> byWatch = new HashMap<>();
            for (LogEntry entry : entries) {
                for (Event event : entry.events()) {
                    if (event instanceof Event.TargetChanged target) {
                        by(entry, target, left, log).ifPresent(back -> byWatch
                                .computeIfAbsent(back.watched().map(r -> r.rollout().id()), id -> new ArrayList<>())
                                .add(back));
                    } else if (event instanceof Event.RegionRecovery recovery) {
                        List<Rollback> watched = byWatch.getOrDefault(Optional.of(recovery.rollout()),
                                new ArrayList<>());
                        watched.removeIf(back -> back.cutShort(entry, recovery));
                        watched.replaceAll(back -> back.with(recovery));
                    }
                }
            }
            return byWatch.values().stream().flatMap(List::stream).toList();
        }

        /** One entry may change the targets of several models in a region, each for another reason. */
        private static Optional<Rollback> by(LogEntry entry, Event.TargetChanged target, Map<RolloutId, Left> left,
                EntryReader log) {
            List<Event.RegionRolledBack> leaving = entry.events(Event.RegionRolledBack.class)
                    .filter(e -> e.region().equals(target.region()) && Optional.ofNullable(left.get(e.rollout()))
                            .filter(each -> each.rollout().model().equals(target.model()))
                            .filter(each -> target.stable().isPresent() || each.begun().contains(e.region()))
                            .isPresent())
                    .toList();
            if (leaving.isEmpty() && !voted(entry, target)
                    && entry.events(Event.ModelRolledBack.class)
                            .noneMatch(e -> e.regions().contains(target.region()))) {
                return Optional.empty();
            }
            Optional<Left> watched = leaving.stream().filter(Event.RegionRolledBack::watching).findFirst()
                    .map(e -> left.get(e.rollout()));
            boolean prompt = new RegionLog(log, target.model(), target.region()).confirmed(entry, PROMPT);
            return Optional.of(new Rollback(target.model(), target.region(), entry, watched, prompt, Optional.empty()));
        }

        /** A vote also takes the version from regions that have it from an earlier rollout, and so leave none. */
        private static boolean voted(LogEntry entry, Event.TargetChanged target) {
            return entry.events(Event.RollbackVoteSettled.class)
                    .anyMatch(vote -> vote.result() == RollbackVote.Result.ROLLBACK)
                    && entry.events(Event.RegionAdvanced.class).noneMatch(e -> e.region().equals(target.region()));
        }

        private Rollback with(Event.RegionRecovery recovery) {
            return recovery.region().equals(region)
                    ? new Rollback(model, region, decided, watched, prompt, Optional.of(recovery.recovered()))
                    : this;
        }

        /** Whether a stop or the next rollout ended the watch while the region still had time to report: nobody knows how its users did. */
        private boolean cutShort(LogEntry entry, Event.RegionRecovery recovery) {
            return recovery.region().equals(region) && recovery.signature().isEmpty() && prompt
                    && !watched.orElseThrow().late(region, Duration.between(decided.time(), entry.time()));
        }

        /** A region that is late has failed whatever it says of its users, and a silent one never says anything. */
        boolean over(Instant now) {
            return prompt
                    ? recovered.isPresent()
                            || watched.map(r -> r.silent(region, Duration.between(decided.time(), now))).orElse(true)
                    : now.isAfter(decided.time().plus(PROMPT));
        }

        boolean good() {
            return prompt && recovered.orElse(watched.isEmpty());
        }
    }
}
