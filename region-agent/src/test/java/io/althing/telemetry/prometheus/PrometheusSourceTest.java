package io.althing.telemetry.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.telemetry.RealPrometheus;
import io.althing.telemetry.RealPrometheus.Counters;
import io.althing.telemetry.StubPrometheus;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindow.LatencyCount;
import io.althing.telemetry.count.ArmWindows;
import io.althing.web.Http;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against a real Prometheus server. */
class PrometheusSourceTest {
    private static final ModelName MODEL = new ModelName("digits");
    private static final RolloutId ROLLOUT = new RolloutId("01JDEMXAMP0000000000000000");

    @TempDir
    Path directory = Path.of("");

    private static PrometheusSource source(URI address) {
        return new PrometheusSource(PrometheusSource.Settings.ofGateway(address).in(new Region("eu-west")),
                HttpClient.newHttpClient(),
                InstantSource.system());
    }

    private static Counters stable(int requests, int errors) {
        return new Counters("stable", requests, errors);
    }

    private static Counters canary(int requests, int errors) {
        return new Counters("canary", requests, errors);
    }

    private static void needsPrometheus() {
        assumeTrue(RealPrometheus.present(), "needs the Debian package prometheus, or root to install it");
    }

    @Test
    @Tag("long")
    void counts_of_a_check_are_differences_of_the_counters_of_the_own_region_and_cluster_restarts_included()
            throws Exception {
        needsPrometheus();
        try (RealPrometheus server = new RealPrometheus(directory)) {
            PrometheusSource source = source(server.address());
            source.within("town");
            server.shows(stable(1000, 10), new Counters("canary", 50, 1, "eu-west", "town"),
                    new Counters("canary", 10, 10, "us-east", "town"),
                    new Counters("canary", 10, 10, "eu-west", "staging"));
            server.await(1000);
            assertThat(source.drain(MODEL, ROLLOUT)).isEqualTo(ArmWindows.EMPTY);
            server.shows(stable(1900, 28), new Counters("canary", 150, 6, "eu-west", "town"),
                    new Counters("canary", 900, 900, "us-east", "town"),
                    new Counters("canary", 900, 900, "eu-west", "staging"));
            ArmWindows check = checks(source, 900);
            assertThat(check.stable().requests()).isEqualTo(900);
            assertThat(check.stable().errors()).isEqualTo(18);
            assertThat(check.canary().requests()).isEqualTo(100);
            assertThat(check.canary().errors()).isEqualTo(5);
            assertThat(check.canary().latencies().stream().collect(Collectors.partitioningBy(
                    latency -> latency.micros() > 50_000, Collectors.summingLong(LatencyCount::count))))
                    .containsEntry(false, 80L).containsEntry(true, 20L);
            server.shows(stable(40, 2), new Counters("canary", 10, 0, "eu-west", "town"));
            ArmWindows next = checks(source, 40);
            assertThat(next.stable().requests()).isEqualTo(40);
            assertThat(next.canary().requests()).isEqualTo(10);
        }
    }

    @Test
    @Tag("long")
    void counters_missing_while_the_gateway_is_not_scraped_do_not_count_anew_when_they_come_back() throws Exception {
        needsPrometheus();
        try (RealPrometheus server = new RealPrometheus(directory)) {
            PrometheusSource source = source(server.address());
            server.shows(stable(1000, 10), canary(50, 1));
            server.await(1000);
            assertThat(source.drain(MODEL, ROLLOUT)).isEqualTo(ArmWindows.EMPTY);
            server.shows();
            server.await(0);
            assertThat(source.drain(MODEL, ROLLOUT).stable().requests()).isZero();
            server.shows(stable(1100, 11), canary(60, 1));
            ArmWindows back = checks(source, 100);
            assertThat(back.stable().requests()).isEqualTo(100);
            assertThat(back.canary().requests()).isEqualTo(10);
            assertThat(back.canary().errors()).isZero();
            readsLongExpressionsAndNamesAFaultyOne(server);
            noticesOldSamplesBehindASum(server);
        }
    }

