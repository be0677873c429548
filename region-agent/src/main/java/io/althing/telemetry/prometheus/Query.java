package io.althing.telemetry.prometheus;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where the values of one metric of a policy come from, in PromQL.
 *
 * @param histogram A native histogram or classic buckets, for a {@code quantile} or a {@code mean}. Each observation is a value.
 * @param counter A counter of events, for a {@code rate}. Each event is a 1, and each other request a 0.
 * @param of The counter of those requests. Default: {@code requests}.
 * @param value Any instant vector, for a guard or a {@code mean}. Each series gives one value at each check, so {@code alpha} does not cover it.
 */
public record Query(Optional<String> histogram, Optional<String> counter, Optional<String> of, Optional<String> value) {
    /** @throws IllegalArgumentException naming the field and what it must be */
    public Query {
        if (Stream.of(histogram, counter, value).filter(Optional::isPresent).count() != 1) {
            throw new IllegalArgumentException("give one of histogram, counter and value");
        }
        if (of.isPresent() && counter.isEmpty()) {
            throw new IllegalArgumentException("of has no effect without counter");
        }
        histogram.ifPresent(expression -> Subject.require("histogram", expression));
        counter.ifPresent(expression -> Subject.require("counter", expression));
        of.ifPresent(expression -> Subject.require("of", expression));
    }
}
