package io.althing.chaos.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.chaos.sim.Library;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProbationLifeTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 6, 47})
    @Tag("long")
    void the_shipped_code_keeps_every_promise(long seed) {
        assertThat(ProbationLife.broken(seed, new Library())).isEmpty();
    }
}
