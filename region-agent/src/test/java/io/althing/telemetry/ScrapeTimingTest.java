package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.althing.registry.ModelName;
import io.althing.registry.RolloutId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One process counts both versions. Its scrapes are stored, and it restarts, at awkward moments. */
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class ScrapeTimingTest {
    private static final ModelName MODEL = new ModelName("digits");
    private static final RolloutId ROLLOUT = new RolloutId("01JDEMXAMP0000000000000000");

    private final HttpClient http = HttpClient.newHttpClient();
    private final HttpServer server;
    private final PrometheusSource source;
    private volatile String labels = "'instance':'a'";
    private volatile Supplier<Counts> stored = () -> new Counts(0, 0, 0, 0);

    /** A count below 0 is a missing series. */
    private record Counts(long stable, long stableErrors, long canary, long canaryErrors) {
        static Counts ofScrapes(int scrapes) {
            return new Counts(3_000L * scrapes, 60L * scrapes, 1_000L * scrapes, 20L * scrapes);
        }

        long of(String query) {
            if (query.contains("canary")) {
                return query.contains("errors") ? canaryErrors : canary;
            }
            return query.contains("errors") ? stableErrors : stable;
        }
    }

    ScrapeTimingTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        source = new PrometheusSource(
                PrometheusSource.Settings.ofGateway(URI.create("http://127.0.0.1:" + server.getAddress().getPort())),
                http, InstantSource.system());
    }

    private void answer(HttpExchange exchange) throws IOException {
        String query = exchange.getRequestURI().getQuery();
        long count = stored.get().of(query);
        String series = count < 0 || query.contains("bucket")
                ? ""
                : "{'metric':{" + labels + "},'value':[1,'" + count + "']}";
        byte[] body = ("{'data':{'resultType':'vector','result':[" + series + "]}}").replace('\'', '"')
                .getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @AfterEach
    void stop() {
        http.shutdownNow();
        server.stop(0);
    }

    private Counts check() {
        ArmWindows seen = source.drain(MODEL, ROLLOUT);
        return new Counts(seen.stable().requests(), seen.stable().errors(), seen.canary().requests(),
                seen.canary().errors());
    }

    private Counts check(Counts standing) {
        stored = () -> standing;
        return check();
    }

    private Counts checkWhileStored(int scrape, int questionsBefore) {
        var asked = new AtomicInteger();
        stored = () -> Counts.ofScrapes(asked.incrementAndGet() > questionsBefore ? scrape : scrape - 1);
        return check();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void a_scrape_that_is_stored_between_two_questions_counts_whole(int questionsBefore) {
        checkWhileStored(2, questionsBefore);
        assertThat(check(Counts.ofScrapes(4))).isEqualTo(Counts.ofScrapes(2));
        assertThat(checkWhileStored(7, questionsBefore)).isEqualTo(Counts.ofScrapes(3));
    }

    @Test
    void a_server_whose_counters_never_rest_is_read_all_the_same() {
        var asked = new AtomicInteger();
        stored = () -> Counts.ofScrapes(asked.incrementAndGet());
        check();
        assertThat(check().canary()).isPositive();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 500, 1_010})
    void a_young_canary_is_not_compared_with_its_counts_from_before_a_restart(int afterRestart) {
        check(new Counts(900_000, 18_000, 1_000, 12));
        var restarted = new Counts(3_000, 60, afterRestart, afterRestart < 0 ? -1 : 21);

        assertThat(List.of(check(restarted), check(new Counts(3_100, 62, 1_020, 22))))
                .allSatisfy(seen -> assertThat(seen.canaryErrors()).isLessThanOrEqualTo(1));
        assertThat(check(new Counts(6_100, 122, 2_020, 42))).isEqualTo(Counts.ofScrapes(1));
    }

    @Test
    void a_restart_that_both_versions_show_counts_from_zero() {
        check(Counts.ofScrapes(100));
        assertThat(check(Counts.ofScrapes(1))).isEqualTo(Counts.ofScrapes(1));
    }

    @Test
    void a_sum_over_all_processes_of_the_stable_version_says_nothing_of_the_canarys() {
        labels = "'job':'shop'";
        check(new Counts(900_000, 18_000, 1_000, 20));
        assertThat(check(new Counts(3_000, 60, 2_000, 40))).isEqualTo(Counts.ofScrapes(1));
    }
}
