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
                rate.count();
            }
            last = rate.perSecond(TimeUnit.SECONDS.toNanos(second));
            assertThat(second > 200 || last == 50).as("50 a second until second 200").isTrue();
        }
        assertThat(last).as("5 a second since then").isEqualTo(5);
    }
}
