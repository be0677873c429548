package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ApplyDelayTest {

    private final AtomicLong now = new AtomicLong();
    private final ApplyDelay delay = new ApplyDelay(() -> now.addAndGet(6_000_000_000L));

    @Test
    void a_node_is_behind_until_it_has_applied_what_others_have() {
        delay.appliedElsewhere(20);

        assertThat(delay.of(10, 20)).isZero();
        assertThat(delay.of(11, 30)).hasSeconds(6);
        assertThat(delay.of(20, 30)).isZero();
        assertThat(delay.of(20, 30)).as("nobody has applied the rest").isZero();
    }
}
