package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.prometheus.PrometheusCluster;
import io.althing.telemetry.prometheus.PrometheusSource;
import java.net.http.HttpClient;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One process counts both versions. Its scrapes are stored, and it restarts, at awkward moments. */
class ScrapeTimingTest {
    private static final ModelName MODEL = new ModelName("digits");
    private static final RolloutId ROLLOUT = new RolloutId("01JDEMXAMP0000000000000000");

    private final HttpClient http = HttpClient.newHttpClient();
    private final StubPrometheus server = new StubPrometheus(this::answers);
    private PrometheusSource source = new PrometheusSource(PrometheusSource.Settings.ofGateway(server.address()),
            http, InstantSource.system());
    private volatile String labels = "'instance':'a'";
    private volatile Supplier<Counts> stored = () -> new Counts(0, 0, 0, 0);
    private volatile BooleanSupplier failing = () -> false;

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

    private Function<String, JsonNode> answers() {
        Counts counts = stored.get();
        if (failing.getAsBoolean()) {
            return query -> JsonNodeFactory.instance.objectNode().put("error", "not ready");
        }
        return query -> StubPrometheus
                .vector(counts.of(query) < 0 || query.contains("bucket") || query.contains("timestamp(")
                        ? ""
                        : "{'metric':{" + labels + "},'value':[1,'" + counts.of(query) + "']}");
    }

    @AfterEach
    void stop() {
        http.shutdownNow();
        server.close();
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

    private void sumOrZero() {
        sumOrZero("or vector(0)");
    }

    private void sumOrZero(String zero) {
        labels = "";
        var usual = PrometheusSource.Settings.ofGateway(server.address());
        source = new PrometheusSource(
                new PrometheusSource.Settings(server.address(), "sum(" + usual.requests() + ") " + zero,
                        "sum(" + usual.errors() + ") " + zero, usual.latency(), usual.timeout()),
                http, InstantSource.system());
    }

    @Test
    void scrapes_that_are_stored_during_a_check_count_whole() {
        var asked = new AtomicInteger();
        // with even growth, counts of different scrapes would have the same differences
        stored = () -> Counts.ofScrapes(1 << asked.incrementAndGet());
        check();
        Counts seen = check();
        assertThat(seen.canary()).isPositive();
        assertThat(seen).isEqualTo(Counts.ofScrapes((int) seen.canary() / 1_000));
    }

    @Test
    void replicas_behind_a_load_balancer_give_requests_and_errors_of_the_same_scrapes() {
        var behind = new Random(1);
        check(Counts.ofScrapes(10));
        for (int scrape = 11; scrape < 30; scrape++) {
            int newest = scrape;
            stored = () -> Counts.ofScrapes(newest - behind.nextInt(2));
            Counts seen = check();
            assertThat(seen).isEqualTo(Counts.ofScrapes((int) seen.canary() / 1_000));
        }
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

    @ParameterizedTest
    @ValueSource(strings = {"or vector(0)", "or 0", "OR on() 0", "default 0"})
    void the_zero_that_an_expression_gives_for_a_failed_scrape_is_no_restart(String zero) {
        sumOrZero(zero);
        check(Counts.ofScrapes(100));
        check(new Counts(0, 0, 0, 0));
        assertThat(check(Counts.ofScrapes(102))).isEqualTo(Counts.ofScrapes(2));
    }

    @Test
    void the_zero_that_an_expression_gives_for_a_failed_scrape_is_no_beginning() {
        sumOrZero();
        check(new Counts(0, 0, 0, 0));
        assertThat(check(Counts.ofScrapes(100))).isEqualTo(Counts.ofScrapes(0));
        assertThat(check(Counts.ofScrapes(101))).isEqualTo(Counts.ofScrapes(1));
    }

    @Test
    void an_expression_in_a_yaml_block_leaves_other_clusters_out() {
        assertThat(PrometheusCluster.only("town", "althing_gateway_requests_total{arm=\"$arm\"}\n"))
                .endsWith("althing_agent_cluster{althing_cluster!=\"town\"}");
    }

    @Test
    void sums_of_errors_count_from_their_first_and_from_a_restart() {
        sumOrZero();
        check(new Counts(90_000, 0, 30_000, 0));
        assertThat(check(new Counts(93_000, 60, 31_000, 20))).isEqualTo(Counts.ofScrapes(1));
        check(new Counts(300, 0, 100, 0));
        assertThat(check(new Counts(3_300, 60, 1_100, 20))).isEqualTo(Counts.ofScrapes(1));
    }

    /** Which replica answers each query: b was scraped before an outage, a in it, and B is b's first scrape after the rollback. */
    @ParameterizedTest
    @ValueSource(strings = {"babababababababababBaB", "aaaaaaaaaaaabbbbbaBaB"})
    void a_recovery_behind_a_load_balancer_has_no_request_from_before_the_rollback(String replicas) {
        var asked = new AtomicInteger();
        stored = () -> {
            int query = asked.getAndIncrement();
            return query >= replicas.length() ? new Counts(14_000, 1_500, 0, 0) : switch (replicas.charAt(query)) {
                case 'b' -> new Counts(10_000, 0, 0, 0);
                case 'a' -> new Counts(11_000, 1_000, 0, 0);
                default -> new Counts(12_000, 1_500, 0, 0);
            };
        };
        source.takenBack(MODEL, Optional.empty());
        ArmWindow seen = ArmWindow.EMPTY;
        while (asked.get() <= replicas.length()) {
            seen = seen.plus(source.drainStable(MODEL));
        }

        assertThat(seen.errors()).isZero();
        assertThat(seen.requests()).isEqualTo(2_000);
    }

    @Test
    void a_recovery_counts_while_one_of_two_replicas_fails() {
        var asked = new AtomicInteger();
        stored = () -> Counts.ofScrapes(1);
        failing = () -> asked.incrementAndGet() % 2 == 0;
        source.drainStable(MODEL);

        failing = () -> false;
        stored = () -> Counts.ofScrapes(2);
        assertThat(source.drainStable(MODEL).requests()).isEqualTo(3_000);
    }
}
