package io.althing.raft.machine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ApplyDelayTest {
    private static final long SECOND = 1_000_000_000L;

    private final ApplyDelay delay = new ApplyDelay();

    @Test
    void a_slow_node_stays_old_until_it_has_applied_all_that_it_was_told() {
        for (int second = 1; second <= 20; second++) {
            delay.committed(second * 10L, second * SECOND, second * SECOND);
        }

        assertThat(delay.after(0, 20 * SECOND)).hasSeconds(19);
        assertThat(delay.after(50, 21 * SECOND)).hasSeconds(15);
        assertThat(delay.after(200, 99 * SECOND)).isZero();
    }

    @Test
    void heartbeats_of_an_idle_cluster_make_no_delay() {
        delay.committed(7, 0, 0);
        delay.committed(7, 59 * SECOND, 60 * SECOND);
        delay.committed(8, 60 * SECOND, 61 * SECOND);

        assertThat(delay.after(7, 61 * SECOND)).hasSeconds(1);
    }

    @Test
    void a_node_that_returns_is_as_old_as_its_silence_until_it_has_caught_up() {
        delay.committed(7, SECOND, SECOND);
        delay.committed(300, SECOND, 90 * SECOND);

        assertThat(delay.after(7, 90 * SECOND)).hasSeconds(89);
        assertThat(delay.after(299, 92 * SECOND)).hasSeconds(91);
        assertThat(delay.after(300, 93 * SECOND)).isZero();
    }
}
