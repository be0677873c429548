package io.althing.chaos.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.chaos.promise.MovesAsDrawn;
import io.althing.registry.Rollout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The page on rollouts has the moves to which the fuzzer and the simulation hold the rules. {@code LifecycleTableTest} shows that they happen. */
class RolloutPageTest {
    @ParameterizedTest
    @EnumSource
    void the_page_says_from_where_a_rollout_comes_to_a_state(Rollout.State state) throws IOException {
        String from = MovesAsDrawn.before(state).stream().map(Object::toString).collect(Collectors.joining(", "));

        assertThat(Files.readAllLines(Path.of("..", "docs", "explain", "rollouts.md")))
                .anyMatch(line -> line.startsWith("| " + state + " | " + from + " | "));
    }
}
