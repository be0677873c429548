package io.althing.chaos.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class SimulationTest {
    @BeforeAll
    static void quiet() {
        QuietLogs.logs();
    }

    @Test
    void a_seed_is_one_life() {
        for (long seed = 1; seed <= 2; seed++) {
            Simulator.Run first = new Simulator().run(seed);
            Simulator.Run second = new Simulator().run(seed);
            assertThat(second.life()).isEqualTo(first.life());
            assertThat(second.steps()).isEqualTo(first.steps());
        }
    }

    @Test
    void another_seed_is_another_life() {
        var simulator = new Simulator();
        assertThat(LongStream.rangeClosed(4, 5).mapToObj(seed -> simulator.run(seed).life().fingerprint()))
                .doesNotHaveDuplicates();
    }

    @Test
    void fewer_steps_make_another_life_of_the_same_cluster() {
        var simulator = new Simulator();
        Simulator.Run whole = simulator.run(7);
        Simulator.Run bare = simulator.run(7, whole.variety(), List.of());
        assertThat(bare.life().fingerprint()).isNotEqualTo(whole.life().fingerprint());
    }
}
