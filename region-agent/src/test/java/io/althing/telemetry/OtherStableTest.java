package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.prometheus.PrometheusSource;
import java.net.http.HttpClient;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** In each scrape the stable arm has 70 answers of v1, and 30 failures of v2 at an agent that missed its rollback. */
class OtherStableTest {
    private static final ModelName DIGITS = new ModelName("digits");
    private static final RolloutId ROLLOUT = new RolloutId("01JDEMXAMP0000000000000000");

    private final HttpClient http = HttpClient.newHttpClient();
    private final StubPrometheus server = StubPrometheus.serving(this::series);
    private volatile int scrape = 1;

    private String series(String query) {
        return query.contains("bucket") || query.contains("canary")
                ? ""
                : series("a", "v1", query.contains("errors") ? 0 : 70) + "," + series("b", "v2", 30);
    }

    private String series(String agent, String version, int each) {
        return "{'metric':{'althing_region':'eu-west','instance':'" + agent + "','version':'" + version
                + "'},'value':[1,'" + each * scrape + "']}";
    }

    @AfterEach
    void stop() {
        http.shutdownNow();
        server.close();
    }

    private PrometheusSource beside(String stable) {
        var source = new PrometheusSource(PrometheusSource.Settings.ofGateway(server.address()), http,
                () -> Instant.EPOCH.plusSeconds(1_000L + scrape));
        source.stable(DIGITS, new VersionId(stable));
        return source;
    }

    private ArmWindow counted(String stable) {
        PrometheusSource source = beside(stable);
        source.drain(DIGITS, ROLLOUT);
        scrape = 2;
        return source.drain(DIGITS, ROLLOUT).stable();
    }

    @Test
    void the_next_canary_is_not_compared_with_the_version_that_was_rolled_back() {
        ArmWindow stable = counted("v1");

        assertThat(stable.errors()).isZero();
        assertThat(stable.requests()).isEqualTo(70);
    }

    @Test
    void a_recovery_is_judged_by_the_same_agents_as_the_time_before() {
        PrometheusSource source = beside("v1");
        source.drainStable(DIGITS);
        scrape = 2;
        ArmWindow since = source.drainStable(DIGITS);

        assertThat(since.errors()).isZero();
        assertThat(since.requests()).isEqualTo(70);
    }

    @Test
    void a_label_version_that_never_names_the_stable_version_leaves_nothing_out() {
        assertThat(counted("v7").requests()).isEqualTo(100);
    }
}
