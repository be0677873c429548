package io.althing.telemetry.prometheus;

import static io.althing.telemetry.prometheus.PrometheusSource.ERRORS;
import static io.althing.telemetry.prometheus.PrometheusSource.LATENCY;
import static io.althing.telemetry.prometheus.PrometheusSource.REQUESTS;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.function.Predicate;

/** How an arm's counters grew. */
record Growth(CounterGrowth requests, CounterGrowth errors, CounterGrowth latency) {
    /** There are errors of requests that are not counted yet, as when the series of a scrape arrive apart. */
    boolean torn() {
        return errors.total() > requests.total();
    }

    /** The arm's series are new and count from the next reading on; what the other arm showed until then has nothing to be compared with. */
    boolean begins() {
        return !requests.appeared().isEmpty() && requests.total() == 0;
    }

    Growth only(Predicate<JsonNode> counted) {
        return new Growth(requests.only(counted), errors.only(counted), latency.only(counted));
    }

    void into(String arm, Map<String, Map<JsonNode, CounterGrowth.Standing>> next) {
        next.put(arm + REQUESTS, requests.standing());
        next.put(arm + ERRORS, errors.standing());
        next.put(arm + LATENCY, latency.standingBuckets());
    }
}