    /** Asked about the future, the server repeats its last samples, as it does when they have stopped. */
    private static void noticesOldSamplesBehindASum(RealPrometheus server) {
        var usual = PrometheusSource.Settings.ofGateway(server.address());
        var ahead = new AtomicReference<>(Duration.ZERO);
        PrometheusSource summed = new PrometheusSource(
                new PrometheusSource.Settings(server.address(), "sum by (instance) (" + usual.requests() + ")",
                        usual.errors(), usual.latency(), usual.timeout()),
                Http.client(), () -> InstantSource.system().instant().plus(ahead.get()));
        assertThat(Stream.of(-100, 0, 0, 100).map(seconds -> {
            ahead.set(Duration.ofSeconds(seconds));
            summed.drain(MODEL, ROLLOUT);
            return summed.stalled(ROLLOUT);
        })).containsExactly(false, false, false, true);
    }

    private static void readsLongExpressionsAndNamesAFaultyOne(RealPrometheus server) {
        var usual = PrometheusSource.Settings.ofGateway(server.address());
        PrometheusSource commented = new PrometheusSource(
                new PrometheusSource.Settings(server.address(), usual.requests() + " # " + "x".repeat(4_000),
                        usual.errors(), usual.latency(), usual.timeout()),
                Http.client(), InstantSource.system());
        commented.drain(MODEL, ROLLOUT);
        server.shows(stable(1150, 11), canary(70, 1));
        assertThat(checks(commented, 50).canary().requests()).isEqualTo(10);

        PrometheusSource faulty = new PrometheusSource(new PrometheusSource.Settings(server.address(), usual.requests(),
                usual.errors() + "[1m]", usual.latency(), usual.timeout()), Http.client(), InstantSource.system());
        assertThatThrownBy(() -> faulty.drain(MODEL, ROLLOUT)).hasMessageContaining("`althing_gateway_errors_total")
                .hasMessageContaining("without a range");
    }

    @Test
    void a_server_that_does_not_answer_is_named() {
        PrometheusSource source = source(URI.create("http://127.0.0.1:1"));
        assertThatThrownBy(() -> source.drain(MODEL, ROLLOUT)).isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("http://127.0.0.1:1").hasMessageContaining("althing_gateway_requests_total");
    }

    @Test
    void a_clock_that_is_set_back_counts_no_request_twice_also_if_it_was_far_ahead() throws Exception {
        var server = StubPrometheus.serving(query -> {
            double second = Double.parseDouble(query.substring(query.lastIndexOf('=') + 1));
            String series = query.contains("requests") && second < 5_000
                    ? "{'metric':{},'value':[1,'" + second + "']}"
                    : "";
            return series;
        });
        try (HttpClient http = HttpClient.newHttpClient()) {
            var second = new AtomicInteger();
            var source = new PrometheusSource(
                    PrometheusSource.Settings
                            .ofGateway(server.address()),
                    http, () -> Instant.ofEpochSecond(second.get()));
            long counted = 0;
            for (int shown : List.of(1_000, 1_100, 9_000, 1_010, 1_020, 1_030, 1_130)) {
                second.set(shown);
                counted += source.drainStable(MODEL).requests();
            }

            assertThat(counted).isEqualTo(130);
        } finally {
            server.close();
        }
    }

    @Test
    void errors_that_arrive_before_their_requests_are_not_lost() throws Exception {
        var asked = new AtomicInteger();
        var server = StubPrometheus.serving(query -> {
            boolean scraped = asked.incrementAndGet() > 7;
            int value = query.contains("bucket")
                    ? 0
                    : query.contains("errors") ? scraped ? 18 : 0 : scraped ? 1900 : 1000;
            return query.contains("bucket") ? "" : "{'metric':{},'value':[1,'" + value + "']}";
        });
        try {
            PrometheusSource source = source(server.address());
            assertThat(source.drain(MODEL, ROLLOUT)).isEqualTo(ArmWindows.EMPTY);
            ArmWindow stable = source.drain(MODEL, ROLLOUT).stable();
            assertThat(stable.requests()).isEqualTo(900);
            assertThat(stable.errors()).isEqualTo(18);
        } finally {
            server.close();
        }
    }

