package io.althing.telemetry.meter;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit.Cause;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrafficMetersTest {
    private static List<Double> edges(PrometheusMeterRegistry meters, String histogram) {
        return Pattern.compile(histogram + "_seconds_bucket.*le=\"([0-9.E-]+)\"").matcher(meters.scrape()).results()
                .map(edge -> Double.valueOf(edge.group(1))).toList();
    }

    @Test
    void the_buckets_of_answers_within_a_millisecond_are_as_narrow_as_the_others() {
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        new TrafficMeters(meters)
                .arm(new ArmKey(new ModelName("chat"), new VersionId("v1"), Optional.empty(), Optional.of(Arm.STABLE)));

        List<Double> edges = edges(meters, "answering");
        assertThat(edges).startsWith(0.00001).containsAll(edges(meters, "latency"));
        for (int i = 1; i < edges.size(); i++) {
            assertThat(edges.get(i) / edges.get(i - 1)).isLessThan(1.34);
        }
    }

    @Test
    void the_gateways_buckets_reach_above_its_longest_timeout() {
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        new TrafficMeters(meters)
                .arm(new ArmKey(new ModelName("chat"), new VersionId("v1"), Optional.empty(), Optional.of(Arm.STABLE)));

        assertThat(meters.scrape()).containsPattern("althing_gateway_answering_seconds_bucket.*le=\"70.0\"");
    }

    @Test
    void a_failure_at_once_is_an_error_and_no_time_of_answering() {
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        new TrafficMeters(meters)
                .arm(new ArmKey(new ModelName("chat"), new VersionId("v1"), Optional.empty(), Optional.of(Arm.STABLE)))
                .answered(new RequestOutcome("r", "u", Cause.BUCKET, true, 1_000, Optional.empty(), Optional.empty(),
                        Optional.empty()));

        assertThat(meters.get("althing.gateway.errors").counter().count()).isOne();
        assertThat(meters.get("althing.gateway.answering").timer().count()).isZero();
    }

    @Test
    void a_refused_request_is_counted_as_such_and_as_no_outcome_of_the_version() {
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        var arm = new TrafficMeters(meters)
                .arm(new ArmKey(new ModelName("chat"), new VersionId("v1"), Optional.empty(), Optional.of(Arm.STABLE)));
        for (boolean refused : new boolean[]{true, false}) {
            arm.answered(new RequestOutcome("r", "u", Cause.BUCKET, false, 1_000, Optional.empty(), Optional.empty(),
                    Optional.empty(), RequestMetrics.NONE,
                    new RequestOutcome.Part(false, 0, Optional.empty(), refused, false)));
        }

        assertThat(meters.scrape()).contains(
                "althing_gateway_refused_total{arm=\"stable\",model=\"chat\",version=\"v1\"} 1.0",
                "althing_gateway_requests_total{arm=\"stable\",model=\"chat\",version=\"v1\"} 0.0");
    }

    @Test
    void callers_who_are_turned_away_are_counted_for_a_model_that_was_never_loaded() {
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        TrafficObserver.none().and(new TrafficMeters(meters)).turnedAway(new ModelName("chat"));

        assertThat(meters.scrape()).contains("althing_gateway_turned_away_total{model=\"chat\"} 1.0");
    }

    @Test
    void among_many_models_only_busy_and_compared_versions_have_histograms() {
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        var traffic = new TrafficMeters(meters);
        var answer = new RequestOutcome("r", "u", Cause.BUCKET, false, 1_000, Optional.empty(), Optional.empty(),
                Optional.empty());
        traffic.arm(new ArmKey(new ModelName("compared"), new VersionId("v1"),
                Optional.of(new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAZZ")), Optional.of(Arm.CANARY)));
        List<TrafficObserver.ArmObserver> arms = IntStream.range(0, Series.FEW_MODELS + 1).mapToObj(i -> traffic.arm(
                new ArmKey(new ModelName("m" + i), new VersionId("v1"), Optional.empty(), Optional.of(Arm.STABLE))))
                .toList();
        Supplier<List<String>> timed = () -> meters.get("althing.gateway.latency").timers().stream()
                .map(timer -> timer.getId().getTag("model")).toList();

        arms.forEach(arm -> arm.answered(answer));
        IntStream.range(0, 9).forEach(_ -> arms.getLast().answered(answer));
        traffic.review();
        assertThat(timed.get()).containsExactlyInAnyOrder("compared", "m" + Series.FEW_MODELS);

        traffic.review();
        assertThat(timed.get()).containsExactly("compared");
        assertThat(meters.scrape())
                .contains("althing_gateway_requests_total{arm=\"stable\",model=\"m0\",version=\"v1\"} 1.0");
    }
}
