package io.althing.chaos.sim.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SimClockTest {
    private static final long START = 77;

    private final Agenda agenda = new Agenda();
    private final SimClock clock = new SimClock(agenda, START);

    private void passes(Duration time) {
        agenda.after(time, "later", () -> {});
        agenda.step();
    }

    @Test
    void a_drifting_clock_keeps_what_it_gained_when_it_is_mended() {
        clock.drift(10_000);
        passes(Duration.ofSeconds(100));
        assertThat(clock.nanos()).isEqualTo(START + Duration.ofSeconds(101).toNanos());
        clock.drift(0);
        passes(Duration.ofSeconds(100));
        assertThat(clock.nanos()).isEqualTo(START + Duration.ofSeconds(201).toNanos());
    }

    @Test
    void a_slow_clock_never_runs_back() {
        clock.drift(-SimClock.MOST_DRIFT);
        long before = clock.nanos();
        for (int i = 0; i < 1_000; i++) {
            passes(Duration.ofNanos(33));
            assertThat(clock.nanos()).isGreaterThanOrEqualTo(before);
            before = clock.nanos();
        }
    }

    @Test
    void skew_moves_the_wall_clock_alone() {
        clock.skew(-60_000);
        assertThat(clock.instant()).isEqualTo(SimClock.BEGINNING.minusSeconds(60));
        assertThat(clock.nanos()).isEqualTo(START);
    }
}
