package io.althing.telemetry.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.values.RolloutId;
import io.althing.telemetry.count.Measured;
import io.althing.telemetry.count.Measured.ValueCount;
import io.althing.telemetry.prometheus.CounterGrowth.Standing;
import io.althing.telemetry.prometheus.PrometheusClient.Question;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The values of the metrics that have a {@link Query}. Each is asked by itself, so that a faulty one keeps no other from showing harm. One reader per rollout. */
final class QueriedMetrics {
    private static final String ALL = " all";

    private final PrometheusClient client;
    private final String requests;
    private final Random chance = new Random(1);
    private final Map<RolloutId, Map<String, Map<JsonNode, Standing>>> last = new ConcurrentHashMap<>();

    /** @param fault why the metric cannot be measured */
    record Values(List<ValueCount> stable, List<ValueCount> canary, Optional<String> fault) {
        static Values none(String why) {
            return new Values(List.of(), List.of(), Optional.of(why));
        }

        static void add(List<Measured> to, String name, List<ValueCount> counts) {
            if (!counts.isEmpty()) {
                to.add(new Measured(name, counts));
            }
        }
    }

    QueriedMetrics(PrometheusClient client, String requests) {
        this.client = client;
        this.requests = requests;
    }

    /** What came since the last call. If the query fails nothing is taken, so the next call has it all. */
    Values drain(RolloutId rollout, String name, Query query, Subject stable, Subject canary, long time) {
        SequencedMap<String, Question> questions = new LinkedHashMap<>();
        for (Subject arm : List.of(stable, canary)) {
            String key = name + " " + arm.arm();
            query.histogram().ifPresent(it -> questions.put(key, Question.of(it, arm, PrometheusAnswer::buckets)));
            query.value().ifPresent(it -> questions.put(key, Question.ofGauge(it, arm)));
            query.counter().ifPresent(it -> {
                questions.put(key + ALL, Question.of(query.of().orElse(requests), arm, PrometheusAnswer::counters));
                questions.put(key, Question.of(it, arm, PrometheusAnswer::counters));
            });
        }
        Map<String, Map<JsonNode, Double>> now;
        try {
            now = client.ask(questions, time);
        } catch (UncheckedIOException e) {
            return Values.none(String.valueOf(e.getMessage()));
        }
        if (now.values().stream().allMatch(Map::isEmpty)) {
            return Values.none("Prometheus has no series for `" + questions.firstEntry().getValue().query() + "`");
        }
        var check = new Check(last.computeIfAbsent(rollout, _ -> new HashMap<>()), now);
        String one = name + " " + stable.arm();
        String other = name + " " + canary.arm();
        if (query.histogram().isPresent()) {
            return observations(check.buckets(one), check.buckets(other));
        }
        return query.counter().isPresent()
                ? new Values(check.events(one), check.events(other), Optional.empty())
                : new Values(check.values(one), check.values(other), Optional.empty());
    }

    private Values observations(Map<JsonNode, Double> stable, Map<JsonNode, Double> canary) {
        if (Buckets.torn(stable) || Buckets.torn(canary)) {
            return Values.none("some of its buckets are newer than others; with remote write, raise delaySeconds");
        }
        return Buckets.comparable(stable, canary)
                ? new Values(spread(stable), spread(canary), Optional.empty())
                : Values.none("the versions' histograms have different buckets");
    }

    private List<ValueCount> spread(Map<JsonNode, Double> growth) {
        return Buckets.counts(growth, chance).stream()
                .map(part -> new ValueCount(part.micros() / Buckets.MICROS, part.count())).toList();
    }

    /** One answer, and where the counters stood; reading a counter moves that on. */
    private record Check(Map<String, Map<JsonNode, Standing>> stood, Map<String, Map<JsonNode, Double>> now) {
        private CounterGrowth growth(String key, CounterGrowth requests) {
            return CounterGrowth.of(stood.getOrDefault(key, Map.of()), now.getOrDefault(key, Map.of()), requests,
                    CounterGrowth.CHECKS);
        }

        Map<JsonNode, Double> buckets(String key) {
            CounterGrowth grown = growth(key, CounterGrowth.NOTHING);
            Map<JsonNode, Double> same = grown.ofSameBuckets(stood.getOrDefault(key, Map.of()));
            stood.put(key, grown.standingBuckets());
            return same;
        }

        List<ValueCount> events(String key) {
            CounterGrowth all = growth(key + ALL, CounterGrowth.NOTHING);
            CounterGrowth events = growth(key, all);
            stood.put(key + ALL, all.standing());
            stood.put(key, events.standing());
            long trials = Math.round(all.total());
            long yes = Math.min(Math.round(events.total()), trials);
            return Stream.of(new ValueCount(0, trials - yes), new ValueCount(1, yes)).filter(some -> some.count() > 0)
                    .toList();
        }

        List<ValueCount> values(String key) {
            return now.getOrDefault(key, Map.of()).values().stream().sorted()
                    .map(value -> new ValueCount(value, 1)).toList();
        }
    }

    void forget(RolloutId rollout) {
        last.remove(rollout);
    }
}
