package io.althing.chaos.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class SimulationTest {
    private static final Map<Long, Simulator.Run> LIVES = new HashMap<>();

    @BeforeAll
    static void live() {
        QuietLogs.logs();
        var simulator = new Simulator();
        LongStream.of(1, 2).forEach(seed -> LIVES.put(seed, simulator.run(seed)));
    }

    @Test
    void a_seed_is_one_life() {
        LIVES.forEach((seed, first) -> {
            Simulator.Run second = new Simulator().run(seed);
            assertThat(second.life()).isEqualTo(first.life());
            assertThat(second.steps()).isEqualTo(first.steps());
        });
    }

    @Test
    void another_seed_is_another_life() {
        assertThat(LIVES.values()).extracting(run -> run.life().fingerprint()).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void fewer_steps_make_another_life_of_the_same_cluster() {
        Simulator.Run whole = Objects.requireNonNull(LIVES.get(1L));
        Simulator.Run bare = new Simulator().run(1, whole.variety(), List.of());
        assertThat(bare.life().fingerprint()).isNotEqualTo(whole.life().fingerprint());
    }
}
