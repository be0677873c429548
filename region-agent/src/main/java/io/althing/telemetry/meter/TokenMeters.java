package io.althing.telemetry.meter;

import io.althing.registry.policy.MetricNames;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** One arm's meters of a language model. Each appears with its first value, so other models have none. Safe for use by several threads. */
final class TokenMeters {
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double REQUESTS_PER_COST = 1_000;

    private final MeterRegistry registry;
    private final Tags tags;
    private final Map<String, Meter> meters = new ConcurrentHashMap<>();

    TokenMeters(MeterRegistry registry, Tags tags) {
        this.registry = registry;
        this.tags = tags;
    }

    void count(Map<String, Double> values) {
        values.forEach((name, value) -> {
            if (MetricNames.MEASURED.contains(name)) {
                Meter meter = meters.computeIfAbsent(name, this::register);
                if (meter instanceof Timer timer) {
                    timer.record((long) (value * NANOS_PER_MILLI), TimeUnit.NANOSECONDS);
                } else if (meter instanceof Counter counter) {
                    counter.increment(name.equals(MetricNames.COST) ? value / REQUESTS_PER_COST : value);
                }
            }
        });
    }

    private Meter register(String metric) {
        return switch (metric) {
            case MetricNames.TOKEN_MILLIS -> Timer.builder("althing.gateway.token").tags(tags)
                    .description("An answer's time for each token after the first. Labels: model, version, arm.")
                    .publishPercentileHistogram()
                    .maximumExpectedValue(Duration.ofSeconds(2)).register(registry);
            case MetricNames.INPUT_TOKENS ->
                counter("althing.gateway.input.tokens", "Tokens of prompts. Labels: model, version, arm.");
            case MetricNames.OUTPUT_TOKENS ->
                counter("althing.gateway.output.tokens", "Generated tokens. Labels: model, version, arm.");
            case MetricNames.COST -> counter("althing.gateway.cost",
                    "The cost of the tokens, by the backend's prices. Labels: model, version, arm.");
            case MetricNames.TRUNCATED -> counter("althing.gateway.truncated",
                    "Answers that were cut at their length limit. Labels: model, version, arm.");
            case MetricNames.INVALID_JSON -> counter("althing.gateway.invalid.json",
                    "Answers that should be JSON and are not. Labels: model, version, arm.");
            default -> throw new IllegalArgumentException("the gateway does not measure " + metric);
        };
    }

    private Counter counter(String name, String description) {
        return Counter.builder(name).tags(tags).description(description).register(registry);
    }

    void remove() {
        meters.values().forEach(registry::remove);
    }
}
