package io.althing.policy;

import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Window;
import io.althing.registry.policy.Windows;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.Region;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** When a rollout could reach each region at the earliest: people act at once, validation takes no time, and nothing fails. */
public final class RolloutPreview {
    /** More than a month of windows of one minute, as a schedule with {@code *} for the minute makes them. */
    private static final int MOST_WINDOWS = 50_000;
    private static final Duration IN_SIGHT = Duration.ofDays(2 * 366);

    private final Situation now;
    private final Map<Region, Part> parts = new HashMap<>();

    private RolloutPreview(Situation now) {
        this.now = now;
    }

    /**
     * What it depends on.
     *
     * @param policies of each region the one that is for the model
     * @param serving regions that serve another version, with which the new one can be compared
     * @param having regions that serve this version already
     * @param usersPerSecond where that is known
     */
    public record Situation(GlobalPolicy global, List<RegionPolicy> policies, Set<Region> serving,
            Set<Region> having, Map<Region, Double> usersPerSecond, Instant at) {
        public Situation {
            policies = List.copyOf(policies);
            serving = Set.copyOf(serving);
            having = Set.copyOf(having);
            usersPerSecond = Map.copyOf(usersPerSecond);
        }
    }

    /**
     * What one region would do.
     *
     * @param wave from 1
     * @param compared whether it takes the steps of its policy; else everybody gets the version at once, after the regions that compare
     * @param shares the steps of its users, from none to all; {@link Instant#MAX} if not within a year
     */
    public record Part(RegionPolicy policy, int wave, boolean compared, AnalysisForecast analysis,
            List<Share> shares) {
        public Part {
            shares = List.copyOf(shares);
        }

        /** When it takes the first step. */
        public Instant starts() {
            return shares.getFirst().from();
        }

        /** When everybody has the version. */
        public Instant done() {
            return shares.getLast().from();
        }

        private Instant reaches(int basisPoints) {
            return shares.stream().filter(share -> share.basisPoints() >= basisPoints).findFirst().orElseThrow().from();
        }
    }

    /** How many users get the version's answers from a time on. */
    public record Share(int basisPoints, Instant from) {}

    /** Each region's part, by wave. */
    public static List<Part> of(Situation now) {
        var preview = new RolloutPreview(now);
        for (RegionPolicy policy : now.policies()) {
            boolean compared = now.serving().contains(policy.region());
            double users = now.usersPerSecond().getOrDefault(policy.region(), 0.0);
            AnalysisForecast analysis = users > 0 && compared
                    ? AnalysisForecast.of(policy, users)
                    : AnalysisForecast.ofPauses(policy);
            preview.parts.put(policy.region(), new Part(policy, PolicyRules.wave(now.global(), policy.region()) + 1,
                    compared, analysis, List.of(new Share(BasisPoints.FULL, now.at()))));
        }
        // a step waits for others at most, so all are right after as many rounds
        int rounds = now.policies().stream().mapToInt(policy -> policy.steps().size() + 1).sum();
        while (rounds > 0 && preview.corrected()) {
            rounds--;
        }
        return preview.parts.values().stream()
                .sorted(Comparator.comparingInt(Part::wave).thenComparing(part -> part.policy().region())).toList();
    }

    /**
     * A sentence for each region outside the rollout that one within requires, and that lacks the version.
     *
     * @param absent regions for which nobody waits
     */
    public static List<String> unmet(Situation now, List<Region> absent) {
        List<Region> scope = now.policies().stream().map(RegionPolicy::region).toList();
        return now.policies().stream().flatMap(policy -> policy.gates().requires().stream()
                .filter(first -> !scope.contains(first) && !now.having().contains(first) && !absent.contains(first))
                .map(first -> policy.region() + " requires " + first + ", so this rollout is refused unless " + first
                        + " takes part or has the version already"))
                .toList();
    }