    /** Checks, added up, until they have so many of stable's requests; a scrape that fails meanwhile leaves a check without any. */
    private static ArmWindows checks(PrometheusSource source, long stable) {
        ArmWindows sum = ArmWindows.EMPTY;
        long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
        while (sum.stable().requests() < stable && System.nanoTime() < deadline) {
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            ArmWindows check = source.drain(MODEL, ROLLOUT);
            sum = new ArmWindows(sum.stable().plus(check.stable()), sum.canary().plus(check.canary()));
        }
        return sum;
    }

    @Test
    void a_server_that_starts_is_not_taken_for_a_wrong_address() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(503, 0);
            exchange.getResponseBody().write("Service Unavailable".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        try {
            PrometheusSource source = source(URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
            assertThatThrownBy(() -> source.drain(MODEL, ROLLOUT)).hasMessageContaining("may be starting");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void a_process_that_freezes_within_its_answer_holds_up_no_check() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(':');
            exchange.getResponseBody().flush();
        });
        server.start();
        try {
            URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
            var source = new PrometheusSource(
                    new PrometheusSource.Settings(address, "$arm", "$arm", "$arm", Duration.ofSeconds(1)),
                    Http.client(), InstantSource.system());
            assertThat(CompletableFuture.supplyAsync(() -> source.drain(MODEL, ROLLOUT)))
                    .failsWithin(Duration.ofSeconds(10)).withThrowableThat()
                    .withCauseInstanceOf(UncheckedIOException.class);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void errors_that_begin_some_checks_after_a_restart_count_from_zero() throws Exception {
        assertThat(errors(new int[][]{{9000, 400}, {100, -1}, {200, 100}, {300, 200}, {400, 300}})).isEqualTo(300);
    }

    @Test
    void a_replica_that_has_not_seen_the_first_errors_yet_does_not_make_them_count_twice() throws Exception {
        assertThat(errors(new int[][]{{1000, 0}, {1100, 20}, {1000, 0}, {1200, 20}})).isEqualTo(20);
    }

    @Test
    void buckets_that_remote_write_brings_one_after_the_other_invent_no_slow_requests() throws Exception {
        assertThat(latencies(new int[][]{{0, 0, 0}, {100, 0, 100}, {200, 200, 200}, {300, 300, 300}}))
                .containsExactly(0L, 0L, 0L, 100L);
        assertThat(latencies(new int[][]{{100, 0, 100}, {200, 200, 200}, {300, 300, 300}}))
                .as("the first reading was not whole").containsExactly(0L, 0L, 100L);
    }

    @Test
    void a_request_that_ends_during_a_scrape_costs_no_check_its_latencies() throws Exception {
        assertThat(latencies(new int[][]{{0, 0, 0}, {20, 20, 19}})).containsExactly(0L, 20L);
    }

    /** How many latencies each check has, given where the buckets up to 0.1 s, 1 s and infinity stand at each. */
    private static List<Long> latencies(int[][] checks) throws Exception {
        var check = new AtomicInteger();
        var server = StubPrometheus.serving(query -> {
            int[] now = checks[check.get()];
            String series = query.contains("bucket") ? """
                    {"metric":{"le":"0.1"},"value":[1,"%d"]},{"metric":{"le":"1"},"value":[1,"%d"]},
                    {"metric":{"le":"+Inf"},"value":[1,"%d"]}""".formatted(now[0], now[1], now[2]) : "";
            return series;
        });
        try {
            PrometheusSource source = source(server.address());
            List<Long> counts = new ArrayList<>();
            for (; check.get() < checks.length; check.incrementAndGet()) {
                counts.add(source.drainStable(MODEL).latencies().stream().mapToLong(LatencyCount::count).sum());
            }
            return counts;
        } finally {
            server.close();
        }
    }

    /** The errors of all checks, given where requests and errors stand at each; -1 is a missing series. */
    private static long errors(int[][] checks) throws Exception {
        var check = new AtomicInteger();
        var server = StubPrometheus.serving(query -> {
            int value = query.contains("bucket") ? -1 : checks[check.get()][query.contains("errors") ? 1 : 0];
            String series = value < 0 ? "" : "{\"metric\":{\"instance\":\"a\"},\"value\":[1,\"" + value + "\"]}";
            return series;
        });
        try {
            PrometheusSource source = source(server.address());
            long errors = 0;
            for (; check.get() < checks.length; check.incrementAndGet()) {
                errors += source.drainStable(MODEL).errors();
            }
            return errors;
        } finally {
            server.close();
        }
    }

    @Test
    void a_second_attempt_is_not_counted_from_the_counters_of_the_first() throws Exception {
        int[] first = {3500, 1200};

        assertThat(attempt(first, new int[][]{{-1, -1}, {2000, 20}, {4000, 40}}).getLast().canary())
                .extracting(ArmWindow::requests, ArmWindow::errors).containsExactly(2000L, 20L);
        assertThat(attempt(first, new int[][]{{5, -1}, {2005, 200}}).getLast().canary())
                .extracting(ArmWindow::requests, ArmWindow::errors).containsExactly(2000L, 200L);
    }

    @Test
    void both_versions_count_from_the_check_in_which_the_canary_is_first_seen() throws Exception {
        assertThat(attempt(new int[]{-1, -1}, new int[][]{{-1, -1}, {300, 3}, {600, 6}}))
                .extracting(check -> check.stable().requests()).containsExactly(0L, 0L, 9000L);
    }

    /** A rollout's checks, given where the canary's requests and errors stood some minutes before, and stand at each; -1 is a missing series. */
    private static List<ArmWindows> attempt(int[] earlier, int[][] checks) throws Exception {
        var check = new AtomicInteger();
        var server = StubPrometheus.serving(query -> {
            int[] canary = query.contains("_over_time") ? earlier : checks[check.get()];
            int[] arm = query.contains("canary") ? canary : new int[]{9000 * check.get(), 0};
            int value = query.contains("bucket") ? -1 : arm[query.contains("errors") ? 1 : 0];
            String series = value < 0 ? "" : "{\"metric\":{\"instance\":\"a\"},\"value\":[1,\"" + value + "\"]}";
            return series;
        });
        try {
            PrometheusSource source = source(server.address());
            List<ArmWindows> all = new ArrayList<>();
            for (; check.get() < checks.length; check.incrementAndGet()) {
                all.add(source.drain(MODEL, ROLLOUT));
            }
            return all;
        } finally {
            server.close();
        }
    }

    @Test
    void a_process_that_restarts_does_not_make_the_old_errors_of_another_count() throws Exception {
        var later = new AtomicBoolean();
        var server = StubPrometheus.serving(query -> {
            String both = """
                    {"metric":{"instance":"a"},"value":[1,"%d"]},{"metric":{"instance":"b"},"value":[1,"%d"]}""";
            String errors = later.get() ? both.formatted(2, 499) : both.formatted(5, 500);
            String requests = later.get() ? both.formatted(600, 89_990) : both.formatted(90_000, 90_000);
            String series = query.contains("bucket") ? "" : query.contains("errors") ? errors : requests;
            return series;
        });
        try {
            URI address = server.address();
            PrometheusSource source = source(address);
            source.drainStable(MODEL);
            later.set(true);
            assertThat(source.drainStable(MODEL).errors()).isEqualTo(2);
        } finally {
            server.close();
        }
    }
}
