package io.althing.canary;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.canary.metric.ArmCounts;
import io.althing.canary.metric.CanarySettings;
import io.althing.canary.metric.Limits;
import io.althing.canary.metric.MetricSettings;
import io.althing.canary.metric.Threshold;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ThompsonTest {
    private static final int FLOOR = 500;
    private static final int CEILING = 9_500;
    private static final int REQUESTS = 20_000;

    private final CanaryAnalysis analysis = new CanaryAnalysis(CanarySettings.of(
            MetricSettings.errorRate("error_rate", new Limits(Threshold.ZERO, Optional.empty(), Optional.empty()))));

    /** The canary's share after a further check. */
    private double share(ArmCounts canary, ArmCounts stable) {
        analysis.record(new MetricCounts("error_rate", canary, stable));
        analysis.closeCheck(Instant.EPOCH);
        return analysis.better("error_rate");
    }

    @Test
    void an_outage_of_both_does_not_count_against_the_version_that_had_more_users_then() {
        share(ArmCounts.rate(20_000, 600), ArmCounts.rate(20_000, 200));

        assertThat(share(ArmCounts.rate(50, 50), ArmCounts.rate(950, 950))).isLessThan(0.01);
    }

    @Test
    void the_better_rate_gets_more_and_without_data_both_get_half() {
        assertThat(share(ArmCounts.NONE, ArmCounts.NONE)).isBetween(0.49, 0.51);
        assertThat(share(ArmCounts.rate(1_000_000, 0), ArmCounts.rate(10, 0))).isBetween(0.49, 0.51);
        assertThat(share(ArmCounts.rate(1_000, 50), ArmCounts.rate(1_000, 100))).isGreaterThan(0.99);
    }

    /** 5 errors in a hundred against 10, checked every 200 requests. */
    @Test
    void over_20000_requests_fewer_users_get_the_worse_version_than_by_halves() {
        var random = new Random(7);
        long[] n = new long[2];
        long[] bad = new long[2];
        long worse = 0;
        int weight = 5_000;
        for (int request = 0; request < REQUESTS; request++) {
            int arm = random.nextInt(10_000) < weight ? 0 : 1;
            n[arm]++;
            bad[arm] += random.nextDouble() < (arm == 0 ? 0.05 : 0.10) ? 1 : 0;
            if (request % 200 == 199) {
                double share = share(ArmCounts.rate(n[0], bad[0]), ArmCounts.rate(n[1], bad[1]));
                worse += n[1];
                n = new long[2];
                bad = new long[2];
                weight = Math.clamp(Math.round(10_000 * share), FLOOR, CEILING);
                assertThat(weight).isBetween(FLOOR, CEILING);
            }
        }
        assertThat(worse).as("got the worse one; by halves it is 10000").isBetween(REQUESTS * FLOOR / 20_000L, 3_000L);
    }
}
