package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.prometheus.PrometheusSource;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** The newest samples of a server are older than the time that it is asked about. Times are seconds. */
class SampleTimesTest {
    private static final ModelName MODEL = new ModelName("digits");
    private static final RolloutId ROLLOUT = new RolloutId("01JDEMXAMP0000000000000000");
    private static final long ROLLBACK = 1_200;

    private final HttpClient http = HttpClient.newHttpClient();
    private final StubPrometheus server = new StubPrometheus(() -> this::answer);
    private final AtomicLong now = new AtomicLong(ROLLBACK);
    private volatile long scrapeInterval = 5;
    /** For each process, up to when its samples have arrived at a time. */
    private volatile Map<String, LongUnaryOperator> arrived = Map.of("a", time -> time);
    private volatile LongUnaryOperator requests = time -> 10 * time;
    private volatile boolean tellsTimes = true;
    /** For so long a sample's time is told; its counter is for longer, as by {@code last_over_time}. */
    private volatile long lookBack = Long.MAX_VALUE;
    private volatile LongPredicate scraperRuns = time -> true;
    /** Whether another cluster has an agent with the same labels, whose samples are on time. */
    private volatile boolean twin;

    /** All requests before the rollback fail. */
    private JsonNode answer(String query) {
        if (query.contains("timestamp(") && !tellsTimes) {
            return JsonNodeFactory.instance.objectNode().put("error", "vector cannot contain the same labelset");
        }
        long asked = (long) Math.floor(Double.parseDouble(query.substring(query.indexOf("&time=") + 6)));
        if (asked < 0 || query.contains("bucket")) {
            return StubPrometheus.vector("");
        }
        return StubPrometheus
                .vector(arrived.entrySet().stream().map(process -> {
                    long sample = Math.min(asked, process.getValue().applyAsLong(now.get())) / scrapeInterval
                            * scrapeInterval;
                    while (!scraperRuns.test(sample)) {
                        sample -= scrapeInterval;
                    }
                    if (query.contains("timestamp(") && asked - sample > lookBack) {
                        return "";
                    }
                    long value = query.contains("timestamp(")
                            ? (twin && !query.contains("althing_cluster!=") ? asked : sample)
                            : requests.applyAsLong(query.contains("errors") ? Math.min(sample, ROLLBACK) : sample);
                    return "{'metric':{'instance':'%s'},'value':[1,'%d']}".formatted(process.getKey(), value);
                }).collect(Collectors.joining(",")));
    }

    @AfterEach
    void stop() {
        http.shutdownNow();
        server.close();
    }

    private PrometheusSource source(int delay) {
        var source = new PrometheusSource(PrometheusSource.Settings.ofGateway(server.address()), http,
                () -> Instant.ofEpochSecond(now.get()), Duration.ofSeconds(delay), Optional.empty());
        source.within("town");
        return source;
    }

    private ArmWindow recovery(int delay) {
        PrometheusSource source = source(delay);
        source.takenBack(MODEL, Optional.empty());
        ArmWindow seen = ArmWindow.EMPTY;
        for (now.addAndGet(delay); now.get() <= ROLLBACK + 100; now.addAndGet(5)) {
            seen = seen.plus(source.drainStable(MODEL));
        }
        return seen;
    }

    private static long catchingUp(long time) {
        return ROLLBACK - 120 + 3 * (time - ROLLBACK);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void a_backlog_from_before_the_rollback_does_not_count_for_the_recovery(int delay) {
        arrived = Map.of("a", SampleTimesTest::catchingUp);
        ArmWindow seen = recovery(delay);
        assertThat(seen.errors()).isZero();
        assertThat(seen.requests()).isGreaterThan(700);
    }

    @Test
    void the_backlog_of_one_process_does_not_count_while_another_has_none() {
        arrived = Map.of("a", SampleTimesTest::catchingUp, "b", time -> time);
        assertThat(recovery(0).errors()).isZero();
    }

    @Test
    void the_samples_of_another_cluster_hide_no_backlog() {
        twin = true;
        arrived = Map.of("a", SampleTimesTest::catchingUp);
        assertThat(recovery(0).errors()).isZero();
    }

    @Test
    void a_process_that_ended_before_the_rollback_does_not_hold_up_the_recovery() {
        arrived = Map.of("a", time -> ROLLBACK - 10, "b", time -> time);
        assertThat(recovery(0).requests()).isEqualTo(950);
    }

    @Test
    void a_recovery_counts_on_a_server_that_cannot_tell_the_time_of_its_samples() {
        tellsTimes = false;
        assertThat(recovery(0).requests()).isEqualTo(950);
    }

    private List<Boolean> stalled(int interval, int checks) {
        PrometheusSource source = source(0);
        List<Boolean> stalled = new ArrayList<>();
        for (; stalled.size() < checks; now.addAndGet(interval)) {
            source.drain(MODEL, ROLLOUT);
            stalled.add(source.stalled(ROLLOUT));
        }
        return stalled;
    }

    @ParameterizedTest
    @CsvSource({"120, 100", "30, 10"})
    void a_lull_holds_up_no_step_where_scrapes_are_two_minutes_apart(int interval, int afterScrape) {
        scrapeInterval = 120;
        now.set(scrapeInterval + afterScrape);
        requests = time -> 10 * (Math.min(time, 240) + Math.max(0, time - 480));
        assertThat(stalled(interval, 12)).containsOnly(false);
    }

    @Test
    void scrapes_two_minutes_apart_have_stopped_after_three_minutes() {
        scrapeInterval = 120;
        now.set(240);
        arrived = Map.of("a", time -> 240);
        assertThat(stalled(60, 5)).containsExactly(false, false, false, true, true);
    }

    @Test
    void stopped_samples_hold_up_steps_for_as_long_as_the_expression_repeats_them() {
        lookBack = 300;
        arrived = Map.of("a", time -> time < ROLLBACK + 600 ? ROLLBACK : time);
        assertThat(stalled(120, 6)).containsExactly(false, true, true, true, true, false);
    }

    @Test
    void the_samples_of_another_cluster_hide_no_stop() {
        twin = true;
        arrived = Map.of("a", time -> ROLLBACK);
        assertThat(stalled(60, 4)).containsExactly(false, false, true, true);
    }

    @Test
    void a_scraper_that_stops_again_after_one_scrape_is_not_taken_for_a_slow_one() {
        scraperRuns = time -> time <= ROLLBACK || time == ROLLBACK + 240;
        assertThat(stalled(60, 8)).containsExactly(false, false, true, true, false, false, true, true);
    }

    @Test
    void the_log_says_what_goes_unnoticed_on_a_server_that_cannot_tell_the_time_of_its_samples() {
        tellsTimes = false;
        requests = time -> 0;
        var lines = new ListAppender<ILoggingEvent>();
        var log = (Logger) LoggerFactory.getLogger(PrometheusSource.class.getPackageName());
        lines.start();
        log.addAppender(lines);
        try {
            recovery(0);
            stalled(60, 3);
        } finally {
            log.detachAppender(lines);
        }
        assertThat(lines.list).extracting(ILoggingEvent::getFormattedMessage)
                .filteredOn(line -> line.contains("same labelset"))
                .anyMatch(line -> line.contains("before the rollback"))
                .anyMatch(line -> line.contains("samples that have stopped"));
    }
}
