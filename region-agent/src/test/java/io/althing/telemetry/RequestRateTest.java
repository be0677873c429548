package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RequestRateTest {
    @Test
    void the_rate_is_that_of_the_last_minute() {
        var rate = new RequestRate(0);
        assertThat(rate.perSecond(0)).isZero();
        double last = 0;
        for (int second = 1; second <= 300; second++) {
            for (int i = 0; i < (second <= 200 ? 50 : 5); i++) {
                rate.count(false);
            }
            last = rate.perSecond(TimeUnit.SECONDS.toNanos(second));
            assertThat(second > 200 || last == 50).as("50 a second until second 200").isTrue();
        }
        assertThat(last).as("5 a second since then").isEqualTo(5);
    }

    @Test
    void an_outage_shows_within_half_a_minute_and_ends_as_soon_and_a_few_failures_are_none() {
        var rate = new RequestRate(0);
        for (int second = 1; second <= 300; second++) {
            rate.count(second <= 3 || (second > 100 && second <= 200));
            rate.perSecond(TimeUnit.SECONDS.toNanos(second));
            if (second <= 100 || second > 230) {
                assertThat(rate.mostlyFails()).as("at %d s", second).isFalse();
            } else if (second > 130 && second <= 200) {
                assertThat(rate.mostlyFails()).as("at %d s", second).isTrue();
            }
        }
    }
}
