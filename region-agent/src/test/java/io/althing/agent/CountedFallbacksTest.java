package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.port.AgentClock;
import io.althing.agent.port.Observations;
import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.ActualWeights;
import io.althing.telemetry.StubPrometheus;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.althing.telemetry.prometheus.PrometheusSource;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The canary v3 follows v2 and gets 70 requests in each scrape, of which none fails. The canary's arm also has a series of v2, all errors. */
class CountedFallbacksTest {
    private static final ModelName DIGITS = new ModelName("digits");
    private static final RolloutId EARLIER = new RolloutId("01JDEMXAMP0000000000000000");
    private static final RolloutId ROLLOUT = new RolloutId("01JDEMXAMP0000000000000001");
    private static final int SCRAPES = 10;

    private final HttpClient http = HttpClient.newHttpClient();
    private final StubPrometheus server = StubPrometheus.serving(this::series);
    private volatile int scrape;
    private volatile IntUnaryOperator ofV2 = scrapes -> 30 * scrapes;
    private volatile String process = "'instance':'a'";

    private String series(String query) {
        return query.contains("bucket") || !query.contains("canary")
                ? ""
                : series("v2", 1_000 + ofV2.applyAsInt(scrape)) + ","
                        + series("v3", query.contains("errors") ? 0 : 70 * scrape);
    }

    private String series(String version, int value) {
        return "{'metric':{" + process + ",'version':'" + version + "'},'value':[1,'" + value + "']}";
    }

    @AfterEach
    void stop() {
        http.shutdownNow();
        server.close();
    }

    /** What the checks count for the canary beside that stable version, with a scrape each second. */
    private ArmWindow counted(String stable, Duration delay) {
        var source = new PrometheusSource(PrometheusSource.Settings.ofGateway(server.address()), http,
                () -> Instant.EPOCH.plusSeconds(1_000L + scrape), delay, Optional.empty());
        var telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofMinutes(1), 100), System::nanoTime);
        var observations = new PrometheusObservations(new PrometheusObservations.Parts(Observations.of(telemetry, 100),
                source, Observations.Counting.REQUESTS, AgentClock.system(), Runnable::run));
        observations.serves(weights("v1", EARLIER, "v2"));
        observations.serves(weights(stable, ROLLOUT, "v3"));
        return counted(source);
    }

    private ArmWindow counted(PrometheusSource source) {
        ArmWindow all = source.drain(DIGITS, ROLLOUT).canary();
        for (int next = 1; next <= SCRAPES; next++) {
            scrape = next;
            all = all.plus(source.drain(DIGITS, ROLLOUT).canary());
        }
        return all;
    }

    /** What the checks count at an agent that knows of no other canary than this one. */
    private ArmWindow countedAlone(String canary) {
        var source = new PrometheusSource(PrometheusSource.Settings.ofGateway(server.address()), http,
                () -> Instant.EPOCH.plusSeconds(1_000L + scrape));
        source.candidate(DIGITS, new VersionId(canary), Optional.of(new VersionId("v1")));
        return counted(source);
    }

    private static ActualWeights weights(String stable, RolloutId rollout, String canary) {
        return new ActualWeights(DIGITS, 1, Optional.of(new VersionId(stable)),
                Optional.of(new CanaryShare(rollout, new VersionId(canary), 3_000, "salt")), Optional.empty());
    }

    @Test
    void fallbacks_to_a_stable_version_that_was_the_canary_before_are_failures_of_the_next() {
        ArmWindow canary = counted("v2", Duration.ZERO);

        assertThat(canary.errors()).isEqualTo(30 * (SCRAPES - 2));
        assertThat(canary.requests()).isEqualTo(70 * SCRAPES + canary.errors());
    }

    @Test
    void the_last_two_scrapes_of_the_promoted_canary_do_not_count() {
        ofV2 = scrapes -> 30 * Math.min(scrapes, 2);

        assertThat(counted("v2", Duration.ZERO).errors()).isZero();
    }

    @Test
    void nor_do_its_scrapes_that_a_delay_shows_later() {
        ofV2 = scrapes -> 30 * Math.min(scrapes, 7);

        assertThat(counted("v2", Duration.ofSeconds(5)).errors()).isZero();
    }

    @Test
    void a_canary_that_was_taken_back_never_counts() {
        assertThat(counted("v1", Duration.ZERO).errors()).isZero();
    }

    @Test
    void an_agent_that_still_serves_the_earlier_rollout_never_counts() {
        process = "'instance':'a','althing_region':'eu-west'";

        assertThat(counted("v2", Duration.ZERO).errors()).isZero();
    }

    @Test
    void the_canary_of_an_agent_that_is_in_another_rollout_does_not_count() {
        process = "'instance':'a','althing_region':'eu-west'";

        ArmWindow canary = countedAlone("v3");

        assertThat(canary.errors()).isZero();
        assertThat(canary.requests()).isEqualTo(70 * SCRAPES);
    }

    @Test
    void a_label_version_that_never_names_the_canary_leaves_nothing_out() {
        process = "'instance':'a','althing_region':'eu-west'";

        assertThat(countedAlone("v7").requests()).isEqualTo(100 * SCRAPES);
    }
}
