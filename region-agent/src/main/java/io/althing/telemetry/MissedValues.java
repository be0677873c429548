package io.althing.telemetry;

import io.althing.serving.FeedbackSink;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Counts one model's values that found no request since the agent started, or came before its analysis went on. They may be of users whose requests
 * a restart lost, and who would count as 0 when they come back. Those users are judged up to a window later, so the count outlasts their step. Safe for use by several threads.
 */
final class MissedValues {
    private static final int MOST_NAMES = 1_024;
    /** For so many values that were kept, one may be missed. */
    private static final int KEPT_PER_MISSED = 100;

    private final Map<String, Long> missed = new HashMap<>();
    private Predicate<String> lost = unit -> true;
    private Map<String, Integer> kept = Map.of();
    private boolean manyEarlier;
    private boolean resumed;

    /**
     * A rollout goes on after a restart.
     *
     * @param lostUnits whose requests were lost
     * @param keptValues for each metric, how many of them had a value above 0
     * @param many whether they could not stand for all before this restart
     */
    synchronized void resume(Predicate<String> lostUnits, Map<String, Integer> keptValues, boolean many) {
        lost = lostUnits;
        kept = keptValues;
        manyEarlier = many;
        resumed = true;
    }

    /** Values found no request. */
    synchronized void add(FeedbackSink.Key key, Map<String, Double> values) {
        if (!(key instanceof FeedbackSink.Key.ByUnit named) || lost.test(named.unit())) {
            count(values);
        }
    }

    /** Values found their request, which is dropped if a rollout goes on later. */
    synchronized void found(Map<String, Double> values) {
        if (!resumed) {
            count(values);
        }
    }

    private void count(Map<String, Double> values) {
        values.forEach((metric, value) -> {
            if (value > 0 && (missed.size() < MOST_NAMES || missed.containsKey(metric))) {
                missed.merge(metric, 1L, Long::sum);
            }
        });
    }

    /** Whether one of these metrics has missed so many that the users who come back would make the versions look otherwise than they are. */
    synchronized boolean many(Predicate<String> metrics) {
        return resumed && (manyEarlier || missed.entrySet().stream().anyMatch(metric -> metrics.test(metric.getKey())
                && metric.getValue() * KEPT_PER_MISSED > kept.getOrDefault(metric.getKey(), 0)));
    }
}
