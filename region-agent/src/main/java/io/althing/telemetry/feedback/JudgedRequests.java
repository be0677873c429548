package io.althing.telemetry.feedback;

import io.althing.registry.values.RolloutId;
import io.althing.serving.evidence.Arm;
import io.althing.telemetry.count.LabelCounts;
import io.althing.telemetry.count.Measured;
import io.althing.telemetry.count.Outcomes;
import io.althing.telemetry.count.ValueTally;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Requests that reached their age, until a check takes them: those of one traffic split at a time, for under another the arms have other shares
 * of users who differ. Outside rollouts nothing is compared, and all are taken together. Not thread-safe.
 */
public final class JudgedRequests {
    /** The age at which values count for metrics without a window, however long other metrics wait. */
    private static final long PROMPT = Duration.ofMinutes(1).toNanos();

    private final long window;
    private final Splits atWindow = new Splits();
    private final Splits prompt = new Splits();
    /** Those that have not reached {@link #PROMPT}, where the window is longer. */
    private final Deque<JoinedRequest> young = new ArrayDeque<>();
    private Set<String> metrics = Set.of();

    /**
     * What one arm's requests amounted to; of units that prove nothing new only how many had a label, and how many there were.
     *
     * @param later values that did not come with the request itself, but within a minute and within the window
     */
    public record Amount(LabelCounts labels, Outcomes outcomes, List<Measured> later, long returnedLabelled,
            long returned,
            long refusedLabels) {
        public static final Amount NONE = new Amount(LabelCounts.NONE, Outcomes.NONE, List.of(), 0, 0, 0);
    }

    private static final class Sum {
        private final ValueTally values = new ValueTally();
        private LabelCounts labels = LabelCounts.NONE;
        private long entered;
        private long returnedLabelled;
        private long returned;
        private long refusedLabels;

        void add(JoinedRequest request, Set<String> metrics) {
            refusedLabels += request.onlyRefused() && !request.provesNothing() ? 1 : 0;
            if (request.provesNothing()) {
                returned++;
                returnedLabelled += request.labels().labelled();
            } else if (request.labelOnly()) {
                labels = labels.plus(request.labels());
            } else {
                labels = labels.plus(request.labels());
                values.add(request.values(), metrics);
                entered++;
            }
        }

        void addLater(JoinedRequest request, Set<String> metrics) {
            if (!request.provesNothing()) {
                Map<String, Double> told = new TreeMap<>(request.values());
                told.keySet().removeIf(metric -> !request.later(metric));
                values.add(told, metrics);
            }
        }

        Amount amount(Sum later) {
            return new Amount(labels, new Outcomes(entered, values.drain()), later.values.drain(), returnedLabelled,
                    returned, refusedLabels);
        }
    }

    private static final class Splits {
        private final Map<Optional<RolloutId>, TreeMap<Integer, Map<Arm, Sum>>> waiting = new HashMap<>();

        Sum of(JoinedRequest request) {
            return waiting.computeIfAbsent(request.prediction.rollout(), rollout -> new TreeMap<>())
                    .computeIfAbsent(request.prediction.rollout().isEmpty() ? 0 : request.split,
                            split -> new EnumMap<>(Arm.class))
                    .computeIfAbsent(request.prediction.arm(), arm -> new Sum());
        }

        Map<Arm, Sum> earliest(Optional<RolloutId> rollout) {
            TreeMap<Integer, Map<Arm, Sum>> splits = waiting.get(rollout);
            if (splits == null) {
                return Map.of();
            }
            Map<Arm, Sum> taken = Objects.requireNonNull(splits.pollFirstEntry()).getValue();
            if (splits.isEmpty()) {
                waiting.remove(rollout);
            }
            return taken;
        }
    }

    /** @param window in nanoseconds */
    JudgedRequests(long window) {
        this.window = window;
    }

    /** From now on only values of these names are counted; there may be too many of others. */
    void only(Set<String> names) {
        metrics = Set.copyOf(names);
    }

    /** One that came before a restart may have had its values taken. */
    void came(JoinedRequest request, long now) {
        if (window > PROMPT && now - request.assignedAt <= PROMPT && request.part == FeedbackJoin.Part.EVIDENCE) {
            young.addLast(request);
        }
    }

    void leaveOut(Predicate<JoinedRequest> which) {
        young.removeIf(which);
    }

    /** Takes the values of the requests that have become a minute old. */
    void age(long now) {
        while (!young.isEmpty() && now - young.getFirst().assignedAt > PROMPT) {
            JoinedRequest request = young.removeFirst();
            if (request.counts()) {
                prompt.of(request).addLater(request, metrics);
            }
        }
    }

    void add(JoinedRequest request) {
        atWindow.of(request).add(request, metrics);
        if (window <= PROMPT && !request.labelOnly()) {
            prompt.of(request).addLater(request, metrics);
        }
    }

    /** Those of the earliest split. */
    Map<Arm, Amount> take(Optional<RolloutId> rollout) {
        Map<Arm, Sum> old = atWindow.earliest(rollout);
        Map<Arm, Sum> recent = prompt.earliest(rollout);
        Map<Arm, Amount> taken = new EnumMap<>(Arm.class);
        for (Arm arm : Arm.values()) {
            if (old.containsKey(arm) || recent.containsKey(arm)) {
                taken.put(arm, old.getOrDefault(arm, new Sum()).amount(recent.getOrDefault(arm, new Sum())));
            }
        }
        return taken;
    }

    void forget(RolloutId rollout) {
        atWindow.waiting.remove(Optional.of(rollout));
        prompt.waiting.remove(Optional.of(rollout));
    }
}
