package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.Measured;
import io.althing.telemetry.prometheus.PrometheusSource;
import io.althing.telemetry.prometheus.Query;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server whose series name versions and whose histograms are native, behind a real Prometheus. */
class QueriesTest {
    private static final ModelName MODEL = new ModelName("digits");
    private static final RolloutId ROLLOUT = new RolloutId("01JDEMXAMP0000000000000000");
    private static final String OF = "{service=~\"$model-$version\"}";
    private static final Optional<String> NO = Optional.empty();

    private interface Fields {
        void write(CodedOutputStream out) throws IOException;
    }

    private static ByteString message(Fields fields) throws IOException {
        ByteString.Output bytes = ByteString.newOutput();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        fields.write(out);
        out.flush();
        return bytes.toByteString();
    }

    /** A MetricFamily of io.prometheus.client with one series, after its length. */
    private static ByteString family(String name, int type, String label, String text, int field, Fields value)
            throws IOException {
        return message(page -> page.writeBytesNoTag(message(family -> {
            family.writeString(1, name);
            family.writeEnum(3, type);
            family.writeBytes(4, message(metric -> {
                metric.writeBytes(1, message(pair -> {
                    pair.writeString(1, label);
                    pair.writeString(2, text);
                }));
                metric.writeBytes(field, message(value));
            }));
        })));
    }

    private static ByteString gauge(String name, String label, String text, double value) throws IOException {
        return family(name, 1, label, text, 2, gauge -> gauge.writeDouble(1, value));
    }

    /** All requests took more than half of 2^bucket ms, and up to that. */
    private static ByteString server(String service, int requests, int bucket, int cut, int memory) throws IOException {
        return gauge("answers_total", "service", service, requests).concat(gauge("cut_total", "service", service, cut))
                .concat(gauge("memory", "service", service, memory))
                .concat(family("took_ms", 4, "service", service, 7, histogram -> {
                    histogram.writeUInt64(1, requests);
                    histogram.writeDouble(2, requests);
                    histogram.writeSInt32(5, 0);
                    histogram.writeDouble(6, 1e-9);
                    histogram.writeBytes(12, message(span -> {
                        span.writeSInt32(1, bucket);
                        span.writeUInt32(2, 1);
                    }));
                    histogram.writeSInt64(13, requests);
                }));
    }

    private static void show(RealPrometheus prometheus, PrometheusSource source, int round) throws IOException {
        prometheus.shows(
                server("digits-1.1", 100 * round, 4, 0, 10).concat(server("digits-1.2", 7 * round, 7, 2 * round, 30))
                        .concat(server("digits-1x2", 1000 * round, 9, round, 99)).toByteArray());
        RealPrometheus.await(source, 100L * round);
    }

    @Test
    void any_series_of_a_version_is_a_metric_and_one_without_series_is_named_at_once(@TempDir Path directory)
            throws IOException {
        assumeTrue(RealPrometheus.present());
        try (var prometheus = new RealPrometheus(directory, true); var http = HttpClient.newHttpClient()) {
            var source = new PrometheusSource(new PrometheusSource.Settings(prometheus.address(), "answers_total" + OF,
                    "errors_total" + OF, "took_ms" + OF, Duration.ofSeconds(30), true,
                    Map.of("took", new Query(Optional.of("took_ms" + OF), NO, NO, NO),
                            "cut", new Query(NO, Optional.of("cut_total" + OF), NO, NO),
                            "full", new Query(NO, NO, NO, Optional.of("memory" + OF + " > bool 20")),
                            "typo", new Query(Optional.of("tok_ms" + OF), NO, NO, NO))),
                    http, InstantSource.system());
            source.stable(MODEL, new VersionId("1.1"));
            source.candidate(MODEL, new VersionId("1.2"), Optional.of(new VersionId("1.1")));
            source.judge(MODEL, Set.of("took", "cut", "full", "typo"));
            show(prometheus, source, 1);
            source.drain(MODEL, ROLLOUT);
            assertThat(source.unmeasured(ROLLOUT)).containsOnlyKeys("typo")
                    .containsValue("Prometheus has no series for `tok_ms{service=~\"digits-1[.]1\"}`");

            show(prometheus, source, 2);
            ArmWindows seen = source.drain(MODEL, ROLLOUT);
            assertThat(seen.stable().requests()).isEqualTo(100);
            assertThat(seen.canary().requests()).isEqualTo(7);
            assertThat(seen.stable().latencies()).allMatch(some -> some.micros() > 8_000 && some.micros() <= 16_000);
            assertThat(seen.canary().latencies()).allMatch(some -> some.micros() > 64_000 && some.micros() <= 128_000);
            assertThat(seen.canary().latencies().stream().mapToLong(ArmWindow.LatencyCount::count).sum()).isEqualTo(7);
            assertThat(values(seen.canary(), "took").n()).isEqualTo(7);
            assertThat(values(seen.canary(), "took").counts())
                    .allMatch(some -> some.value() > 64 && some.value() <= 128);
            assertThat(values(seen.canary(), "cut").counts()).containsExactly(new Measured.ValueCount(0, 5),
                    new Measured.ValueCount(1, 2));
            assertThat(values(seen.canary(), "full").counts()).containsExactly(new Measured.ValueCount(1, 1));
            assertThat(values(seen.stable(), "full").counts()).containsExactly(new Measured.ValueCount(0, 1));

            var withoutLatency = new PrometheusSource(new PrometheusSource.Settings(prometheus.address(),
                    "answers_total" + OF, "errors_total" + OF, "nothing" + OF, Duration.ofSeconds(30)), http,
                    InstantSource.system());
            withoutLatency.stable(MODEL, new VersionId("1.1"));
            withoutLatency.judge(MODEL, Set.of("error_rate", "latency_p95"));
            withoutLatency.drain(MODEL, ROLLOUT);
            assertThat(withoutLatency.unmeasured(ROLLOUT)).containsOnlyKeys("latency_p95");
        }
    }

    private static Measured values(ArmWindow arm, String metric) {
        return arm.values().stream().filter(values -> values.name().equals(metric)).findFirst().orElseThrow();
    }
}