    /** Times every part by what is known of the others; false if that changes nothing. */
    private boolean corrected() {
        Map<Region, Part> before = Map.copyOf(parts);
        parts.replaceAll((region, part) -> timed(part));
        return !parts.equals(before);
    }

    private Part timed(Part part) {
        RegionPolicy policy = part.policy();
        List<Window> windows = now.having().contains(policy.region()) ? List.of() : policy.gates().windows();
        List<Share> shares = new ArrayList<>();
        Instant at = opened(windows, others(part).reduce(now.at(), RolloutPreview::later));
        OptionalInt step = Policies.nextWeightStep(policy, -1);
        while (part.compared() && step.isPresent() && Policies.weightAt(policy, step.getAsInt()) < BasisPoints.FULL) {
            boolean copies = policy.steps().get(step.getAsInt()) instanceof RegionPolicy.Step.Mirror;
            Share share = new Share(copies ? 0 : Policies.weightAt(policy, step.getAsInt()), at);
            shares.add(share);
            Instant passed = plus(at, Optional.ofNullable(part.analysis().steps().get(step.getAsInt())));
            at = opened(windows, inStep(part, share).reduce(passed, RolloutPreview::later));
            step = Policies.nextWeightStep(policy, step.getAsInt());
        }
        shares.add(new Share(BasisPoints.FULL, at));
        return new Part(policy, part.wave(), part.compared(), part.analysis(), shares);
    }

    /** The times at which others of the wave have as many users on the version, where regions go in lockstep. */
    private Stream<Instant> inStep(Part part, Share share) {
        return now.global().barrier() != GlobalPolicy.Barrier.LOCKSTEP || share.basisPoints() == 0
                ? Stream.empty()
                : parts.values().stream().filter(other -> other.compared() && other.wave() == part.wave())
                        .filter(other -> !other.policy().region().equals(part.policy().region()))
                        .map(other -> other.reaches(share.basisPoints()));
    }

    /** The times at which others let the region begin. One that has the version waits for nobody, nor does a model's first version. */
    private Stream<Instant> others(Part part) {
        Region region = part.policy().region();
        if (now.having().contains(region) || (now.serving().isEmpty() && now.having().isEmpty())) {
            return Stream.empty();
        }
        return parts.values().stream().filter(other -> !other.policy().region().equals(region))
                .filter(other -> !part.compared() || other.compared() || now.having().contains(other.policy().region()))
                .flatMap(other -> waits(part, other).map(time -> plus(other.done(), Optional.of(time))));
    }

    /** How long the region waits once the other one is done, for each reason that it has to wait. */
    private Stream<Duration> waits(Part part, Part other) {
        RegionPolicy.Gates gates = part.policy().gates();
        Region region = other.policy().region();
        Stream.Builder<Duration> waits = Stream.builder();
        if (gates.requires().contains(region) || (other.compared() && !part.compared())) {
            waits.add(Duration.ZERO);
        }
        if (now.global().barrier() != GlobalPolicy.Barrier.FREE && other.wave() < part.wave()) {
            waits.add(Duration.ofMillis(now.global().bakeMillis()));
        }
        if (other.compared() && gates.requiresMonitored().contains(region)) {
            other.policy().monitoring().ifPresent(after -> waits.add(Duration.ofMillis(after.durationMillis())));
        }
        return waits.build();
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    private static Instant plus(Instant from, Optional<Duration> time) {
        return from.equals(Instant.MAX) || time.isEmpty() ? Instant.MAX : from.plus(time.get());
    }

    /** The first time from then on at which the windows allow a step; {@link Instant#MAX} if none is in sight. */
    public static Instant opened(List<Window> windows, Instant from) {
        Instant at = from;
        for (int i = 0; i < MOST_WINDOWS && !at.equals(Instant.MAX) && !at.minus(IN_SIGHT).isAfter(from); i++) {
            Optional<Windows.Closed> closed = Windows.closed(windows, at);
            if (closed.isEmpty()) {
                return at;
            }
            at = closed.get().until();
        }
        return Instant.MAX;
    }
}
