package io.althing.telemetry.prometheus;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where the values of one metric of a policy come from, in PromQL.
 *
 * @param histogram each of its observations is a value
 * @param counter each event is a 1, and each other request a 0
 * @param of counts those requests, if the source's own expression does not
 * @param value each series gives one value at each check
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
